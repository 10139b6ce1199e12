package dev.lockstep.tlc.engine.internal.operators;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpDefNode;
import tlc2.overrides.Evaluation;
import tlc2.overrides.TLAPlusOperator;
import tlc2.tool.EvalException;
import tlc2.tool.TLCState;
import tlc2.tool.coverage.CostModel;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.util.FP64;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;
import util.Assert;

/**
 * Java implementations of the operators of the module {@code LockstepChecker}. Lockstep's compiler
 * for specs recognises by name those that receive their arguments unevaluated.
 */
public final class ExtensionOperators {

  /** The name of the module. */
  public static final String MODULE = "LockstepChecker";

  private ExtensionOperators() {}

  @Impure
  @Evaluation(
      definition = "javaTrace",
      module = MODULE,
      minLevel = LevelConstants.VariableLevel,
      warn = false)
  public static Value trace(
      Tool tool,
      ExprOrOpArgNode[] args,
      Context c,
      TLCState s0,
      TLCState s1,
      int control,
      CostModel cm) {
    return new LambdaCall(tool, args, c, s0, s1, control, cm)
        .evaluate(call -> TraceValues.traceTo(s0, s1));
  }

  @Impure
  @TLAPlusOperator(
      identifier = "javaCounterExample",
      module = MODULE,
      minLevel = LevelConstants.VariableLevel,
      warn = false)
  public static Value counterExample() {
    return TraceValues.counterexample();
  }

  @Impure
  @TLAPlusOperator(
      identifier = "javaRegisterOr",
      module = MODULE,
      minLevel = LevelConstants.VariableLevel,
      warn = false)
  public static Value registerOr(Value key, Value otherwise) {
    return CheckerOperators.getOrDefault(key, otherwise);
  }

  /**
   * Postpones an evaluation until a simulation takes the step. The successor is {@code s0} in a
   * state constraint, and {@code s1} in an action.
   */
  @Impure(isAlwaysTrue = true)
  @Evaluation(
      definition = "javaDefer",
      module = MODULE,
      minLevel = LevelConstants.VariableLevel,
      warn = false)
  public static Value defer(
      Tool tool,
      ExprOrOpArgNode[] args,
      Context c,
      TLCState s0,
      TLCState s1,
      int control,
      CostModel cm) {
    RunningCheck check = RunningCheck.current();
    if (check != null) {
      Runnable evaluation = () -> tool.eval(args[0], c, s0, s1, control, cm);
      check.defer(s0, evaluation);
      check.defer(s1, evaluation);
    }
    return BoolValue.ValTrue;
  }

  @Evaluation(definition = "javaFailsWith", module = MODULE, warn = false)
  public static Value failsWith(
      Tool tool,
      ExprOrOpArgNode[] args,
      Context c,
      TLCState s0,
      TLCState s1,
      int control,
      CostModel cm) {
    return new LambdaCall(tool, args, c, s0, s1, control, cm)
        .evaluate(ExtensionOperators::failsWith);
  }

  private static Value failsWith(LambdaCall call) {
    String message = OperandValues.string(call.argument(0));
    try {
      call.argument(1);
      return BoolValue.ValFalse;
    } catch (EvalException | Assert.TLCRuntimeException e) {
      return OperandValues.of(message.equals(e.getMessage()));
    }
  }

  @Evaluation(definition = "javaValueOfDefinition", module = MODULE, warn = false)
  public static Value valueOfDefinition(
      Tool tool,
      ExprOrOpArgNode[] args,
      Context c,
      TLCState s0,
      TLCState s1,
      int control,
      CostModel cm) {
    return new LambdaCall(tool, args, c, s0, s1, control, cm)
        .evaluate(
            call -> {
              Value name = call.argument(0);
              OpDefNode definition = definition(tool, OperandValues.string(name));
              if (definition == null) {
                throw OperandValues.expected(
                    "the name of a definition without parameters in the root module", name);
              }
              return tool.eval(definition.getBody(), Context.Empty, s0, s1, control, cm);
            });
  }

  /** Returns the definition of the root module with this name, unless it has parameters. */
  public static @Nullable OpDefNode definition(Tool tool, String name) {
    OpDefNode definition = tool.getSpecProcessor().getRootModule().getOpDef(name);
    return definition == null || definition.getArity() > 0 ? null : definition;
  }

  @TLAPlusOperator(identifier = "javaModelValue", module = MODULE, warn = false)
  public static synchronized Value modelValue(Value name) {
    ModelValue value = (ModelValue) ModelValue.make(OperandValues.string(name));
    if (ModelValue.mvs == null || value.index >= ModelValue.mvs.length) {
      ModelValue.setValues();
    }
    return value;
  }

  @TLAPlusOperator(identifier = "javaFingerprint", module = MODULE, warn = false)
  public static Value fingerprint(Value value) {
    value.deepNormalize();
    return IntValue.gen(FP64.Hash(value.fingerPrint(FP64.New())));
  }

  /**
   * Returns its argument in the form that Lockstep's engine would give it. TLC can represent one
   * value in several ways, and these yield different texts. Both engines must get the same text in
   * a state. In assumptions and constants, only TLC evaluates this operator, so they keep TLC's
   * text.
   */
  @Evaluation(definition = "javaCanonical", module = MODULE, warn = false)
  @SuppressWarnings("ReferenceEquality") // TLC marks the absence of a state by this one object.
  public static Value canonical(
      Tool tool,
      ExprOrOpArgNode[] args,
      Context c,
      TLCState s0,
      TLCState s1,
      int control,
      CostModel cm) {
    return new LambdaCall(tool, args, c, s0, s1, control, cm)
        .evaluate(call -> s0 == TLCState.Empty ? call.argument(0) : rebuilt(call.argument(0)));
  }

  private static Value rebuilt(Value value) {
    if (value instanceof Enumerable) {
      return new SetEnumValue(rebuilt(OperandValues.set(value)), true);
    }
    if (value.toFcnRcd() == null) {
      return value;
    }
    FcnRcdValue function = OperandValues.function(value);
    Value[] keys = rebuilt(function.getDomainAsValues());
    if (OperandValues.areIndices(keys)) {
      return new TupleValue(rebuilt(function.values));
    }
    Value table = new FcnRcdValue(keys, rebuilt(function.values), true);
    return Objects.requireNonNullElse(table.toRcd(), table);
  }

  private static Value[] rebuilt(Value[] values) {
    return Arrays.stream(values).map(ExtensionOperators::rebuilt).toArray(Value[]::new);
  }

  @TLAPlusOperator(identifier = "javaRefuse", module = MODULE, warn = false)
  public static Value refuse(Value message) {
    throw OperandValues.error(OperandValues.string(message));
  }
}

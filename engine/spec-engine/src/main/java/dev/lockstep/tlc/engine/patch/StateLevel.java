package dev.lockstep.tlc.engine.patch;

import dev.lockstep.tlc.engine.internal.compiler.EffectGate;
import dev.lockstep.tlc.engine.internal.operators.CheckerOperators;
import java.lang.reflect.Method;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.LevelConstants;
import tlc2.module.TLC;
import tlc2.tool.EvalControl;
import tlc2.tool.TLCState;
import tlc2.tool.coverage.CostModel;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.util.IdThread;
import tlc2.value.impl.EvaluatingValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;

/**
 * Patches TLC so that {@code TLCGet("level")} returns the level of the state in which it is
 * evaluated. An initial state has level 1. Unpatched TLC returns the level of the previous state if
 * the call is in an invariant, in a constraint or under a prime (tlaplus#615).
 */
@Only17
final class StateLevel {

  /** A version of {@code TLCGet} that has access to the states. */
  private static final class Get extends EvaluatingValue {
    Get(Method method) {
      // As in TLC 1.8, a definition that uses TLCGet is not a constant.
      super(method, LevelConstants.VariableLevel);
    }

    @Override
    public Value eval(
        Tool tool,
        ExprOrOpArgNode[] arguments,
        Context context,
        TLCState state,
        TLCState next,
        int control,
        CostModel cost) {
      Value name = tool.eval(arguments[0], context, state, next, control, cost);
      Value replayed = EffectGate.replayedGet(name, /* isPrimed= */ next == null);
      if (replayed != null) {
        return replayed;
      }
      Value answer = TLC.TLCGet(name);
      String key = name instanceof StringValue text ? text.val.toString() : "";
      if (!(key.equals("level") || key.equals("action"))
          || EvalControl.isInit(control)
          || !isAfterCurrent(state, next)) {
        return answer;
      }
      return key.equals("level")
          ? IntValue.gen(((IntValue) answer).val + 1)
          : CheckerOperators.actionOfSuccessor();
    }
  }

  private StateLevel() {}

  @Before("tlc2.value.impl.MethodValue.get(Method, int)")
  static @Nullable Value operator(Method method) {
    return method.getDeclaringClass() == TLC.class && method.getName().equals("TLCGet")
        ? new Get(method)
        : null;
  }

  /**
   * Returns whether {@code state} is a successor of the current state, which is the state whose
   * steps TLC is computing. TLC copies the current state for functions, and such a copy is not a
   * successor.
   */
  @SuppressWarnings("ReferenceEquality") // A copy holds the identical values.
  private static boolean isAfterCurrent(TLCState state, @Nullable TLCState next) {
    TLCState current = IdThread.getCurrentState();
    if (state == TLCState.Empty || state == current) {
      return false;
    }
    return current == null
        || next == null
        || Arrays.stream(state.getVars())
            .anyMatch(each -> state.lookup(each.getName()) != current.lookup(each.getName()));
  }
}

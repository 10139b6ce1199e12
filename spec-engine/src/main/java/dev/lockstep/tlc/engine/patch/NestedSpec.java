package dev.lockstep.tlc.engine.patch;

import dev.lockstep.tlc.engine.internal.TlcInternals;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SubstInNode;
import tlc2.tool.Action;
import tlc2.tool.BuiltInOPs;
import tlc2.tool.EvalControl;
import tlc2.tool.EvalException;
import tlc2.tool.IContextEnumerator;
import tlc2.tool.Specs;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.SpecProcessor;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.util.Vect;
import tlc2.value.impl.LazyValue;
import util.Assert;

/**
 * {@code [][A]_v} is found in a specification or a property also behind {@code \A}, an operator
 * with arguments, an instance with parameters, a {@code LET} or a label. So a refinement can be
 * stated for each key. TLC takes all these for liveness, and refuses them (tlaplus#687).
 *
 * <p>Whatever has no such conjunct is left to TLC as it is.
 */
@Only17
final class NestedSpec {

  private static final Class<?> SUBSTITUTIONS = tlc2.util.List.class;

  private final Tool tool;

  private NestedSpec(SpecProcessor spec) {
    this.tool = (Tool) TlcInternals.get(SpecProcessor.class, "opDefEvaluator", spec);
  }

  @Before("tlc2.tool.impl.SpecProcessor.processConfigSpec")
  static boolean specification(
      SpecProcessor spec, ExprNode conjunct, Context context, tlc2.util.List substitutions) {
    Method process =
        TlcInternals.method(
            SpecProcessor.class, "processConfigSpec", ExprNode.class, Context.class, SUBSTITUTIONS);
    List<Formula> parts = new NestedSpec(spec).parts(conjunct, context, substitutions);
    if (parts == null) {
      return false;
    }
    parts.forEach(
        part ->
            TlcInternals.call(process, spec, part.node(), part.context(), tlc2.util.List.Empty));
    return true;
  }

  @Before("tlc2.tool.impl.SpecProcessor.processConfigProps")
  static boolean property(
      SpecProcessor spec,
      String name,
      ExprNode conjunct,
      Context context,
      tlc2.util.List substitutions) {
    Method process =
        TlcInternals.method(
            SpecProcessor.class,
            "processConfigProps",
            String.class,
            ExprNode.class,
            Context.class,
            SUBSTITUTIONS);
    List<Formula> parts = new NestedSpec(spec).parts(conjunct, context, substitutions);
    if (parts == null) {
      return false;
    }
    parts.forEach(
        part ->
            TlcInternals.call(
                process, spec, name, part.node(), part.context(), tlc2.util.List.Empty));
    return true;
  }

  /** The next-state relation can be an argument; then it keeps the names of its actions. */
  @After("tlc2.tool.impl.SpecProcessor.processConfig")
  static void nextState(SpecProcessor spec) {
    Action next = spec.getNextPred();
    while (next != null
        && next.pred instanceof OpApplNode use
        && next.con.lookup(use.getOperator()) instanceof LazyValue argument) {
      next = new Action(argument.expr, argument.con);
      TlcInternals.set(SpecProcessor.class, "nextPred", spec, next);
    }
  }

  /** So can one of its disjuncts, for which TLC expects a definition. */
  @Before("tlc2.tool.impl.Tool.getActionsAppl")
  static boolean action(Tool tool, OpApplNode use, Context context) {
    if (!(context.lookup(use.getOperator()) instanceof LazyValue)) {
      return false;
    }
    @SuppressWarnings("unchecked")
    Vect<Action> actions = (Vect<Action>) TlcInternals.get(Tool.class, "actionVec", tool);
    actions.addElement(new Action(use, context));
    return true;
  }

  /** Returns the conjuncts that TLC would not get to, or null if it does not need any help. */
  private @Nullable List<Formula> parts(
      ExprNode conjunct, Context context, tlc2.util.List substitutions) {
    if (conjunct instanceof OpApplNode use && lookup(use, context) instanceof LazyValue argument) {
      return List.of(new Formula(argument.expr, argument.con));
    }
    if (conjunct instanceof SubstInNode
        || (conjunct instanceof OpApplNode use && (use.getArgs().length == 0 || isConjunction(use)))
        || !hasSteps(new Formula(conjunct, context))) {
      return null;
    }
    // Arguments are evaluated where they are written, which is inside of the instances.
    Formula formula = new Formula(Specs.addSubsts(conjunct, substitutions), context);
    for (int i = 0; i < substitutions.length(); i++) {
      formula = Objects.requireNonNull(inner(formula));
    }
    Formula inner = inner(formula);
    return inner == null ? instances(formula) : List.of(inner);
  }

  /** Says whether {@code [][A]_v} is among the conjuncts. */
  private boolean hasSteps(Formula formula) {
    Formula inner = inner(formula);
    if (inner != null) {
      return hasSteps(inner);
    }
    if (!(formula.node() instanceof OpApplNode use)) {
      return false;
    }
    if (opcode(use) == ToolGlobals.OPCODE_box) {
      return use.getArgs()[0] instanceof OpApplNode step && opcode(step) == ToolGlobals.OPCODE_sa;
    }
    return (isConjunction(use) || opcode(use) == ToolGlobals.OPCODE_bf)
        && Arrays.stream(use.getArgs())
            .anyMatch(part -> hasSteps(new Formula(part, formula.context())));
  }

  /** Returns what a formula is only another way to write, if it is. */
  private @Nullable Formula inner(Formula formula) {
    if (!(formula.node() instanceof OpApplNode use)) {
      return formula.unwrapped(tool, tool.getId());
    }
    return switch (opcode(use) == 0 ? lookup(use, formula.context()) : use) {
      case LazyValue argument -> new Formula(argument.expr, argument.con);
      case OpDefNode called when called.getBody() != null && !called.getInRecursive() ->
          new Formula(
              called.getBody(), tool.getOpContext(called, use.getArgs(), formula.context(), false));
      default -> null;
    };
  }

  /** Returns the body of {@code \A} for each choice, or null if these depend on the state. */
  private @Nullable List<Formula> instances(Formula formula) {
    OpApplNode all = (OpApplNode) formula.node();
    if (opcode(all) != ToolGlobals.OPCODE_bf) {
      return null;
    }
    List<Formula> instances = new ArrayList<>();
    try {
      IContextEnumerator choices =
          tool.contexts(all, formula.context(), TLCState.Empty, TLCState.Empty, EvalControl.Clear);
      for (Context choice = choices.nextElement(); choice != null; choice = choices.nextElement()) {
        instances.add(new Formula(all.getArgs()[0], choice));
      }
    } catch (Assert.TLCRuntimeException | EvalException e) {
      return null;
    }
    return instances;
  }

  private Object lookup(OpApplNode use, Context context) {
    return tool.lookup(use.getOperator(), context, false);
  }

  private static boolean isConjunction(OpApplNode use) {
    return opcode(use) == ToolGlobals.OPCODE_cl || opcode(use) == ToolGlobals.OPCODE_land;
  }

  private static int opcode(OpApplNode use) {
    return BuiltInOPs.getOpCode(use.getOperator().getName());
  }
}

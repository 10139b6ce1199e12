package dev.lockstep.tlc.engine.patch;

import dev.lockstep.tlc.engine.internal.CheckSession;
import dev.lockstep.tlc.engine.internal.TlcInternals;
import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.engine.internal.syntax.ContextualFormula;
import dev.lockstep.tlc.internal.settings.CheckRequest.Flag;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SubstInNode;
import tlc2.output.EC;
import tlc2.tool.Action;
import tlc2.tool.Specs;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.SpecProcessor;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.util.Vect;
import tlc2.value.impl.LazyValue;
import util.Assert;

/**
 * Finds a conjunct {@code [][A]_v} that is nested inside a specification or a property. The
 * conjunct may be inside {@code \A}, an operator with arguments, an instance with parameters, a
 * {@code LET}, a label, a constant condition or a recursion. TLC treats a formula with such a
 * nested conjunct as a liveness property, and rejects the formula (tlaplus#687). This class makes
 * these formulas checkable, so that a user can, for example, state a refinement for each key.
 *
 * <p>With {@link Flag#NESTED_INVARIANTS}, a nested conjunct {@code []P} of a property is found too.
 * Formulas without such a conjunct are passed to TLC unchanged.
 */
@Only17
final class NestedSpec {

  private static final Class<?> SUBSTITUTIONS = tlc2.util.List.class;

  private final Tool tool;

  private final boolean findsInvariants;

  private NestedSpec(SpecProcessor spec, boolean findsInvariants) {
    this.findsInvariants = findsInvariants;
    this.tool = (Tool) TlcInternals.get(SpecProcessor.class, "opDefEvaluator", spec);
  }

  @Before("tlc2.tool.impl.SpecProcessor.processConfigSpec")
  static boolean specification(
      SpecProcessor spec, ExprNode conjunct, Context context, tlc2.util.List substitutions) {
    Method process =
        TlcInternals.method(
            SpecProcessor.class, "processConfigSpec", ExprNode.class, Context.class, SUBSTITUTIONS);
    NestedSpec nested = new NestedSpec(spec, /* findsInvariants= */ false);
    nested.rejectAlternatives(new ContextualFormula(conjunct, context));
    List<ContextualFormula> parts = nested.parts(conjunct, context, substitutions);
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
    List<ContextualFormula> parts =
        new NestedSpec(spec, CheckSession.request().has(Flag.NESTED_INVARIANTS))
            .parts(conjunct, context, substitutions);
    if (parts == null) {
      return false;
    }
    parts.forEach(
        part ->
            TlcInternals.call(
                process, spec, name, part.node(), part.context(), tlc2.util.List.Empty));
    return true;
  }

  /**
   * Resolves a next-state relation that is passed as an argument, so that its actions keep their
   * names.
   */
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

  /**
   * Accepts a disjunct of the next-state relation that is passed as an argument. TLC expects a
   * definition there.
   */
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

  /**
   * Returns the nested conjuncts that TLC would not find, or null if TLC can handle the formula
   * itself.
   */
  private @Nullable List<ContextualFormula> parts(
      ExprNode conjunct, Context context, tlc2.util.List substitutions) {
    if (conjunct instanceof OpApplNode use && lookup(use, context) instanceof LazyValue argument) {
      return List.of(new ContextualFormula(argument.expr, argument.con));
    }
    if (conjunct instanceof SubstInNode
        || (conjunct instanceof OpApplNode use
            && (use.getArgs().length == 0 || TlcNodes.isConjunction(use)))
        || !(hasSteps(new ContextualFormula(conjunct, context), new HashSet<>())
            || (findsInvariants && hasInvariant(new ContextualFormula(conjunct, context), 0)))) {
      return null;
    }
    // Arguments are evaluated in the scope in which they are written, which is inside the
    // instances.
    ContextualFormula formula =
        new ContextualFormula(Specs.addSubsts(conjunct, substitutions), context);
    for (int i = 0; i < substitutions.length(); i++) {
      formula = Objects.requireNonNull(formula.expanded(tool));
    }
    if (formula.recursionDepth(tool) == ContextualFormula.MAX_RECURSION_DEPTH) {
      Assert.fail(EC.TLC_LIVE_CANNOT_HANDLE_FORMULA, conjunct.toString());
    }
    if (formula.opcode() == ToolGlobals.OPCODE_bf) {
      return formula.instances(tool, Integer.MAX_VALUE);
    }
    ContextualFormula inner = formula.opcode() > 0 ? formula.branch(tool) : null;
    if (inner != null && formula.equals(inner)) {
      return List.of();
    }
    inner = inner == null ? formula.expanded(tool) : inner;
    return inner == null ? null : List.of(inner);
  }

  /**
   * Returns whether {@code [][A]_v} may be among the conjuncts.
   *
   * @param visited the recursive operators that have already been examined
   */
  private boolean hasSteps(ContextualFormula formula, Set<OpDefNode> visited) {
    if (formula.meaning(tool) instanceof OpDefNode called
        // A replacement in the configuration can also create a recursion.
        && (called.getInRecursive() || !called.equals(((OpApplNode) formula.node()).getOperator()))
        && !visited.add(called)) {
      return false;
    }
    ContextualFormula inner = formula.expanded(tool);
    if (inner != null) {
      return hasSteps(inner, visited);
    }
    return switch (formula.opcode()) {
      case ToolGlobals.OPCODE_box ->
          formula.operands().getFirst().opcode() == ToolGlobals.OPCODE_sa;
      case ToolGlobals.OPCODE_cl,
          ToolGlobals.OPCODE_land,
          ToolGlobals.OPCODE_bf,
          ToolGlobals.OPCODE_ite,
          ToolGlobals.OPCODE_case,
          ToolGlobals.OPCODE_pair,
          ToolGlobals.OPCODE_implies ->
          formula.operands().stream().anyMatch(part -> hasSteps(part, visited));
      default -> false;
    };
  }

  /** Returns whether TLC 1.8 finds a conjunct {@code []P} with a state predicate in a formula. */
  private boolean hasInvariant(ContextualFormula formula, int depth) {
    if (depth == ContextualFormula.MAX_RECURSION_DEPTH
        || (formula.meaning(tool) instanceof OpDefNode called && called.getInRecursive())) {
      return false;
    }
    ContextualFormula inner = formula.expanded(tool);
    if (inner != null) {
      return hasInvariant(inner, depth + 1);
    }
    return switch (formula.opcode()) {
      case ToolGlobals.OPCODE_box ->
          formula.operands().getFirst().level(tool) < LevelConstants.ActionLevel;
      case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land, ToolGlobals.OPCODE_bf ->
          formula.operands().stream().anyMatch(part -> hasInvariant(part, depth + 1));
      default -> false;
    };
  }

  /**
   * Rejects a specification that chooses between next-state relations. A state does not record the
   * choice, so a search cannot tell which relation applies to it.
   */
  private void rejectAlternatives(ContextualFormula formula) {
    String operator =
        switch (formula.opcode()) {
          case ToolGlobals.OPCODE_be, ToolGlobals.OPCODE_ue -> "\\E";
          case ToolGlobals.OPCODE_lor, ToolGlobals.OPCODE_dl -> "\\/";
          default -> null;
        };
    if (operator != null
        && formula.operands().stream().anyMatch(part -> hasSteps(part, new HashSet<>()))) {
      throw new Assert.TLCRuntimeException(
          EC.TLC_CANT_HANDLE_CONJUNCT,
          ("the specification has [][Next]_vars inside %s, which cannot be checked. Store"
                  + " the choice in a variable that Init sets and Next leaves unchanged, or make"
                  + " it a constant. %s")
              .formatted(operator, formula.node().getLocation()));
    }
  }

  private Object lookup(OpApplNode use, Context context) {
    return tool.lookup(use.getOperator(), context, false);
  }
}

package dev.lockstep.tlc.engine.internal.explanation;

import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.engine.internal.interpreted.NextRelation;
import dev.lockstep.tlc.engine.internal.interpreted.TlcValues;
import dev.lockstep.tlc.engine.internal.reads.ReadScope.BoundExpression;
import dev.lockstep.tlc.engine.internal.syntax.Conjunctions;
import dev.lockstep.tlc.engine.internal.syntax.ContextualFormula;
import dev.lockstep.tlc.internal.explanation.GuardReason;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.ActionExplanation;
import dev.lockstep.tlc.internal.spec.ActionFilter;
import dev.lockstep.tlc.internal.spec.Conjunct;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.value.impl.BoolValue;

/**
 * Finds the conjunct that prevents an action from being enabled.
 *
 * <p>The guards are the conjuncts that depend only on the current state. They are evaluated first,
 * in the order of the spec. Nested conjunctions, and operators whose bodies are conjunctions, are
 * expanded, so that the smallest false guard is found.
 *
 * <p>If all guards hold and there is still no successor, this class examines the conjuncts about
 * the next state. It considers the first of these conjuncts, then the first two, and so on, until
 * no next state satisfies all the considered conjuncts. It then reports the last of them as false.
 * If that conjunct is a compound formula such as a disjunction, {@link CauseFinder} searches its
 * alternatives for the cause.
 */
public final class ActionExplainer {

  private static final int MAX_DEPTH = 40;

  private final FastTool tool;
  private final TlcValues values;
  private final NextRelation next;
  private final boolean usesRequire;

  public ActionExplainer(FastTool tool, TlcValues values, NextRelation next) {
    this.tool = tool;
    this.values = values;
    this.next = next;
    this.usesRequire =
        Stream.of(tool.getSpecProcessor().getModuleTbl().getModuleNodes())
            .anyMatch(module -> module.getName().toString().equals(GuardReason.MODULE));
  }

  public List<ActionExplanation> explain(TLCState state, ActionFilter filter) throws SpecException {
    List<ActionExplanation> explanations = new ArrayList<>();
    next.walk(
        state,
        filter,
        (leaf, context, path) -> explanations.add(explain(state, path.action(), leaf, context)));
    return List.copyOf(explanations);
  }

  /** Explains one instance of a leaf. */
  public ActionExplanation explain(
      TLCState state, ActionCall call, NextRelation.Leaf leaf, Context context) {
    ActionAnalysis instance = new ActionAnalysis(state);
    boolean enabled = instance.examine(leaf, context);
    return new ActionExplanation(call, instance.conjuncts, enabled);
  }

  /** Explains a call inside a leaf, given the conjuncts on the way to it and in it. */
  public ActionExplanation explain(
      TLCState state, ActionCall call, List<ContextualFormula> conjuncts) {
    ActionAnalysis instance = new ActionAnalysis(state);
    boolean enabled = instance.examine(conjuncts);
    return new ActionExplanation(call, instance.conjuncts, enabled);
  }

  /** The conjuncts of a formula, and the context that binds their names. */
  private record Parts(List<? extends SemanticNode> formulas, Context context) {}

  private final class ActionAnalysis {
    private final TLCState state;
    private final List<Conjunct> conjuncts = new ArrayList<>();

    private final FormulaEvaluator formulas;
    private final ConjunctDescriptions descriptions;

    /** The conjuncts about the next state that precede the guard being examined. */
    private final List<BoundExpression> skipped = new ArrayList<>();

    ActionAnalysis(TLCState state) {
      this.state = state;
      this.formulas = new FormulaEvaluator(tool, values, state, null);
      this.descriptions = new ConjunctDescriptions(formulas);
    }

    /** Collects the conjuncts of a leaf, and returns whether the leaf has a successor. */
    boolean examine(NextRelation.Leaf leaf, Context context) {
      Parts parts = new Parts(leaf.conjuncts(), context);
      if (!guardsHold(parts, List.of(), 0)) {
        return false;
      }
      try {
        if (tool.getNextStates(leaf.action(), context, state).size() > 0) {
          return true;
        }
      } catch (RuntimeException | StackOverflowError e) {
        // The error is reported with the conjunct that is found below.
      }
      addUnsatisfiable();
      return false;
    }

    /** Collects the conjuncts, and returns whether a next state satisfies them all. */
    boolean examine(List<ContextualFormula> all) {
      for (ContextualFormula one : all) {
        if (!guardsHold(new Parts(List.of(one.node()), one.context()), List.of(), 0)) {
          return false;
        }
      }
      return !addUnsatisfiable();
    }

    private boolean addUnsatisfiable() {
      Conjunct unsatisfiable = firstUnsatisfiable();
      return unsatisfiable != null && conjuncts.add(unsatisfiable);
    }

    private boolean guardsHold(Parts parts, List<BoundExpression> after, int depth) {
      List<BoundExpression> all = new ArrayList<>();
      parts.formulas().forEach(formula -> all.add(new BoundExpression(formula, parts.context())));
      all.addAll(after);
      for (int index = 0; index < parts.formulas().size(); index++) {
        BoundExpression bound = all.get(index);
        List<BoundExpression> later = all.subList(index + 1, all.size());
        Parts opened = depth < MAX_DEPTH ? expand(bound) : null;
        if (opened == null && formulas.dependsOnNextState(bound)) {
          skipped.add(bound);
        } else if (opened == null ? !holds(bound, later) : !guardsHold(opened, later, depth + 1)) {
          return false;
        }
      }
      return true;
    }

    private boolean holds(BoundExpression guard, List<BoundExpression> later) {
      GuardScore held = held();
      String problem = "it is not true or false";
      try {
        if (tool.eval(guard.node(), guard.context(), state) instanceof BoolValue truth) {
          conjuncts.add(
              truth.val
                  ? descriptions.describe(guard, true, List.of(), held)
                  : falseGuard(guard, new GuardScorer(formulas).addLaterGuards(later, held)));
          return truth.val;
        }
      } catch (RuntimeException | StackOverflowError e) {
        problem = "it cannot be evaluated: " + reason(e);
      }
      // TLC never reaches this guard if an earlier conjunct is unsatisfiable, so report that one.
      Conjunct earlier = firstUnsatisfiable();
      conjuncts.add(
          earlier != null ? earlier : descriptions.describe(guard, false, List.of(problem), held));
      return false;
    }

    private Conjunct falseGuard(BoundExpression guard, GuardScore progress) {
      return requirementFinder()
          .flatMap(guards -> guards.findIn(guard))
          .map(worded -> describe(worded, progress))
          .orElseGet(() -> descriptions.describeFalse(guard, List.of(), progress));
    }

    private Optional<RequirementFinder> requirementFinder() {
      return usesRequire ? Optional.of(new RequirementFinder(formulas)) : Optional.empty();
    }

    private Conjunct describe(RequirementFinder.Requirement worded, GuardScore progress) {
      return worded
          .wording()
          .attachTo(descriptions.describe(worded.condition(), false, List.of(), progress));
    }

    private GuardScore held() {
      return GuardScore.NONE.plusHeld(conjuncts.size());
    }

    private @Nullable Conjunct firstUnsatisfiable() {
      for (int index = 0; index < skipped.size(); index++) {
        BoundExpression formula = skipped.get(index);
        try {
          if (formulas.findNextState(skipped.subList(0, index + 1)) == null) {
            Optional<RequirementFinder.Requirement> unsupported =
                requirementFinder().flatMap(guards -> guards.findUnsupportedIn(formula));
            return unsupported.isPresent()
                ? describe(unsupported.get(), held())
                : descriptions.describeFalse(formula, skipped.subList(0, index), held());
          }
        } catch (RuntimeException | StackOverflowError e) {
          return descriptions.describe(
              formula, false, List.of("it cannot be evaluated: " + reason(e)), held());
        }
      }
      return null;
    }

    /** Returns the conjuncts into which a formula expands, or null if it cannot be expanded. */
    private @Nullable Parts expand(BoundExpression formula) {
      Context context = formula.context();
      BoundExpression body = formulas.expand(formula);
      if (!(formula.node() instanceof OpApplNode call)) {
        return body == null ? null : new Parts(List.of(body.node()), body.context());
      } else if (TlcNodes.isConjunction(call)) {
        return new Parts(List.of(call.getArgs()), context);
      } else if (body != null && (formulas.dependsOnNextState(formula) || isConjunction(body))) {
        return new Parts(List.of(body.node()), body.context());
      } else if (TlcNodes.opcode(call) != ToolGlobals.OPCODE_ite
          || formulas.dependsOnNextState(new BoundExpression(call.getArgs()[0], context))) {
        return null;
      }
      try {
        boolean truth = formulas.isTrue(call.getArgs()[0], context);
        return new Parts(List.of(call.getArgs()[truth ? 1 : 2]), context);
      } catch (RuntimeException | StackOverflowError e) {
        return null;
      }
    }

    private boolean isConjunction(BoundExpression formula) {
      var body = formula.node() instanceof OpApplNode ? null : formulas.expand(formula);
      return body == null ? Conjunctions.flatten(formula.node()).size() > 1 : isConjunction(body);
    }
  }

  private static String reason(Throwable failure) {
    return failure instanceof StackOverflowError
        ? "the evaluation does not come to an end"
        : String.valueOf(failure.getMessage()).strip().replaceAll("\\s+", " ");
  }
}

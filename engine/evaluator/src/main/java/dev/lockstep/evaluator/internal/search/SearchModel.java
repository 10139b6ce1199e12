package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.term.Purity;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.term.TermFactory;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The formulas that a search explores and checks. Each list is in TLC's order.
 *
 * @param variables the number of variables in a state
 * @param impliedInits the predicates that must hold in every initial state
 * @param impliedActions the predicates on pairs of states that must hold for every step
 * @param view the state function whose value identifies a state, or null if there is no view
 * @param permutations all members of the symmetry group, as functions on model values
 * @param steps the observers of a search of this model, or null if there are none. A model that is
 *     derived from this one does not inherit them
 */
public record SearchModel(
    TermFactory terms,
    int variables,
    Term init,
    Term next,
    List<Term> invariants,
    List<Term> impliedInits,
    List<Term> impliedActions,
    List<Term> stateConstraints,
    List<Term> actionConstraints,
    @Nullable Term view,
    List<Value> permutations,
    boolean checksDeadlock,
    StepObserver.@Nullable Factory steps) {

  public SearchModel {
    invariants = List.copyOf(invariants);
    impliedInits = List.copyOf(impliedInits);
    impliedActions = List.copyOf(impliedActions);
    stateConstraints = List.copyOf(stateConstraints);
    actionConstraints = List.copyOf(actionConstraints);
    permutations = List.copyOf(permutations);
  }

  /** Creates a model whose steps are not observed. */
  public SearchModel(
      TermFactory terms,
      int variables,
      Term init,
      Term next,
      List<Term> invariants,
      List<Term> impliedInits,
      List<Term> impliedActions,
      List<Term> stateConstraints,
      List<Term> actionConstraints,
      @Nullable Term view,
      List<Value> permutations,
      boolean checksDeadlock) {
    this(
        terms,
        variables,
        init,
        next,
        invariants,
        impliedInits,
        impliedActions,
        stateConstraints,
        actionConstraints,
        view,
        permutations,
        checksDeadlock,
        null);
  }

  /** Returns this model with observers for its steps. */
  public SearchModel observedBy(StepObserver.Factory observers) {
    return new SearchModel(
        terms,
        variables,
        init,
        next,
        invariants,
        impliedInits,
        impliedActions,
        stateConstraints,
        actionConstraints,
        view,
        permutations,
        checksDeadlock,
        observers);
  }

  /**
   * Returns this model with {@code TRUE} in place of each constraint and property that a replay
   * cannot evaluate, because its value may depend on the moment of the evaluation.
   */
  public SearchModel repeatable() {
    return new SearchModel(
        terms,
        variables,
        init,
        next,
        repeatable(invariants),
        repeatable(impliedInits),
        repeatable(impliedActions),
        repeatable(stateConstraints),
        repeatable(actionConstraints),
        view,
        permutations,
        checksDeadlock);
  }

  private List<Term> repeatable(List<Term> formulas) {
    return formulas.stream()
        .map(formula -> formula.purity() == Purity.READS ? terms.constant(true) : formula)
        .toList();
  }

  public SearchModel withoutInvariantsAndSymmetry() {
    return new SearchModel(
        terms,
        variables,
        init,
        next,
        List.of(),
        impliedInits,
        impliedActions,
        stateConstraints,
        actionConstraints,
        view,
        List.of(),
        checksDeadlock);
  }
}

package dev.lockstep.prover.internal.liveness;

import static dev.lockstep.prover.internal.liveness.Connectives.FALSE;
import static dev.lockstep.prover.internal.liveness.Connectives.and;
import static dev.lockstep.prover.internal.liveness.Connectives.implies;
import static dev.lockstep.prover.internal.liveness.Connectives.not;
import static dev.lockstep.prover.internal.liveness.Connectives.primed;

import dev.lockstep.prover.internal.liveness.TemporalClause.Form;
import dev.lockstep.prover.internal.translation.TermSyntax;
import dev.lockstep.tlc.internal.term.Term;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Applies the rule for liveness to a goal. The goal holds if all {@link #premises} follow from the
 * invariants, and all {@link #evaluated} formulas are defined.
 *
 * <p>The argument is by contradiction. It collects facts about a {@link Suffix} of a behaviour that
 * violates the goal: the goal is not reached, it is pending, the rank no longer changes, and each
 * fair action that would bring progress is disabled. The last premise says that no state agrees
 * with all these facts. This combines Lamport's rules WF1, SF1 and Lattice.
 *
 * <p>An {@link Oracle} chooses the deductions. It is not trusted, because each deduction adds its
 * requirements to the premises.
 */
public final class Derivation {

  /** Predicts whether the solver proves a premise. */
  @FunctionalInterface
  public interface Oracle {
    boolean accepts(Premise premise) throws InterruptedException;
  }

  private final LivenessGoal goal;
  private final String name;
  private final List<Oracle> oracles;
  private final List<Premise> premises = new ArrayList<>();
  private final List<Premise> evaluated = new ArrayList<>();
  private final Set<Term> concluded = new HashSet<>();
  private Suffix suffix;

  /**
   * Derives the premises of a goal.
   *
   * @param after the primed invariants that the premises about steps may assume
   * @param oracles the oracles, cheapest first. A later one is asked only if the facts so far do
   *     not suffice
   */
  public Derivation(LivenessGoal goal, List<Term> after, List<Oracle> oracles)
      throws InterruptedException {
    this.goal = goal;
    this.name = goal.name();
    this.oracles = oracles;
    this.suffix = new Suffix(goal.clause.prefix(), List.of(), after);
    Form form = goal.clause.form();
    Term target = goal.clause.lastOperand();
    if (form != Form.FINALLY_ALWAYS) {
      assume(not(target));
    }
    deduce(one -> one.clause().form() == Form.ALWAYS, false);
    if (goal.trigger.isPresent()) {
      // So far, the suffix begins where the trigger holds, which for <>Q is the initial state.
      deduce(
          one ->
              one.clause().form() == Form.LEADS_TO
                  || (one.clause().form() == Form.EVENTUALLY && form == Form.EVENTUALLY),
          false);
      keepPending(goal.trigger.get());
    }
    deduce(one -> one.clause().form() == Form.FINALLY_ALWAYS, false);
    if (form == Form.FINALLY_ALWAYS) {
      // The target is false again and again. If it is stable, it is therefore never true.
      Premise stable = inSteps(name + " once it is reached", implies(target, primed(target)));
      evaluated.add(inStates(name, target));
      if (!oracles.isEmpty() && oracles.getLast().accepts(stable)) {
        premises.add(stable);
        assume(not(target));
      }
    }
    goal.rank.ifPresent(this::freeze);
    deduce(one -> one.clause().form() != Form.EVENTUALLY, true);
    premises.add(conclusion());
    evaluated.add(conclusion());
  }

  /** Returns the premises of the rule. The last one is the contradiction. */
  public List<Premise> premises() {
    return List.copyOf(premises);
  }

  /** Returns the formulas that have to be defined. */
  public List<Premise> evaluated() {
    return List.copyOf(evaluated);
  }

  /**
   * Returns formulas whose counterexamples explain why the last premise fails. The title of each
   * describes its counterexample.
   */
  public List<Premise> explanations() {
    List<TemporalClause> fair =
        goal.deductions.stream()
            .map(Deduction::clause)
            .filter(TemporalClause::isFairness)
            .distinct()
            .toList();
    Term reached = reached();
    return List.of(
        inStates(
            goal.actions.isPresent()
                ? "None of %sActions is enabled in this state.".formatted(name)
                : "Nothing fair is enabled in this state.",
            implies(none(fair, Connectives::enabled), reached)),
        inSteps(
            goal.rank.isPresent()
                ? "This fair step does not lower the rank."
                : "This fair step does not reach the goal, and there is no %sRank.".formatted(name),
            implies(not(reached), none(fair, action -> action))),
        inStates(
            "A fair action is enabled in this state, but it may not stay enabled, or may not bring"
                + " progress.",
            reached));
  }

  private static Term none(List<TemporalClause> fair, UnaryOperator<Term> test) {
    return and(
        fair.stream().map(one -> one.prefix().forAll(not(test.apply(one.lastOperand())))).toList());
  }

  private Term reached() {
    return goal.clause.form() == Form.FINALLY_ALWAYS ? goal.clause.lastOperand() : FALSE;
  }

  private Premise conclusion() {
    return inStates("some fair action brings progress to " + name, reached());
  }

  private void assume(Term fact) {
    if (TermSyntax.isAction(fact)) {
      evaluated.add(new Premise(name, suffix.inEachState(fact), true, fact.place()));
    }
    suffix = suffix.with(fact);
  }

  /** Shows that a predicate holds from the trigger on. By default, this is the trigger itself. */
  private void keepPending(Term trigger) {
    Term pending = goal.pending.orElse(trigger);
    Premise starts = inStates(name + "Pending holds at the start", implies(trigger, pending));
    evaluated.add(starts);
    premises.add(starts);
    premises.add(inSteps(name + " pending", implies(pending, primed(pending))));
    assume(pending);
  }

  private void freeze(Rank rank) {
    Premise wellFounded =
        inStates(name + "Rank consists of natural numbers and finite sets", rank.isWellFounded());
    evaluated.add(wellFounded);
    premises.add(wellFounded);
    premises.add(inSteps(name + "Rank from growing", rank.doesNotGrow()));
    suffix = suffix.withSteps(rank.stays());
  }

  /**
   * Applies deductions until none is left that an oracle accepts.
   *
   * @param mayEnd whether to stop as soon as the facts are contradictory
   */
  private void deduce(Predicate<Deduction> isAllowed, boolean mayEnd) throws InterruptedException {
    List<Deduction> allowed = goal.deductions.stream().filter(isAllowed).toList();
    int level = 0;
    while (level < oracles.size()) {
      Oracle oracle = oracles.get(level);
      if (mayEnd && oracle.accepts(conclusion())) {
        return;
      }
      // Quantified facts slow the solver down, so they wait until the simpler ones are used up.
      int limit = Integer.MAX_VALUE;
      for (Deduction deduction : allowed) {
        if (deduction.quantifiers() <= limit && apply(deduction, oracle)) {
          if (mayEnd && oracles.getFirst().accepts(conclusion())) {
            return;
          }
          limit = deduction.quantifiers();
        }
      }
      level = limit < Integer.MAX_VALUE ? 0 : level + 1;
    }
  }

  private boolean apply(Deduction deduction, Oracle oracle) throws InterruptedException {
    if (concluded.contains(deduction.conclusion())) {
      return false;
    }
    List<Premise> needed = deduction.premises(suffix, goal);
    for (Premise premise : needed) {
      if (!oracle.accepts(premise)) {
        return false;
      }
    }
    premises.addAll(needed);
    concluded.add(deduction.conclusion());
    assume(deduction.conclusion());
    return true;
  }

  private Premise inStates(String title, Term predicate) {
    return new Premise(title, suffix.inEachState(predicate), false, goal.clause.body().place());
  }

  private Premise inSteps(String title, Term action) {
    return new Premise(title, suffix.inEachStep(action), true, goal.clause.body().place());
  }
}

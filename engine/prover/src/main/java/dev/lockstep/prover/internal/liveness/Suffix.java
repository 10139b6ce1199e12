package dev.lockstep.prover.internal.liveness;

import static dev.lockstep.prover.internal.liveness.Connectives.and;
import static dev.lockstep.prover.internal.liveness.Connectives.implies;
import static dev.lockstep.prover.internal.liveness.Connectives.primed;

import dev.lockstep.prover.internal.translation.TermSyntax;
import dev.lockstep.tlc.internal.term.Term;
import java.util.List;
import java.util.stream.Stream;

/**
 * The facts that hold in all states and steps of some suffix of a behaviour that violates a
 * property. A fact needs to be defined only where the state facts before it hold.
 *
 * @param prefix the quantifiers of the property, whose names are free in the facts
 */
record Suffix(Prefix prefix, List<Term> states, List<Term> steps) {

  Suffix with(Term fact) {
    return TermSyntax.isAction(fact)
        ? withSteps(fact)
        : new Suffix(prefix, add(states, fact), steps);
  }

  Suffix withSteps(Term fact) {
    return new Suffix(prefix, states, add(steps, fact));
  }

  /** Returns the formula that a predicate holds in each state that agrees with the facts. */
  Term inEachState(Term predicate) {
    return prefix.forAll(implies(and(states), predicate));
  }

  /** Returns the formula that an action holds in each step that agrees with the facts. */
  Term inEachStep(Term action) {
    return inEachState(implies(continues(), action));
  }

  /** Returns the action that a step and the state after it agree with the facts. */
  Term continues() {
    return and(add(steps, primed(and(states))));
  }

  private static List<Term> add(List<Term> terms, Term last) {
    return Stream.concat(terms.stream(), Stream.of(last)).toList();
  }
}

package dev.lockstep.prover.internal.infer;

import dev.lockstep.prover.internal.concrete.Action;
import dev.lockstep.prover.internal.concrete.Expression;
import dev.lockstep.prover.internal.concrete.State;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * A state that the invariants allow, but from which the proof fails. With both an action and a
 * property, it is a counterexample to induction. If only the action or only the property is
 * present, it cannot be evaluated in the state, for example because a key is outside a function's
 * domain.
 */
record Obstacle(State state, Optional<Action> action, Optional<Property> property) {

  /** Returns the same failure in another state, which need not occur there. */
  Obstacle in(State other) {
    return new Obstacle(other, action, property);
  }

  /** Returns whether the failure occurs in the state. */
  boolean occurs() {
    if (action.isEmpty()) {
      return property.orElseThrow().condition().truthIn(state) == Expression.Truth.UNDEFINED;
    }
    return property.isEmpty() ? action.get().successors(state).isEmpty() : target().isPresent();
  }

  /** Returns the state in which the step ends that breaks the property. */
  Optional<State> target() {
    return action.flatMap(one -> one.successors(state)).orElse(List.of()).stream()
        .filter(next -> property.isPresent() && !property.get().holdsAfter(state, next))
        .findFirst();
  }

  /** Returns the variables on which the failure depends. */
  BitSet variables() {
    BitSet read = new BitSet();
    property.ifPresentOrElse(
        one -> read.or(one.partBrokenIn(target().orElse(state)).variables()),
        () -> read.set(0, state.size()));
    return action.map(one -> one.inputsOf(read)).orElse(read);
  }
}

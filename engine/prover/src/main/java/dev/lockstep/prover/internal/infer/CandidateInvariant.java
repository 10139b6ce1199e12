package dev.lockstep.prover.internal.infer;

import dev.lockstep.prover.internal.concrete.State;
import dev.lockstep.prover.internal.proof.Claim;
import dev.lockstep.prover.internal.typing.StateTypes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The types, the goals and the lemmas that have been chosen so far. It is not thread-safe. */
final class CandidateInvariant {

  private final StateTypes types;
  private final List<Property> goals;
  private final List<Property> lemmas = new ArrayList<>();

  CandidateInvariant(StateTypes types, List<Property> goals) {
    this.types = types;
    this.goals = goals;
  }

  StateTypes types() {
    return types;
  }

  List<Property> goals() {
    return goals;
  }

  List<Property> lemmas() {
    return Collections.unmodifiableList(lemmas);
  }

  List<Property> properties() {
    return Stream.concat(goals.stream(), lemmas.stream()).toList();
  }

  /** Returns whether an obstacle still matters. It does not if its lemma has been dropped. */
  boolean concerns(Obstacle obstacle) {
    return obstacle.property().map(one -> goals.contains(one) || lemmas.contains(one)).orElse(true);
  }

  void add(Property lemma) {
    lemmas.add(lemma);
  }

  /** Removes one lemma, but keeps those that it needed. */
  void removeAlone(Property lemma) {
    lemmas.remove(lemma);
  }

  /** Removes some lemmas, and the lemmas that were added only to prove them. */
  void removeIf(Predicate<Property> test) {
    Set<Property> removed = new HashSet<>();
    for (Property lemma : lemmas) {
      if (test.test(lemma) || lemma.supported().filter(removed::contains).isPresent()) {
        removed.add(lemma);
      }
    }
    lemmas.removeAll(removed);
  }

  /** Returns whether a state satisfies the types and the lemmas, and all invariants of the goal. */
  boolean allows(State state) {
    return lemmasAllow(state) && firstFailedGoal(state).isEmpty();
  }

  /** Returns whether the prover has to consider the state of an obstacle. */
  boolean allows(Obstacle obstacle) {
    State state = obstacle.state();
    return lemmasAllow(state)
        && firstFailedGoal(state)
            .equals(obstacle.action().isEmpty() ? obstacle.property() : Optional.empty());
  }

  boolean lemmasAllow(State state) {
    for (Property lemma : lemmas) {
      if (!lemma.condition().holdsIn(state)) {
        return false;
      }
    }
    return types.include(state);
  }

  long lemmasBrokenBy(State state) {
    return lemmas.stream().filter(lemma -> !lemma.condition().holdsIn(state)).count();
  }

  Optional<Property> firstFailedGoal(State state) {
    for (Property goal : goals) {
      if (goal.kind() == Claim.Kind.ALWAYS && !goal.condition().holdsIn(state)) {
        return Optional.of(goal);
      }
    }
    return Optional.empty();
  }
}

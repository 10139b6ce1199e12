package dev.lockstep.prover.internal.infer;

import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.prover.internal.concrete.Action;
import dev.lockstep.prover.internal.concrete.ConcreteSpec;
import dev.lockstep.prover.internal.concrete.Expression;
import dev.lockstep.prover.internal.concrete.State;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Finds obstacles without a solver. It walks at random through the states that the invariants
 * allow, by small changes to reachable states and to earlier obstacles, and tries all their steps.
 */
final class ObstacleSearch {

  private static final int MOVES_PER_WALK = 40;
  private static final int MOVES_PER_STATE = 25;
  private static final int STEPS_PER_STATE = 50;
  private static final int ENOUGH_OBSTACLES = 16;
  private static final int SIMILAR_STATES = 20;
  private static final int MOVES_PER_SIMILAR_STATE = 12;
  private static final int WITNESS_ATTEMPTS = 20_000;
  private static final int MOVES_PER_SHIFT = 6;
  private static final int MOVES_PER_VARIANT = 2_000;

  private final ConcreteSpec spec;
  private final CandidateInvariant invariant;
  private final ReachableStates reachable;
  private final SplittableRandom random;
  private final List<Obstacle> history = new ArrayList<>();
  private long steps;

  /** The actions and goals whose undefined values no lemma excludes. */
  private final Set<Object> ignored = new HashSet<>();

  ObstacleSearch(
      ConcreteSpec spec,
      CandidateInvariant invariant,
      ReachableStates reachable,
      SplittableRandom random) {
    this.spec = spec;
    this.invariant = invariant;
    this.reachable = reachable;
    this.random = random;
  }

  /** Returns all obstacles that were found so far, including those that are now excluded. */
  List<Obstacle> history() {
    return Collections.unmodifiableList(history);
  }

  /** Stops reporting that an action or a goal is undefined. */
  void ignore(Obstacle undefined) {
    ignored.add(kind(undefined));
  }

  private static Object kind(Obstacle obstacle) {
    return List.of(obstacle.action(), obstacle.property());
  }

  /**
   * Returns obstacles of different kinds. It gives up after about this number of states, or sooner
   * if they have many steps.
   */
  List<Obstacle> find(int states) {
    Map<Object, Obstacle> found = new LinkedHashMap<>();
    for (Obstacle old : history) {
      if (invariant.concerns(old) && !ignored.contains(kind(old)) && invariant.allows(old)) {
        found.putIfAbsent(kind(old), old);
      }
    }
    if (!found.isEmpty()) {
      return List.copyOf(found.values());
    }
    Set<State> seen = new HashSet<>();
    steps = 0;
    for (int moves = 0;
        moves < states * MOVES_PER_STATE
            && Math.max(seen.size(), steps / STEPS_PER_STATE)
                < (found.isEmpty() ? states : states / 10)
            && found.size() < ENOUGH_OBSTACLES;
        moves += MOVES_PER_WALK) {
      EvaluationException.throwIfInterrupted();
      walk(seen, obstacle -> found.putIfAbsent(kind(obstacle), obstacle));
    }
    history.addAll(found.values());
    return List.copyOf(found.values());
  }

  private void walk(Set<State> seen, Consumer<Obstacle> found) {
    boolean fresh = history.isEmpty() || random.nextInt(3) > 0;
    State state = fresh ? reachable.any() : history.get(random.nextInt(history.size())).state();
    List<State> successors = List.of();
    int stride = 1 + random.nextInt(3);
    for (int move = 0; move < MOVES_PER_WALK; move++) {
      State next = changed(state, successors);
      if (!invariant.lemmasAllow(next)) {
        continue;
      }
      Optional<Property> failed = invariant.firstFailedGoal(next);
      if (failed.isPresent()) {
        Optional.of(new Obstacle(next, Optional.empty(), failed))
            .filter(one -> !ignored.contains(kind(one)) && one.occurs())
            .ifPresent(found);
      } else {
        state = next;
        successors = move % stride == 0 && seen.add(state) ? expand(state, found) : List.of();
      }
    }
  }

  /**
   * Returns a state with the same failure that the lemmas still allow, if small changes lead to
   * one. The lemmas then exclude the given obstacle only by accident. The search prefers states
   * that break fewer lemmas, and among these the smaller ones, because they are easier to repair.
   */
  Optional<Obstacle> variantOf(Obstacle excluded) {
    Obstacle current = excluded;
    long broken = invariant.lemmasBrokenBy(current.state());
    for (int move = 0; move < MOVES_PER_VARIANT && broken > 0; move++) {
      EvaluationException.throwIfInterrupted();
      State next = varied(current.state(), move);
      long count = invariant.lemmasBrokenBy(next);
      if ((count < broken || (count == broken && next.weight() <= current.state().weight()))
          && invariant.types().include(next)
          && invariant.firstFailedGoal(next).isEmpty()
          && current.in(next).occurs()) {
        current = current.in(next);
        broken = count;
      }
    }
    Optional<Obstacle> found = Optional.of(current).filter(invariant::allows);
    found.ifPresent(history::add);
    return found;
  }

  /** Returns almost reachable states that the invariants allow, and that break some conditions. */
  List<State> breaking(List<Expression> conditions) {
    List<State> found = new ArrayList<>();
    for (int i = 0; i < WITNESS_ATTEMPTS; i++) {
      EvaluationException.throwIfInterrupted();
      State state = changed(reachable.any(), List.of());
      if (!conditions.stream().allMatch(one -> one.holdsIn(state)) && invariant.allows(state)) {
        found.add(state);
      }
    }
    return found;
  }

  /** Returns the obstacles of a state that the solver has proposed, and remembers them. */
  List<Obstacle> at(State state) {
    List<Obstacle> found = new ArrayList<>();
    if (invariant.allows(state)) {
      expand(state, found::add);
    }
    history.addAll(found);
    return found;
  }

  /** Reports the obstacles of a state, and returns its successors. */
  private List<State> expand(State state, Consumer<Obstacle> found) {
    List<State> all = new ArrayList<>();
    List<Property> properties = invariant.properties();
    for (Action action : spec.actions()) {
      Optional<List<State>> successors = action.successors(state);
      if (successors.isEmpty()) {
        Optional.of(new Obstacle(state, Optional.of(action), Optional.empty()))
            .filter(one -> !ignored.contains(kind(one)))
            .ifPresent(found);
      }
      for (State next : successors.orElse(List.of())) {
        if (!invariant.types().include(next)) {
          invariant.types().widen(List.of(next));
        }
        for (Property property : properties) {
          if (!property.holdsAfter(state, next)) {
            found.accept(new Obstacle(state, Optional.of(action), Optional.of(property)));
          }
        }
        all.add(next);
        steps++;
      }
    }
    return all;
  }

  /** Returns a state after a few changes. A change may also be a step, or a part of one. */
  private State changed(State state, List<State> successors) {
    State result = state;
    if (!successors.isEmpty() && random.nextInt(4) == 0) {
      result = successors.get(random.nextInt(successors.size()));
      if (random.nextBoolean()) {
        return result;
      }
    }
    do {
      int variable = random.nextInt(state.size());
      result =
          random.nextInt(6) == 0
              ? result.with(variable, reachable.anyLike(state).get(variable))
              : invariant.types().change(result, variable);
    } while (random.nextInt(5) < 2);
    return result;
  }

  /** Returns a changed state for a move of a walk that has to preserve a failure. */
  private State varied(State state, int move) {
    State shifted = move % MOVES_PER_SHIFT == 0 ? invariant.types().shiftNumbers(state) : state;
    return shifted.equals(state) ? changed(state, List.of()) : shifted;
  }

  /**
   * Returns obstacles in which the same action breaks the same property, but in other states. A
   * lemma that excludes them all is likely to address the cause of the failure.
   */
  List<Obstacle> similarTo(Obstacle obstacle) {
    Set<Obstacle> similar = new LinkedHashSet<>();
    Obstacle current = obstacle;
    for (int i = 0; i < SIMILAR_STATES; i++) {
      for (int move = 0; move < MOVES_PER_SIMILAR_STATE; move++) {
        Obstacle next = current.in(varied(current.state(), move));
        current = invariant.allows(next) && next.occurs() ? next : current;
      }
      similar.add(current);
    }
    similar.remove(obstacle);
    history.addAll(similar);
    return List.copyOf(similar);
  }
}

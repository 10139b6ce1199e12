package dev.lockstep.prover.internal.infer;

import dev.lockstep.prover.internal.concrete.Action;
import dev.lockstep.prover.internal.concrete.ConcreteSpec;
import dev.lockstep.prover.internal.concrete.Expression;
import dev.lockstep.prover.internal.concrete.State;
import dev.lockstep.prover.internal.concrete.StateSampler;
import dev.lockstep.prover.internal.lemma.LemmaSearch;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/**
 * Adds lemmas until no counterexample to induction, or other {@link Obstacle}, is found.
 *
 * <p>If no lemma excludes the state of an obstacle, then any inductive invariant that the
 * vocabulary can express allows that state and all its successors. This class therefore treats
 * these states as reachable, and drops the lemmas that they break. If they break a goal, the
 * vocabulary is too weak.
 */
final class LemmaSelection {
  /** Learns of each obstacle before it is worked on. */
  interface Listener {
    /** Returns whether the selection should go on. */
    boolean onObstacle(Obstacle obstacle) throws InterruptedException;
  }

  private static final int MAX_VARIANTS = 6;
  private static final int MAX_FACTS = 6;
  private static final int MAX_PRUNINGS = 12;
  private static final int QUICK_SEARCH = 500;
  private static final int THOROUGH_SEARCH = 3_000;
  private static final int CONSEQUENCE_STEPS = 300;

  private final ConcreteSpec spec;
  private final CandidateInvariant invariant;
  private final ObstacleSearch obstacles;
  private final LemmaSearch lemmas;
  private final SplittableRandom random;
  private final Listener listener;

  /** The pruned lemmas. They are tried before a new lemma is searched for. */
  private final List<Expression> spare = new ArrayList<>();

  private final int maxObstacles;
  private int handled;

  /** The lemmas that were added to help the solver. They are never pruned. */
  private final List<Property> facts = new ArrayList<>();

  private boolean hasFacts;

  LemmaSelection(
      ConcreteSpec spec,
      CandidateInvariant invariant,
      ObstacleSearch obstacles,
      LemmaSearch lemmas,
      int maxObstacles,
      SplittableRandom random,
      Listener listener) {
    this.spec = spec;
    this.invariant = invariant;
    this.obstacles = obstacles;
    this.lemmas = lemmas;
    this.maxObstacles = maxObstacles;
    this.random = random;
    this.listener = listener;
  }

  /** Strengthens the invariant, and returns the obstacle that could not be excluded, if any. */
  Optional<Obstacle> strengthen() throws InterruptedException {
    Optional<Obstacle> left = excludeAll(QUICK_SEARCH);
    int prunings = 0;
    int before = -1;
    while (left.isEmpty() && handled > before) {
      // Pruning goes by the known obstacles, so it may remove a lemma that a new one needs.
      while (left.isEmpty() && prunings < MAX_PRUNINGS && prune()) {
        prunings++;
        left = excludeAll(QUICK_SEARCH);
      }
      before = handled;
      left = left.isEmpty() ? excludeAll(THOROUGH_SEARCH) : left;
    }
    return left;
  }

  private Optional<Obstacle> excludeAll(int effort) throws InterruptedException {
    for (List<Obstacle> found = obstacles.find(effort);
        !found.isEmpty();
        found = obstacles.find(effort)) {
      for (Obstacle obstacle : found) {
        Optional<Obstacle> left = excludeWithVariants(obstacle);
        if (left.isPresent()) {
          return left;
        }
      }
    }
    return Optional.empty();
  }

  /** Excludes an obstacle and its variants, and returns the one that remains, if any. */
  private Optional<Obstacle> excludeWithVariants(Obstacle first) throws InterruptedException {
    Optional<Obstacle> next = Optional.of(first).filter(invariant::allows);
    for (int i = 0; i <= MAX_VARIANTS && next.filter(invariant::concerns).isPresent(); i++) {
      Obstacle obstacle = next.get();
      if (!listener.onObstacle(obstacle)
          || handled++ >= maxObstacles
          || !excludeOrDropLemma(obstacle)) {
        return next;
      }
      next =
          invariant.concerns(obstacle) && obstacle.target().isPresent()
              ? obstacles.variantOf(obstacle)
              : Optional.empty();
    }
    return Optional.empty();
  }

  /** Excludes an obstacle or gives up its lemma, and returns whether the proof can go on. */
  private boolean excludeOrDropLemma(Obstacle obstacle) {
    State state = obstacle.state();
    List<State> similar = obstacles.similarTo(obstacle).stream().map(Obstacle::state).toList();
    Optional<Expression> lemma =
        spare.stream()
            .filter(one -> !one.holdsIn(state) && similar.stream().noneMatch(one::holdsIn))
            .findFirst()
            .or(() -> lemmas.excluding(state, similar, obstacle.variables()));
    if (lemma.isEmpty()) {
      Optional<State> target = obstacle.target();
      if (target.isEmpty()) {
        obstacles.ignore(obstacle);
        return true;
      }
      StateSampler future = new StateSampler(spec.actions(), List.of(state, target.get()), random);
      future.explore(CONSEQUENCE_STEPS);
      if (obstacle.property().flatMap(Property::claim).isEmpty() && isSafe(future)) {
        admit(future.states());
        return true;
      }
      BitSet all = new BitSet();
      all.set(0, state.size());
      lemma = all.equals(obstacle.variables()) ? lemma : lemmas.excluding(state, similar, all);
    }
    lemma.ifPresent(found -> invariant.add(Property.lemma(found, obstacle)));
    return lemma.isPresent();
  }

  private boolean isSafe(StateSampler future) {
    return future.states().stream()
        .allMatch(
            state ->
                invariant.goals().stream()
                    .allMatch(goal -> goal.holdsAfter(future.parentOf(state), state)));
  }

  /** Treats states as reachable, and removes the lemmas that they refute. */
  void admit(List<State> states) {
    Predicate<Expression> isRefuted = lemma -> !states.stream().allMatch(lemma::holdsIn);
    invariant.types().widen(states);
    lemmas.admit(states);
    invariant.removeIf(lemma -> isRefuted.test(lemma.condition()));
    spare.removeIf(isRefuted);
  }

  /**
   * Adds the simplest true lemmas that the invariant does not imply, although no obstacle needs
   * them. A step may preserve a property only for a reason that takes an induction of its own,
   * which the solver cannot do. Such a lemma often gives it a shorter argument.
   *
   * @return whether any lemma was added. Only the first call adds some
   */
  boolean addSimpleFacts(Action action, Property property) {
    if (hasFacts) {
      return false;
    }
    hasFacts = true;
    List<Expression> candidates = lemmas.simpleFacts();
    List<State> allowed = obstacles.breaking(candidates);
    while (!allowed.isEmpty() && facts.size() < MAX_FACTS) {
      Expression best =
          Collections.min(
              candidates,
              Comparator.comparingLong(one -> allowed.stream().filter(one::holdsIn).count()));
      State excluded = allowed.stream().filter(one -> !best.holdsIn(one)).findFirst().orElseThrow();
      facts.add(
          Property.lemma(best, new Obstacle(excluded, Optional.of(action), Optional.of(property))));
      invariant.add(facts.getLast());
      allowed.removeIf(state -> !best.holdsIn(state));
    }
    return !facts.isEmpty();
  }

  /** Removes a lemma for good, because the prover cannot handle it. */
  void reject(Property lemma) {
    lemmas.reject(lemma.condition().formula());
    spare.remove(lemma.condition());
    invariant.removeIf(lemma::equals);
  }

  /** Removes the lemmas that no known obstacle needs, and returns whether there were any. */
  private boolean prune() {
    int before = invariant.lemmas().size();
    for (boolean again = true; again; ) {
      again = false;
      for (Property lemma : List.copyOf(invariant.lemmas())) {
        Optional<Obstacle> reason =
            obstacles.history().stream().filter(obstacle -> needs(obstacle, lemma)).findFirst();
        reason.ifPresent(lemma::setReason);
        if (reason.isEmpty() && !facts.contains(lemma)) {
          invariant.removeAlone(lemma);
          spare.add(lemma.condition());
          again = true;
        }
      }
    }
    return invariant.lemmas().size() < before;
  }

  private boolean needs(Obstacle obstacle, Property lemma) {
    State state = obstacle.state();
    return !obstacle.property().equals(Optional.of(lemma))
        && !lemma.condition().holdsIn(state)
        && invariant.concerns(obstacle)
        && invariant.lemmas().stream()
            .allMatch(other -> other.equals(lemma) || other.condition().holdsIn(state));
  }
}

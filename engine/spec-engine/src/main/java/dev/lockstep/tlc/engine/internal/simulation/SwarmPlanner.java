package dev.lockstep.tlc.engine.internal.simulation;

import dev.lockstep.tlc.internal.spec.Search;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.random.RandomGenerator;

/**
 * Plans the behaviours of a random search. It uses the results of earlier behaviours to decide
 * where each new behaviour starts and which action weights it uses.
 *
 * <p>Half of the behaviours are <i>deep</i>. A deep behaviour uses the weights that have been
 * learned so far. It branches off an earlier behaviour, at a step whose {@link StepFeatures} have
 * rarely been seen. The other behaviours are <i>broad</i>. A broad behaviour is short, starts close
 * to an initial state, and uses nearly arbitrary weights.
 *
 * <p>This class is not thread-safe, except for {@link #steps}.
 */
final class SwarmPlanner {

  /**
   * The plan for one behaviour.
   *
   * @param steps the maximum number of steps to add to the prefix
   */
  record Plan(BehaviourPrefix prefix, WeightLearner.Sample weights, int steps, boolean isBroad) {}

  private static final int DEEP_STEPS = 60;
  private static final int BROAD_STEPS = 20;

  /**
   * One in this many behaviours starts at an initial state. Of the other deep behaviours, one in
   * this many runs to the full depth.
   */
  private static final int RESTART_ONE_IN = 16;

  /**
   * One in this many behaviours starts at an initial state if there are several initial states,
   * which the features may not distinguish.
   */
  private static final int MULTI_INIT_RESTART_ONE_IN = 4;

  private final WeightedActions actions;
  private final int depth;
  private final RandomGenerator random;
  private final WeightLearner weights;
  private final Map<StepFeatures.Kind, FeatureCorpus> corpora =
      new EnumMap<>(StepFeatures.Kind.class);
  private final AtomicLongArray taken;

  SwarmPlanner(WeightedActions actions, Search.Simulation plan) {
    this.actions = actions;
    this.depth = plan.depth();
    this.random = new SplittableRandom(plan.seed()).split();
    this.weights = new WeightLearner(actions, random);
    this.taken = new AtomicLongArray(actions.size());
  }

  Plan next(int initialStates) {
    boolean isBroad = random.nextBoolean();
    StepFeatures.Kind[] kinds = StepFeatures.Kind.values();
    Optional<BehaviourPrefix> rare =
        random.nextInt(initialStates > 1 ? MULTI_INIT_RESTART_ONE_IN : RESTART_ONE_IN) == 0
            ? Optional.empty()
            : corpus(kinds[random.nextInt(kinds.length)]).draw(isBroad);
    BehaviourPrefix prefix =
        rare.orElseGet(() -> new BehaviourPrefix(0, random.nextInt(initialStates), List.of()));
    int steps = depth - 1 - prefix.moves().size();
    if (rare.isPresent() && (isBroad || random.nextInt(RESTART_ONE_IN) != 0)) {
      steps = Math.min(steps, isBroad ? BROAD_STEPS : DEEP_STEPS);
    }
    return new Plan(prefix, weights.draw(isBroad), steps, isBroad);
  }

  void learn(SwarmBehaviour behaviour) {
    List<SwarmMove> moves = behaviour.moves();
    double reward = 0;
    for (SwarmMove move : moves.subList(behaviour.replayedMoves(), moves.size())) {
      int action = move.disjunct().action();
      reward += weights.reward(action, taken.incrementAndGet(action));
    }
    Plan plan = behaviour.plan();
    if (!plan.isBroad()) {
      weights.learn(plan.weights(), reward / plan.steps());
    }
    BehaviourPrefix prefix = behaviour.asPrefix();
    for (SwarmBehaviour.Visit visit : behaviour.visits()) {
      corpus(visit.kind()).add(visit.feature(), prefix, visit.moves());
    }
  }

  private FeatureCorpus corpus(StepFeatures.Kind kind) {
    return corpora.computeIfAbsent(kind, absent -> new FeatureCorpus(random));
  }

  /** Returns the number of steps taken for each action. Any thread may call this method. */
  Map<String, Long> steps() {
    Map<String, Long> steps = new LinkedHashMap<>();
    for (int action = 0; action < actions.size(); action++) {
      steps.put(actions.name(action), taken.get(action));
    }
    return steps;
  }
}

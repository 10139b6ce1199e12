package dev.lockstep.tlc.engine.internal.simulation;

import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.interpreted.SideEffects;
import dev.lockstep.tlc.internal.sessions.EvaluatorSession;
import dev.lockstep.tlc.internal.spec.Search;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import tlc2.tool.TLCState;

/**
 * The guided strategy for random simulation. Each behaviour follows a plan from a {@link
 * SwarmPlanner}.
 *
 * <p>The behaviours are numbered, and the planner learns from their results in that order. After it
 * has learned from behaviour n, it plans behaviour n + {@link #LAG}. Up to {@code LAG} behaviours
 * can therefore run concurrently, and no plan depends on which worker is faster.
 */
final class SwarmWalk implements WalkStrategy<SwarmBehaviour> {

  /**
   * The settings that all behaviours share.
   *
   * @param hasSideEffects whether a step can depend on more than its state. Such a step cannot be
   *     replayed, and may matter even if it changes no variable
   * @param maxPrefix the maximum number of moves that a behaviour replays
   */
  record Settings(
      WeightedActions actions, boolean hasSideEffects, int maxPrefix, boolean hasListener) {

    static Settings of(LoadedSpec spec, Search.Swarm plan) throws SpecException {
      WeightedActions actions = new WeightedActions(spec, plan.weights());
      boolean hasSideEffects = new SideEffects(spec).needsChecker();
      int maxPrefix =
          hasSideEffects
              ? 0
              : (int) Math.min(MAX_PREFIX, (plan.simulation().depth() - 1L) * 9 / 10);
      return new Settings(actions, hasSideEffects, maxPrefix, plan.listener().isPresent());
    }
  }

  private record FinishedBehaviour(SwarmBehaviour behaviour, boolean hasFinding) {}

  static final int LAG = 64;
  private static final int MAX_PREFIX = 250;
  private static final long POLL_MILLIS = 20;

  private final TlcSimulationModel model;
  private final List<TLCState> initial;
  private final WeightedActions actions;
  private final Settings settings;
  private final Optional<Predicate<Search.Behaviour>> listener;
  private final Map<Long, SwarmPlanner.Plan> plans = new ConcurrentHashMap<>();

  // Modified only while this object's monitor is held.
  private final SwarmPlanner planner;
  private final Map<Long, FinishedBehaviour> waiting = new HashMap<>();
  private volatile long learnedCount;
  private volatile boolean isOver;
  private long generated;
  private int depth;

  /**
   * Creates the walk.
   *
   * @param initial a list that must contain the initial states before the first behaviour begins
   * @throws SpecException if a weight is given for a name that is not an action
   */
  SwarmWalk(TlcSimulationModel model, List<TLCState> initial, Search.Swarm plan)
      throws SpecException {
    this.model = model;
    this.initial = initial;
    this.settings = Settings.of(model.spec(), plan);
    this.actions = settings.actions();
    this.listener = plan.listener();
    this.planner = new SwarmPlanner(actions, plan.simulation());
  }

  @Override
  public synchronized void prepare() {
    for (long number = 1; number <= LAG; number++) {
      plans.put(number, planner.next(initial.size()));
    }
  }

  @Override
  public boolean await(long number, BooleanSupplier isNeedless) throws InterruptedException {
    if (number > learnedCount + LAG) {
      synchronized (this) {
        while (number > learnedCount + LAG && !isOver && !isNeedless.getAsBoolean()) {
          wait(POLL_MILLIS);
        }
      }
    }
    return !isOver && !isNeedless.getAsBoolean();
  }

  @Override
  public SwarmBehaviour begin(
      long number,
      RandomGenerator random,
      CompiledSimulationModel compiled,
      EvaluatorSession session) {
    SwarmPlanner.Plan plan = Objects.requireNonNull(plans.get(number));
    return new SwarmBehaviour(settings, number, plan, cursor(plan, compiled, session), random);
  }

  @Override
  public SwarmBehaviour begin(long number, RandomGenerator random) {
    SwarmPlanner.Plan plan = Objects.requireNonNull(plans.get(number));
    return new SwarmBehaviour(settings, number, plan, cursor(plan), random);
  }

  private StepCursor cursor(
      SwarmPlanner.Plan plan, CompiledSimulationModel compiled, EvaluatorSession session) {
    TLCState first = initial.get(plan.prefix().initial());
    return new CompiledCursor(
        compiled, session, actions.maxNesting(), compiled.state(first).vector());
  }

  private StepCursor cursor(SwarmPlanner.Plan plan) {
    return new TlcCursor(model, actions.maxNesting(), initial.get(plan.prefix().initial()));
  }

  @Override
  public synchronized void onFinished(long number, SwarmBehaviour behaviour, boolean hasFinding) {
    plans.remove(number);
    waiting.put(number, new FinishedBehaviour(behaviour, hasFinding));
    while (!isOver) {
      long next = learnedCount + 1;
      FinishedBehaviour ended = waiting.remove(next);
      if (ended == null) {
        break;
      }
      generated += ended.behaviour().generated();
      depth = Math.max(depth, ended.behaviour().moves().size() + 1);
      planner.learn(ended.behaviour());
      plans.put(next + LAG, planner.next(initial.size()));
      isOver = ended.hasFinding() || !notifyListener(ended.behaviour());
      learnedCount = next;
    }
    notifyAll();
  }

  private boolean notifyListener(SwarmBehaviour behaviour) {
    return listener.isEmpty() || listener.get().test(behaviour.forListener());
  }

  @Override
  public Optional<TlcRun> shorten(
      SwarmBehaviour behaviour,
      @Nullable CompiledSimulationModel compiled,
      BooleanSupplier isCancelled) {
    if (settings.hasSideEffects() || behaviour.run().orElseThrow().hasError()) {
      return Optional.empty();
    }
    SwarmPlanner.Plan plan = behaviour.plan();
    CounterexampleShrinker byTlc =
        new CounterexampleShrinker(
            actions, () -> cursor(plan), isCancelled, /* throwsErrors= */ false);
    List<SwarmMove> moves =
        Optional.ofNullable(compiled)
            .flatMap(ours -> shortenCompiled(behaviour, ours, isCancelled))
            .orElseGet(() -> byTlc.shorten(behaviour.moves()));
    StepCursor replay = cursor(plan);
    return byTlc.replayToViolation(moves, replay).flatMap(confirmed -> replay.run());
  }

  /**
   * Shrinks a counterexample with Lockstep's evaluator. Returns empty if the evaluation has to be
   * left to TLC.
   */
  private Optional<List<SwarmMove>> shortenCompiled(
      SwarmBehaviour behaviour, CompiledSimulationModel compiled, BooleanSupplier isCancelled) {
    try (EvaluatorSession session = compiled.program().openSession()) {
      Supplier<StepCursor> start = () -> cursor(behaviour.plan(), compiled, session);
      return Optional.of(
          new CounterexampleShrinker(actions, start, isCancelled, /* throwsErrors= */ true)
              .shorten(behaviour.moves()));
    } catch (EvaluationException | StackOverflowError e) {
      return Optional.empty();
    }
  }

  @Override
  public synchronized Optional<Counts> counts() {
    return isOver ? Optional.of(new Counts(learnedCount, generated, depth)) : Optional.empty();
  }

  @Override
  public Map<String, Long> steps() {
    return planner.steps();
  }
}

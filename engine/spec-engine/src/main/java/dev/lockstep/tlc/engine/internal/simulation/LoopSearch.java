package dev.lockstep.tlc.engine.internal.simulation;

import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.evaluator.internal.liveness.LabeledGraph;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.engine.internal.behaviours.RunLoops;
import dev.lockstep.tlc.engine.internal.behaviours.RunTemporalCheck;
import dev.lockstep.tlc.engine.internal.checking.SafetyParts;
import dev.lockstep.tlc.engine.internal.checking.ViolatedProperties;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.interpreted.SideEffects;
import dev.lockstep.tlc.engine.internal.simulation.LoopBudget.Grant;
import dev.lockstep.tlc.engine.internal.simulation.SampledGraph.Successors;
import dev.lockstep.tlc.engine.internal.temporal.CompiledTemporalFormula;
import dev.lockstep.tlc.internal.EngineErrors;
import dev.lockstep.tlc.internal.TimeLimit;
import dev.lockstep.tlc.internal.sessions.EvaluatorSession;
import dev.lockstep.tlc.internal.spec.Search;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tlc2.tool.TLCState;

/**
 * Checks the temporal properties on a {@link SampledGraph} around random behaviours. TLC repeats
 * the steps of each counterexample, and evaluates the formulas on them. A {@link LoopBudget}
 * chooses the behaviours.
 *
 * <p>No count can foresee the work inside one evaluation, which may grow exponentially beyond the
 * walk. If one state takes too long, or the memory runs out, the search for loops therefore ends
 * with a warning, and the walk goes on. This class is thread-safe.
 */
final class LoopSearch {

  /** The maximum number of a behaviour's states that a graph includes. */
  static final int MAX_PREFIX = 10_000;

  /** The processor time for the successors of one state, which usually take microseconds. */
  private static final long MAX_STATE_NANOS = 200_000_000;

  private record Result(long cost, Optional<TlcRun> counterexample) {}

  private final TlcSimulationModel model;
  private final LoadedSpec spec;
  private final WeightedActions actions;
  private final long seed;
  private final LoopBudget budget;
  private volatile boolean isAbandoned;

  LoopSearch(TlcSimulationModel model, Map<String, Double> weights, Search.Simulation plan)
      throws SpecException {
    this.model = model;
    this.spec = model.spec();
    this.actions = new WeightedActions(spec, weights);
    this.seed = plan.seed();
    this.budget = new LoopBudget(spec, plan);
  }

  LoopBudget budget() {
    return budget;
  }

  /** Returns whether a spec has temporal properties that can be checked. Warns of any others. */
  static boolean appliesTo(LoadedSpec spec) {
    if (spec.tool().livenessIsTrue()) {
      return false;
    }
    Optional<String> obstacle = obstacleIn(spec);
    obstacle.ifPresent(reason -> warn(spec, reason));
    return obstacle.isEmpty();
  }

  /** Returns the reason why the temporal properties of a spec cannot be checked, if any. */
  static Optional<String> obstacleIn(LoadedSpec spec) {
    // If a step depends on more than its state, a loop of states need not repeat.
    SideEffects uses = SideEffects.withTemporalFormulas(spec);
    return uses.writes()
        .or(uses::reads)
        .or(uses::draws)
        .or(uses::output)
        .map(use -> "the spec uses " + use.name())
        .or(() -> CompiledTemporalFormula.rejection(spec.tool()).map("the model has "::concat));
  }

  private static void warn(LoadedSpec spec, String reason) {
    SafetyParts safety = new SafetyParts(spec);
    for (String name : new ViolatedProperties(spec.tool()).temporalNames()) {
      String text =
          "a simulation does not check the temporal property " + name + ", because " + reason;
      ResultCode code =
          safety.hasTemporalSafety(name)
              ? ResultCode.UNCHECKED_PROPERTY
              : ResultCode.UNCHECKABLE_PROPERTY;
      spec.diagnostics().warn(code.with(text));
    }
  }

  /**
   * Returns a run with a finding, if a behaviour gets a graph and that graph has a counterexample.
   *
   * @param compiled the model for Lockstep's evaluator, if there is one
   */
  Optional<TlcRun> check(
      long number,
      RandomBehaviour behaviour,
      @Nullable CompiledSimulationModel compiled,
      boolean prefersTlc,
      BooleanSupplier isNeedless) {
    Grant grant = isAbandoned ? null : budget.earn(number, behaviour.length()).orElse(null);
    if (grant == null) {
      return Optional.empty();
    }
    BooleanSupplier isOver = () -> isAbandoned || isNeedless.getAsBoolean();
    try {
      Result result =
          model
              .control()
              .explain(
                  () ->
                      Optional.ofNullable(prefersTlc ? null : compiled)
                          .flatMap(ours -> searchCompiled(behaviour, ours, grant, isOver))
                          .orElseGet(() -> searchWithTlc(behaviour, compiled, grant, isOver)));
      budget.pay(number, result.cost());
      return result.counterexample();
    } catch (OutOfMemoryError e) {
      abandon("the search for loops ran out of memory");
      return Optional.empty();
    }
  }

  private void abandon(String reason) {
    isAbandoned = true;
    warn(spec, reason);
  }

  /** Evaluates the successors of a state. Abandons the search for loops if that takes too long. */
  private <S> Optional<Successors<S>> inTime(
      @Nullable CompiledSimulationModel compiled, Supplier<Optional<Successors<S>>> successors) {
    ThreadMXBean clock = ManagementFactory.getThreadMXBean();
    // The first attempt may have spent its time on loading and compiling code.
    for (int attempt = 0; attempt < 2; attempt++) {
      long end = clock.getCurrentThreadCpuTime() + MAX_STATE_NANOS;
      BooleanSupplier mayEnd =
          () ->
              clock.getCurrentThreadCpuTime() > end
                  && (compiled == null || !compiled.program().isTranslating());
      Optional<Optional<Successors<S>>> found =
          TimeLimit.attempt(Duration.ofNanos(MAX_STATE_NANOS), mayEnd, successors::get);
      if (found.isPresent()) {
        return found.get();
      }
    }
    abandon("the search for loops reached a state whose successors take too long");
    return Optional.empty();
  }

  /** Searches with Lockstep's evaluator. Returns empty if the evaluation has to be left to TLC. */
  private Optional<Result> searchCompiled(
      RandomBehaviour behaviour,
      CompiledSimulationModel compiled,
      Grant grant,
      BooleanSupplier isOver) {
    List<Value[]> states;
    SampledGraph<Value[]> graph;
    SampledGraph<Value[]> shorter;
    try (EvaluatorSession session = compiled.program().openSession()) {
      states =
          behaviour
              .run()
              .map(run -> prefix(run).stream().map(each -> compiled.state(each).vector()).toList())
              .orElseGet(behaviour::compiledPrefix);
      CompiledGraphs ours = new CompiledGraphs(compiled, actions, session);
      graph = new SampledGraph<>(ours, states, StepCursor::hash);
      graph.explore(
          from -> inTime(compiled, () -> Optional.of(ours.successors(from))), grant, isOver);
      Optional<LabeledGraph.Run> lasso = graph.findLasso(isOver);
      if (lasso.isEmpty()) {
        return Optional.of(new Result(graph.cost(), Optional.empty()));
      }
      shorter = ours.shorten(graph, lasso.get(), isOver);
    } catch (EvaluationException | StackOverflowError e) {
      return Optional.empty();
    }
    RunTemporalCheck check = newTlcCheck();
    Optional<TlcRun> run =
        counterexample(
            shorter.convert(check, compiled::toTlc), compiled.toTlc(states.getFirst()), check);
    if (run.isEmpty() && !check.hasFailed() && !isOver.getAsBoolean()) {
      throw EngineErrors.disagreement(spec.module(), "a loop of the seed " + seed);
    }
    return Optional.of(new Result(graph.cost(), run));
  }

  private Result searchWithTlc(
      RandomBehaviour behaviour,
      @Nullable CompiledSimulationModel compiled,
      Grant grant,
      BooleanSupplier isOver) {
    List<TLCState> states =
        behaviour
            .run()
            .map(LoopSearch::prefix)
            .orElseGet(
                () ->
                    behaviour.compiledPrefix().stream()
                        .map(Objects.requireNonNull(compiled)::toTlc)
                        .toList());
    RunTemporalCheck check = newTlcCheck();
    SampledGraph<TLCState> graph = new SampledGraph<>(check, states, this::key);
    graph.explore(from -> inTime(null, () -> successors(from)), grant, isOver);
    LassoShrinker<TLCState> shrinker =
        new LassoShrinker<>(
            actions,
            () -> new TlcCursor(model, actions.maxNesting(), states.getFirst()),
            cursor -> cursor.run().orElseThrow().last());
    Optional<SampledGraph<TLCState>> shorter =
        graph.findLasso(isOver).map(lasso -> shrinker.shorten(graph, lasso, isOver));
    if (shorter.isEmpty()) {
      warnOfFailure(check);
    }
    return new Result(
        graph.cost(), shorter.flatMap(found -> counterexample(found, states.getFirst(), check)));
  }

  private static List<TLCState> prefix(TlcRun run) {
    return run.states().stream().limit(MAX_PREFIX).toList();
  }

  private synchronized RunTemporalCheck newTlcCheck() {
    return new RunTemporalCheck(spec.tool());
  }

  private long key(TLCState state) {
    return StepCursor.hash(model.converter().fromTlc(state));
  }

  private Optional<Successors<TLCState>> successors(TLCState from) {
    Successors<TLCState> found = new Successors<>();
    TlcCursor cursor = new TlcCursor(model, actions.maxNesting(), from);
    try {
      actions.anyStep(
          cursor,
          (disjunct, index, target) -> found.add(cursor.state(), target, cursor.target(index)));
      found
          .byKey
          .values()
          .removeIf(to -> !spec.tool().isInModel(to) || !spec.tool().isInActions(from, to));
      return Optional.of(found);
    } catch (RuntimeException | StackOverflowError e) {
      return Optional.empty();
    }
  }

  /** Finds a lasso with TLC's labels, and has TLC take and check its steps. */
  private Optional<TlcRun> counterexample(
      SampledGraph<TLCState> graph, TLCState first, RunTemporalCheck check) {
    // The time may have run out while the lasso was shortened, which must not lose it.
    Optional<LabeledGraph.Run> lasso = graph.findLasso(() -> false);
    if (lasso.isEmpty()) {
      warnOfFailure(check);
      return Optional.empty();
    }
    TlcCursor cursor = new TlcCursor(model, actions.maxNesting(), first);
    TlcRun run = cursor.run().orElseThrow();
    for (long key : SampledGraph.closed(lasso.get())) {
      if (key != StepCursor.hash(cursor.state()) && !takeStepTo(key, cursor)) {
        return Optional.empty();
      }
      if (run.finding().isPresent()) {
        // The walk has not checked the safety properties on the steps beyond its end.
        return Optional.of(run);
      }
    }
    Optional<RunLoops.Loop> loop = check.find(run.states(), at -> key(run.states().get(at)));
    loop.ifPresent(run::recordLoop);
    return loop.map(found -> run.select(found.indices()));
  }

  private void warnOfFailure(RunTemporalCheck check) {
    if (check.hasFailed()) {
      warn(spec, "a temporal formula cannot be evaluated in some states");
    }
  }

  /** Returns whether the step to a state was taken, or has ended the run with a finding. */
  private boolean takeStepTo(long key, TlcCursor cursor) {
    try {
      return actions.anyStep(
          cursor,
          (disjunct, index, target) -> {
            StepStatus status =
                StepCursor.hash(target) == key ? cursor.check(disjunct, index) : StepStatus.OUTSIDE;
            if (status == StepStatus.INSIDE) {
              cursor.take(disjunct, index);
            }
            return status != StepStatus.OUTSIDE;
          });
    } catch (RuntimeException | StackOverflowError e) {
      cursor.run().orElseThrow().fail(e);
      return true;
    }
  }
}

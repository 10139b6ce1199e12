package dev.lockstep.tlc.engine.internal.simulation;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.engine.internal.CheckSession;
import dev.lockstep.tlc.engine.internal.TlcCompatibility;
import dev.lockstep.tlc.engine.internal.behaviours.CounterexampleReview;
import dev.lockstep.tlc.engine.internal.behaviours.MachineClosure;
import dev.lockstep.tlc.engine.internal.behaviours.RunLoops;
import dev.lockstep.tlc.engine.internal.checking.ActionCoverage;
import dev.lockstep.tlc.engine.internal.checking.LivenessUnderReduction;
import dev.lockstep.tlc.engine.internal.checking.PeriodicCheck;
import dev.lockstep.tlc.engine.internal.checking.PostconditionCheck;
import dev.lockstep.tlc.engine.internal.checking.PrintBuffer;
import dev.lockstep.tlc.engine.internal.checking.StepChecker;
import dev.lockstep.tlc.engine.internal.checking.StepChecker.CheckFailure;
import dev.lockstep.tlc.engine.internal.checking.TlcDescriptions;
import dev.lockstep.tlc.engine.internal.compiler.ExpensiveConstants;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.interpreted.SideEffects;
import dev.lockstep.tlc.engine.internal.operators.RunningCheck;
import dev.lockstep.tlc.internal.EngineErrors;
import dev.lockstep.tlc.internal.TimeLimit;
import dev.lockstep.tlc.internal.check.CheckReasons;
import dev.lockstep.tlc.internal.check.LoadedCheck;
import dev.lockstep.tlc.internal.result.Conclusion;
import dev.lockstep.tlc.internal.result.Tally;
import dev.lockstep.tlc.internal.sessions.EvaluatorAttempts;
import dev.lockstep.tlc.internal.sessions.EvaluatorSession;
import dev.lockstep.tlc.internal.sessions.EvaluatorTimings;
import dev.lockstep.tlc.internal.settings.CheckRequest;
import dev.lockstep.tlc.internal.settings.CheckRequest.Flag;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.Engine;
import dev.lockstep.tlc.internal.spec.Printed;
import dev.lockstep.tlc.internal.spec.Progress;
import dev.lockstep.tlc.internal.spec.Search;
import dev.lockstep.tlc.internal.spec.Violation;
import dev.lockstep.tlc.internal.spec.Violation.Kind;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateInfo;
import tlc2.value.RandomEnumerableValues;

/**
 * Checks random behaviours of a model. TLC's own simulator gives each worker its own random
 * generator, so the result for a seed depends on which worker is faster. This class avoids that. It
 * numbers the behaviours of a {@link WalkStrategy}, and gives each behaviour its own generator. If
 * several behaviours contain a violation, it reports the one with the lowest number.
 *
 * <p>Lockstep's evaluator and TLC's evaluator produce the same behaviours. TLC's evaluator repeats
 * a behaviour if Lockstep's evaluator finds a violation in it, fails on it, or is slow on it. TLC's
 * evaluator also repeats a sample of the other behaviours. Lockstep's evaluator fails before it
 * would cause a side effect, so each side effect happens only once.
 */
public abstract class RandomSimulation implements LoadedCheck {

  /** A violation or error that TLC found in a behaviour, with a supplier of a shorter run to it. */
  private record FailedBehaviour(
      long number, TlcRun run, CheckFailure finding, Supplier<Optional<TlcRun>> shorter) {}

  private final LoadedSpec spec;
  private final Search.Simulation plan;
  private final int workers;
  private final PrintBuffer printed;
  private final SimulationControl control;
  private final StepChecker steps;
  private final PeriodicCheck periodic;
  private final ActionCoverage coverage;
  private final WalkStrategy<?> walk;
  private final @Nullable LoopSearch loops;
  private final SimulatorAdapter simulator;
  private final List<TLCState> initial = new ArrayList<>();
  private final CheckRequest request = CheckSession.request();
  private final AtomicLong numbers = new AtomicLong();
  private final LongAdder ended = new LongAdder();
  private final LongAdder generated;
  private final AtomicInteger depth = new AtomicInteger();
  private final Engine engine;
  private final EvaluatorAttempts attempts = new EvaluatorAttempts();
  private final EvaluatorTimings timings = new EvaluatorTimings();
  private final List<TimeLimit> workerLimits;
  private final @Nullable CompiledSimulationModel compiled;
  private volatile @Nullable FailedBehaviour found;
  private volatile boolean cancelled;

  /** Whether Lockstep's evaluator has completed a behaviour. */
  private volatile boolean hasCompiledBehaviour;

  /** The result for the first violation after which the simulation has continued. */
  private volatile @Nullable Conclusion firstPassed;

  /** Loads the model. */
  protected RandomSimulation(SpecSource source, Search search, int workers, Engine engine)
      throws SpecException {
    this.printed = new PrintBuffer(request.listener());
    TlcCompatibility.redirectOutput(printed);
    ExpensiveConstants constants = new ExpensiveConstants(engine);
    this.spec = constants.during(() -> LoadedSpec.forSearch(source, constants));
    constants.complete(spec.tool());
    new TlcDescriptions(spec).modelLoaded();
    boolean isLikeTlc = request.has(Flag.TLC_SIMULATION);
    LivenessUnderReduction.omitIfAsked(spec);
    boolean searchesLoops = !isLikeTlc && LoopSearch.appliesTo(spec);
    warnOfUncheckedProperties(spec);
    this.plan =
        search instanceof Search.Swarm swarm ? swarm.simulation() : (Search.Simulation) search;
    // Each worker has its own registers, so the result would depend on the number of workers.
    this.workers = !isLikeTlc && new SideEffects(spec).writes().isPresent() ? 1 : workers;
    spec.shareAmong(this.workers);
    this.workerLimits = Stream.generate(TimeLimit::untilEnded).limit(this.workers).toList();
    this.control = new SimulationControl(spec, plan, this.workers, printed);
    this.generated = control.generated;
    control.start();
    TlcSimulationModel model = new TlcSimulationModel(spec, control);
    this.steps = model.steps();
    this.periodic = new PeriodicCheck(spec);
    this.coverage = model.coverage();
    this.walk =
        search instanceof Search.Swarm swarm
            ? new SwarmWalk(model, initial, swarm)
            : isLikeTlc ? new ActionWalk(model, initial) : new UniformWalk(model, initial);
    Map<String, Double> weights = search instanceof Search.Swarm swarm ? swarm.weights() : Map.of();
    this.loops = searchesLoops ? new LoopSearch(model, weights, plan) : null;
    this.simulator = SimulatorAdapter.install(spec.tool(), plan, this.workers);
    this.engine = engine;
    this.compiled = engine == Engine.TLC ? null : compile(spec, plan, attempts);
    rejectForbiddenFallback();
  }

  private static @Nullable CompiledSimulationModel compile(
      LoadedSpec spec, Search.Simulation plan, EvaluatorAttempts attempts) {
    CheckRequest request = CheckSession.request();
    boolean isLikeTlc = request.has(Flag.TLC_SIMULATION);
    SideEffects uses = new SideEffects(spec);
    Optional<SideEffects.Use> effect = uses.writes().or(uses::reads);
    if (plan.coverage()) {
      attempts.giveUp("only TLC counts the steps of each action");
    } else if (request.has(Flag.GENERATE)) {
      attempts.giveUp("only TLC generates a successor without listing all");
    } else if (effect.isPresent() && !isLikeTlc) {
      attempts.giveUp("the spec uses " + effect.get().name());
    } else {
      try {
        return new CompiledSimulationModel(spec, isLikeTlc, uses.draws().isPresent());
      } catch (EvaluationException e) {
        attempts.giveUp(String.valueOf(e.getMessage()));
      }
    }
    return null;
  }

  private void rejectForbiddenFallback() throws SpecException {
    Optional<String> reason = attempts.fallback();
    if (engine == Engine.LOCKSTEP && reason.isPresent()) {
      throw new SpecException(spec.module(), 0, 0, EngineErrors.refusal(reason.get()), null);
    }
  }

  /** Creates a thread of the subclass whose name TLC recognizes. */
  protected abstract BehaviourThread newThread(Runnable work, int number);

  private static void warnOfUncheckedProperties(LoadedSpec spec) {
    // The names of the postconditions that Lockstep evaluates come first.
    spec.postconditionNames().stream()
        .skip(spec.postconditions().size())
        .map("a simulation does not check %s, which is about all states"::formatted)
        .map(ResultCode.UNCHECKABLE_PROPERTY::with)
        .forEach(spec.diagnostics()::warn);
    TlcCompatibility.configuredNames(spec.tool().getModelConfig(), "getPeriodic")
        .forEach(
            name ->
                spec.diagnostics()
                    .warn(
                        ResultCode.UNCHECKABLE_PROPERTY.with(
                            "a simulation does not check _PERIODIC " + name)));
  }

  @Override
  public Conclusion execute() throws SpecException {
    try {
      return start(0, this::simulate).get();
    } catch (InterruptedException e) {
      cancel();
      // The caller has stopped waiting, and a single step may need any amount of time and memory.
      workerLimits.forEach(TimeLimit::end);
      return StepChecker.noViolation(progress()).inconclusive(CheckReasons.ENDED_EARLY);
    } catch (ExecutionException e) {
      cancel();
      Throwable cause = e;
      while (cause instanceof ExecutionException) {
        cause = cause.getCause();
      }
      return switch (cause) {
        case OutOfMemoryError ignored ->
            StepChecker.noViolation(progress()).inconclusive(CheckReasons.MEMORY_RAN_OUT);
        case SpecException exception -> throw exception;
        case EngineErrors.Disagreement disagreement -> throw disagreement;
        case null, default -> throw new IllegalStateException(cause);
      };
    }
  }

  private <T> Future<T> start(int number, Callable<T> work) {
    FutureTask<T> task =
        new FutureTask<>(
            () -> workerLimits.get(number).run(work::call).orElseThrow(CancellationException::new));
    newThread(task, number).start();
    return task;
  }

  private Conclusion simulate() throws SpecException, InterruptedException, ExecutionException {
    RandomEnumerableValues.setSeed(plan.seed());
    try {
      steps.checkAssumptionsAndGenerate(this::checkInitialState);
    } catch (CheckFailure finding) {
      return conclude(finding, null);
    }
    request.listener().initialStatesComputed(generated.sum(), initial.size());
    if (initial.isEmpty()) {
      return StepChecker.noViolation(progress())
          .inconclusive(
              ResultCode.NO_INITIAL_STATE.with("there is no initial state within the constraints"));
    }

    walk.prepare();
    request.listener().simulationStarted(control);
    control.setWalking(true);
    periodic.setRunning(true);
    long initialStates = generated.sum();
    List<Future<Boolean>> others = new ArrayList<>();
    for (int number = 1; number < workers; number++) {
      int worker = number;
      others.add(start(worker, () -> work(worker)));
    }
    boolean all = work(0);
    for (Future<Boolean> other : others) {
      all &= other.get();
    }
    periodic.setRunning(false);
    walk.counts().ifPresent(counts -> rewind(counts, initialStates));
    FailedBehaviour first = found;
    if (first != null) {
      BehaviourThread.begin(first.number());
      TlcRun run = shortest(first);
      return conclude(run.finding().orElseThrow(), run);
    }
    control.setWalking(false);
    control.setRun(null);
    Optional<Conclusion> stopped = periodic.result(progress());
    if (stopped.isPresent()) {
      return stopped.get();
    }
    Optional<Violation> postcondition = new PostconditionCheck(spec, printed).firstFalse();
    if (postcondition.isPresent()) {
      return StepChecker.violated(postcondition.get(), List.of(), OptionalInt.empty(), progress());
    }
    Conclusion passed = firstPassed;
    if (passed != null) {
      return passed
          .violation()
          .map(each -> StepChecker.violated(each, passed.trace(), passed.loopsBackTo(), progress()))
          .orElse(passed);
    }
    if (hasExited() && ended.sum() == 0) {
      spec.diagnostics()
          .warn(
              ResultCode.ENDED_BY_SPEC.with(
                  "the spec ended the simulation before its first behaviour"));
    } else if (hasExited() && !control.isLikeTlc) {
      spec.diagnostics()
          .warn(
              ResultCode.ENDED_BY_SPEC.with(
                  "the spec ended the simulation with TLCSet(\"exit\", TRUE)"));
    }
    return StepChecker.noViolation(progress())
        .inconclusive(
            all
                ? ResultCode.SIMULATION_ENDED.with(
                    "no violation in %s, which proves nothing about others"
                        .formatted(TextFormats.count(ended.sum(), "random behaviour")))
                : CheckReasons.ENDED_EARLY);
  }

  private void checkInitialState(TLCState state) {
    BiConsumer<TLCState, Boolean> keep =
        (checked, isInside) -> {
          if (isInside) {
            initial.add(spec.materialize(checked).state());
          }
        };
    generated.increment();
    depth.set(1);
    if (control.isLikeTlc) {
      keep.accept(state, steps.checkSimulatedInitialState(state));
    } else {
      steps.checkInitialState(state, keep);
    }
  }

  private boolean hasExited() {
    return control.hasExited() || simulator.isStopped();
  }

  /**
   * Resets the counts to exclude the work that was done beyond the behaviour that ended the walk.
   */
  private void rewind(WalkStrategy.Counts counts, long initialStates) {
    ended.add(counts.behaviours() - ended.sum());
    generated.add(initialStates + counts.generated() - generated.sum());
    depth.set(counts.depth());
    FailedBehaviour first = found;
    if (first != null && first.number() > counts.behaviours()) {
      found = null;
    }
  }

  /** Returns the shortest known run to the finding of a behaviour. */
  private TlcRun shortest(FailedBehaviour failed) {
    if (!control.isLikeTlc) {
      // Shrinking evaluates steps again, which would write to the registers and files again.
      SideEffects uses = new SideEffects(spec);
      if (uses.writes().or(uses::output).isPresent()) {
        return failed.run();
      }
    }
    return control.explain(failed.shorter()).orElse(failed.run());
  }

  /** Returns the result for the finding that ends the simulation. */
  private Conclusion conclude(CheckFailure finding, @Nullable TlcRun behaviour)
      throws SpecException {
    Conclusion result = result(finding, behaviour);
    control.setWalking(false);
    // A postcondition may write the counterexample to a file.
    if (result
        .violation()
        .filter(each -> each.kind() != Kind.ASSUMPTION && each.kind() != Kind.ASSERTION)
        .isPresent()) {
      List<TLCState> run = finding.extendRun(behaviour == null ? List.of() : behaviour.states());
      control.setCounterexample(
          new RunningCheck.Counterexample(
              run.stream().map(TLCStateInfo::new).toList(), loopsBackTo(behaviour)));
      new PostconditionCheck(spec, printed).warnIfFalse();
    }
    return result;
  }

  private static OptionalInt loopsBackTo(@Nullable TlcRun behaviour) {
    return Stream.ofNullable(behaviour)
        .flatMap(run -> run.loop().stream())
        .mapToInt(RunLoops.Loop::loopsBackTo)
        .findFirst();
  }

  private Conclusion result(CheckFailure finding, @Nullable TlcRun behaviour) throws SpecException {
    control.setRun(behaviour);
    control.beginExplaining();
    try {
      List<TLCState> run = behaviour == null ? List.of() : behaviour.states();
      depth.accumulateAndGet(finding.extendRun(run).size(), Math::max);
      IntFunction<Optional<ActionCall>> calls =
          index ->
              Optional.ofNullable(behaviour)
                  .flatMap(known -> known.step(index))
                  .map(step -> step.call().get());
      OptionalInt loop = loopsBackTo(behaviour);
      if (loop.isPresent()) {
        return steps.result(
            finding.violation().orElseThrow(), run, loop.getAsInt(), calls, progress());
      }
      Conclusion unreviewed = steps.result(finding, run, calls, progress(), printed());
      // The review may replace the run with another one.
      control.setRun(null);
      return CounterexampleReview.ofSimulation(spec, () -> cancelled)
          .review(unreviewed, finding.extendRun(run), progress());
    } finally {
      control.setRun(null);
      control.endExplaining();
    }
  }

  /**
   * Runs behaviours in a loop, and returns whether the loop ended because there were no more to
   * run.
   */
  private boolean work(int worker) throws SpecException, InterruptedException {
    try {
      for (long round = 0; ; round++) {
        // As in TLC, each worker runs the same number of behaviours, which its registers may count.
        long number = control.isLikeTlc ? round * workers + worker + 1 : numbers.incrementAndGet();
        try {
          if (number > plan.behaviours().orElse(Long.MAX_VALUE) || hasExited()) {
            return true;
          }
          if (!walk.await(number, () -> isNeedless(number))) {
            return false;
          }
          if (loops != null) {
            loops.budget().awaitTurn(number);
          }
          control.begun.increment();
          if (!runBehaviour(walk, number)) {
            return false;
          }
        } finally {
          if (loops != null) {
            loops.budget().endTurn(number);
          }
        }
        ended.increment();
      }
    } catch (SpecException | InterruptedException | RuntimeException | Error e) {
      // Other workers may be waiting for this behaviour.
      cancel();
      throw e;
    }
  }

  /** Runs a behaviour, and returns whether it completed without a violation or error. */
  private <B extends RandomBehaviour> boolean runBehaviour(WalkStrategy<B> walk, long number)
      throws SpecException {
    if (compiled == null || attempts.isGivenUp() || timings.prefersTlc()) {
      return finish(walk, number, runWithTlc(walk, number, null));
    }
    long start = System.nanoTime();
    B ours;
    try {
      attempts.begin();
      ours = runCompiled(walk, number, compiled).orElse(null);
    } catch (EvaluationException | StackOverflowError e) {
      if (!finish(walk, number, runWithTlc(walk, number, null))) {
        if (e instanceof EvaluationException failure
            && failure.isUnsupported()
            && control.isLikeTlc) {
          attempts.recordFailure(e);
        }
        return false;
      }
      if (!hasExited() || !hasCompiledBehaviour) {
        attempts.recordFailure(e);
        rejectForbiddenFallback();
      }
      return true;
    }
    long end = System.nanoTime();
    if (ours != null && !hasCompiledBehaviour) {
      hasCompiledBehaviour = true;
    }
    if (ours == null
        || (engine == Engine.AUTO && timings.isSlow(end - start) && !isNeedless(number))) {
      B repeated = runWithTlc(walk, number, ours);
      timings.compare(number, start, end - start, System.nanoTime() - end);
      return finish(walk, number, repeated);
    }
    boolean needsTlc = ours.outcome().isViolated() || EvaluatorAttempts.isSampled(number);
    return finish(walk, number, needsTlc ? runWithTlc(walk, number, ours) : ours);
  }

  /**
   * Runs a behaviour with Lockstep's evaluator.
   *
   * @return the behaviour, or empty if it took too long, in which case its steps are not counted
   * @throws EvaluationException if the evaluation has to be left to TLC. The steps are then not
   *     counted
   */
  private <B extends RandomBehaviour> Optional<B> runCompiled(
      WalkStrategy<B> walk, long number, CompiledSimulationModel model) throws SpecException {
    Duration limit = engine == Engine.AUTO ? timings.limit() : ChronoUnit.FOREVER.getDuration();
    LongAdder own = new LongAdder();
    LongConsumer count = ((LongConsumer) own::add).andThen(generated::add);
    Optional<B> whole = Optional.empty();
    try (EvaluatorSession session = model.program().openSession()) {
      B behaviour = walk.begin(number, generator(number), model, session);
      whole =
          TimeLimit.<B, SpecException, SpecException>attempt(
              limit,
              () -> !model.program().isTranslating(),
              () -> growToEnd(behaviour, number, count));
      return whole;
    } finally {
      if (whole.isEmpty()) {
        generated.add(-own.sum());
      }
    }
  }

  private <B extends RandomBehaviour> B growToEnd(B behaviour, long number, LongConsumer count)
      throws SpecException {
    boolean continues = true;
    while (continues && behaviour.length() < plan.depth()) {
      continues = !isNeedless(number) && !hasExited() && behaviour.grow(count);
    }
    if (!isNeedless(number) && !hasExited()) {
      behaviour.end();
    }
    return behaviour;
  }

  /**
   * Returns the random generator for a behaviour, and prepares TLC's thread-local state for that
   * behaviour.
   */
  private SplittableRandom generator(long number) {
    BehaviourThread.begin(number);
    RandomEnumerableValues.get().setSeed(stream(plan.seed(), number).nextLong());
    return generator(plan.seed(), number);
  }

  /** Returns the generator of a behaviour's choices. TLC's operators get the first number. */
  static SplittableRandom generator(long seed, long number) {
    SplittableRandom random = stream(seed, number);
    random.nextLong();
    return random;
  }

  private static SplittableRandom stream(long seed, long number) {
    return new SplittableRandom(new SplittableRandom(seed).nextLong() + number);
  }

  /**
   * Runs a behaviour with TLC.
   *
   * @param ours the same behaviour from Lockstep's evaluator, or null. If it is given, its steps
   *     have already been counted, and the two outcomes are compared
   */
  private <B extends RandomBehaviour> B runWithTlc(
      WalkStrategy<B> walk, long number, @Nullable B ours) throws SpecException {
    B behaviour = walk.begin(number, generator(number));
    TlcRun run = behaviour.run().orElseThrow();
    try {
      growToEnd(behaviour, number, ours == null ? generated::add : counted -> {});
    } catch (SpecException | RuntimeException | StackOverflowError e) {
      run.fail(e);
    }
    // An evaluation error in TLC is not a disagreement. It becomes the result, as it would without
    // Lockstep's evaluator.
    if (ours != null
        && !run.hasError()
        && !isNeedless(number)
        && !hasExited()
        && !ours.outcome().equals(behaviour.outcome())) {
      if (compiled == null || !compiled.mayDiverge) {
        throw EngineErrors.disagreement(
            spec.module(), "behaviour %d of the seed %d".formatted(number, plan.seed()));
      }
      if (ours.outcome().isViolated() && run.finding().isEmpty()) {
        String text = "TLC cannot repeat a violation in behaviour " + number;
        spec.diagnostics().warn(ResultCode.VIOLATION_DETAIL.with(text));
      }
      attempts.giveUp(
          "TLC repeats a behaviour differently, which random values or times can cause");
      rejectForbiddenFallback();
    }
    return behaviour;
  }

  /**
   * Records a finished behaviour, and returns whether it completed without a violation or error.
   */
  private <B extends RandomBehaviour> boolean finish(WalkStrategy<B> walk, long number, B behaviour)
      throws SpecException {
    boolean prefersTlc = attempts.isGivenUp() || timings.prefersTlc();
    Optional<CheckFailure> finding = behaviour.run().flatMap(TlcRun::finding);
    boolean isComplete = !isNeedless(number);
    Optional<TlcRun> lasso =
        loops == null || finding.isPresent() || !isComplete
            ? Optional.empty()
            : loops.check(number, behaviour, compiled, prefersTlc, () -> isNeedless(number));
    // If TLC has swallowed the abort of an evaluation, the finding is meaningless.
    TimeLimit.check();
    depth.accumulateAndGet(behaviour.length(), Math::max);
    boolean goesOn = finding.isEmpty() && lasso.isEmpty();
    if (lasso.isPresent()) {
      finding = lasso.get().finding();
      recordFailure(new FailedBehaviour(number, lasso.get(), finding.orElseThrow(), () -> lasso));
    } else if (finding.isPresent()) {
      CompiledSimulationModel model = prefersTlc ? null : compiled;
      FailedBehaviour failed =
          new FailedBehaviour(
              number,
              behaviour.run().orElseThrow(),
              finding.get(),
              () -> walk.shorten(behaviour, model, () -> cancelled));
      goesOn =
          request.has(Flag.CONTINUE) && !failed.run().hasError() && failed.run().loop().isEmpty();
      if (goesOn) {
        pass(failed);
      } else {
        recordFailure(failed);
      }
    }
    // A complete behaviour counts even if the search was cancelled during its graph.
    if (!isComplete || followsFailure(number)) {
      return false;
    }
    walk.onFinished(number, behaviour, finding.isPresent());
    if (finding.isEmpty()) {
      control.addCompleted(behaviour.length());
    }
    return goesOn;
  }

  /** Reports a violation after which the simulation continues. */
  private synchronized void pass(FailedBehaviour failed) throws SpecException {
    Conclusion result = result(failed.finding(), shortest(failed));
    Conclusion earlier = firstPassed;
    if (earlier == null || (earlier.violation().isEmpty() && result.violation().isPresent())) {
      firstPassed = result;
    }
    if (result.violation().isPresent()) {
      request.listener().violated(result);
    }
  }

  /** Returns whether Lockstep's evaluator has left all behaviours, or all further ones, to TLC. */
  private boolean hasFallenBack() {
    return attempts.isGivenUp()
        || ((control.isLikeTlc || (compiled != null && compiled.draws))
            && !hasCompiledBehaviour
            && attempts.fallback().isPresent());
  }

  @Override
  public Engine engine() {
    return compiled == null || hasFallenBack() ? Engine.TLC : Engine.LOCKSTEP;
  }

  @Override
  public Optional<String> fallback() {
    return hasFallenBack() ? attempts.fallback() : Optional.empty();
  }

  @Override
  public Map<String, Long> steps() {
    return walk.steps();
  }

  private boolean isNeedless(long number) {
    return cancelled || followsFailure(number);
  }

  private boolean followsFailure(long number) {
    FailedBehaviour known = found;
    return known != null && known.number() < number;
  }

  private synchronized void recordFailure(FailedBehaviour another) {
    FailedBehaviour known = found;
    if (known == null || another.number() < known.number()) {
      found = another;
    }
  }

  @Override
  public Progress progress() {
    return new Progress(generated.sum(), 0, 0, depth.get(), false, Duration.ZERO);
  }

  @Override
  public void look() {
    if (periodic.poll()) {
      control.exit();
    }
  }

  @Override
  public void cancel() {
    cancelled = true;
  }

  @Override
  public Optional<Conclusion> provisional() {
    return Optional.ofNullable(found)
        .flatMap(first -> steps.resultWithoutRun(first.finding(), progress()))
        .filter(result -> MachineClosure.isEvident(spec.tool()));
  }

  @Override
  public boolean cameToItsEnd() {
    return !cancelled;
  }

  @Override
  public List<Diagnostic> codedWarnings() {
    return spec.diagnostics().codedWarnings();
  }

  @Override
  public Printed printed() {
    return printed.printed();
  }

  @Override
  public Conclusion withStatistics(Conclusion result) {
    FailedBehaviour first = found;
    long behaviours = first == null ? ended.sum() : first.number();
    return result.withStatistics(
        plan.coverage() ? coverage.counts() : List.of(),
        plan.coverage() ? coverage.liveActions() : Set.of(),
        Optional.of(new Tally.Simulated(plan.seed(), behaviours)));
  }
}

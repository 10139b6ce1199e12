package dev.lockstep.tlc.engine.internal.exhaustive;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.evaluator.internal.search.ModelSearch;
import dev.lockstep.evaluator.internal.search.SearchOutcome;
import dev.lockstep.evaluator.internal.search.SearchProgress;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.engine.internal.behaviours.CounterexampleReview;
import dev.lockstep.tlc.engine.internal.checking.StringTable;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.simulation.CompiledSwarm;
import dev.lockstep.tlc.engine.internal.temporal.TemporalCheck;
import dev.lockstep.tlc.engine.internal.temporal.TemporalCheck.Counterexample;
import dev.lockstep.tlc.internal.TimeLimit;
import dev.lockstep.tlc.internal.settings.CheckRequest;
import dev.lockstep.tlc.internal.spec.Search;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import tlc2.tool.TLCState;

/**
 * Gives a shrinking share of a long search's processor time to random walks, which reach a deep
 * violation much sooner. A run that a walk finds ends the search only after TLC has confirmed it.
 * Anything else that goes wrong ends only the walks, because the search decides the model anyway.
 *
 * <p>The walks run on the thread that monitors the check, as the watchdogs do, so only one thread
 * at a time uses TLC's evaluator. This class is thread-safe.
 */
final class InterleavedWalks {

  /**
   * A counterexample of a walk, which TLC has confirmed.
   *
   * @param outcome the outcome with which it ends the search
   * @param lasso the run, if it violates a temporal property. The outcome has any other run
   */
  record Found(SearchOutcome outcome, Optional<Counterexample> lasso, Diagnostic note) {}

  /** The seed is fixed, so that the walks of a model always find the same run. */
  private static final long SEED = 1;

  /** The time for which the search runs alone, both elapsed and on the processors. */
  private static final Duration HEAD_START = Duration.ofSeconds(1);

  /** A smaller search runs alone even on a slow machine, so its result does not depend on time. */
  private static final long MIN_GENERATED_STATES = 10_000;

  /** The walks keep all initial states in memory. */
  private static final long MAX_INITIAL_STATES = 100_000;

  /** The walks' share of a search that takes one processor second. */
  private static final double FIRST_SHARE = 0.09;

  /** With this exponent, the share falls to 5 % of 20 seconds, and to 2.5 % of ten minutes. */
  private static final double GROWTH = 0.8;

  /** The queued states may be cheaper than the expanded ones, so only this many count for each. */
  private static final double MAX_QUEUED_PER_EXPANDED = 3;

  /** The time that the JIT compilers spend on the walks' code. It counts against their share. */
  private static final Duration COMPILATION = Duration.ofMillis(400);

  /** A shorter turn would mostly be spent on filling the processor's caches. */
  private static final Duration MIN_TURN = Duration.ofMillis(50);

  /** A longer turn would delay the reports of progress. */
  private static final Duration MAX_TURN = Duration.ofMillis(400);

  /** A behaviour may take as long as all before it, up to this processor time. */
  private static final Duration MAX_BEHAVIOUR = Duration.ofSeconds(2);

  /** The processor time for shortening a run. Its confirmation may take as long again. */
  private static final Duration MAX_SHORTENING = Duration.ofSeconds(2);

  private final LoadedSpec spec;
  private final ModelSearch search;
  private final @Nullable TemporalCheck temporal;
  private final TlcReplay replay;
  private final int workers;
  private final long searchThread = Thread.currentThread().threadId();
  private final long startNanos = System.nanoTime();
  private volatile boolean isOver;

  // Guarded by this object's monitor.
  private @Nullable CompiledSwarm swarm;
  private Optional<Found> found = Optional.empty();
  private boolean seeksLoops;
  private long spentNanos = COMPILATION.toNanos();

  /** Creates the walks for a search without side effects, which the calling thread will run. */
  InterleavedWalks(
      LoadedSpec spec,
      ModelSearch search,
      @Nullable TemporalCheck temporal,
      TlcReplay replay,
      int workers) {
    this.spec = spec;
    this.search = search;
    this.temporal = temporal;
    this.replay = replay;
    this.workers = workers;
    this.seeksLoops = temporal != null;
  }

  /** Walks for the time that is due. One thread must call this method periodically. */
  synchronized void poll() {
    if (isOver || System.nanoTime() - startNanos < HEAD_START.toNanos()) {
      return;
    }
    SearchProgress progress = search.progress();
    // This is negative if the JVM does not measure processor time.
    long searchNanos = workers * threads().getThreadCpuTime(searchThread);
    if (searchNanos < HEAD_START.toNanos()
        || progress.generated() - progress.initialGenerated() < MIN_GENERATED_STATES
        || progress.initialGenerated() > MAX_INITIAL_STATES) {
      return;
    }
    long dueNanos = allowedNanos(progress, searchNanos) - spentNanos;
    if (dueNanos < MIN_TURN.toNanos()) {
      return;
    }
    long start = processorNanos();
    boolean goesOn = false;
    try {
      long end = start + Math.min(dueNanos, MAX_TURN.toNanos());
      // TLC orders strings by their first use, so a new one could change a CHOOSE of the search.
      goesOn = StringTable.withoutAdditions(() -> walkUntil(end));
    } catch (SpecException | RuntimeException | StackOverflowError | OutOfMemoryError e) {
      // If the spec is at fault, the search reports that when it reaches the same state. The
      // graphs for loops may be the cause, so the walks begin again without them.
      goesOn = seeksLoops;
      seeksLoops = false;
      swarm = null;
    }
    spentNanos += processorNanos() - start;
    if (!goesOn) {
      isOver = true;
      swarm = null;
    }
  }

  /**
   * Returns the walks' share of the time that the search needs at least. It still has to expand its
   * queue, so a search that grows quickly gives its share earlier.
   */
  private static long allowedNanos(SearchProgress progress, long searchNanos) {
    double expanded = Math.max(1, progress.distinct() - progress.queued());
    double queued = Math.min(progress.queued() / expanded, MAX_QUEUED_PER_EXPANDED);
    return (long) (1e9 * FIRST_SHARE * Math.pow(searchNanos / 1e9 * (1 + queued), GROWTH));
  }

  /** Walks until this thread has used the given processor time, and returns whether to go on. */
  private boolean walkUntil(long endNanos) throws SpecException {
    Duration limit = Duration.ofNanos(Math.min(spentNanos, MAX_BEHAVIOUR.toNanos()));
    while (processorNanos() < endNanos) {
      if (swarm == null) {
        swarm = within(limit, () -> new CompiledSwarm(spec, plan(), seeksLoops));
      }
      CompiledSwarm walks = swarm;
      Optional<CompiledSwarm.Finding> finding = within(limit, walks::runNext);
      if (finding.isPresent()) {
        Found confirmed =
            within(MAX_SHORTENING.multipliedBy(2), () -> confirmed(finding.get(), walks));
        found = Optional.of(confirmed);
        search.endWith(confirmed.outcome());
        return false;
      }
    }
    return true;
  }

  /** Returns the plan of a long {@code check --simulate}, so that this option repeats the walks. */
  private static Search.Swarm plan() {
    return (Search.Swarm)
        CheckRequest.builder()
            .simulation(
                SEED, Optional.empty(), Optional.of(Long.MAX_VALUE), Optional.of(Map.of()), false)
            .build()
            .search();
  }

  private Found confirmed(CompiledSwarm.Finding finding, CompiledSwarm walks) {
    long end = processorNanos() + MAX_SHORTENING.toNanos();
    return switch (finding.shorten(() -> isOver || processorNanos() > end)) {
      case CompiledSwarm.Lasso(List<Value[]> states, int loopsBackTo) -> {
        Counterexample lasso = Objects.requireNonNull(temporal).confirm(states, loopsBackTo);
        replay.replayRun(lasso.states(), /* mayLeaveModel= */ false);
        yield new Found(
            new SearchOutcome.Stopped(),
            Optional.of(lasso),
            note("--runs " + walks.runsToRepeatGraphs()));
      }
      case CompiledSwarm.Finite(SearchOutcome.Violated run) -> {
        List<TLCState> states = CounterexampleReporter.states(replay.confirm(run).run());
        if (!CounterexampleReview.ofSearch(spec, () -> isOver).accepts(states)) {
          throw new CancellationException("the spec may rule out this run, but not the search's");
        }
        String safetyOnly = spec.tool().livenessIsTrue() ? "" : " --safety-only";
        yield new Found(run, Optional.empty(), note("--runs " + walks.behaviours() + safetyOnly));
      }
    };
  }

  private static Diagnostic note(String options) {
    return ResultCode.FOUND_BY_WALK.with(
        "a random walk found this run, so it may not be the shortest. For this model alone, --simulate --seed %d %s repeats the walk, and --no-walks looks for a shortest run"
            .formatted(SEED, options));
  }

  /** Runs work, but aborts it if it needs more processor time or the search has ended. */
  private <T> T within(Duration time, TimeLimit.Work<T, SpecException, SpecException> work)
      throws SpecException {
    if (isOver) {
      throw new CancellationException("the search has ended");
    }
    long end = processorNanos() + time.toNanos();
    return TimeLimit.attempt(time, () -> isOver || processorNanos() > end, work)
        .orElseThrow(CancellationException::new);
  }

  /** Ends the walks, and waits until they no longer use the spec. */
  void stop() {
    isOver = true;
    synchronized (this) {
      swarm = null;
    }
  }

  /** Returns the counterexample of a walk, if it has ended the search with this outcome. */
  @SuppressWarnings("ReferenceEquality") // The search may have reached an equal outcome first.
  synchronized Optional<Found> causeOf(SearchOutcome outcome) {
    return found.filter(own -> own.outcome() == outcome);
  }

  private static long processorNanos() {
    return threads().getCurrentThreadCpuTime();
  }

  private static ThreadMXBean threads() {
    return ManagementFactory.getThreadMXBean();
  }
}

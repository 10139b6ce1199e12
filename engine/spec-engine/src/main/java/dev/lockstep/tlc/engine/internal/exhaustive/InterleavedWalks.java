package dev.lockstep.tlc.engine.internal.exhaustive;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.evaluator.internal.search.ModelSearch;
import dev.lockstep.evaluator.internal.search.SearchOutcome;
import dev.lockstep.evaluator.internal.search.SearchProgress;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.engine.internal.behaviours.MachineClosure;
import dev.lockstep.tlc.engine.internal.checking.StringTable;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.simulation.CompiledSwarm;
import dev.lockstep.tlc.internal.TimeLimit;
import dev.lockstep.tlc.internal.settings.CheckRequest;
import dev.lockstep.tlc.internal.spec.Search;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Gives a shrinking share of a long search's processor time to random walks, which reach a deep
 * violation much sooner. A run that a walk finds ends the search only after TLC has confirmed it.
 * Anything else that goes wrong ends only the walks, because the search decides the model anyway.
 *
 * <p>The walks run on the thread that monitors the check, as the watchdogs do, so only one thread
 * at a time uses TLC's evaluator. This class is thread-safe.
 */
final class InterleavedWalks {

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

  /** The processor time after which a behaviour ends the walks. It also limits a turn. */
  private static final Duration MAX_BEHAVIOUR = Duration.ofMillis(400);

  /** The processor time for shortening a run. Its confirmation may take as long again. */
  private static final Duration MAX_SHORTENING = Duration.ofSeconds(2);

  private final LoadedSpec spec;
  private final ModelSearch search;
  private final int workers;
  private final Consumer<SearchOutcome.Violated> confirmation;
  private final long searchThread = Thread.currentThread().threadId();
  private final long startNanos = System.nanoTime();
  private volatile boolean isOver;

  // Guarded by this object's monitor.
  private @Nullable CompiledSwarm swarm;
  private SearchOutcome.@Nullable Violated found;
  private long behaviours;
  private long spentNanos = COMPILATION.toNanos();

  /**
   * Creates the walks for a search without side effects, which the calling thread will run.
   *
   * @param confirmation throws an exception unless TLC confirms a counterexample
   */
  InterleavedWalks(
      LoadedSpec spec,
      ModelSearch search,
      int workers,
      Consumer<SearchOutcome.Violated> confirmation) {
    this.spec = spec;
    this.search = search;
    this.workers = workers;
    this.confirmation = confirmation;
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
      long end = start + Math.min(dueNanos, MAX_BEHAVIOUR.toNanos());
      // TLC orders strings by their first use, so a new one could change a CHOOSE of the search.
      goesOn = StringTable.withoutAdditions(() -> walkUntil(end));
    } catch (SpecException | RuntimeException | StackOverflowError | OutOfMemoryError e) {
      // If the spec is at fault, the search reports that when it reaches the same state.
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
    while (processorNanos() < endNanos) {
      if (swarm == null) {
        swarm = within(MAX_BEHAVIOUR, () -> new CompiledSwarm(spec, plan()));
      }
      CompiledSwarm walks = swarm;
      Optional<CompiledSwarm.Finding> finding = within(MAX_BEHAVIOUR, walks::runNext);
      if (finding.isPresent()) {
        behaviours = walks.behaviours();
        found = within(MAX_SHORTENING.multipliedBy(2), () -> confirmed(finding.get()));
        search.endWith(found);
        return false;
      }
    }
    return true;
  }

  /** Returns the plan of {@code check --simulate}, so that this option repeats the walks. */
  private static Search.Swarm plan() {
    return (Search.Swarm)
        CheckRequest.builder()
            .simulation(SEED, Optional.empty(), Optional.empty(), Optional.of(Map.of()), false)
            .build()
            .search();
  }

  private SearchOutcome.Violated confirmed(CompiledSwarm.Finding finding) {
    if (!MachineClosure.isEvident(spec.tool())) {
      throw new CancellationException("the spec may rule out this run, but not the search's");
    }
    long end = processorNanos() + MAX_SHORTENING.toNanos();
    SearchOutcome.Violated run = finding.shorten(() -> isOver || processorNanos() > end);
    confirmation.accept(run);
    return run;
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

  /** Returns the note for the outcome of the search, if that is the run of a walk. */
  @SuppressWarnings("ReferenceEquality") // The search may have found an equal run first.
  synchronized Optional<Diagnostic> noteOn(SearchOutcome outcome) {
    if (outcome != found) {
      return Optional.empty();
    }
    String options =
        "--simulate --seed %d --runs %d".formatted(SEED, behaviours)
            + (spec.tool().livenessIsTrue() ? "" : " --safety-only");
    return Optional.of(
        ResultCode.FOUND_BY_WALK.with(
            "a random walk found this run, so it may not be the shortest. For this model alone, %s repeats the walk, and --no-walks looks for a shortest run"
                .formatted(options)));
  }

  private static long processorNanos() {
    return threads().getCurrentThreadCpuTime();
  }

  private static ThreadMXBean threads() {
    return ManagementFactory.getThreadMXBean();
  }
}

package dev.lockstep.tlc.engine.internal.exhaustive;

import dev.lockstep.evaluator.internal.search.ExpansionTimer;
import dev.lockstep.evaluator.internal.search.ExpansionTimer.Timing;
import dev.lockstep.evaluator.internal.search.ModelSearch;
import dev.lockstep.evaluator.internal.search.SearchProgress;
import dev.lockstep.tlc.engine.internal.exhaustive.PacePolicy.Cost;
import dev.lockstep.tlc.internal.TimeLimit;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A watchdog that cancels a slow search of Lockstep's engine if TLC would be faster. This can be so
 * where TLC keeps a large set or function lazy, or never evaluates an argument. At the times that
 * the {@link PacePolicy} chooses, both engines expand the same few states. They are compared by
 * processor time, so a busy machine favours neither.
 */
final class PaceWatchdog {

  /** The longest time for which TLC may keep the polling thread from its other duties. */
  private static final Duration MAX_REPLAY = Duration.ofSeconds(2);

  /** The factor by which the elapsed time of TLC may exceed its processor time. */
  private static final int MAX_SLOWDOWN = 4;

  private final ModelSearch search;
  private final TlcReplay replay;
  private final PacePolicy policy = new PacePolicy();
  private final long startNanos = System.nanoTime();

  /** The timer of the comparison that is in progress. */
  private @Nullable ExpansionTimer timer;

  private volatile boolean hasCancelled;

  PaceWatchdog(ModelSearch search, TlcReplay replay) {
    this.search = search;
    this.replay = replay;
  }

  /** Measures the pace of the search. One thread must call this method periodically. */
  void poll() {
    Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
    if (timer == null) {
      SearchProgress progress = search.progress();
      if (policy.startsComparison(elapsed, progress.distinct() - progress.queued())) {
        timer = new ExpansionTimer(PaceWatchdog::processorNanos);
        search.timeWith(timer);
      }
    } else if (timer.isComplete()) {
      List<Timing> timings = timer.timings();
      timer = null;
      if (!PacePolicy.isTooLate(elapsed) && PacePolicy.prefersTlc(compare(timings))) {
        hasCancelled = true;
        search.cancel();
      }
    }
  }

  /** Lets TLC expand the timed states. Returns no costs if TLC is too slow, or would stop. */
  private List<Cost> compare(List<Timing> timings) {
    Duration allowed =
        PacePolicy.allowance(Duration.ofNanos(timings.stream().mapToLong(Timing::nanos).sum()));
    long deadline = processorNanos() + allowed.toNanos();
    // TLC's time per state is known only afterwards, so a limit must interrupt a long evaluation.
    Duration limit =
        Duration.ofNanos(Math.min(allowed.toNanos() * MAX_SLOWDOWN, MAX_REPLAY.toNanos()));
    return TimeLimit.within(limit, () -> costs(timings, deadline)).orElse(List.of());
  }

  private List<Cost> costs(List<Timing> timings, long deadline) {
    List<Cost> costs = new ArrayList<>();
    for (Timing timing : timings) {
      long start = processorNanos();
      if (start >= deadline || replay.stopsAfter(timing.state())) {
        return List.of();
      }
      costs.add(
          new Cost(Duration.ofNanos(timing.nanos()), Duration.ofNanos(processorNanos() - start)));
    }
    return costs;
  }

  /** Returns the processor time of this thread, or a constant if the JVM does not measure it. */
  private static long processorNanos() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    return threads.isCurrentThreadCpuTimeSupported() ? threads.getCurrentThreadCpuTime() : 0;
  }

  boolean hasCancelled() {
    return hasCancelled;
  }
}

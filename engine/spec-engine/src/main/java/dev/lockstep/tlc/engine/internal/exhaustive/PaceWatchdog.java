package dev.lockstep.tlc.engine.internal.exhaustive;

import dev.lockstep.evaluator.internal.search.ModelSearch;
import dev.lockstep.evaluator.internal.search.SampledState;
import dev.lockstep.evaluator.internal.search.SearchProgress;
import dev.lockstep.tlc.internal.TimeLimit;
import java.time.Duration;
import java.util.List;

/**
 * A watchdog that cancels a slow search of Lockstep's engine if TLC would be faster. This can be so
 * where TLC keeps a large set or function lazy, or never evaluates an argument. While the search is
 * slow, the watchdog occasionally times TLC's evaluator on a sample of the expanded states.
 */
final class PaceWatchdog {

  /** The time per expanded state below which a search is never compared with TLC. */
  private static final long SLOW_STATE_NANOS = 1_000_000;

  private static final long FIRST_PROBE_NANOS = 1_000_000_000;

  /**
   * The maximum time that counts for one advance of the search. A single expensive state or a pause
   * of the process says nothing about the pace.
   */
  private static final long MAX_ADVANCE_NANOS = 300_000_000;

  /** A probe may take the time of the search so far, divided by this number. */
  private static final int PROBE_DIVISOR = 16;

  /** The factor by which TLC must be faster. */
  private static final int MIN_ADVANTAGE = 2;

  private static final int MIN_SAMPLE = 4;

  private final ModelSearch search;
  private final TlcReplay replay;

  /** The number of expanded states when the measurement began, or 0 until then. */
  private long firstExpanded;

  private long lastExpanded;
  private long lastAdvanceNanos;
  private long measuredNanos;
  private long nextProbeNanos = FIRST_PROBE_NANOS;
  private volatile boolean hasCancelled;

  PaceWatchdog(ModelSearch search, TlcReplay replay) {
    this.search = search;
    this.replay = replay;
  }

  /** Measures the pace of the search. One thread must call this method periodically. */
  void poll() {
    SearchProgress progress = search.progress();
    long expanded = progress.distinct() - progress.queued();
    if (expanded <= lastExpanded) {
      return;
    }
    long now = System.nanoTime();
    if (firstExpanded == 0) {
      firstExpanded = expanded;
    } else {
      measuredNanos += Math.min(now - lastAdvanceNanos, MAX_ADVANCE_NANOS);
    }
    lastExpanded = expanded;
    lastAdvanceNanos = now;
    if (measuredNanos >= nextProbeNanos) {
      nextProbeNanos *= 2;
      long stateNanos = measuredNanos / (expanded - firstExpanded);
      if (stateNanos >= SLOW_STATE_NANOS && isTlcFaster(stateNanos)) {
        hasCancelled = true;
        search.cancel();
      }
    }
  }

  /** Returns whether TLC expands the sampled states in a fraction of the search's time. */
  private boolean isTlcFaster(long stateNanos) {
    List<SampledState> sample = search.sample();
    long allowedNanos = stateNanos / MIN_ADVANTAGE;
    long states = Math.max(MIN_SAMPLE, measuredNanos / PROBE_DIVISOR / allowedNanos);
    List<SampledState> probed = sample.stream().limit(states).toList();
    return probed.size() >= MIN_SAMPLE
        && TimeLimit.within(
                Duration.ofNanos(allowedNanos * probed.size()),
                () -> probed.stream().noneMatch(sampled -> replay.stopsAfter(sampled.state())))
            .orElse(false);
  }

  boolean hasCancelled() {
    return hasCancelled;
  }
}

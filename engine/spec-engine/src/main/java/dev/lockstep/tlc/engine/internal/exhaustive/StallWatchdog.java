package dev.lockstep.tlc.engine.internal.exhaustive;

import dev.lockstep.evaluator.internal.search.ModelSearch;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.internal.TimeLimit;
import java.time.Duration;
import java.util.List;

/**
 * A watchdog that cancels a stalled search of Lockstep's engine, so that TLC can take over.
 * Lockstep's engine generates all successors of a state before it checks any of them, whereas TLC
 * checks each successor immediately. Suppose that one action leads to a violation, and that the
 * evaluation of a later action never terminates. TLC then reports the violation, but Lockstep's
 * engine stalls. When the search makes no progress, this class uses TLC's evaluator to test whether
 * TLC would find such a violation. If so, it cancels the search.
 *
 * <p>TLC may also avoid a stall for a second reason: it evaluates the arguments of recursive
 * operators and the body of ENABLED more lazily. The watchdog therefore cancels some searches even
 * though it has found no violation. It does so if the stall has exceeded a fixed time limit, and
 * has also lasted longer than the search had run before the stall.
 */
final class StallWatchdog {

  private static final long STALL_NANOS = 2_000_000_000L;
  private static final long MAX_STALL_NANOS = 20_000_000_000L;
  private static final long PROBE_TIMEOUT_MILLIS = 500;

  private final ModelSearch search;
  private final TlcReplay replay;
  private final long maxStallNanos;
  private long generated = -1;
  private long polls;
  private long pollsAtLastProgress;
  private long lastProgressNanos;
  private long nextProbeNanos;
  private volatile boolean hasCancelled;

  /** Creates a watchdog for a search that has run for {@code earlier} before its checkpoint. */
  StallWatchdog(ModelSearch search, TlcReplay replay, Duration earlier) {
    this.maxStallNanos = Math.max(MAX_STALL_NANOS, earlier.toNanos());
    this.search = search;
    this.replay = replay;
  }

  /** Checks whether the search has stalled. One thread must call this method periodically. */
  void poll() {
    polls++;
    long now = search.progress().generated();
    if (now != generated) {
      generated = now;
      lastProgressNanos = System.nanoTime();
      nextProbeNanos = STALL_NANOS;
      pollsAtLastProgress = polls;
    } else if (polls > 2 * pollsAtLastProgress
        && System.nanoTime() - lastProgressNanos > maxStallNanos) {
      cancel();
    } else if (System.nanoTime() - lastProgressNanos > nextProbeNanos) {
      nextProbeNanos *= 2;
      probe();
    }
  }

  private void probe() {
    List<Value[]> states = search.unfinishedStates();
    for (Value[] state : states) {
      Duration time = Duration.ofMillis(PROBE_TIMEOUT_MILLIS / states.size());
      if (TimeLimit.within(time, () -> replay.stopsAfter(state)).orElse(false)) {
        cancel();
        return;
      }
    }
  }

  private void cancel() {
    hasCancelled = true;
    search.cancel();
  }

  boolean hasCancelled() {
    return hasCancelled;
  }
}

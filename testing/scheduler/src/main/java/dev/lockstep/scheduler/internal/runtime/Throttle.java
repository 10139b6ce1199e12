package dev.lockstep.scheduler.internal.runtime;

import dev.lockstep.scheduler.internal.run.Event;
import dev.lockstep.scheduler.internal.run.StackTraces;

/**
 * Slows down a process of a host that works without a pause, by the leaky bucket algorithm.
 *
 * <p>A step takes far more real time than simulated time, so a loop that retries at once would keep
 * a run going for hours. A process that stays within its allowance is not affected at all.
 */
final class Throttle {
  private static final int SLICE_STEPS = 200;

  /** The time that a slice costs, so that a process can sustain 250,000 steps a second. */
  private static final long SLICE_NANOS = 800_000;

  /** The factor on the cost from the moment at which the debt is too high until it is paid. */
  private static final int PENALTY = 10;

  /** The debt that a process may have, which is that of a million steps. */
  private static final long MAX_DEBT_NANOS = 1_000_000 / SLICE_STEPS * SLICE_NANOS;

  private static final long REPORT_PERIOD_NANOS = 1_000_000_000;

  private long steps;
  private long paidNanos;
  private long nextReportNanos;
  private boolean isBusy;

  /** Counts a step, and returns the time for which its thread must wait, if that is positive. */
  long step(SimulatedThread self, long nowNanos) {
    if (++steps % SLICE_STEPS != 0) {
      return 0;
    }
    isBusy &= paidNanos > nowNanos;
    paidNanos = Math.max(paidNanos, nowNanos) + (isBusy ? PENALTY : 1) * SLICE_NANOS;
    long excessNanos = paidNanos - nowNanos - MAX_DEBT_NANOS;
    isBusy |= excessNanos > 0;
    if (excessNanos > 0 && nowNanos >= nextReportNanos) {
      nextReportNanos = nowNanos + REPORT_PERIOD_NANOS;
      Simulation.report(Event.Kind.BUSY, self.group.toString(), describe(self));
    }
    return excessNanos;
  }

  private static String describe(SimulatedThread self) {
    Hooks.leave();
    try {
      return "the process works without a pause, so the simulation slows down its thread "
          + self.name()
          + StackTraces.current();
    } finally {
      Hooks.reenter();
    }
  }
}

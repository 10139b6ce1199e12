package dev.lockstep.scheduler.internal.runtime;

import dev.lockstep.scheduler.internal.run.Delay;
import dev.lockstep.scheduler.internal.runtime.SimulatedThread.State;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the {@link Delay} of a run. The late thread stays out of the schedule until the
 * others cannot run, seem to be busy-waiting, or would have to wait for too long.
 */
@SuppressWarnings("ReferenceEquality") // The scheduler compares objects by identity.
final class LateThread {
  /**
   * The greatest lateness. It lets the others sleep for 5 ms, while tests rarely give a thread less
   * than 10 ms for its work.
   */
  private static final long MAX_NANOS = 6_000_000;

  /** A shorter lateness is that of any preemption, and would only distract from the steps. */
  private static final long MIN_REPORTED_NANOS = 50_000;

  private static final int MAX_YIELDS = 1_000;

  private final Scheduler scheduler;
  private final @Nullable Delay delay;
  private int visits;
  private int conflicts;
  private int yields;

  private @Nullable SimulatedThread late;
  private long sinceNanos;
  private long sinceStep;

  /** The thread that was late until a conflict, and now runs whenever it can. */
  @Nullable SimulatedThread favoured;

  LateThread(Scheduler scheduler, @Nullable Delay delay) {
    this.scheduler = scheduler;
    this.delay = delay;
  }

  boolean isLate() {
    return late != null;
  }

  /** Suspends a thread if it is to be late at this point, and returns whether it was. */
  boolean delays(SimulatedThread self, Site site) {
    if (delay == null) {
      return false;
    }
    if (late != null) {
      if (scheduler.run.steps - sinceStep > delay.maxSteps()
          || scheduler.clock.nowNanos() - sinceNanos > MAX_NANOS
          || (site.kind() == Site.Kind.YIELD && ++yields > MAX_YIELDS)) {
        release();
      }
      return false;
    }
    if (site.hash() != delay.site()
        || (delay.thread() != self.index && delay.thread() != Delay.ANY_THREAD)
        || ++visits != delay.visit()) {
      return false;
    }
    late = self;
    sinceNanos = scheduler.clock.nowNanos();
    sinceStep = scheduler.run.steps;
    self.state = State.STALLED;
    if (!self.coroutine.suspend()) {
      late = null;
      self.state = State.RUNNABLE;
      return false;
    }
    return true;
  }

  /** Notes the step that a thread is about to take. */
  void beforeStep(SimulatedThread self, Site site) {
    if (late != null
        && delay != null
        && late.site != null
        && late.location == self.location
        && self.location != 0
        && Conflicts.conflict(late.site, site)
        && ++conflicts == delay.conflicts()) {
      favoured = late;
      release();
    }
  }

  /** Lets a late thread go on if it must before the given time, and returns whether it did. */
  boolean releaseBefore(long nanos) {
    if (late == null || nanos - sinceNanos <= MAX_NANOS) {
      return false;
    }
    release();
    return true;
  }

  void release() {
    SimulatedThread thread = late;
    if (thread != null) {
      describe();
      late = null;
      scheduler.wake(thread);
    }
  }

  /** Tells the run how late the thread is by now, if that may matter. */
  void describe() {
    long nanos = scheduler.clock.nowNanos() - sinceNanos;
    if (scheduler.run.options.traced()
        && late != null
        && late.site != null
        && nanos >= MIN_REPORTED_NANOS) {
      scheduler.run.lateness =
          String.format(
              Locale.ROOT,
              "%s was late by %.3f ms at %s, while other threads took %d steps. A thread can be"
                  + " late by up to %d ms.\n",
              late.name(),
              nanos / 1e6,
              late.site.place(),
              scheduler.run.steps - sinceStep,
              MAX_NANOS / 1_000_000);
    }
  }
}

package dev.lockstep.durable.jdbc;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the timeout of one attempt of a step. The step's action runs in the program's thread,
 * because it may need that thread's thread-local values and locks. When the timeout expires, the
 * worker's timer interrupts that thread. The program waits for an action that ignores the
 * interrupt, because neither the next attempt nor a step that undoes it may overtake it.
 */
final class TimedAttempt {

  /** The time after which an interrupted attempt that still runs is reported. */
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(2);

  private final Worker worker;
  private final ProgramReplayThread thread;
  private final String where;
  private final Duration timeout;
  private boolean hasEnded;
  private @Nullable Future<?> timer;
  private volatile boolean hasTimedOut;

  /**
   * Creates an attempt whose timer has not started.
   *
   * @param where a description of the execution and the step, for messages
   */
  TimedAttempt(Worker worker, ProgramReplayThread thread, String where, Duration timeout) {
    this.worker = worker;
    this.thread = thread;
    this.where = where;
    this.timeout = timeout;
  }

  /** Starts the timer, and returns this attempt. */
  TimedAttempt begin() {
    unlessEnded(() -> timer = worker.schedule(timeout, this::timeOut));
    return this;
  }

  /** Records that the action has returned or thrown. No interrupt happens afterwards. */
  void end() {
    unlessEnded(
        () -> {
          hasEnded = true;
          if (timer != null) {
            timer.cancel(false);
          }
        });
  }

  /** Returns whether the timeout expired before the attempt ended. */
  boolean hasTimedOut() {
    return hasTimedOut;
  }

  /** Returns the failure of an attempt that timed out, with the action's exception as its cause. */
  TimeoutException failure(@Nullable Throwable thrown) {
    TimeoutException late = new TimeoutException("it took longer than " + timeout);
    late.initCause(thrown);
    return late;
  }

  private void timeOut() {
    unlessEnded(
        () -> {
          hasTimedOut = true;
          thread.interrupt();
          // The problem listener may be slow, and all attempts share the timer's thread.
          timer = worker.schedule(GRACE_PERIOD, () -> Thread.startVirtualThread(this::report));
        });
  }

  private void report() {
    String message =
        where
            + ": an attempt has timed out, ignores its interrupt, and still runs; the execution"
            + " keeps its slot and waits for it. Give what it waits for a timeout of its own, or"
            + " use threads(Thread.ofVirtual().factory()), where an interrupt ends a read from a"
            + " socket";
    worker.settings().report(new StillRunningException(message));
  }

  private void unlessEnded(Runnable callback) {
    // The run holds this monitor whenever it enters or leaves a step.
    synchronized (thread) {
      if (!hasEnded) {
        callback.run();
      }
    }
  }
}

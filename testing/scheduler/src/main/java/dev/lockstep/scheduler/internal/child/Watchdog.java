package dev.lockstep.scheduler.internal.child;

import dev.lockstep.scheduler.internal.run.StackTraces;
import dev.lockstep.scheduler.internal.runtime.Scheduler;
import java.util.Arrays;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A real thread that reports a run which has stopped taking steps. It also ends the JVM when its
 * parent has gone.
 */
final class Watchdog implements Runnable {
  private static final long PERIOD_MILLIS = 250;

  /** A thread that computes gets this many times as long as one that blocks. */
  private static final int COMPUTING_FACTOR = 12;

  private final Thread carrier;
  private final ProcessHandle parent;
  private final long limitMillis;
  private final BooleanSupplier running;
  private final Consumer<String> giveUp;
  private StackTraceElement[] lastStack = {};
  private long silentMillis;
  private long blockedMillis;

  Watchdog(Thread carrier, long limitMillis, BooleanSupplier running, Consumer<String> giveUp) {
    this.carrier = carrier;
    this.limitMillis = limitMillis;
    this.running = running;
    this.giveUp = giveUp;
    // Loading classes later would race with simulated threads, which take no real monitors.
    parent = ProcessHandle.current().parent().orElse(ProcessHandle.current());
  }

  @Override
  public void run() {
    while (parent.isAlive()) {
      int before = Scheduler.progress();
      LockSupport.parkNanos(PERIOD_MILLIS * 1_000_000);
      if (limitMillis > 0 && running.getAsBoolean() && Scheduler.progress() == before) {
        inspect();
      } else {
        silentMillis = 0;
        blockedMillis = 0;
      }
    }
    try {
      // Linux answers through a file, so a JVM that cannot open one takes its parent for dead.
      giveUp.accept(
          "The program has used up the JVM's file descriptors. Look for files that it does not"
              + " close, or raise ulimit -n."
              + StackTraces.format(carrier.getStackTrace()));
    } finally {
      Runtime.getRuntime().halt(1);
    }
  }

  private void inspect() {
    StackTraceElement[] stack = carrier.getStackTrace();
    boolean blocked =
        carrier.getState() != Thread.State.RUNNABLE
            || (stack.length > 0 && stack[0].isNativeMethod());
    blockedMillis = blocked && Arrays.equals(stack, lastStack) ? blockedMillis + PERIOD_MILLIS : 0;
    silentMillis += PERIOD_MILLIS;
    lastStack = stack;
    if (blockedMillis >= limitMillis || silentMillis >= COMPUTING_FACTOR * limitMillis) {
      giveUp.accept(
          "A thread has "
              + (blocked ? "blocked" : "run")
              + " for "
              + silentMillis
              + " ms of real time in code that the scheduler cannot control. Replace that code, or"
              + " raise -D"
              + ChildMain.WATCHDOG_MILLIS
              + " if it is only slow."
              + StackTraces.format(stack));
    }
  }
}

package dev.lockstep.durable.jdbc;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * An attempt with a time limit. It runs in a thread of its own, so that the program can go on if
 * the action ignores its interrupt. For the thread of the program.
 */
final class TimedAttempt {

  /** How long a thread may take to begin. A virtual one does not while others keep the carriers. */
  private static final Duration TO_BEGIN = Duration.ofMillis(500);

  private final Callable<?> action;
  private final boolean mayInterrupt;
  private final AtomicReference<@Nullable Thread> thread = new AtomicReference<>();
  private final CountDownLatch begun = new CountDownLatch(1);
  private final CountDownLatch ended = new CountDownLatch(1);
  private final CompletableFuture<Boolean> afterwards = new CompletableFuture<>();
  private volatile @Nullable Object value;
  private volatile @Nullable Throwable thrown;

  /** Whether the action is to be interrupted as soon as it has a thread. */
  private volatile boolean isInterrupted;

  private TimedAttempt(Callable<?> action, boolean mayInterrupt) {
    this.mayInterrupt = mayInterrupt;
    this.action = action;
  }

  /** Begins an action. If this throws, there is no thread for it, and it has not begun. */
  static TimedAttempt begin(Callable<?> action, ThreadFactory threads, boolean mayInterrupt) {
    TimedAttempt attempt = new TimedAttempt(action, mayInterrupt);
    String name = Thread.currentThread().getName() + ", an attempt";
    Thread first = threads.newThread(attempt::run);
    first.setName(name);
    first.start();
    if (!attempt.await(attempt.begun, TO_BEGIN) && first.isVirtual()) {
      try {
        Thread.ofPlatform().daemon().name(name).start(attempt::run);
      } catch (OutOfMemoryError noThread) {
        // The first one is still to come.
      }
    }
    return attempt;
  }

  private void run() {
    if (!thread.compareAndSet(null, Thread.currentThread())) {
      return;
    }
    begun.countDown();
    try {
      if (isInterrupted) {
        throw new InterruptedException("the attempt was interrupted before it began");
      }
      value = action.call();
    } catch (Throwable problem) {
      thrown = problem;
    } finally {
      ended.countDown();
      afterwards.complete(true);
    }
  }

  /**
   * Returns what the action returns, or throws what it throws.
   *
   * @param patience how long to wait for its end after the interrupt
   * @throws TimeoutException if it has taken longer than {@code timeout}; it may still run
   */
  @Nullable Object result(Duration timeout, Duration patience) throws Throwable {
    if (!await(ended, timeout)) {
      interrupt();
      boolean unused = await(ended, patience);
      TimeoutException late = new TimeoutException("it took longer than " + timeout);
      late.initCause(thrown);
      throw late;
    }
    Throwable problem = thrown;
    if (problem != null) {
      throw problem;
    }
    return value;
  }

  boolean isRunning() {
    return ended.getCount() > 0;
  }

  /** Does something when the action has ended, or now if it has. */
  void whenEnded(Runnable what) {
    var unused = afterwards.thenRun(what);
  }

  /** Waits, and passes interrupts on: whoever interrupts a step means its action. */
  private boolean await(CountDownLatch latch, Duration atMost) {
    long start = System.nanoTime();
    long nanos = TimeUnit.NANOSECONDS.convert(atMost);
    while (true) {
      try {
        return latch.await(nanos - (System.nanoTime() - start), TimeUnit.NANOSECONDS);
      } catch (InterruptedException e) {
        interrupt();
      }
    }
  }

  private void interrupt() {
    isInterrupted = true;
    Thread running = thread.get();
    if (running != null && mayInterrupt) {
      running.interrupt();
    }
  }
}

package dev.lockstep.junit;

import dev.lockstep.driver.internal.TaskFailure;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A task that reports its failure, and whether the failure has been read. A plain future keeps an
 * exception to itself. This class is thread-safe.
 */
class WatchedTask<V> extends FutureTask<V> {
  private final String name;
  private final Consumer<TaskFailure> listener;
  private volatile @Nullable TaskFailure failure;

  WatchedTask(String name, Callable<V> task, Consumer<TaskFailure> listener) {
    super(task);
    this.name = name;
    this.listener = listener;
  }

  /** Returns the failure without reading it, or null if the task has not failed. */
  final @Nullable TaskFailure failure() {
    return failure;
  }

  final void markRead() {
    TaskFailure known = failure;
    if (known != null) {
      known.markRead();
    }
  }

  @Override
  protected final void setException(Throwable exception) {
    // Cancelling a task discards its outcome.
    if (!isCancelled()) {
      TaskFailure known = new TaskFailure(name, exception);
      failure = known;
      listener.accept(known);
    }
    super.setException(exception);
  }

  @Override
  public final V get() throws InterruptedException, ExecutionException {
    try {
      return super.get();
    } catch (ExecutionException e) {
      markRead();
      throw e;
    }
  }

  @Override
  public final V get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    try {
      return super.get(timeout, unit);
    } catch (ExecutionException e) {
      markRead();
      throw e;
    }
  }

  @Override
  public final Throwable exceptionNow() {
    Throwable exception = super.exceptionNow();
    markRead();
    return exception;
  }
}

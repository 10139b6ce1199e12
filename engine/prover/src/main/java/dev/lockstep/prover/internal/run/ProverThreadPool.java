package dev.lockstep.prover.internal.run;

import dev.lockstep.tlc.SpecException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;

/**
 * A thread pool with the large stacks that deeply nested formulas need. Tasks start in the order of
 * their submission.
 */
public final class ProverThreadPool implements AutoCloseable {
  private static final long STACK_BYTES = 512L << 20;

  private final ExecutorService threads;

  public ProverThreadPool(int count) {
    ThreadFactory factory =
        Thread.ofPlatform().daemon().name("lockstep-prover").stackSize(STACK_BYTES).factory();
    threads = Executors.newFixedThreadPool(count, factory);
  }

  <T> Future<T> start(Callable<T> task) {
    return threads.submit(task);
  }

  public void execute(Runnable task) {
    threads.execute(task);
  }

  /** Waits for a task and returns its result, or rethrows its exception. */
  public static <T> T await(Future<T> task) throws SpecException, InterruptedException {
    try {
      return task.get();
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case SpecException cause -> throw cause;
        case InterruptedException cause -> throw cause;
        case RuntimeException cause -> throw cause;
        case Error cause -> throw cause;
        case null, default -> throw new IllegalStateException(e);
      }
    }
  }

  /** Interrupts the running tasks, which kills their solver processes. */
  @Override
  public void close() {
    threads.shutdownNow();
  }
}

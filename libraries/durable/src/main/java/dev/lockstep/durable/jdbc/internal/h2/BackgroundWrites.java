package dev.lockstep.durable.jdbc.internal.h2;

import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.call;
import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.read;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;

/**
 * The writes that H2 hands to its executors, which exist only while a write delay is set. H2's own
 * checkpoint does not wait for these writes. This class is thread-safe.
 */
final class BackgroundWrites {
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** Version 2.2 moved the executors from the store to its file. */
  private final boolean fileOwnsExecutors;

  /** The executors in the order in which a write passes through them. */
  private final List<Field> executors;

  private final Method getFileStore;

  BackgroundWrites(H2Reflection classes) throws ReflectiveOperationException {
    fileOwnsExecutors = classes.minorVersion() >= 2;
    String owner = fileOwnsExecutors ? "mvstore.FileStore" : "mvstore.MVStore";
    executors =
        List.of(
            classes.field(owner, "serializationExecutor"),
            classes.field(owner, "bufferSaveExecutor"));
    getFileStore = classes.method("mvstore.MVStore", "getFileStore");
  }

  /** Waits for the writes that have begun. */
  void await(Object store, Lock storeLock) {
    Object owner = fileOwnsExecutors ? call(getFileStore, store) : store;
    if (owner == null || executors.stream().allMatch(field -> read(field, owner) == null)) {
      return;
    }
    // H2 submits its writes under this lock. If two threads submit the first tasks of an executor
    // while it shuts down, one task can stay in the queue forever.
    storeLock.lock();
    try {
      for (Field field : executors) {
        if (read(field, owner) instanceof ExecutorService executor) {
          awaitTasks(executor);
        }
      }
    } finally {
      storeLock.unlock();
    }
  }

  private static void awaitTasks(ExecutorService singleThread) {
    try {
      CompletableFuture.runAsync(() -> {}, singleThread).join();
    } catch (RejectedExecutionException shuttingDown) {
      while (!singleThread.isTerminated()) {
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }
}

package dev.lockstep.durable.jdbc.internal.h2;

import java.lang.invoke.VarHandle;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the write delay of an H2 database at 0. With a delay, a crash can lose recent commits, and
 * in H2 2.5 it can corrupt the file. This class is thread-safe.
 *
 * <p>The guard replaces the map in which the database keeps its settings. {@code SET WRITE_DELAY}
 * looks up its entry there right after it has changed the delay, so the guard can revert the change
 * before the statement returns. H2 runs the same statement for a setting in a URL.
 *
 * <p>H2 delays writing a commit that another session makes between the change and its reversal.
 * During that time, the guard therefore adds a checkpoint before and after each statement.
 */
@SuppressWarnings("serial")
final class WriteDelayGuard extends ConcurrentHashMap<String, Object> {
  private final H2Internals h2;
  private final Object database;
  private final Object store;
  private volatile boolean isReverting;

  private WriteDelayGuard(H2Internals h2, Object database) {
    super(h2.settings(database));
    this.h2 = h2;
    this.database = database;
    this.store = h2.store(database);
  }

  /** Turns off the write delay and installs a guard, unless the database already has one. */
  static void install(H2Internals h2, Object database) {
    if (H2Internals.isReplacement(h2.settings(database))) {
      return;
    }
    // H2 changes its settings only while it holds this monitor.
    synchronized (database) {
      if (!H2Internals.isReplacement(h2.settings(database))) {
        h2.disableWriteDelay(database);
        WriteDelayGuard guard = new WriteDelayGuard(h2, database);
        h2.statementHook().install(database, guard::writeDelayedCommits);
        h2.replaceSettings(database, guard);
      }
    }
  }

  @Override
  public @Nullable Object get(Object name) {
    if (name.equals("WRITE_DELAY") && h2.writeDelayMillis(store) != 0) {
      synchronized (database) {
        revert();
      }
    }
    return super.get(name);
  }

  /** The caller must hold the monitor of the database, so that reversals do not overlap. */
  private void revert() {
    isReverting = true;
    // H2's field is not volatile, but a thread that sees a delay of 0 must also see the flag.
    VarHandle.releaseFence();
    DeferredInterrupt interrupt = DeferredInterrupt.begin();
    try (interrupt) {
      h2.disableWriteDelay(database);
    }
    // After a failure the flag stays set, because the delayed commits are still unwritten.
    isReverting = false;
  }

  private void writeDelayedCommits() {
    boolean hasDelay = h2.writeDelayMillis(store) > 0;
    VarHandle.acquireFence();
    if (!hasDelay && !isReverting) {
      return;
    }
    if (RollbackThreads.isRestoringRow()) {
      // A trigger runs this statement, and another thread could wait forever for its undo log.
      h2.checkpoint(database);
    } else {
      checkpointOnNewThread();
    }
  }

  /** Writes on another thread, because H2 closes the file if a writing thread is interrupted. */
  private void checkpointOnNewThread() {
    Executor newThread = task -> Thread.ofPlatform().name("H2 checkpoint").daemon().start(task);
    try {
      CompletableFuture.runAsync(() -> h2.checkpoint(database), newThread).join();
    } catch (CompletionException e) {
      // H2 handles its own exceptions by their types.
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}

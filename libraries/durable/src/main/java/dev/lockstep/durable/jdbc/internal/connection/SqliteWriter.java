package dev.lockstep.durable.jdbc.internal.connection;

import dev.lockstep.durable.jdbc.internal.h2.DeferredInterrupt;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Lets the threads of a process take turns at writing to SQLite, with group commit. Threads that
 * are waiting make their changes in the same transaction, each under a savepoint, and the last of
 * them commits. No thread returns before that commit is synced. This class is thread-safe.
 */
public final class SqliteWriter {

  private static final int MAX_GROUP_SIZE = 64;

  /** The interval at which a waiting thread checks that its wait can still end. */
  private static final long CHECK_MILLIS = 100;

  /**
   * SQLite has no queue for its write lock. By default, the application's connections try every 100
   * ms, and give up after 3 seconds. A writer that is almost always busy therefore pauses once in
   * this period.
   */
  private static final Duration PAUSE_PERIOD = Duration.ofSeconds(2);

  private static final Duration PAUSE = Duration.ofMillis(105);

  /** The time without a statement after which a waiting action counts as deadlocked. */
  private static final Duration DEADLOCK_TIMEOUT = Duration.ofSeconds(2);

  /** The limit lets an action finish that is merely slow. */
  private static final int MAX_PREEMPTIONS = 2;

  /** The transactional step that has the turn, and the number of times that it has lost it. */
  private record Step(Thread thread, BorrowedConnection borrowed, int preemptions) {
    boolean mayBeDeadlocked() {
      return borrowed.isIdleFor(DEADLOCK_TIMEOUT)
          && thread.getState() != Thread.State.RUNNABLE
          && Arrays.stream(thread.getStackTrace())
              .noneMatch(
                  frame ->
                      frame.getClassName().equals(Thread.class.getName())
                          && frame.getMethodName().equals("sleep"));
    }
  }

  /** The changes that share a transaction. */
  private static final class Group {
    final BorrowedConnection borrowed;
    final long startNanos = System.nanoTime();
    final CompletableFuture<Boolean> committed = new CompletableFuture<>();
    int size;

    Group(BorrowedConnection borrowed) {
      this.borrowed = borrowed;
    }
  }

  private final ConnectionSource connections;
  private final Runnable onRollback;
  private final SqliteBatches batches = new SqliteBatches();
  private final AtomicReference<@Nullable Thread> turnHolder = new AtomicReference<>();
  private volatile @Nullable Step step;

  /** Keeps the waiting threads in order, while the first of them watches for a deadlock. */
  private final ReentrantLock firstInLine = new ReentrantLock(true);

  /** Guards the fields below, and the connection of the open group. */
  private final Semaphore turn = new Semaphore(1, true);

  private @Nullable Group open;
  private long periodStartNanos = System.nanoTime();
  private long busyNanos;

  /**
   * Creates a writer.
   *
   * @param onRollback called if a group fails, whose members may have cached each other's changes
   */
  public SqliteWriter(ConnectionSource connections, Runnable onRollback) {
    this.connections = connections;
    this.onRollback = onRollback;
  }

  /**
   * Makes a change in a transaction of its own, because it runs the application's statements.
   *
   * <p>The action may wait for a thread that is waiting to write. That thread then rolls the
   * transaction back, and the action is repeated. Its repeated call finds its change already made,
   * and so needs no turn.
   */
  public <T> T writeAlone(BorrowedConnection.Work<T> work) throws SQLException {
    for (int preemptions = 0; ; preemptions++) {
      awaitTurn();
      try {
        commitOpenGroup();
        pauseIfDue();
        long start = System.nanoTime();
        try (BorrowedConnection borrowed = connections.borrow()) {
          borrowed.begin(TransactionKind.STEP);
          step = new Step(Thread.currentThread(), borrowed, preemptions);
          T result = connections.runStep(borrowed, work);
          borrowed.commit();
          return result;
        } catch (SQLException e) {
          if (hasTurn()) {
            throw e;
          }
        } finally {
          if (hasTurn()) {
            busyNanos += System.nanoTime() - start;
          }
        }
      } finally {
        endTurn(Thread.currentThread());
      }
    }
  }

  /**
   * Makes a change, and waits until it is committed. If {@code work} throws, only its own changes
   * are undone.
   */
  public <T> T write(BorrowedConnection.Work<T> work) throws SQLException {
    if (isRepeatingStep()) {
      try (BorrowedConnection reader = connections.borrow()) {
        reader.beginWithoutWrites();
        return work.apply(reader);
      } catch (SQLException needsTurn) {
        // Any other failure recurs below.
      }
    }
    return writeInGroup(work);
  }

  /** Does the same as {@link #write}, faster, for work that any thread may run. */
  public <T> T writeInAnyThread(BorrowedConnection.Work<T> work) throws SQLException {
    return hasTurn() || isRepeatingStep() ? write(work) : batches.write(this, work);
  }

  private boolean isRepeatingStep() {
    Step running = step;
    return running != null && running.preemptions() > 0;
  }

  <T> T writeInGroup(BorrowedConnection.Work<T> work) throws SQLException {
    awaitTurn();
    // The thread that borrows a connection also returns it, as some data sources require.
    try (BorrowedConnection own = open == null ? connections.borrow() : null) {
      if (own != null) {
        pauseIfDue();
        own.begin(TransactionKind.WRITE);
        open = new Group(own);
      }
      Group group = Objects.requireNonNull(open);
      try {
        return applyInGroup(group, work);
      } finally {
        if (++group.size >= MAX_GROUP_SIZE
            || !(firstInLine.hasQueuedThreads() || firstInLine.isLocked())) {
          commitOpenGroup();
        }
        endTurn(Thread.currentThread());
        // Even an exception may rest on the change of another member, so it also waits.
        awaitCommit(group);
      }
    } finally {
      endTurn(Thread.currentThread());
    }
  }

  private <T> T applyInGroup(Group group, BorrowedConnection.Work<T> work) throws SQLException {
    if (group.size == 0) {
      // The first member needs no savepoint, because closing its connection rolls back.
      try {
        return work.apply(group.borrowed);
      } catch (SQLException | RuntimeException | Error e) {
        open = null;
        group.committed.complete(false);
        throw e;
      }
    }
    Connection connection = group.borrowed.connection();
    // The names differ, so that a rollback can never reach the savepoint of an earlier member.
    String savepoint = "member_" + group.size;
    try {
      group.borrowed.withStatement("SAVEPOINT " + savepoint, StatementCache::update);
      T result = work.apply(group.borrowed);
      group.borrowed.withStatement("RELEASE " + savepoint, StatementCache::update);
      return result;
    } catch (SQLException | RuntimeException | Error e) {
      try {
        SqlDialect.execute(connection, "ROLLBACK TO " + savepoint);
      } catch (SQLException | RuntimeException | Error wholeTransactionIsLost) {
        fail(group, e);
      }
      throw e;
    }
  }

  private void commitOpenGroup() {
    Group group = open;
    if (group != null) {
      try {
        group.borrowed.commit();
        open = null;
        busyNanos += System.nanoTime() - group.startNanos;
        group.committed.complete(true);
      } catch (SQLException | RuntimeException | Error e) {
        fail(group, e);
      }
    }
  }

  private void fail(Group group, Throwable failure) {
    open = null;
    onRollback.run();
    group.committed.completeExceptionally(failure);
  }

  private void awaitCommit(Group group) throws SQLException {
    boolean wasInterrupted = false;
    try {
      while (true) {
        try {
          group.committed.get(CHECK_MILLIS, TimeUnit.MILLISECONDS);
          return;
        } catch (InterruptedException e) {
          wasInterrupted = true;
        } catch (TimeoutException e) {
          // The thread that was next may have stopped waiting for its turn.
          if (turn.tryAcquire()) {
            try {
              commitOpenGroup();
            } finally {
              turn.release();
            }
          }
        } catch (ExecutionException e) {
          throw sharedFailure(e);
        }
      }
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Returns this thread's own exception for a failure in another thread. */
  static SQLException sharedFailure(ExecutionException e) {
    return e.getCause() instanceof SQLException failure
        ? new SQLException(failure.getMessage(), SqlDialect.stateOf(failure), failure)
        : new SQLException(e.getCause());
  }

  private void awaitTurn() throws SQLException {
    if (hasTurn()) {
      throw new SQLException(
          "this call cannot be made within transact, which holds SQLite's write lock", "25001");
    }
    // A step that has completed is recorded even if its thread has been interrupted.
    DeferredInterrupt interrupt = DeferredInterrupt.beginIf(true);
    try (interrupt) {
      long deadline = System.nanoTime() + SqliteSession.MAX_WAIT.toNanos();
      if (firstInLine.tryLock(SqliteSession.MAX_WAIT.toNanos(), TimeUnit.NANOSECONDS)) {
        try {
          do {
            if (turn.tryAcquire(CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
              turnHolder.set(Thread.currentThread());
              return;
            }
            preemptIfDeadlocked();
          } while (System.nanoTime() - deadline < 0);
        } finally {
          firstInLine.unlock();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw SqliteSession.waitAbandoned();
  }

  private void preemptIfDeadlocked() throws SQLException {
    Step running = step;
    if (running != null && running.preemptions() < MAX_PREEMPTIONS && running.mayBeDeadlocked()) {
      running.borrowed().preemptAction(() -> endTurn(running.thread()));
    }
  }

  private boolean hasTurn() {
    return Thread.currentThread().equals(turnHolder.get());
  }

  private void endTurn(Thread holder) {
    if (turnHolder.compareAndSet(holder, null)) {
      step = null;
      turn.release();
    }
  }

  private void pauseIfDue() {
    long elapsed = System.nanoTime() - periodStartNanos;
    if (elapsed >= PAUSE_PERIOD.toNanos()) {
      if (busyNanos > elapsed / 4 * 3) {
        try {
          Thread.sleep(PAUSE);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      }
      periodStartNanos = System.nanoTime();
      busyNanos = 0;
    }
  }
}

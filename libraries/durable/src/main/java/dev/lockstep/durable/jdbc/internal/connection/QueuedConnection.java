package dev.lockstep.durable.jdbc.internal.connection;

import dev.lockstep.sqlite.internal.SqliteSession;
import dev.lockstep.sqlite.internal.WriterQueue;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.BatchUpdateException;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.sqlite.BusyHandler;
import org.sqlite.SQLiteCommitListener;
import org.sqlite.jdbc4.JDBC4Connection;
import org.sqlite.jdbc4.JDBC4PreparedStatement;
import org.sqlite.jdbc4.JDBC4Statement;

/**
 * A connection of {@code Durable.sqlite}. Its statements wait in the {@link WriterQueue}, obey time
 * limits, and can run without {@link ForeignKeys}. It extends the driver's class, because functions
 * such as {@code Function.create} accept no wrapper. This class is as thread-safe as the driver's.
 *
 * <p>Statements wait in a busy handler. That runs below native code, where a virtual thread cannot
 * leave its carrier, so a virtual thread waits outside and repeats its statement. If it cannot
 * repeat the statement, it hands it to a platform thread.
 */
class QueuedConnection extends JDBC4Connection implements ForeignKeys.Owner {

  private static final Executor PLATFORM_THREADS =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          1,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform()
              .name("runs a statement of a virtual thread")
              .daemon()
              .inheritInheritableThreadLocals(false)
              .factory());

  /** Matches at least the scripts, and the pragma that does not fail when its wait is refused. */
  private static final Pattern UNREPEATABLE = Pattern.compile("(?i);\\s*\\S|wal_checkpoint");

  private static final ThreadLocal<@Nullable Call> CALL = new ThreadLocal<>();

  /**
   * This is null while the driver's constructor runs its statements, and for the library's own
   * connections, which wait before they begin a transaction.
   */
  private final @Nullable WriterQueue queue;

  private @Nullable ForeignKeys keys;

  /** Whether no statement has run since the last write, so the connection cannot hold the lock. */
  private volatile boolean isUnlocked = true;

  /** Whether SQLite has rolled back a cancelled statement's transaction, unknown to the driver. */
  private volatile boolean isAborted;

  QueuedConnection(String url, Properties settings, @Nullable WriterQueue queue)
      throws SQLException {
    super(url, url.substring("jdbc:sqlite:".length()), settings);
    this.queue = queue;
    if (queue != null) {
      BusyHandler.setHandler(this, new Handler());
    }
    addCommitListener(
        new SQLiteCommitListener() {
          @Override
          public void onCommit() {
            isUnlocked = true;
          }

          @Override
          public void onRollback() {
            isAborted = false;
            isUnlocked = true;
            foreignKeys().onRollback();
          }
        });
  }

  @Override
  public final ForeignKeys foreignKeys() {
    // The driver's constructor runs statements before any field is initialised.
    if (keys == null) {
      keys = new ForeignKeys(this);
    }
    return keys;
  }

  /** Called before a statement is created, also by the driver's constructor. */
  void beforeStatement() throws SQLException {}

  @Override
  public Statement createStatement(int type, int concurrency, int holdability) throws SQLException {
    checkOpen();
    beforeStatement();
    checkCursor(type, concurrency, holdability);
    return new JDBC4Statement(this) {
      @Override
      public boolean execute(String text) throws SQLException {
        sql = text;
        return super.execute(text);
      }

      @Override
      protected <T> T withConnectionTimeout(SQLCallable<T> work) throws SQLException {
        return foreignKeys().run(sql, getQueryTimeout(), () -> run(this, sql, work::call));
      }

      @Override
      public long executeLargeUpdate(String script) throws SQLException {
        long changes = 0;
        for (String part :
            foreignKeys().mustExamine(script) ? SqliteText.split(script) : List.of(script)) {
          changes += super.executeLargeUpdate(part);
        }
        return changes;
      }

      @Override
      public ResultSet getResultSet() throws SQLException {
        return timed(this, super.getResultSet());
      }

      @Override
      public long[] executeLargeBatch() throws SQLException {
        List<String> entries =
            IntStream.range(0, batchPos).mapToObj(i -> (String) batch[i]).toList();
        if (entries.stream().noneMatch(foreignKeys()::mustExamine)) {
          return runBatch();
        }
        clearBatch();
        long[] changes = new long[entries.size()];
        for (int i = 0; i < changes.length; i++) {
          try {
            changes[i] =
                foreignKeys().run(entries.get(i), getQueryTimeout(), single(entries.get(i)));
          } catch (BatchUpdateException e) {
            int[] counts = Arrays.stream(changes).mapToInt(count -> (int) count).toArray();
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new BatchUpdateException(
                "batch entry " + i + ": " + cause.getMessage(), counts, cause);
          }
        }
        return changes;
      }

      private SqliteSession.Work<Long> single(String entry) {
        return () -> {
          addBatch(entry);
          return runBatch()[0];
        };
      }

      private long[] runBatch() throws SQLException {
        return run(this, null, super::executeLargeBatch);
      }
    };
  }

  @Override
  public PreparedStatement prepareStatement(String sql, int type, int concurrency, int holdability)
      throws SQLException {
    checkOpen();
    beforeStatement();
    checkCursor(type, concurrency, holdability);
    // With foreign keys, a statement may not even compile if one of their tables is gone.
    return foreignKeys().run(sql, 0, () -> compile(sql));
  }

  private PreparedStatement compile(String sql) throws SQLException {
    boolean mayConcernKeys = ForeignKeys.mayConcern(sql);
    return new JDBC4PreparedStatement(this, sql) {
      @Override
      protected <T> T withConnectionTimeout(SQLCallable<T> work) throws SQLException {
        SqliteSession.Work<T> queued =
            () -> run(this, batchQueryCount == 0 ? sql : null, work::call);
        return mayConcernKeys || !foreignKeys().isIdle()
            ? foreignKeys().run(sql, getQueryTimeout(), queued)
            : queued.run();
      }

      @Override
      public ResultSet getResultSet() throws SQLException {
        return timed(this, super.getResultSet());
      }
    };
  }

  /** Applies a query timeout to each further row, because SQLite computes it when it is read. */
  @SuppressWarnings("ReferenceEquality") // A proxy is equal only to itself.
  private static ResultSet timed(Statement statement, ResultSet rows) throws SQLException {
    if (rows == null || statement.getQueryTimeout() == 0) {
      return rows;
    }
    return (ResultSet)
        Proxy.newProxyInstance(
            QueuedConnection.class.getClassLoader(),
            new Class<?>[] {ResultSet.class},
            (proxy, method, arguments) -> {
              try {
                return method.getName().equals("equals")
                    ? proxy == arguments[0]
                    : StatementTimer.invoke(rows, method, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  @Override
  public void commit() throws SQLException {
    checkNotAborted();
    foreignKeys().show();
    super.commit();
    if (queue != null) {
      queue.wakeFirst();
    }
  }

  @Override
  public void setAutoCommit(boolean autoCommit) throws SQLException {
    if (autoCommit) {
      checkNotAborted();
      foreignKeys().show();
    }
    super.setAutoCommit(autoCommit);
  }

  @Override
  public void releaseSavepoint(Savepoint savepoint) throws SQLException {
    foreignKeys().show();
    super.releaseSavepoint(savepoint);
  }

  @Override
  public void rollback(Savepoint savepoint) throws SQLException {
    super.rollback(savepoint);
    foreignKeys().onRollback();
  }

  @Override
  public void rollback() throws SQLException {
    beginIfAborted();
    super.rollback();
  }

  private void checkNotAborted() throws SQLException {
    if (isAborted) {
      rollback();
      throw new SQLException(
          "SQLite rolled the transaction back when one of its writes was cancelled; repeat it",
          "40000");
    }
  }

  /** Keeps the rest of an aborted transaction from being committed statement by statement. */
  private void beginIfAborted() {
    try {
      if (isAborted) {
        getDatabase().exec("BEGIN", /* autoCommit= */ false);
      }
    } catch (SQLException e) {
      // A transaction is open, or the cancellation still applies, also to the next statement.
    }
  }

  /** Returns whether the application has replaced the busy handler with a timeout. */
  private boolean hasBusyTimeout() throws SQLException {
    try (Statement statement = new JDBC4Statement(this);
        ResultSet row = statement.executeQuery("PRAGMA busy_timeout")) {
      return row.next() && row.getInt(1) > 0;
    }
  }

  /** Runs a statement. Its text is null if it is a batch. */
  private <T> T run(Statement statement, @Nullable String sql, SqliteSession.Work<T> work)
      throws SQLException {
    beginIfAborted();
    // The driver runs statements of its own while it holds these monitors.
    if (queue == null
        || WriterQueue.waitsItself()
        || Thread.holdsLock(getDatabase())
        || (Thread.holdsLock(this) && CALL.get() != null)) {
      return work.run();
    }
    Call call = new Call(queue, new StatementTimer(statement));
    if (isUnlocked) {
      isUnlocked = false;
      queue.yieldToWaiters();
    }
    if (!Thread.currentThread().isVirtual()) {
      return call.run(work);
    }
    call.repeats = sql != null && !UNREPEATABLE.matcher(sql).find() && !hasBusyTimeout();
    if (call.repeats || Thread.holdsLock(this)) {
      return call.run(work);
    }
    CompletableFuture<T> result = new CompletableFuture<>();
    PLATFORM_THREADS.execute(
        () -> {
          try {
            result.complete(call.run(work));
          } catch (Throwable e) {
            result.completeExceptionally(e);
          }
        });
    return switch (result.handle((value, failure) -> failure).join()) {
      case SQLException e -> throw e;
      case RuntimeException e -> throw e;
      case Error e -> throw e;
      case null, default -> result.join();
    };
  }

  /** One execution of a statement. */
  private final class Call {
    private final WriterQueue writers;
    private final StatementTimer timer;
    private final boolean isBlockedByOwnThread;
    private WriterQueue.@Nullable Waiter waiter;
    private boolean repeats;

    /** Whether the handler has refused a wait. SQLite does not call it if waiting cannot help. */
    private boolean mustWait;

    Call(WriterQueue writers, StatementTimer timer) {
      this.writers = writers;
      this.timer = timer;
      this.isBlockedByOwnThread = SqliteSession.writerOf(writers.file()) != null;
    }

    <T> T run(SqliteSession.Work<T> work) throws SQLException {
      Call outer = CALL.get();
      CALL.set(this);
      try (timer) {
        timer.start();
        while (true) {
          mustWait = false;
          try {
            return work.run();
          } catch (SQLException e) {
            if (!mustWait || !SqliteSession.isBusy(e) || !awaitAttempt()) {
              throw e;
            }
          }
        }
      } catch (SQLException e) {
        if (e.getErrorCode() == StatementTimer.SQLITE_INTERRUPT && isUnlocked && !getAutoCommit()) {
          isAborted = true;
        }
        throw timer.explain(e);
      } finally {
        CALL.set(outer);
        if (waiter != null) {
          waiter.close();
        } else if (isUnlocked) {
          writers.wakeFirst();
        }
      }
    }

    boolean awaitAttempt() {
      if (isBlockedByOwnThread || timer.isOverdue()) {
        return false;
      }
      if (waiter == null) {
        waiter = writers.enter(WriterQueue.Rank.MAY_HOLD_LOCKS);
      }
      // As in the driver, an interrupt does not end the wait.
      boolean wasInterrupted = Thread.interrupted();
      boolean mayTry = waiter.awaitAttempt();
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
      return mayTry;
    }
  }

  private static final class Handler extends BusyHandler {
    @Override
    protected int callback(int attempts) {
      Call call = CALL.get();
      if (WriterQueue.waitsItself()) {
        return 0;
      }
      if (call != null) {
        call.mustWait = call.repeats;
        return !call.repeats && call.awaitAttempt() ? 1 : 0;
      }
      // Compiling and committing wait only for a recovery, or for a file that is not in WAL mode.
      LockSupport.parkNanos(1_000_000);
      return attempts < WriterQueue.MAX_WAIT.toMillis() ? 1 : 0;
    }
  }
}

package dev.lockstep.parts.internal.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import org.jspecify.annotations.Nullable;

/**
 * A session with PostgreSQL. With {@code synchronous_commit = off}, a commit is visible before it
 * is durable. The write-ahead log is sequential, so a later synchronous commit makes it durable,
 * provided that the later transaction has written to the log.
 */
final class PostgresSession extends SqlSession {

  /** Makes this transaction's commit synchronous, without changing any setting other than off. */
  private static final String SYNCHRONOUS =
      "SELECT set_config('synchronous_commit',"
          + " replace(current_setting('synchronous_commit'), 'off', 'on'), true)";

  /** The key of an advisory lock: the table, and the low 32 bits of the message's number. */
  private static final String KEY = "(?::regclass::oid::integer, ?::bit(32)::integer)";

  PostgresSession(Connection connection) {
    super(connection);
  }

  @Override
  public boolean hasChanges() throws SQLException {
    return !isIdle() && query("SELECT txid_current_if_assigned()") != null;
  }

  @Override
  public boolean mayHaveUncommittedSettings() {
    return !isIdle();
  }

  private boolean isIdle() {
    Object state =
        OptionalApi.driverProperty(
            connection, "org.postgresql.core.BaseConnection", "getTransactionState");
    return state instanceof Enum<?> constant && constant.name().equals("IDLE");
  }

  /**
   * Lets the insert fail, because {@code ON CONFLICT} would write nothing to the log. It would also
   * turn a concurrent duplicate into a serialization failure.
   */
  @Override
  public boolean insertIfAbsent(String sql, String sender, long number) throws SQLException {
    Savepoint before = connection.setSavepoint();
    boolean isNew = super.insertIfAbsent(sql, sender, number);
    if (!isNew) {
      connection.rollback(before);
    }
    connection.releaseSavepoint(before);
    return isNew;
  }

  @Override
  public void requireDurableCommit() throws SQLException {
    if ("off".equals(query("SHOW synchronous_commit"))) {
      throw new IllegalArgumentException(
          "a crash could lose an acknowledged message, because synchronous_commit is off: run"
              + " SET LOCAL synchronous_commit = on in the transaction first");
    }
  }

  @Override
  public void commitDurably() throws SQLException {
    query(SYNCHRONOUS);
    connection.commit();
  }

  /** Commits the weakest row lock, which writes to the log without blocking another relay. */
  @Override
  public void makeDurable(String table, long number) throws SQLException {
    query(SYNCHRONOUS + " FROM " + table + " WHERE number = ? FOR KEY SHARE", number);
  }

  /** Prefers a lock of the session, so that no transaction is open while the transport runs. */
  @Override
  public @Nullable MessageLock tryLock(String table, long number) throws SQLException {
    // A proxy that shares sessions invents the process id that it reports to its clients.
    Object pid =
        OptionalApi.driverProperty(connection, "org.postgresql.PGConnection", "getBackendPID");
    String locked =
        query(
            "SELECT pg_try_advisory_lock" + KEY + "::text WHERE pg_backend_pid()::text = ?",
            table,
            number,
            String.valueOf(pid));
    if (locked == null) {
      return tryLockInTransaction(table, number);
    }
    return Boolean.parseBoolean(locked)
        ? () -> query("SELECT pg_advisory_unlock" + KEY, table, number)
        : null;
  }

  private @Nullable MessageLock tryLockInTransaction(String table, long number)
      throws SQLException {
    boolean isLocked = false;
    connection.setAutoCommit(false);
    try {
      // The relay must see the previous holder's mark, and a slow send must not end the session.
      update(
          "SET TRANSACTION ISOLATION LEVEL READ COMMITTED;"
              + " SET LOCAL idle_in_transaction_session_timeout = 0");
      isLocked = query("SELECT 1 WHERE pg_try_advisory_xact_lock" + KEY, table, number) != null;
      return isLocked ? this::endTransaction : null;
    } finally {
      if (!isLocked) {
        endTransaction();
      }
    }
  }

  /** Commits the relay's transaction. PostgreSQL rolls it back instead if a statement failed. */
  private void endTransaction() throws SQLException {
    if (!connection.isClosed() && !connection.getAutoCommit()) {
      try {
        connection.commit();
      } finally {
        connection.setAutoCommit(true);
      }
    }
  }
}

package dev.lockstep.durable.jdbc.internal.connection;

import dev.lockstep.sqlite.internal.SqliteSession;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Marks the transaction of a step before its action runs, so that the database can tell later
 * whether the transaction is still the same. On PostgreSQL, the mark includes a guard that makes a
 * commit fail. This class is not thread-safe.
 */
abstract sealed class TransactionMark {

  /** The SQL state for an action that has ended its transaction. */
  static final String ENDED = "2D000";

  final BorrowedConnection borrowed;
  final Connection connection;

  private TransactionMark(BorrowedConnection borrowed) {
    this.borrowed = borrowed;
    this.connection = borrowed.connection();
  }

  static TransactionMark of(BorrowedConnection borrowed) {
    return switch (borrowed.setup().dialect()) {
      case POSTGRESQL -> new OnPostgres(borrowed);
      case SQLITE -> new OnSqlite(borrowed);
      case H2 -> new OnH2(borrowed);
    };
  }

  /** Marks the open transaction. */
  abstract void set() throws SQLException;

  /** Returns whether it is known in advance that some SQL ends the transaction. */
  boolean wouldEnd(String sql) {
    return false;
  }

  /** Prepares for a statement of the action. Throws if the transaction is lost. */
  void beforeStatement() throws SQLException {}

  /**
   * Throws if the transaction is lost after a call of the action.
   *
   * @param wasOrdinary whether the call was a single statement that has returned or changed rows
   */
  abstract void afterStatement(boolean wasOrdinary) throws SQLException;

  /** Throws if an action that could be repeated after a conflict has ended its transaction. */
  void beforeRepeat() throws SQLException {}

  /** Removes the mark, or throws if the transaction is lost or cannot record the step. */
  abstract void remove() throws SQLException;

  /** Returns whether H2 has committed a part of the action. */
  boolean hasCommitted() {
    return false;
  }

  /** Returns an action's exception, or another one if the guard has caused it. */
  Exception explain(Exception failure) {
    return failure;
  }

  static SQLException endedException(@Nullable SQLException cause) {
    return new SQLException(
        "the step's transaction ended during the action. Do not send COMMIT or ROLLBACK, and do"
            + " not catch errors after which SQLite or H2 rolls back",
        ENDED,
        cause);
  }

  /**
   * The mark is the transaction's id. The guard is a cursor {@code WITH HOLD}, whose query runs at
   * the commit and reads a setting that does not exist. Unlike a deferred constraint, it needs no
   * privileges and no objects, and {@code SET CONSTRAINTS} does not trigger it.
   */
  private static final class OnPostgres extends TransactionMark {

    private static final String NAME = "lockstep_commit_guard";
    private static final String DECLARE =
        "DECLARE %1$s CURSOR WITH HOLD FOR SELECT current_setting('%1$s.on');".formatted(NAME);
    private static final String STATE =
        "SELECT txid_current_if_assigned(), EXISTS (SELECT 1 FROM pg_catalog.pg_cursors WHERE name = '%s')"
            .formatted(NAME);
    private static final String FREEZE_REFUSED = "25000";
    private static final String NO_PRIVILEGE = "42501";

    /** The longest interval between keepalive probes that Linux accepts. */
    private static final int MAX_KEEPALIVE_SECONDS = 32_767;

    private String id = "";

    OnPostgres(BorrowedConnection borrowed) {
      super(borrowed);
    }

    @Override
    void set() throws SQLException {
      // The action may be slow to send a statement or to read a response. Only keepalive probes
      // distinguish that from a dead link. The server gives up after one idle period and three
      // probes.
      int seconds = Math.clamp(borrowed.limitMillis() / 4000, 1, MAX_KEEPALIVE_SECONDS);
      String keepalive =
          "SET LOCAL tcp_user_timeout TO DEFAULT; SET LOCAL tcp_keepalives_count = 3;"
              + (" SET LOCAL tcp_keepalives_idle = " + seconds + ";")
              + (" SET LOCAL tcp_keepalives_interval = " + seconds + "; ");
      String sql = (borrowed.setup().limitsWrites() ? keepalive : "") + DECLARE;
      try (PreparedStatement select = connection.prepareStatement(sql + "SELECT txid_current()");
          ResultSet row = SqlDialect.firstRows(select)) {
        row.next();
        id = row.getString(1);
      }
    }

    @Override
    boolean wouldEnd(String sql) {
      // A rollback would remove the guard, and the rest of the script would then commit.
      return PostgresScript.endsTransaction(sql);
    }

    @Override
    void afterStatement(boolean wasOrdinary) throws SQLException {
      try {
        // An ordinary statement is not worth a round trip. The final check does not rely on this.
        if (!wasOrdinary) {
          verify(/* needsGuard= */ true, "");
        }
      } catch (SQLException e) {
        // An aborted transaction cannot commit, and the action may still return to a savepoint.
        if (!SqlDialect.ABORTED.equals(e.getSQLState())) {
          throw e;
        }
      }
    }

    @Override
    void beforeRepeat() throws SQLException {
      afterStatement(/* wasOrdinary= */ false);
    }

    /** Checks the id, and sets or removes the guard, which the action may have removed. */
    private void verify(boolean needsGuard, String suffix) throws SQLException {
      try (PreparedStatement select = connection.prepareStatement(STATE + suffix)) {
        ResultSet row = select.executeQuery();
        row.next();
        if (row.getBoolean(2) != needsGuard) {
          SqlDialect.execute(connection, needsGuard ? DECLARE : "CLOSE " + NAME);
        }
        if (!id.equals(row.getString(1))) {
          throw endedException(null);
        }
      }
    }

    @Override
    void remove() throws SQLException {
      try {
        // The same lock was granted before the action, so only the action can have made it fail.
        verify(
            /* needsGuard= */ false,
            ", EXISTS (SELECT 1 FROM "
                + borrowed.setup().executionTable()
                + " WHERE FALSE FOR UPDATE)");
      } catch (SQLException e) {
        throw NO_PRIVILEGE.equals(e.getSQLState()) || SqlDialect.READ_ONLY.equals(e.getSQLState())
            ? new SQLException(
                "the action has left its transaction unable to record the step. Restore the role"
                    + " before the action returns, and do not make the transaction read-only",
                "25001",
                e)
            : e;
      }
    }

    @Override
    Exception explain(Exception failure) {
      SQLException cause = SqlDialect.causeOf(failure);
      if (cause != null && String.valueOf(cause.getMessage()).contains(NAME)) {
        return endedException(cause);
      }
      return cause != null && FREEZE_REFUSED.equals(cause.getSQLState())
          ? new SQLException(
              cause.getMessage() + ". Remove FREEZE from a COPY, or run it in a step with run",
              FREEZE_REFUSED,
              failure)
          : failure;
    }
  }

  /**
   * The mark is a savepoint. SQLite's driver cannot prevent a commit, and the process may die
   * before it has recorded the failure of the step. So a row exists while the action runs, and an
   * early commit stores it. That row keeps every later attempt from repeating the committed
   * changes. It is among the early answers, because they are copied and deleted with their
   * execution.
   */
  private static final class OnSqlite extends TransactionMark {

    private static final String SAVEPOINT = "SAVEPOINT \"lockstep: step\"";
    private static final String NAME =
        "(SELECT 'lockstep: early commit after step ' || COALESCE(MAX(step), 0) FROM durable_step"
            + " WHERE execution = ?1)";
    private static final String INSERT =
        "INSERT OR IGNORE INTO durable_early (execution, name, promise_state, came_at)"
            + (" VALUES (?1, " + NAME + ", 'REJECTED', 0)");
    private static final String DELETE =
        "DELETE FROM durable_early WHERE execution = ?1 AND name = " + NAME;

    OnSqlite(BorrowedConnection borrowed) {
      super(borrowed);
    }

    @Override
    void set() throws SQLException {
      if (updateRow(INSERT) == 0) {
        throw new SQLException(
            "an earlier attempt of the action has committed a part of its changes, so it is not"
                + " repeated. Check those changes, and do not commit on the driver's connection",
            ENDED);
      }
      borrowed.withStatement(SAVEPOINT, StatementCache::update);
    }

    @Override
    boolean wouldEnd(String sql) {
      return SqliteScript.endsTransaction(sql);
    }

    @Override
    void beforeStatement() throws SQLException {
      // Without a new transaction, SQLite would commit each further statement.
      if (new SqliteSession(connection).beginIfNone()) {
        throw endedException(null);
      }
    }

    @Override
    void afterStatement(boolean wasOrdinary) throws SQLException {
      if (!wasOrdinary) {
        beforeStatement();
      }
    }

    @Override
    void beforeRepeat() throws SQLException {
      // No conflict ends a transaction that has SQLite's lock.
      remove();
    }

    @Override
    void remove() throws SQLException {
      beforeStatement();
      try {
        borrowed.withStatement("RELEASE " + SAVEPOINT, StatementCache::update);
        updateRow(DELETE);
      } catch (SQLException e) {
        throw SqlDialect.isPassing(e) ? e : endedException(e);
      }
    }

    private int updateRow(String sql) throws SQLException {
      return borrowed.withStatement(
          sql,
          statement -> {
            statement.setString(1, Objects.requireNonNull(borrowed.execution()));
            return StatementCache.update(statement);
          });
    }
  }

  /**
   * H2 commits for many statements, and the action then continues in a new transaction. The mark is
   * a large increase of the execution's revision, which survives a commit but not a rollback. If
   * there was no commit, the record of the step overwrites it.
   */
  private static final class OnH2 extends TransactionMark {

    /** More changes than others can make while the execution is unlocked. */
    private static final long INCREASE = 1 << 20;

    private @Nullable String id;
    private long revision;
    private boolean hasCommitted;

    OnH2(BorrowedConnection borrowed) {
      super(borrowed);
    }

    @Override
    void set() throws SQLException {
      String increased =
          SqlDialect.queryString(
              connection,
              "SELECT revisions FROM FINAL TABLE (UPDATE %s SET revisions = revisions + %s WHERE id = ?)"
                  .formatted(borrowed.setup().executionTable(), INCREASE),
              Objects.requireNonNull(borrowed.execution()));
      long expected = revision + INCREASE;
      revision = increased == null ? 0 : Long.parseLong(increased);
      id = currentId();
      if (revision < expected) {
        throw endedException(null);
      }
    }

    @Override
    void afterStatement(boolean wasOrdinary) throws SQLException {
      if (!Objects.equals(id, currentId())) {
        // After the statement BEGIN, H2 turns auto-commit on at the end of the transaction.
        connection.setAutoCommit(false);
        set();
        hasCommitted = true;
      }
    }

    @Override
    void remove() throws SQLException {
      afterStatement(/* wasOrdinary= */ false);
    }

    @Override
    boolean hasCommitted() {
      return hasCommitted;
    }

    private @Nullable String currentId() throws SQLException {
      return SqlDialect.queryString(connection, "SELECT TRANSACTION_ID()");
    }
  }
}

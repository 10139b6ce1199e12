package dev.lockstep.durable.jdbc.internal.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Marks the transaction of a step before its action runs, with something that ends together with
 * the transaction. If the mark is gone afterwards, the action has ended the transaction, by
 * whatever means, and the step must not be recorded as done. This class is not thread-safe.
 *
 * <p>On PostgreSQL, the mark also makes a commit fail. It is a cursor {@code WITH HOLD}, whose
 * query runs at the commit and reads a setting that does not exist.
 */
final class TransactionMark {

  private static final String MISSING_SETTING = "lockstep.the_action_must_not_commit";
  private static final String NO_SUCH_CURSOR = "34000";
  private static final String NO_PRIVILEGE = "42501";

  private final Connection connection;
  private final SqlDialect dialect;
  private final DatabaseSetup setup;

  /** The id of H2's transaction. It has one because it has locked the row of the execution. */
  private @Nullable String h2Id;

  TransactionMark(Connection connection, DatabaseSetup setup) {
    this.connection = connection;
    this.dialect = setup.dialect();
    this.setup = setup;
  }

  /**
   * Marks the open transaction.
   *
   * @param settings statements for PostgreSQL to run in the same round trip, each with a semicolon
   */
  void set(String settings) throws SQLException {
    switch (dialect) {
      case POSTGRESQL ->
          SqlDialect.execute(
              connection,
              settings
                  + "DECLARE lockstep_action CURSOR WITH HOLD FOR SELECT current_setting('"
                  + MISSING_SETTING
                  + "')");
      case SQLITE -> SqlDialect.execute(connection, "SAVEPOINT lockstep_action");
      case H2, OLD_H2 -> h2Id = h2Id();
    }
  }

  /** Removes the mark, or throws if the marked transaction has ended or cannot record the step. */
  void remove() throws SQLException {
    switch (dialect) {
      case POSTGRESQL -> removeOnPostgres();
      case SQLITE -> {
        try {
          SqlDialect.execute(connection, "RELEASE lockstep_action");
        } catch (SQLException e) {
          throw endedException(e);
        }
      }
      case H2, OLD_H2 -> {
        if (!Objects.equals(h2Id, h2Id())) {
          throw endedException(null);
        }
      }
    }
  }

  private void removeOnPostgres() throws SQLException {
    try {
      // The same lock was granted before the action, so only the action can have made it fail.
      SqlDialect.execute(
          connection,
          "CLOSE lockstep_action; SELECT 1 FROM "
              + setup.executionTable()
              + " WHERE FALSE FOR UPDATE");
    } catch (SQLException e) {
      throw switch (String.valueOf(e.getSQLState())) {
        case NO_SUCH_CURSOR -> endedException(e);
        case NO_PRIVILEGE, SqlDialect.READ_ONLY ->
            new SQLException(
                "the action has left its transaction unable to record the step. Restore the role"
                    + " before the action returns, and do not make the transaction read-only",
                "25000",
                e);
        default -> e;
      };
    }
  }

  private @Nullable String h2Id() throws SQLException {
    return SqlDialect.queryString(connection, "SELECT TRANSACTION_ID()");
  }

  /** Returns an action's exception, or a clearer one if the mark has made its commit fail. */
  static Exception explain(Exception failure) {
    SQLException cause = SqlDialect.causeOf(failure);
    return cause != null && String.valueOf(cause.getMessage()).contains(MISSING_SETTING)
        ? endedException(cause)
        : failure;
  }

  static SQLException endedException(@Nullable SQLException cause) {
    return new SQLException(
        "the step's transaction ended during the action. Do not send COMMIT or ROLLBACK, and do"
            + " not catch errors after which SQLite or H2 rolls back",
        "2D000",
        cause);
  }
}

package dev.lockstep.durable.jdbc.internal.connection;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of the database and of the connections to it, as a process detects it at
 * startup.
 *
 * @param schema the schema of the tables as an SQL identifier, or null to use each connection's
 *     current schema. A pool or an application may give a connection a different schema, possibly
 *     that of another tenant
 * @param driver the extensions of PostgreSQL's driver, or null for another driver
 * @param isProxied whether each transaction may get a different server connection
 * @param limitsWrites whether the server can time out a connection that no longer accepts data
 * @param warnings the unsafe settings that this process cannot correct
 */
public record DatabaseSetup(
    SqlDialect dialect,
    @Nullable String schema,
    @Nullable PostgresDriver driver,
    boolean isProxied,
    boolean limitsWrites,
    List<String> warnings) {

  /** Returns the setup that is assumed until the database has been examined. */
  public static DatabaseSetup assumed(SqlDialect dialect) {
    return new DatabaseSetup(dialect, null, null, false, false, List.of());
  }

  /**
   * Examines a database, and corrects its settings where necessary.
   *
   * @param connection a connection in auto-commit mode
   * @throws UnsuitableException if the library cannot keep executions safely in this database
   */
  static DatabaseSetup of(Connection connection, boolean isSourceOfCopy) throws SQLException {
    return switch (SqlDialect.of(connection)) {
      case POSTGRESQL -> ofPostgres(connection);
      case SQLITE ->
          new DatabaseSetup(
              SqlDialect.SQLITE, null, null, false, false, SqliteSetup.examine(connection));
      case H2 -> {
        if (isSourceOfCopy) {
          new H2Database(connection).prepareForCopy();
        } else {
          new H2Database(connection).requireSuitable();
        }
        yield assumed(SqlDialect.H2);
      }
    };
  }

  /** Returns a name for the table of executions that stays valid if an action selects a schema. */
  String executionTable() {
    return (schema == null ? "" : schema + ".") + "durable_execution";
  }

  /** Returns a copy with the schema of the tables. */
  DatabaseSetup withSchema(@Nullable String found) {
    return new DatabaseSetup(dialect, found, driver, isProxied, limitsWrites, warnings);
  }

  private static DatabaseSetup ofPostgres(Connection connection) throws SQLException {
    PostgresDriver driver = PostgresDriver.of(connection);
    // On systems other than Linux, the server logs every attempt to set tcp_user_timeout.
    String sql =
        "SELECT pg_backend_pid(), version() LIKE '%linux%' AND"
            + " current_setting('server_version_num')::integer >= 120000";
    // The driver never prepares a plain statement on the server, where a proxy could lose it.
    try (Statement select = connection.createStatement();
        ResultSet row = select.executeQuery(sql)) {
      row.next();
      // A proxy that shares connections invents the process id that it reports to its clients.
      boolean isProxied = driver != null && driver.backendPid(connection) != row.getInt(1);
      return new DatabaseSetup(
          SqlDialect.POSTGRESQL, null, driver, isProxied, row.getBoolean(2), List.of());
    }
  }

  /** Thrown if the database is not supported, or has an unsafe setting that cannot be changed. */
  public static final class UnsuitableException extends RuntimeException {

    UnsuitableException(String message) {
      super(message);
    }
  }
}

package dev.lockstep.durable.jdbc.internal.connection;

import static dev.lockstep.durable.jdbc.internal.connection.SqlDialect.queryString;

import dev.lockstep.durable.jdbc.internal.h2.H2File;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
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
 * @param checkpointSql the statement that writes the commits that H2 holds in memory, or null if no
 *     such statement is needed or available
 * @param file the H2 file that this process writes, or null if there is none
 * @param survivesInterrupts whether it is safe to interrupt a thread that is using the database
 * @param warnings the unsafe settings that this process cannot correct
 */
public record DatabaseSetup(
    SqlDialect dialect,
    @Nullable String schema,
    @Nullable PostgresDriver driver,
    boolean isProxied,
    boolean limitsWrites,
    @Nullable String checkpointSql,
    @Nullable H2File file,
    boolean survivesInterrupts,
    List<String> warnings) {

  /**
   * The H2 file systems whose files an interrupt does not close. {@code async} and {@code retry}
   * are not among them: an interrupt closes their files less often, but does so if it hits a commit
   * that is waiting for a lock.
   */
  private static final Pattern UNINTERRUPTIBLE =
      Pattern.compile("(^|:)(memFS|memLZF|nioMemFS|nioMemLZF):");

  /**
   * Matches the URL of a server on the same machine, where no firewall or failover can silence a
   * connection.
   */
  private static final Pattern LOOPBACK = Pattern.compile("//(localhost|127\\.0\\.0\\.1)[:/]");

  private static final String ADMIN_REQUIRED = "90040";
  private static final String FUNCTION_NOT_FOUND = "90022";

  /** Returns the setup that is assumed until the database has been examined. */
  public static DatabaseSetup assumed(SqlDialect dialect) {
    return new DatabaseSetup(dialect, null, null, false, false, null, null, true, List.of());
  }

  /**
   * Examines a database, and corrects its settings where necessary.
   *
   * @param connection a connection in auto-commit mode
   * @throws WriteDelayException if a crash of this process would lose committed data
   */
  static DatabaseSetup of(Connection connection) throws SQLException {
    return SqlDialect.of(connection) == SqlDialect.POSTGRESQL
        ? ofPostgres(connection)
        : ofH2(connection);
  }

  /** Returns a copy for a database that has turned out to be behind a proxy. */
  DatabaseSetup proxied() {
    return with(schema, /* proxied= */ true, warnings);
  }

  /** Returns a copy with the schema of the tables and the warnings about it. */
  DatabaseSetup withSchema(@Nullable String found, List<String> schemaWarnings) {
    return with(found, isProxied, List.copyOf(schemaWarnings));
  }

  private DatabaseSetup with(@Nullable String found, boolean proxied, List<String> newWarnings) {
    return new DatabaseSetup(
        dialect,
        found,
        driver,
        proxied,
        limitsWrites,
        checkpointSql,
        file,
        survivesInterrupts,
        newWarnings);
  }

  private static DatabaseSetup ofPostgres(Connection connection) throws SQLException {
    PostgresDriver driver = PostgresDriver.of(connection);
    // On systems other than Linux, the server logs every attempt to set tcp_user_timeout.
    String sql =
        "SELECT pg_backend_pid(), version() LIKE '%linux%' AND"
            + " current_setting('server_version_num')::integer >= 120000";
    int threshold = driver == null ? 0 : driver.swapPrepareThreshold(connection, 0);
    try (PreparedStatement select = connection.prepareStatement(sql);
        ResultSet row = select.executeQuery()) {
      row.next();
      // A proxy that shares connections invents the process id that it reports to its clients.
      boolean isProxied = driver != null && driver.backendPid(connection) != row.getInt(1);
      return new DatabaseSetup(
          SqlDialect.POSTGRESQL,
          null,
          driver,
          isProxied,
          row.getBoolean(2),
          null,
          null,
          true,
          List.of());
    } finally {
      if (driver != null && !connection.isClosed()) {
        int unused = driver.swapPrepareThreshold(connection, threshold);
      }
    }
  }

  private static DatabaseSetup ofH2(Connection connection) throws SQLException {
    String url = String.valueOf(connection.getMetaData().getURL());
    boolean isRemote = url.startsWith("jdbc:h2:tcp:") || url.startsWith("jdbc:h2:ssl:");
    List<String> warnings = new ArrayList<>();
    if (isRemote && !LOOPBACK.matcher(url).find()) {
      warnings.add(
          "H2 waits without limit for a server that has gone silent, unless its URL has a"
              + " NETWORK_TIMEOUT; set that to half the lease, in milliseconds");
    }
    try (Statement statement = connection.createStatement()) {
      String file = queryString(connection, "SELECT DATABASE_PATH()");
      boolean isWritableFile = file != null && !connection.isReadOnly();
      String checkpointSql = isWritableFile ? prepareCheckpoints(statement) : null;
      boolean survives = file == null || isRemote || UNINTERRUPTIBLE.matcher(file).find();
      if (!survives) {
        warnings.add(
            "an interrupt would close the H2 file "
                + file
                + ", so steps are not interrupted when their time is over, their execution is"
                + " canceled or this process closes. That also holds for jdbc:h2:async:. Give"
                + " what steps wait for a timeout of its own, or use a server (jdbc:h2:tcp:)");
      }
      if (isWritableFile && isRemote) {
        H2File.checkServer(statement, warnings::add);
      }
      H2File own =
          isWritableFile && !isRemote
              ? H2File.of(connection, /* isOnDisk= */ !survives, warnings::add)
              : null;
      boolean canCheckpoint =
          checkpointSql != null || (own != null && own.isProtectedLocally(connection));
      if (isWritableFile && !canCheckpoint) {
        checkWriteDelay(connection, isRemote, warnings);
      }
      return new DatabaseSetup(
          SqlDialect.H2,
          null,
          null,
          false,
          false,
          checkpointSql,
          own,
          survives,
          List.copyOf(warnings));
    }
  }

  /**
   * Turns off H2's write delay and returns a statement that writes all commits to the file, or
   * returns null if this database user cannot do that with SQL.
   */
  private static @Nullable String prepareCheckpoints(Statement statement) throws SQLException {
    if (tryExecute(statement, "SET WRITE_DELAY 0", ADMIN_REQUIRED)) {
      return "CHECKPOINT";
    }
    return H2File.hasRequestedProtection(statement)
            && tryExecute(statement, H2File.CHECKPOINT_CALL, FUNCTION_NOT_FOUND)
        ? H2File.CHECKPOINT_CALL
        : null;
  }

  /** Runs a statement, and returns false if it fails with the given SQL state. */
  private static boolean tryExecute(Statement statement, String sql, String toleratedState)
      throws SQLException {
    try {
      statement.execute(sql);
      return true;
    } catch (SQLException e) {
      if (!toleratedState.equals(e.getSQLState())) {
        throw e;
      }
      return false;
    }
  }

  /** Rejects an embedded database that may delay its writes, or warns about such a server. */
  private static void checkWriteDelay(
      Connection connection, boolean isRemote, List<String> warnings) throws SQLException {
    // There is one row for the value that was once set, and one for the value in effect.
    String delay =
        queryString(
            connection,
            "SELECT MAX(SETTING_VALUE) FROM INFORMATION_SCHEMA.SETTINGS"
                + " WHERE UPPER(SETTING_NAME) = 'WRITE_DELAY'");
    if (!"0".equals(delay)) {
      String problem =
          "H2 writes a commit up to "
              + delay
              + " ms late, so a crash would lose executions, and this user may not set WRITE_DELAY."
              + " Connect as an admin, or have one keep the database open with WRITE_DELAY=0";
      if (!isRemote) {
        throw new WriteDelayException(problem);
      }
      warnings.add(problem);
    }
  }

  /** Thrown if an embedded H2 database delays its writes, and the user may not change that. */
  public static final class WriteDelayException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    WriteDelayException(String message) {
      super(message);
    }
  }
}

package dev.lockstep.durable.jdbc.internal.h2;

import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.call;
import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.read;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/**
 * Detects that H2 has silently replaced a broken connection, as it does with {@code AUTO_RECONNECT}
 * and {@code AUTO_SERVER}. The server may have restarted. It has then lost its unwritten commits,
 * and may have reset its write delay. This class is thread-safe.
 */
public final class ReconnectDetector {
  private static final String TRANSACTION_RESOLUTION_UNKNOWN = "08007";
  private static final String INTERNAL_ERROR = "HY000";
  private static final int MAX_QUERY_ATTEMPTS = 5;

  /** The members of H2's driver that reveal a reconnection without a query. */
  private record Driver(Method getSession, Field autoReconnect, Field reconnectCount) {
    Object session(Connection connection) throws SQLException {
      return call(getSession, connection.unwrap(getSession.getDeclaringClass()));
    }

    boolean mayReconnect(Connection connection) throws SQLException {
      Object session = session(connection);
      return autoReconnect.getDeclaringClass().isInstance(session)
          && (Boolean) read(autoReconnect, session);
    }
  }

  private final @Nullable Driver driver;

  /** Creates a detector for all connections of the pool that has supplied this one. */
  public ReconnectDetector(Connection connection) {
    driver = findDriver(connection);
  }

  private static @Nullable Driver findDriver(Connection connection) {
    try {
      H2Reflection classes = new H2Reflection(H2File.connectionType(connection).getClassLoader());
      return new Driver(
          classes.method("jdbc.JdbcConnection", "getSession"),
          classes.field("engine.SessionRemote", "autoReconnect"),
          classes.field("engine.SessionRemote", "lastReconnect"));
    } catch (ReflectiveOperationException | SQLException | RuntimeException inaccessible) {
      return null;
    }
  }

  /**
   * Identifies the session of a newly borrowed connection. A connection that broke while it was in
   * the pool reconnects now, which is harmless.
   *
   * @return null if the connection never reconnects
   */
  public @Nullable String initialSession(Connection connection) throws SQLException {
    if (driver != null) {
      if (!driver.mayReconnect(connection)) {
        return null;
      }
      try (Statement statement = connection.createStatement()) {
        statement.execute("SELECT 1");
      }
    }
    return currentSession(connection);
  }

  private String currentSession(Connection connection) throws SQLException {
    if (driver != null) {
      return read(driver.reconnectCount(), driver.session(connection)).toString();
    }
    for (int attempt = 1; ; attempt++) {
      try {
        return querySession(connection);
      } catch (SQLException e) {
        // Before version 2.6, H2 can fail to list a session whose transaction is just ending.
        if (attempt == MAX_QUERY_ATTEMPTS || !INTERNAL_ERROR.equals(e.getSQLState())) {
          throw e;
        }
      }
    }
  }

  /** Returns a session's number with its start time, because a restarted server reuses numbers. */
  private static String querySession(Connection connection) throws SQLException {
    // The number is the table's first column, whose name depends on OLD_INFORMATION_SCHEMA.
    String sql =
        "SELECT SESSION_ID(), EXTRACT(EPOCH FROM SESSION_START), s.*"
            + " FROM INFORMATION_SCHEMA.SESSIONS s";
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      while (row.next()) {
        if (row.getInt(1) == row.getInt(3)) {
          return row.getInt(1) + " " + row.getString(2);
        }
      }
    }
    throw new SQLTransientConnectionException(
        "H2 has closed the session during this call. Repeat the call",
        TRANSACTION_RESOLUTION_UNKNOWN);
  }

  /** Reports a connection failure if H2 has reconnected since {@link #initialSession}. */
  public void requireSameSession(Connection connection, @Nullable String initialSession)
      throws SQLException {
    if (initialSession != null && !initialSession.equals(currentSession(connection))) {
      throw new SQLTransientConnectionException(
          "H2 reconnected to its server during this call, so the outcome is unknown. Repeat the"
              + " call",
          TRANSACTION_RESOLUTION_UNKNOWN);
    }
  }
}

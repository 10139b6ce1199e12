package dev.lockstep.durable.jdbc.internal.h2;

import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.call;
import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.read;

import java.lang.reflect.Field;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/**
 * Detects that H2 has silently replaced a broken connection, as it does with {@code AUTO_RECONNECT}
 * and {@code AUTO_SERVER}. The server may have restarted. It has then lost its unwritten commits,
 * and may have reset its write delay. This class is not thread-safe.
 */
public final class ReconnectDetector {
  private static final String OUTCOME_UNKNOWN = "08007";

  private final Object session;
  private final Field reconnectCount;
  private final Object initialCount;

  private ReconnectDetector(Object session, Field reconnectCount) {
    this.session = session;
    this.reconnectCount = reconnectCount;
    this.initialCount = read(reconnectCount, session);
  }

  /**
   * Starts to watch a connection.
   *
   * @return null if the connection never reconnects, or if its session is not accessible
   */
  public static @Nullable ReconnectDetector start(Connection connection) throws SQLException {
    Object session;
    Field reconnectCount;
    try {
      Class<?> type = H2File.connectionType(connection);
      H2Reflection classes = new H2Reflection(type.getClassLoader());
      session = call(classes.method("jdbc.JdbcConnection", "getSession"), connection.unwrap(type));
      Field autoReconnect = classes.field("engine.SessionRemote", "autoReconnect");
      if (!autoReconnect.getDeclaringClass().isInstance(session)
          || !autoReconnect.getBoolean(session)) {
        return null;
      }
      reconnectCount = classes.field("engine.SessionRemote", "lastReconnect");
    } catch (ReflectiveOperationException | SQLException | RuntimeException inaccessible) {
      return null;
    }
    // A connection that broke while it was in the pool reconnects now, which is harmless.
    try (Statement statement = connection.createStatement()) {
      statement.execute("SELECT 1");
    }
    return new ReconnectDetector(session, reconnectCount);
  }

  /** Reports a connection failure if H2 has reconnected since {@link #start}. */
  public void requireSameSession() throws SQLException {
    if (!read(reconnectCount, session).equals(initialCount)) {
      throw new SQLTransientConnectionException(
          "H2 reconnected to its server during this call, so the outcome is unknown. Repeat the"
              + " call",
          OUTCOME_UNKNOWN);
    }
  }
}

package dev.lockstep.parts.internal.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Calls public methods of JDBC drivers and of Spring, which are no dependencies of the library. */
public final class OptionalApi {

  private OptionalApi() {}

  /** Returns whether Spring has a transaction on this connection in the current thread. */
  public static boolean isInSpringTransaction(Connection connection) throws SQLException {
    Class<?> manager =
        find(
            connection,
            "org.springframework.transaction.support.TransactionSynchronizationManager");
    Class<?> holder = find(connection, "org.springframework.jdbc.datasource.ConnectionHolder");
    if (manager == null || holder == null) {
      return false;
    }
    try {
      if (!(Boolean) manager.getMethod("isActualTransactionActive").invoke(null)) {
        return false;
      }
      Map<?, ?> resources = (Map<?, ?>) manager.getMethod("getResourceMap").invoke(null);
      for (Object resource : resources.values()) {
        if (holder.isInstance(resource)
            && holder.getMethod("getConnectionHandle").invoke(resource) != null
            && holder.getMethod("getConnection").invoke(resource) instanceof Connection bound
            && withoutProxies(bound).equals(withoutProxies(connection))) {
          return true;
        }
      }
      return false;
    } catch (ReflectiveOperationException e) {
      throw new SQLException("Spring's current transaction cannot be examined: " + e, e);
    }
  }

  /** Spring's proxies unwrap to themselves, but their metadata comes from the real connection. */
  private static Connection withoutProxies(Connection connection) throws SQLException {
    return connection.getMetaData().getConnection().unwrap(Connection.class);
  }

  /** Calls a getter of the driver's connection, or returns null if that is not accessible. */
  static @Nullable Object driverProperty(Connection connection, String className, String getter) {
    Class<?> type = find(connection, className);
    try {
      return type == null ? null : type.getMethod(getter).invoke(connection.unwrap(type));
    } catch (ReflectiveOperationException | SQLException | RuntimeException hiddenByPool) {
      return null;
    }
  }

  private static @Nullable Class<?> find(Connection connection, String className) {
    for (ClassLoader loader :
        Arrays.asList(
            connection.getClass().getClassLoader(),
            Thread.currentThread().getContextClassLoader())) {
      try {
        return Class.forName(className, false, loader);
      } catch (ClassNotFoundException e) {
        // The next class loader may have it.
      }
    }
    return null;
  }
}

package dev.lockstep.durable.jdbc.internal.connection;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Asks Spring about the transactions of the current thread. It uses reflection, because this
 * library does not depend on Spring. This class is thread-safe.
 */
final class SpringTransactions {

  /** The relation between a connection and Spring's transactions. */
  enum Binding {
    /** Spring has not bound the connection to this thread. */
    NONE,
    /** A transaction manager has begun a transaction on the connection. */
    ACTIVE,
    /** The transaction has ended, and Spring is calling its listeners. */
    COMPLETED,
    /**
     * The connection is bound but may never be committed, as with the propagation {@code SUPPORTS}.
     */
    UNMANAGED
  }

  private static final String SUPPORT = "org.springframework.transaction.support.";
  private static final Integer STATUS_COMMITTED = 0;

  private final Class<?> manager;
  private final Class<?> synchronization;
  private final Class<?> holderType;
  private final Method resources;
  private final Method hasConnection;
  private final Method isTransactionActive;

  private SpringTransactions(ClassLoader loader) throws ReflectiveOperationException {
    manager = Class.forName(SUPPORT + "TransactionSynchronizationManager", false, loader);
    synchronization = Class.forName(SUPPORT + "TransactionSynchronization", false, loader);
    holderType =
        Class.forName("org.springframework.jdbc.datasource.ConnectionHolder", false, loader);
    resources = manager.getMethod("getResourceMap");
    // These two methods are protected.
    hasConnection = holderType.getDeclaredMethod("hasConnection");
    hasConnection.setAccessible(true);
    isTransactionActive = holderType.getDeclaredMethod("isTransactionActive");
    isTransactionActive.setAccessible(true);
  }

  /** Returns an instance, or null if the application does not have Spring. */
  static @Nullable SpringTransactions find(DataSource database) {
    for (ClassLoader loader :
        Arrays.asList(
            database.getClass().getClassLoader(), Thread.currentThread().getContextClassLoader())) {
      try {
        return new SpringTransactions(loader);
      } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
        // The next class loader may have the classes.
      }
    }
    return null;
  }

  /** Returns the connections that Spring has bound to this thread. */
  List<Connection> boundConnections() throws SQLException {
    try {
      List<Connection> bound = new ArrayList<>();
      for (Object holder : holders()) {
        Connection connection = connectionOf(holder);
        if (connection != null) {
          bound.add(connection);
        }
      }
      return bound;
    } catch (ReflectiveOperationException e) {
      throw failure(e);
    }
  }

  private @Nullable Connection connectionOf(@Nullable Object holder)
      throws ReflectiveOperationException {
    return holderType.isInstance(holder) && (Boolean) hasConnection.invoke(holder)
        ? (Connection) holderType.getMethod("getConnection").invoke(holder)
        : null;
  }

  Binding bindingOf(Connection connection) throws SQLException {
    try {
      for (Object holder : holders()) {
        Connection bound = connectionOf(holder);
        if (bound != null && CallerTransactions.isSameSession(bound, connection)) {
          if (!isManaged(holder)) {
            return Binding.UNMANAGED;
          }
          if (!hasTransactionEnded(connection)) {
            return Binding.ACTIVE;
          }
          // With several transaction managers, Spring does not say whose transaction has ended.
          return countManaged() == 1 ? Binding.COMPLETED : Binding.UNMANAGED;
        }
      }
      return Binding.NONE;
    } catch (ReflectiveOperationException e) {
      throw failure(e);
    }
  }

  private List<?> holders() throws ReflectiveOperationException {
    return ((Map<?, ?>) resources.invoke(null))
        .values().stream().filter(holderType::isInstance).toList();
  }

  private boolean isManaged(Object holder) throws ReflectiveOperationException {
    // The managers for JPA and Hibernate set neither of these flags.
    return (Boolean) isTransactionActive.invoke(holder)
        || !(Boolean) holderType.getMethod("isSynchronizedWithTransaction").invoke(holder);
  }

  private int countManaged() throws ReflectiveOperationException {
    int count = 0;
    for (Object holder : holders()) {
      count += isManaged(holder) ? 1 : 0;
    }
    return count;
  }

  private boolean hasTransactionEnded(Connection connection)
      throws ReflectiveOperationException, SQLException {
    if (!ask("isSynchronizationActive")) {
      return ask("isActualTransactionActive");
    }
    // The callback may have begun a transaction with a listener of its own class, so the stack is
    // never reason enough to commit the application's changes.
    return isInAfterCommit()
        && (connection.getAutoCommit() || !SqlDialect.of(connection).hasChanges(connection));
  }

  /** Returns whether a connection is in a transaction of Spring that is not read-only. */
  boolean mayWrite(Connection connection) throws SQLException {
    try {
      return !ask("isCurrentTransactionReadOnly") && bindingOf(connection) == Binding.ACTIVE;
    } catch (ReflectiveOperationException e) {
      throw failure(e);
    }
  }

  /**
   * Returns whether this appears to be an {@code afterCommit} callback of the current transaction.
   * Only the stack shows that. If the callback has begun a new transaction, Spring has suspended
   * the callback's listener.
   */
  private boolean isInAfterCommit() throws ReflectiveOperationException {
    List<?> listeners = (List<?>) manager.getMethod("getSynchronizations").invoke(null);
    if (listeners.isEmpty()) {
      return false;
    }
    List<StackWalker.StackFrame> frames =
        StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE).walk(Stream::toList);
    for (int i = 1; i < frames.size(); i++) {
      if (frames.get(i).getClassName().startsWith("org.springframework.transaction.")) {
        return frames.get(i).getMethodName().equals("invokeAfterCommit")
            && listeners.stream().anyMatch(frames.get(i - 1).getDeclaringClass()::isInstance);
      }
    }
    return false;
  }

  /**
   * Makes sure that a change is committed if an {@code afterCommit} callback makes it through a
   * method with the propagation {@code REQUIRED}. In such a method, Spring still reports an active
   * transaction, but no commit follows. A listener that is registered so late misses {@code
   * afterCommit} and gets only {@code afterCompletion}.
   */
  @SuppressWarnings("ReferenceEquality") // A listener is equal only to itself.
  void commitIfTooLate(Connection connection) throws SQLException {
    Connection session = connection.getMetaData().getConnection();
    AtomicBoolean wasInTime = new AtomicBoolean();
    Object listener =
        Proxy.newProxyInstance(
            synchronization.getClassLoader(),
            new Class<?>[] {synchronization},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "equals" -> proxy == arguments[0];
                  case "hashCode" -> System.identityHashCode(proxy);
                  case "toString" -> "durable executions";
                  case "getOrder" -> Integer.MIN_VALUE;
                  case "afterCommit" -> wasInTime.getAndSet(true);
                  case "afterCompletion" -> {
                    if (!wasInTime.get() && STATUS_COMMITTED.equals(arguments[0])) {
                      session.commit();
                    }
                    yield null;
                  }
                  default -> null;
                });
    try {
      if (ask("isSynchronizationActive")) {
        manager.getMethod("registerSynchronization", synchronization).invoke(null, listener);
      }
    } catch (ReflectiveOperationException e) {
      throw failure(e);
    }
  }

  private boolean ask(String question) throws ReflectiveOperationException {
    return (Boolean) manager.getMethod(question).invoke(null);
  }

  private static SQLException failure(ReflectiveOperationException e) {
    return new SQLException(
        "Spring's transaction cannot be examined: " + Objects.requireNonNullElse(e.getCause(), e),
        e);
  }
}

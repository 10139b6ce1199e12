package dev.lockstep.durable.jdbc.internal.connection;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Watches the statements of a step's action. It refuses those that would end the transaction. It
 * also notices at once that SQLite or H2 has rolled back, even if the action catches the error,
 * because these databases accept further statements afterwards. Those statements then run in a
 * transaction that is never committed. What it cannot see is left to the {@link TransactionMark}.
 * This class is thread-safe.
 */
public final class RollbackWatch {

  private final BorrowedConnection borrowed;
  private final Connection connection;
  private final SqlDialect dialect;

  /** The exception that ends this attempt of the step, or null while the transaction is intact. */
  private volatile @Nullable SQLException rollback;

  /** The latest passing failure. Within an inbox's effect, its rollback shows only later. */
  private volatile @Nullable SQLException passing;

  /** Whether the action has prepared or run a statement that may change rows on H2. */
  private volatile boolean mayHaveChanges;

  /** Whether the action has prepared or run a data definition for which H2 commits. */
  private volatile boolean hasDefinitions;

  public RollbackWatch(BorrowedConnection borrowed) {
    this.borrowed = borrowed;
    this.connection = borrowed.connection();
    this.dialect = borrowed.setup().dialect();
  }

  /** Runs an action, and throws if its transaction was rolled back. */
  public <T> T run(Callable<T> action) throws Exception {
    T result;
    try {
      result = action.call();
    } catch (Exception e) {
      SQLException noticed = rollback;
      throw noticed != null && SqlDialect.isPassing(noticed) ? noticed : e;
    }
    check(null);
    SQLException noticed = rollback;
    if (noticed != null) {
      throw noticed;
    }
    return result;
  }

  /**
   * Calls a method of the connection or of one of its statements. A statement that the method
   * returns is watched too.
   *
   * @param given the action's view of the connection
   */
  public @Nullable Object invoke(
      Object target, Method method, Object @Nullable [] arguments, Connection given)
      throws Throwable {
    String name = method.getName();
    boolean takesSql =
        name.startsWith("execute") || name.startsWith("prepare") || name.equals("addBatch");
    String sql = takesSql && arguments != null && arguments[0] instanceof String text ? text : "";
    if (name.startsWith("execute") || name.equals("setSavepoint")) {
      // The error may have come from a result set, or from a call of the library.
      check(null);
    }
    refuseIfEnding(sql);
    if (name.equals("unwrap")) {
      mayHaveChanges = true;
    }
    boolean mayCommit = hasDefinitions && !mayHaveChanges && name.startsWith("execute");
    String revision = null;
    if (mayCommit) {
      borrowed.mark().remove();
      revision = lockExecution();
    }
    Object result;
    borrowed.beginUse();
    try {
      result = method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof SQLException failure) {
        check(failure);
      }
      throw e.getCause();
    } finally {
      borrowed.endUse();
      if (mayCommit) {
        continueAfterCommit(revision);
      }
    }
    // SQLite runs a query while its rows are read.
    if (dialect == SqlDialect.SQLITE
        && result != null
        && method.getReturnType() == ResultSet.class) {
      return watched(ResultSet.class, result, given);
    }
    return result != null && Statement.class.isAssignableFrom(method.getReturnType())
        ? watched(method.getReturnType(), result, given)
        : result;
  }

  private void refuseIfEnding(String sql) throws SQLException {
    if (SqlScript.endsTransaction(sql, dialect)) {
      throw fail(TransactionMark.endedException(null));
    }
    if (!dialect.isH2()) {
      return;
    }
    for (String statement : SqlScript.statements(sql)) {
      if (!SqlScript.commitsOnH2(statement)) {
        if (SqlScript.mayChangeRows(statement)) {
          mayHaveChanges = true;
        }
      } else if (mayHaveChanges) {
        throw fail(
            new SQLException(
                "H2 commits before a statement such as CREATE TABLE, so the action's earlier"
                    + " changes could be repeated. Move that statement to the start of the action",
                "2D000"));
      } else {
        hasDefinitions = true;
      }
    }
  }

  /** Ends this attempt of the step, even if the action catches the exception. */
  private SQLException fail(SQLException failure) {
    if (rollback == null) {
      rollback = failure;
    }
    return failure;
  }

  /** Locks the execution again after H2 has committed a transaction that had no changes. */
  private void continueAfterCommit(@Nullable String revision) throws SQLException {
    try {
      if (!Objects.equals(revision, lockExecution())) {
        throw new SQLException("the execution was changed during a data definition", "40001");
      }
      borrowed.mark().set("");
    } catch (SQLException e) {
      throw fail(e);
    }
  }

  /** Locks the row of the step's execution, and returns its revision. */
  private @Nullable String lockExecution() throws SQLException {
    return SqlDialect.queryString(
        connection,
        "SELECT revisions FROM durable_execution WHERE id = ? FOR UPDATE",
        Objects.requireNonNull(borrowed.execution()));
  }

  @SuppressWarnings("ReferenceEquality") // A statement is equal only to itself.
  private Object watched(Class<?> type, Object statement, Connection given) {
    // An action may cast a statement to an interface of PostgreSQL's driver.
    Stream<Class<?>> ofDriver =
        Stream.<Class<?>>iterate(
                statement.getClass(), each -> each != Object.class, Class::getSuperclass)
            .flatMap(each -> Stream.of(each.getInterfaces()))
            .filter(each -> each.getName().startsWith("org.postgresql."));
    return Proxy.newProxyInstance(
        statement.getClass().getClassLoader(),
        Stream.concat(Stream.of(type), ofDriver).distinct().toArray(Class<?>[]::new),
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "equals" -> proxy == arguments[0];
              case "getConnection" -> given;
              default -> invoke(statement, method, arguments, given);
            });
  }

  private void check(@Nullable SQLException failure) {
    if (dialect == SqlDialect.SQLITE) {
      if (failure != null && SqlDialect.isPassing(failure)) {
        passing = failure;
      }
      // Without a new transaction, SQLite would commit each further statement.
      if (new SqliteSession(connection).beginIfNone() && rollback == null) {
        rollback = passing != null ? passing : TransactionMark.endedException(failure);
      }
    } else if (dialect.isH2()) {
      // A batch continues after a failure, and reports all its failures in a chain.
      for (SQLException each = failure; each != null; each = each.getNextException()) {
        if (SqlDialect.isConflict(each)) {
          rollback = each;
        }
      }
    }
  }
}

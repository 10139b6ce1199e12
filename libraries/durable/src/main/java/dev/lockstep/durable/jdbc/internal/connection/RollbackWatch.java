package dev.lockstep.durable.jdbc.internal.connection;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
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

  /** Whether the action may have reached the driver's extensions, such as COPY. */
  private volatile boolean hasUnwrapped;

  /**
   * The action's open statements and results of metadata on SQLite. One that stays open would block
   * the commit, or keep an old snapshot in which the connection can never write again.
   */
  private final Deque<AutoCloseable> open = new ConcurrentLinkedDeque<>();

  public RollbackWatch(BorrowedConnection borrowed) {
    this.borrowed = borrowed;
    this.connection = borrowed.connection();
    this.dialect = borrowed.setup().dialect();
  }

  /** Runs an action, ends what it has left open, and throws if its transaction was rolled back. */
  public <T> T run(Callable<T> action) throws Exception {
    T result;
    try {
      result = action.call();
    } catch (Exception e) {
      SQLException noticed = rollback;
      throw noticed != null && SqlDialect.isPassing(noticed) ? noticed : e;
    } finally {
      abortIfCopying();
      for (AutoCloseable each : open) {
        each.close();
      }
    }
    check(null);
    SQLException noticed = rollback;
    if (noticed != null) {
      throw noticed;
    }
    return result;
  }

  /** During an unfinished COPY, the driver would wait for ever to send even a rollback. */
  private void abortIfCopying() throws SQLException {
    PostgresDriver driver = borrowed.setup().driver();
    if (hasUnwrapped && driver != null && driver.isCopying(connection)) {
      rollback =
          new SQLException(
              "the action has left a COPY unfinished. Call endCopy, or close its stream", "55000");
      connection.abort(Runnable::run);
    }
  }

  /**
   * Calls a method of the connection. A statement that the method returns is watched too.
   *
   * @param given the action's view of the connection
   */
  public @Nullable Object invoke(Method method, Object @Nullable [] arguments, Connection given)
      throws Throwable {
    String name = method.getName();
    if (name.equals("unwrap")) {
      hasUnwrapped = true;
    }
    List<String> prepared =
        name.startsWith("prepare") ? statementsIn(method, arguments) : List.of();
    Object result = call(connection, method, arguments);
    if (result instanceof Statement statement) {
      closeLater(statement);
      return watched(method.getReturnType(), statement, prepared, given);
    }
    return dialect == SqlDialect.SQLITE && result instanceof DatabaseMetaData
        ? watched(DatabaseMetaData.class, result, List.of(), given)
        : result;
  }

  private void closeLater(AutoCloseable resource) throws SQLException {
    if (dialect == SqlDialect.SQLITE) {
      while (open.peekLast() instanceof Statement last && last.isClosed()) {
        open.removeLastOccurrence(last);
      }
      open.add(resource);
    }
  }

  /** Returns the statements in a method's first argument, unless one would end the transaction. */
  private List<String> statementsIn(Method method, Object @Nullable [] arguments)
      throws SQLException {
    if (arguments == null || !(arguments[0] instanceof String sql)) {
      return List.of();
    }
    List<String> statements = SqlScript.statements(sql, dialect);
    if (SqlScript.endsTransaction(statements)) {
      throw fail(TransactionMark.endedException(null));
    }
    // Only a script that runs at once can be sent in two parts.
    if (dialect.isH2()
        && !method.getName().startsWith("execute")
        && SqlScript.changesAfterDefinitions(sql) > 0) {
      throw refuseCommitOnH2();
    }
    return statements;
  }

  private @Nullable Object call(Object target, Method method, Object @Nullable [] arguments)
      throws Throwable {
    if (method.getName().startsWith("execute") || method.getName().equals("setSavepoint")) {
      // The error may have come from a result set, or from a call of the library.
      check(null);
    }
    borrowed.beginUse();
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof SQLException failure) {
        check(failure);
      }
      throw e.getCause();
    } finally {
      borrowed.endUse();
    }
  }

  /** Runs statements on H2, which may commit only as long as the action has changed nothing. */
  private @Nullable Object executeOnH2(
      List<String> statements, Object target, Method method, Object @Nullable [] arguments)
      throws Throwable {
    boolean commits = statements.stream().anyMatch(SqlScript::commitsOnH2);
    if (SqlScript.commitsOwnChangesOnH2(statements) || (commits && hasChangesOnH2())) {
      throw refuseCommitOnH2();
    }
    if (!commits) {
      return call(target, method, arguments);
    }
    borrowed.mark().remove();
    String revision = lockExecution();
    try {
      return call(target, method, arguments);
    } finally {
      continueAfterCommit(revision);
    }
  }

  private SQLException refuseCommitOnH2() {
    return fail(
        new SQLException(
            "H2 commits for a statement such as CREATE TABLE, so the action's changes could be"
                + " repeated. Move that statement to the start of the action, and send it alone."
                + " Use a step with run for RUNSCRIPT, and ON COMMIT DROP TRANSACTIONAL for a"
                + " temporary table",
            "2D000"));
  }

  /** Asks H2, because a query can also change rows. Each change locks its table in shared mode. */
  private boolean hasChangesOnH2() throws SQLException {
    return SqlDialect.queryString(
            connection,
            "SELECT 1 FROM INFORMATION_SCHEMA.LOCKS WHERE SESSION_ID = SESSION_ID() AND"
                + " UPPER(TABLE_NAME) <> 'DURABLE_EXECUTION'")
        != null;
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
      if (connection.getAutoCommit()) {
        // After the statement BEGIN, H2 turns auto-commit on at the end of the transaction.
        connection.setAutoCommit(false);
        throw TransactionMark.endedException(null);
      }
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
        "SELECT revisions FROM " + borrowed.setup().executionTable() + " WHERE id = ? FOR UPDATE",
        Objects.requireNonNull(borrowed.execution()));
  }

  private Object watched(Class<?> type, Object target, List<String> prepared, Connection given) {
    // An action may cast a statement to an interface of PostgreSQL's driver.
    Stream<Class<?>> ofDriver =
        Stream.<Class<?>>iterate(
                target.getClass(), each -> each != Object.class, Class::getSuperclass)
            .flatMap(each -> Stream.of(each.getInterfaces()))
            .filter(each -> each.getName().startsWith("org.postgresql."));
    return Proxy.newProxyInstance(
        target.getClass().getClassLoader(),
        Stream.concat(Stream.of(type), ofDriver).distinct().toArray(Class<?>[]::new),
        new Handler(target, prepared, given));
  }

  /** Handles the calls of a statement, and on SQLite also of a result set or of the metadata. */
  private final class Handler implements InvocationHandler {

    private final Object target;
    private final List<String> prepared;
    private final Connection given;

    /** The statements that were passed to {@code addBatch} on H2, and have not been run yet. */
    private final Queue<String> batch = new ConcurrentLinkedQueue<>();

    Handler(Object target, List<String> prepared, Connection given) {
      this.target = target;
      this.prepared = prepared;
      this.given = given;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // A proxy is equal only to itself.
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
        throws Throwable {
      String name = method.getName();
      if (name.equals("equals")) {
        return proxy == Objects.requireNonNull(arguments)[0];
      }
      if (name.equals("getConnection") && target instanceof Statement) {
        return given;
      }
      boolean executes = name.startsWith("execute");
      List<String> statements =
          executes || name.equals("addBatch") ? statementsIn(method, arguments) : List.of();
      if (dialect.isH2()) {
        if (executes) {
          return executeInParts(toExecute(name, statements), method, arguments);
        }
        if (name.equals("clearBatch")) {
          batch.clear();
        }
        batch.addAll(statements);
      }
      Object result = call(target, method, arguments);
      Class<?> type = method.getReturnType();
      if (result instanceof ResultSet rows && target instanceof DatabaseMetaData) {
        closeLater(rows);
      }
      // SQLite runs a query while its rows are read.
      return result != null
              && dialect == SqlDialect.SQLITE
              && (type == ResultSet.class || type == Statement.class)
          ? watched(type, result, List.of(), given)
          : result;
    }

    /** Sends the changes at the end of a script separately, so that H2 does not commit them. */
    private @Nullable Object executeInParts(
        List<String> statements, Method method, Object @Nullable [] arguments) throws Throwable {
      String sql = arguments != null && arguments[0] instanceof String text ? text : "";
      int cut = SqlScript.changesAfterDefinitions(sql);
      if (cut == 0) {
        return executeOnH2(statements, target, method, arguments);
      }
      String definitions = sql.substring(0, cut);
      Objects.requireNonNull(arguments)[0] = definitions;
      // The result of a script is that of its first statement.
      Object result =
          executeOnH2(SqlScript.statements(definitions, dialect), target, method, arguments);
      SqlDialect.execute(given, sql.substring(cut));
      return result;
    }

    private List<String> toExecute(String method, List<String> passed) {
      if (!method.endsWith("Batch") || batch.isEmpty()) {
        return passed.isEmpty() ? prepared : passed;
      }
      List<String> statements = List.copyOf(batch);
      batch.clear();
      return statements;
    }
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

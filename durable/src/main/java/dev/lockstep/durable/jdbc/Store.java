package dev.lockstep.durable.jdbc;

import static java.util.Objects.requireNonNull;

import dev.lockstep.durable.TaskState;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The database. A change is one transaction, and locks the row of one execution: its changes happen
 * one after the other, in the order of their times, and those of others at the same time. All times
 * are those of the database.
 *
 * <p>Safe for use by several threads.
 */
final class Store {

  /** How often a change is tried that the database gave up, and did not make. */
  private static final int ATTEMPTS = 8;

  /** The same for a change that stood still each time: that is no accident any more. */
  private static final int SLOW_ATTEMPTS = 3;

  private static final Duration FIRST_DELAY = Duration.ofMillis(10);

  private final DataSource database;
  private final @Nullable String now;
  private final Alarm work = new Alarm();
  private final Endings endings = new Endings();
  private volatile @Nullable Dialect dialect;
  private volatile Consumer<Change> listener = change -> {};

  /**
   * Describes a database.
   *
   * @param now an expression for the time; null for that of the database
   */
  Store(DataSource database, @Nullable String now) {
    this.database = database;
    this.now = now;
  }

  /** What is done on the tables. */
  interface Work<A, T> {
    T on(A access) throws SQLException;
  }

  /** Which part of a journal a change needs. */
  enum Journal {
    /** Names and states: whoever gives no journal to a worker needs no more. */
    STATES,
    /** Everything. */
    VALUES
  }

  /** Rings when there may be work for this process. */
  Alarm work() {
    return work;
  }

  /**
   * A change that this process has made, and that is committed.
   *
   * @param row the execution since then
   * @param isNew whether it was started with this change
   * @param hasEnded whether it has ended with this change
   */
  record Change(Row row, boolean isNew, boolean hasEnded) {}

  /** Has somebody told of each change of an execution that this process makes. */
  void whenChanged(Consumer<Change> told) {
    listener = told;
  }

  /** Tells what has ended in this process. */
  Endings endings() {
    return endings;
  }

  /** Makes the tables, or upgrades them, and sees that they are the right ones. */
  void open(boolean create) {
    if (create && !hasTables()) {
      retrying(
          () ->
              connected(
                  Connection.TRANSACTION_READ_COMMITTED,
                  tables -> {
                    tables.create();
                    return true;
                  }),
          /* always= */ true);
    }
    int version = read(Tables::version);
    if (version != Tables.SCHEMA_VERSION) {
      throw new SchemaException(
          "the tables of durable executions in the database have version %s, and this library needs"
                  .formatted(version)
              + " version %d: %s"
                  .formatted(
                      Tables.SCHEMA_VERSION,
                      version < Tables.SCHEMA_VERSION
                          ? "let the builder upgrade them, or run upgrade-%1$d-to-%2$d.sql and so on, then"
                                  .formatted(Math.max(1, version), Math.max(1, version) + 1)
                              + " schema.sql of this library, and write the version into"
                              + " durable_schema"
                          : "use the library that made them, or another database or schema"),
          null);
    }
  }

  /** Looks before making tables, which may take a right that this process does not have. */
  private boolean hasTables() {
    try {
      return read(Tables::version) == Tables.SCHEMA_VERSION;
    } catch (SchemaException e) {
      return false;
    }
  }

  /** Reads; what begins with {@link Tables#look} reads all at one moment. */
  <T> T read(Work<Tables, T> work) {
    return retrying(() -> connected(Connection.TRANSACTION_REPEATABLE_READ, work), false);
  }

  /** Says whether the database can do in one trip what happens most often. */
  boolean isQuick() {
    return dialect == Dialect.POSTGRESQL;
  }

  /** Asks one question, which is a transaction by itself. */
  <T> T ask(Work<Tables, T> question) {
    return retrying(
        () -> {
          try (Connection connection = connect()) {
            Tables tables = new Tables(connection, dialect(connection), now);
            if (connection.getAutoCommit()) {
              return question.on(tables);
            }
            // A process that stood still before a commit of its own would keep its locks.
            connection.setAutoCommit(true);
            try {
              return question.on(tables);
            } finally {
              if (!connection.isClosed()) {
                connection.setAutoCommit(false);
              }
            }
          }
        },
        false);
  }

  /** Changes what the core does not know, within the same limits as any other change. */
  <T> T alter(Work<Tables, T> work) {
    return retrying(
        () ->
            connected(
                Connection.TRANSACTION_READ_COMMITTED,
                tables -> {
                  tables.beginChange();
                  return work.on(tables);
                }),
        false);
  }

  /**
   * Changes an execution, or not: if it throws, nothing is changed, but where the database did not
   * say.
   *
   * @param journal what the change needs of the journal
   * @param known the execution as the caller knows it, which saves loading the journal; null if not
   */
  <T> T change(String id, Journal journal, @Nullable Row known, Work<Transaction, T> change) {
    return change(id, journal, known, /* waits= */ true, change);
  }

  /** Changes an execution, which looks as if it was not there if somebody else is about to. */
  <T> T changeIfFree(String id, Journal journal, Work<Transaction, T> change) {
    return change(id, journal, null, /* waits= */ false, change);
  }

  private <T> T change(
      String id, Journal journal, @Nullable Row known, boolean waits, Work<Transaction, T> change) {
    return committed(
        tables -> begin(tables, tables.lock(id, waits), id, journal, known),
        transaction -> {
          T done = change.on(transaction);
          transaction.flush();
          return done;
        });
  }

  /** Changes something, and adds the changes of executions that belong to that. */
  <T> T together(Work<Transaction, T> change) {
    return committed(tables -> new Transaction(tables, "(none)", null, tables.time()), change);
  }

  /** Does something in a transaction, and then tells this process what it means for it. */
  private <T> T committed(Work<Tables, Transaction> begin, Work<Transaction, T> work) {
    AtomicReference<@Nullable Transaction> last = new AtomicReference<>();
    T result =
        retrying(
            () ->
                connected(
                    Connection.TRANSACTION_READ_COMMITTED,
                    tables -> {
                      Transaction transaction = begin.on(tables);
                      last.set(transaction);
                      T done = work.on(transaction);
                      Children.tellParent(transaction);
                      return done;
                    }),
            false);
    tell(requireNonNull(last.get()));
    return result;
  }

  private static Transaction begin(
      Tables tables, Tables.Head head, String id, Journal journal, @Nullable Row known)
      throws SQLException {
    Row row = head.row();
    if (row == null) {
      return new Transaction(tables, id, null, 0);
    }
    Row whole =
        known != null && known.isSame(row) && known.revision() == row.revision()
            ? row.with(known.execution())
            : tables.withSteps(row, journal == Journal.VALUES);
    return new Transaction(tables, id, whole, time(whole, head.time()));
  }

  /** Returns the time of a change: the clock of the database may go back, that of nobody else. */
  static long time(Row row, long clock) {
    long time = Math.max(clock, row.changedAt());
    int steps = row.execution().steps().size();
    // Steps that a worker adds are no changes of the row.
    return steps == 0
        ? time
        : Math.max(time, row.execution().steps().get(steps - 1).promise().settledAt());
  }

  /**
   * Adds an execution.
   *
   * @param add flushes, to know whether the id was free
   */
  <T> T add(String id, Work<Transaction, T> add) {
    return committed(tables -> new Transaction(tables, id, null, tables.time()), add);
  }

  private void tell(Transaction committed) {
    Row row = committed.row();
    if (row != null && committed.isThere()) {
      tell(row, committed.time(), committed.hasStarted(), committed.hasEnded());
    }
    committed.others().forEach(this::tell);
  }

  /**
   * Tells this process what an execution is since a change at some time.
   *
   * @param isNew whether it was started with this change
   * @param hasEnded whether it has ended with it
   */
  void tell(Row row, long time, boolean isNew, boolean hasEnded) {
    TaskState state = row.execution().state();
    listener.accept(new Change(row, isNew, hasEnded));
    if (state == TaskState.PENDING) {
      work.ringIn(0);
    } else if (state == TaskState.SUSPENDED) {
      work.ringIn(row.due() - time);
    } else if (state == TaskState.FULFILLED) {
      endings.ended(row);
    }
  }

  private <T> T connected(int isolation, Work<Tables, T> work) throws SQLException {
    try (Connection connection = connect()) {
      Dialect speaks = dialect(connection);
      boolean wasAuto = connection.getAutoCommit();
      int was = speaks.isolate(connection, isolation);
      if (wasAuto) {
        connection.setAutoCommit(false);
      }
      T result;
      try {
        result = work.on(new Tables(connection, speaks, now));
        connection.commit();
      } catch (SQLException | RuntimeException | Error e) {
        try {
          connection.rollback();
          restore(connection, speaks, was, wasAuto);
        } catch (SQLException broken) {
          e.addSuppressed(broken);
        }
        throw e;
      }
      restore(connection, speaks, was, wasAuto);
      return result;
    }
  }

  private Dialect dialect(Connection connection) throws SQLException {
    Dialect known = dialect;
    if (known == null) {
      known = Dialect.of(connection);
      dialect = known;
    }
    return known;
  }

  private Connection connect() throws SQLException {
    try {
      return database.getConnection();
    } catch (RuntimeException e) {
      // Pools that are closed, for example.
      throw new SQLException("the data source gives no connection: " + e, e);
    }
  }

  /** Leaves a connection as it was, since a pool may give it to somebody else. */
  private static void restore(Connection connection, Dialect speaks, int isolation, boolean auto)
      throws SQLException {
    speaks.restore(connection, isolation);
    if (auto) {
      connection.setAutoCommit(true);
    }
  }

  /** Something that asks the database. */
  private interface Attempt<T> {
    T make() throws SQLException;
  }

  private static <T> T retrying(Attempt<T> attempt, boolean always) {
    Duration delay = FIRST_DELAY;
    int pauses = 0;
    for (int i = 1; ; i++) {
      try {
        return attempt.make();
      } catch (SQLException e) {
        pauses += Dialect.isIdle(e) ? 1 : 0;
        boolean isEnough = i >= ATTEMPTS || pauses >= SLOW_ATTEMPTS;
        if (isEnough || !(always || Dialect.isUndone(e))) {
          throw translated(e);
        }
      }
      LockSupport.parkNanos(delay.toNanos());
      delay = delay.multipliedBy(2);
    }
  }

  private static DurableException translated(SQLException e) {
    if (Dialect.isNoTable(e)) {
      return new SchemaException(
          "the database has no tables of durable executions ("
              + e.getMessage()
              + "), or those of another version; let the builder create them, or run schema.sql of"
              + " this library and then INSERT INTO durable_schema VALUES (%d)"
                  .formatted(Tables.SCHEMA_VERSION),
          e);
    }
    if (Dialect.isRefused(e)) {
      return new ValueException(
          "the database cannot store a value, SQL state %s: %s. Make it smaller, or use UTF-8"
              .formatted(e.getSQLState(), e.getMessage()),
          e);
    }
    return new DatabaseException(
        "the database failed, SQL state %s: %s. See that it can be reached, then ask again: asking"
                .formatted(e.getSQLState(), e.getMessage())
            + " twice does no harm",
        e);
  }

  /** Returns an execution as it is recorded, with the time at which it was read. */
  Tables.Head look(String id) {
    Tables.Head head =
        read(
            tables -> {
              Tables.Head found = tables.look(id);
              Row row = found.row();
              return row == null
                  ? found
                  : new Tables.Head(tables.withSteps(row, /* hasValues= */ true), found.time());
            });
    if (head.row() == null) {
      throw new UnknownExecutionException(id);
    }
    return head;
  }

  /** Returns an execution without its journal, as it is recorded. */
  Tables.Head glance(String id) {
    Tables.Head head = ask(tables -> tables.glance(id));
    if (head.row() == null) {
      throw new UnknownExecutionException(id);
    }
    return head;
  }

  /** Returns an execution at the present time, and sees that it stays so for everybody. */
  Row current(String id) {
    Tables.Head head = look(id);
    Row row = requireNonNull(head.row());
    return row.hasOverdue(head.time()) ? expired(id) : row;
  }

  /** Writes down that deadlines have come. */
  Row expired(String id) {
    change(
        id,
        Journal.STATES,
        null,
        transaction -> {
          transaction.expire();
          return true;
        });
    return requireNonNull(look(id).row());
  }

  /** Returns the events of an execution. */
  List<Tables.LoggedEvent> events(String id) {
    return read(tables -> tables.events(id));
  }
}

package dev.lockstep.durable.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.durable.Promise;
import dev.lockstep.durable.PromiseState;
import dev.lockstep.durable.TaskState;
import dev.lockstep.durable.Value;
import dev.lockstep.durable.execution.Execution;
import dev.lockstep.durable.execution.ProgramStep;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The tables of {@code schema.sql}, on one connection: rows to executions and back. */
final class Tables {

  /** What {@code schema.sql} makes. */
  static final int SCHEMA_VERSION = 4;

  private static final String EXECUTION =
      "program, program_version, input, recorded, promise_state, promise_value, deadline,"
          + " settled_at, task_state, version, since, worker, lease_until, problem, mismatched,"
          + " losses, lost_at, early, queue, parent, parent_step, parent_started_at, fork_of,"
          + " started_at, revisions, changed_at";

  /** The input may be long, and only a worker needs it, once. */
  private static final String WITHOUT_INPUT = EXECUTION.replace("input", "''");

  /** What a change of an execution can change in its own row. */
  private static final List<String> CHANGING =
      List.of(
          "promise_state",
          "promise_value",
          "settled_at",
          "task_state",
          "version",
          "since",
          "worker",
          "lease_until",
          "problem",
          "mismatched",
          "losses",
          "lost_at",
          "early",
          "revisions",
          "changed_at",
          "due_at",
          "waits_in");

  private static final String STEP =
      "step, kind, name, promise_state, promise_value, deadline, timer, settled_at, awaited";

  /** How many executions of a queue workers have: there are never many that have one. */
  static final String RUNNING =
      "COUNT(*) FROM durable_execution WHERE task_state = 'ACQUIRED' AND waits_in = '' AND queue ="
          + " ?";

  private static final String FROM = " FROM durable_execution WHERE id = ?";

  private static final String UNLESS_TAKEN = " WHERE NOT EXISTS (SELECT 1" + FROM + ")";

  /**
   * The execution that a worker knows, and no later one of the same id: its id, its revision, when
   * it was started, and who has it.
   */
  private static final String KNOWN =
      " WHERE e.id = ? AND e.revisions = ? AND e.started_at = ? AND e.worker = ? AND e.deadline >"
          + " t.at";

  private final Loan loan;
  private final Connection connection;
  private final Dialect dialect;
  private final String now;
  private final String nowOfStatement;

  /**
   * Uses a connection.
   *
   * @param now an expression for the time; null for that of the database
   */
  Tables(Loan loan, @Nullable String now) {
    this.loan = loan;
    this.connection = loan.connection();
    this.dialect = loan.setup().dialect();
    this.now = now == null ? dialect.now() : now;
    this.nowOfStatement = now == null ? dialect.nowOfStatement() : now;
  }

  Loan loan() {
    return loan;
  }

  /** Returns an expression for the time that an index can be searched for. */
  String nowOfStatement() {
    return nowOfStatement;
  }

  /** An execution without its journal, and what time it was when that was read. */
  record Head(@Nullable Row row, long time) {}

  /** An answer that came before its call. */
  record Answer(PromiseState state, String value, long at) {

    Outcome outcome(boolean isNew) {
      return new Outcome(state, value, Instant.ofEpochMilli(at), isNew);
    }
  }

  /** An event as it is written down. */
  record LoggedEvent(@Nullable String worker, String text) {}

  // The tables themselves.

  /** Makes what is not there. Whoever finds tables of a later version leaves them as they are. */
  void create() throws SQLException {
    loan.unlimited();
    execute(dialect.beforeUpgrade());
    String schema = loan.setup().schema();
    if (schema != null) {
      execute(List.of("SET LOCAL search_path = " + schema));
    }
    List<String> statements = statements("schema.sql");
    execute(statements.subList(0, 1));
    int version = version();
    if (version > SCHEMA_VERSION) {
      return;
    }
    for (int from = Math.max(1, version); version > 0 && from < SCHEMA_VERSION; from++) {
      execute(statements(upgradeFrom(from)));
    }
    execute(statements.subList(1, statements.size()));
    if (version == 0 && schema != null) {
      execute(List.of(Schemas.commenting(schema, Schemas.MADE_IN_PLACE)));
    }
    update("UPDATE durable_schema SET version = " + SCHEMA_VERSION);
    update(
        "INSERT INTO durable_schema SELECT "
            + SCHEMA_VERSION
            + " WHERE NOT EXISTS (SELECT 1 FROM durable_schema)");
  }

  /** Returns the name of the script that upgrades tables of a version. */
  static String upgradeFrom(int version) {
    return "upgrade-" + version + "-to-" + (version + 1) + ".sql";
  }

  private void execute(List<String> statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /** Returns which tables there are; 0 if nobody has said. */
  int version() throws SQLException {
    try (PreparedStatement select = prepare("SELECT version FROM durable_schema");
        ResultSet rows = select.executeQuery()) {
      return rows.next() ? rows.getInt(1) : 0;
    }
  }

  private static List<String> statements(String file) {
    try (InputStream resource = Tables.class.getResourceAsStream(file)) {
      String sql = new String(Objects.requireNonNull(resource, file).readAllBytes(), UTF_8);
      return List.of(sql.replaceAll("(?m)^ *--.*$", "").split(";", -1));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  // Executions.

  /** Begins a change that neither {@link #time} nor {@link #lock} begins. */
  void beginChange() throws SQLException {
    execute(dialect.beforeChange());
  }

  /** Returns what time it is. */
  long time() throws SQLException {
    try (PreparedStatement select = prepare(dialect.locking("SELECT " + now + dialect.durably()));
        ResultSet rows = Dialect.firstRows(select)) {
      rows.next();
      return rows.getLong(1);
    }
  }

  /**
   * Returns an execution without its journal, and lets nobody else change it.
   *
   * @param waits whether to wait for others; if not, what they have is not there
   * @param hasInput whether to load its input; if not, that is empty
   */
  Head lock(String id, boolean waits, boolean hasInput) throws SQLException {
    String lock = waits ? " FOR UPDATE" : " FOR UPDATE SKIP LOCKED";
    loan.changes(id);
    String columns = (hasInput ? EXECUTION : WITHOUT_INPUT) + ", " + now + dialect.durably();
    // The limit on standing still does not hold while the server writes a long answer.
    String limit =
        loan.setup().limitsWrites()
            ? "SET LOCAL tcp_user_timeout = " + Dialect.IDLE_MILLIS + "; "
            : "";
    return head(id, dialect.locking(limit + "SELECT " + columns + FROM + lock));
  }

  /**
   * Ends the sessions of PostgreSQL that have locks in these tables, and have waited for the rest
   * of a message for some time: no timeout of the server does that. It leaves those of other users
   * alone, and statements that are not this library's: they may be slow, and not silent.
   *
   * @return how many
   */
  int endSilentSessions(long millis) throws SQLException {
    return texts(
            "SELECT pg_terminate_backend(a.pid) FROM pg_stat_activity a WHERE a.datname ="
                + " current_database() AND a.usename = session_user AND a.state = 'active' AND"
                + " a.wait_event = 'ClientRead' AND a.state_change < clock_timestamp() - ? *"
                + " INTERVAL '1 millisecond' AND a.query ~ '\\mdurable_|^SELECT set_config|^COMMIT'"
                + " AND a.pid IN (SELECT pid FROM pg_locks WHERE mode IN ('RowShareLock',"
                + " 'RowExclusiveLock') AND relation IN (to_regclass(?), to_regclass(?),"
                + " to_regclass(?)))",
            millis,
            qualified(" durable_execution").strip(),
            qualified(" durable_queue").strip(),
            qualified(" durable_schedule").strip())
        .size();
  }

  /**
   * Lets nobody else change one execution more, and returns it without its input and its journal.
   * Does not wait for a later one of the same id, which may wait for this change.
   */
  Head lockParent(String id, long startedAt) throws SQLException {
    String sql = "SELECT " + WITHOUT_INPUT + ", " + now + FROM + " AND started_at = ? FOR UPDATE";
    return head(id, sql, id, startedAt);
  }

  /** Returns an execution without its journal; from now on all is read at one moment. */
  Head look(String id) throws SQLException {
    return head(id, dialect.reading("SELECT " + EXECUTION + ", " + nowOfStatement + FROM));
  }

  /** Returns an execution without its journal, and nothing else. */
  Head glance(String id) throws SQLException {
    return head(id, "SELECT " + EXECUTION + ", " + nowOfStatement + FROM);
  }

  /** Returns an execution without its journal, in the middle of a transaction. */
  Row head(String id) throws SQLException {
    return Objects.requireNonNull(glance(id).row());
  }

  private Head head(String id, String sql) throws SQLException {
    return head(id, sql, id);
  }

  private Head head(String id, String sql, Object... arguments) throws SQLException {
    try (PreparedStatement select = prepare(sql, arguments);
        ResultSet row = Dialect.firstRows(select)) {
      if (!row.next()) {
        return new Head(null, 0);
      }
      Promise promise =
          new Promise(
              PromiseState.valueOf(row.getString(5)),
              value(row.getString(6)),
              row.getLong(7),
              false,
              row.getLong(8));
      Execution execution =
          new Execution(
              promise,
              List.of(),
              TaskState.valueOf(row.getString(9)),
              row.getInt(10),
              Collections.emptySortedSet());
      Row.Care care =
          new Row.Care(
              row.getLong(11),
              row.getString(12),
              row.getLong(13),
              row.getString(14),
              row.getBoolean(15),
              row.getInt(16),
              row.getInt(17),
              row.getInt(18));
      return new Head(
          new Row(
              id,
              new Row.Origin(
                  row.getString(1),
                  row.getString(2),
                  row.getString(3),
                  row.getBoolean(4),
                  row.getString(19),
                  row.getString(20),
                  row.getString(21),
                  row.getLong(22),
                  row.getString(23),
                  row.getLong(24)),
              execution,
              care,
              row.getLong(25),
              row.getLong(26)),
          row.getLong(27));
    }
  }

  /**
   * Returns an execution with its journal.
   *
   * @param hasValues whether to load what came of its steps; the core needs it only for a worker
   */
  Row withSteps(Row head, boolean hasValues) throws SQLException {
    SortedSet<Integer> awaited = new TreeSet<>();
    String columns = hasValues ? STEP : STEP.replace("promise_value", "NULL");
    String sql = "SELECT " + columns + " FROM durable_step WHERE execution = ?";
    List<ProgramStep> steps = List.copyOf(steps(sql, awaited, head.id()).values());
    Execution execution = head.execution();
    return head.with(
        new Execution(execution.promise(), steps, execution.state(), execution.version(), awaited));
  }

  /**
   * Returns steps by their numbers: all from {@code last} on, and from {@code first} on those that
   * wake the execution or were settled since a time. What was settled before that time and is not
   * after {@code last} comes without its value.
   *
   * @param awaited gets the numbers of those that wake it
   */
  SortedMap<Integer, ProgramStep> stepsSince(
      String id, int first, int last, long time, boolean hasValues, SortedSet<Integer> awaited)
      throws SQLException {
    String value = "CASE WHEN ? AND (step > ? OR settled_at >= ?) THEN promise_value END";
    return steps(
        "SELECT "
            + STEP.replace("promise_value", value)
            + " FROM durable_step WHERE execution = ? AND step >= ? AND (step >= ? OR awaited OR"
            + " (promise_state <> 'PENDING' AND settled_at >= ?))",
        awaited,
        hasValues,
        last,
        time,
        id,
        first,
        last,
        time);
  }

  /** Returns a step of an execution, which has it. */
  ProgramStep step(String id, int i) throws SQLException {
    return steps(
            "SELECT " + STEP + " FROM durable_step WHERE execution = ? AND step = ?",
            new TreeSet<>(),
            id,
            i)
        .firstEntry()
        .getValue();
  }

  /** Returns the numbers of the steps that wake an execution. */
  SortedSet<Integer> awaited(String id) throws SQLException {
    SortedSet<Integer> awaited = new TreeSet<>();
    SortedMap<Integer, ProgramStep> unused =
        steps("SELECT " + STEP + " FROM durable_step WHERE execution = ? AND awaited", awaited, id);
    return awaited;
  }

  private SortedMap<Integer, ProgramStep> steps(
      String sql, SortedSet<Integer> awaited, Object... arguments) throws SQLException {
    SortedMap<Integer, ProgramStep> steps = new TreeMap<>();
    try (PreparedStatement select = prepare(sql, arguments);
        ResultSet rows = select.executeQuery()) {
      while (rows.next()) {
        String name = rows.getString(2).toLowerCase(Locale.ROOT) + " " + rows.getString(3);
        steps.put(
            rows.getInt(1),
            new ProgramStep(
                name,
                new Promise(
                    PromiseState.valueOf(rows.getString(4)),
                    value(rows.getString(5)),
                    rows.getLong(6),
                    rows.getBoolean(7),
                    rows.getLong(8))));
        if (rows.getBoolean(9)) {
          awaited.add(rows.getInt(1));
        }
      }
    }
    return steps;
  }

  /**
   * Adds an execution with its journal, and says whether it could: its id may be taken. It waits
   * for others who add one, but not for those who change one, who may wait for the caller.
   */
  boolean insert(Row row) throws SQLException {
    Execution execution = row.execution();
    List<@Nullable Object> values = new ArrayList<>();
    values.add(row.id());
    values.add(row.program());
    values.add(row.programVersion());
    values.add(row.input());
    values.add(row.recorded());
    values.add(row.queue());
    values.add(row.origin().parent());
    values.add(row.origin().parentStep());
    values.add(row.origin().parentStartedAt());
    values.add(row.origin().forkOf());
    values.add(execution.promise().deadline());
    values.add(row.origin().startedAt());
    values.addAll(changing(row));
    String places = places(values.size());
    values.add(row.id());
    boolean isNew =
        insertIfAbsent(
            "INSERT INTO durable_execution (id, program, program_version, input, recorded,"
                + " queue, parent, parent_step, parent_started_at, fork_of, deadline, started_at, "
                + String.join(", ", CHANGING)
                + ") SELECT "
                + places
                + UNLESS_TAKEN,
            values.toArray());
    if (!isNew) {
      return false;
    }
    for (int i = 1; i <= execution.steps().size(); i++) {
      insertStep(row.id(), i, execution);
    }
    return true;
  }

  /** Returns the values of {@link #CHANGING}. */
  private static List<@Nullable Object> changing(Row row) {
    Execution execution = row.execution();
    Promise promise = execution.promise();
    Row.Care care = row.care();
    return Arrays.asList(
        promise.state().name(),
        text(promise.value()),
        promise.settledAt(),
        execution.state().name(),
        execution.version(),
        care.since(),
        care.worker(),
        care.leaseUntil(),
        care.problem(),
        care.isMismatched(),
        care.losses(),
        care.lostAt(),
        care.early(),
        row.revision(),
        row.changedAt(),
        row.due(),
        row.waitsIn());
  }

  /** Writes what differs. */
  void update(Row before, Row after) throws SQLException {
    Execution execution = after.execution();
    List<@Nullable Object> values = new ArrayList<>(changing(after));
    values.add(after.id());
    update(
        "UPDATE durable_execution SET " + String.join(" = ?, ", CHANGING) + " = ? WHERE id = ?",
        values.toArray());
    for (int i = 1; i <= execution.steps().size(); i++) {
      if (i > before.execution().steps().size()) {
        insertStep(after.id(), i, execution);
      } else {
        updateStep(after.id(), i, before.execution(), execution);
      }
    }
  }

  // What happens most often, in one trip: PostgreSQL looks at its clock, sees that the execution is
  // still the one that the worker knows, and writes. If it is not, nothing is written.

  /**
   * Adds an execution that has just begun.
   *
   * @param row with times that count from now
   * @return the time of now; empty if the id is taken
   */
  OptionalLong insertNow(Row row) throws SQLException {
    Execution execution = row.execution();
    Row.Care care = row.care();
    String lease = care.leaseUntil() == 0 ? "?" : "? + t.at";
    return time(
        "INSERT INTO durable_execution (id, program, program_version, input, recorded,"
            + " promise_state, deadline, settled_at, task_state, version, since, worker,"
            + " lease_until, revisions, changed_at, started_at, due_at, queue, waits_in)"
            + " SELECT ?, ?, ?, ?, ?, ?, ? + t.at, 0, ?, ?, t.at, ?, "
            + lease
            + ", ?, t.at, t.at, ? + t.at, ?, ?"
            + " FROM (SELECT "
            + now
            + " AS at) t"
            + UNLESS_TAKEN
            + " ON CONFLICT DO NOTHING RETURNING changed_at",
        row.id(),
        row.program(),
        row.programVersion(),
        row.input(),
        row.recorded(),
        execution.promise().state().name(),
        execution.promise().deadline(),
        execution.state().name(),
        execution.version(),
        care.worker(),
        care.leaseUntil(),
        row.revision(),
        row.due(),
        row.queue(),
        row.waitsIn(),
        row.id());
  }

  /**
   * Adds a step that its worker has done.
   *
   * @param known the execution as the worker knows it
   * @param after a time that is not before its latest change
   * @return when the step was done; empty if the execution is another one by now
   */
  OptionalLong appendNow(
      Row known, long after, int i, StepName name, PromiseState state, Value value)
      throws SQLException {
    return time(
        "INSERT INTO durable_step (execution, "
            + STEP
            + ") SELECT e.id, ?, ?, ?, ?, ?, t.at, FALSE, t.at, FALSE FROM durable_execution e"
            + " CROSS JOIN (SELECT GREATEST("
            + now
            + ", ?) AS at) t"
            + KNOWN
            + " FOR KEY SHARE OF e RETURNING settled_at",
        i,
        name.kind().name(),
        name.name(),
        state.name(),
        text(value),
        after,
        known.id(),
        known.revision(),
        known.origin().startedAt(),
        known.care().worker());
  }

  /**
   * Adds the last step of a program, and ends its execution with what came of that.
   *
   * @return when it ended; empty if the execution is another one by now
   */
  OptionalLong finishNow(Row known, long after, int i, PromiseState state, Value value)
      throws SQLException {
    return time(
        "WITH ended AS (UPDATE durable_execution e SET promise_state = ?, promise_value = ?,"
            + " settled_at = t.at, task_state = 'FULFILLED', since = t.at, lease_until = 0,"
            + " revisions = e.revisions + 1, changed_at = t.at, due_at = t.at FROM (SELECT"
            + " GREATEST("
            + now
            + ", ?) AS at) t"
            + KNOWN
            + " RETURNING e.id, t.at) INSERT INTO durable_step (execution, "
            + STEP
            + ") SELECT id, ?, 'RETURN', 'return', ?, ?, at, FALSE, at, FALSE FROM ended"
            + " RETURNING settled_at",
        state.name(),
        text(value),
        after,
        known.id(),
        known.revision(),
        known.origin().startedAt(),
        known.care().worker(),
        i,
        state.name(),
        text(value));
  }

  /** Makes a change that ends with what it returns: a time. */
  private OptionalLong time(String sql, @Nullable Object... arguments) throws SQLException {
    try (PreparedStatement statement = prepare(sql + dialect.durably(), arguments);
        ResultSet rows = statement.executeQuery()) {
      return rows.next() ? OptionalLong.of(rows.getLong(1)) : OptionalLong.empty();
    }
  }

  private void insertStep(String id, int i, Execution execution) throws SQLException {
    ProgramStep step = execution.steps().get(i - 1);
    Promise promise = step.promise();
    StepName name = StepName.parse(step.name());
    update(
        "INSERT INTO durable_step (execution, " + STEP + ") VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
        id,
        i,
        name.kind().name(),
        name.name(),
        promise.state().name(),
        text(promise.value()),
        promise.deadline(),
        promise.timer(),
        promise.settledAt(),
        execution.awaited().contains(i));
  }

  private void updateStep(String id, int i, Execution before, Execution after) throws SQLException {
    ProgramStep was = before.steps().get(i - 1);
    ProgramStep step = after.steps().get(i - 1);
    boolean awaited = after.awaited().contains(i);
    if (!step.equals(was)) {
      Promise promise = step.promise();
      update(
          "UPDATE durable_step SET promise_state = ?, promise_value = ?, settled_at = ?,"
              + " awaited = ? WHERE execution = ? AND step = ?",
          promise.state().name(),
          text(promise.value()),
          promise.settledAt(),
          awaited,
          id,
          i);
    } else if (awaited != before.awaited().contains(i)) {
      update(
          "UPDATE durable_step SET awaited = ? WHERE execution = ? AND step = ?", awaited, id, i);
    }
  }

  /**
   * Prolongs leases: the one thing that the core does not know. It waits for nobody: whoever has
   * the lock of one execution must not end the leases of others.
   *
   * @return the executions that the worker still has, without those that somebody has locked
   */
  List<String> prolong(String worker, Collection<String> ids, long lease) throws SQLException {
    List<Object> arguments = new ArrayList<>(ids);
    arguments.add(worker);
    List<String> held =
        texts(
            "SELECT id FROM durable_execution WHERE id IN ("
                + places(ids.size())
                + ") AND worker = ? AND task_state = 'ACQUIRED' AND deadline > "
                + now
                + dialect.unlessLocked(),
            arguments.toArray());
    if (!held.isEmpty()) {
      String until = "(" + now + " + " + lease + ")";
      update(
          "UPDATE durable_execution SET lease_until = "
              + until
              + ", due_at = LEAST(deadline, "
              + until
              + ") WHERE id IN ("
              + places(held.size())
              + ")",
          held.toArray());
    }
    return held;
  }

  // Answers that come before their calls.

  Optional<Answer> early(String id, String name) throws SQLException {
    try (PreparedStatement select =
            prepare(
                "SELECT promise_state, promise_value, came_at FROM durable_early"
                    + " WHERE execution = ? AND name = ?",
                id,
                name);
        ResultSet rows = select.executeQuery()) {
      return rows.next()
          ? Optional.of(
              new Answer(
                  PromiseState.valueOf(rows.getString(1)), rows.getString(2), rows.getLong(3)))
          : Optional.empty();
    }
  }

  Optional<Answer> takeEarly(String id, String name) throws SQLException {
    Optional<Answer> answer = early(id, name);
    if (answer.isPresent()) {
      update("DELETE FROM durable_early WHERE execution = ? AND name = ?", id, name);
    }
    return answer;
  }

  void insertEarly(String id, String name, Answer answer) throws SQLException {
    update(
        "INSERT INTO durable_early (execution, name, promise_state, promise_value, came_at)"
            + " VALUES (?, ?, ?, ?, ?)",
        id,
        name,
        answer.state().name(),
        answer.value(),
        answer.at());
  }

  /**
   * Deletes executions that ended some time ago, with all that belongs to them.
   *
   * @return how many; fewer than {@code most} if there are no more
   */
  int deleteEnded(long millis, int most) throws SQLException {
    List<String> ids =
        texts(
            "SELECT id FROM durable_execution WHERE task_state = 'FULFILLED' AND waits_in = ''"
                + " AND due_at <= "
                + nowOfStatement
                + " - ? ORDER BY due_at FETCH FIRST "
                + most
                + " ROWS ONLY FOR UPDATE",
            millis);
    if (!ids.isEmpty()) {
      for (String table : List.of("durable_step", "durable_event", "durable_early")) {
        update(
            "DELETE FROM " + table + " WHERE execution IN (" + places(ids.size()) + ")",
            ids.toArray());
      }
      update(
          "DELETE FROM durable_execution WHERE id IN (" + places(ids.size()) + ")", ids.toArray());
    }
    return ids.size();
  }

  // What processes tell each other, on PostgreSQL.

  /** An expression for the channel of these tables. */
  private static final String CHANNEL = "'lockstep_durable_' || CAST(? AS TEXT)::regclass::oid";

  /** Returns the channel of these tables. */
  String channel() throws SQLException {
    return texts("SELECT " + CHANNEL, qualified(" durable_execution").strip()).getFirst();
  }

  /** Tells all processes that listen. Nobody waits until it is on disk. */
  boolean notifyOthers(String message) throws SQLException {
    return !texts(
            "SELECT set_config('synchronous_commit', 'off', TRUE), pg_notify(" + CHANNEL + ", ?)",
            qualified(" durable_execution").strip(),
            message)
        .isEmpty();
  }

  // Queues and schedules.

  /** Makes the row that {@link #lockQueue} locks. */
  boolean addQueue(String name) throws SQLException {
    return insertIfAbsent("INSERT INTO durable_queue (name) VALUES (?)", name);
  }

  /** Waits until nobody else gives an execution of a queue to a worker. */
  void lockQueue(String name) throws SQLException {
    List<String> unused = texts("SELECT name FROM durable_queue WHERE name = ? FOR UPDATE", name);
  }

  /** Returns how many executions of a queue workers have. */
  int running(String queue) throws SQLException {
    try (PreparedStatement select = prepare("SELECT " + RUNNING, queue);
        ResultSet rows = select.executeQuery()) {
      rows.next();
      return rows.getInt(1);
    }
  }

  /** Adds a time at which a program is to be started, if it is not known. */
  void addStart(String program, long at) throws SQLException {
    boolean unused =
        insertIfAbsent(
            "INSERT INTO durable_schedule (program, start_at, started) VALUES (?, ?, FALSE)",
            program,
            at);
  }

  /** Returns the times up to one at which nobody has started a program, the first one first. */
  List<Long> dueStarts(String program, long now) throws SQLException {
    List<Long> times = new ArrayList<>();
    try (PreparedStatement select =
            prepare(
                "SELECT start_at FROM durable_schedule WHERE program = ? AND start_at <= ? AND NOT"
                    + " started ORDER BY start_at",
                program,
                now);
        ResultSet rows = select.executeQuery()) {
      while (rows.next()) {
        times.add(rows.getLong(1));
      }
    }
    return times;
  }

  /** Says that a program is started for a time, and returns whether nobody else does so. */
  boolean takeStart(String program, long at) throws SQLException {
    return update(
            "UPDATE durable_schedule SET started = TRUE WHERE program = ? AND start_at = ? AND NOT"
                + " started",
            program,
            at)
        > 0;
  }

  /** Deletes times of a program: those before one, and before another one those that were used. */
  void forgetStarts(String program, long missed, long started) throws SQLException {
    update(
        "DELETE FROM durable_schedule WHERE program = ? AND (start_at < ? OR (started AND start_at"
            + " < ?))",
        program,
        missed,
        started);
  }

  private boolean insertIfAbsent(String sql, @Nullable Object... values) throws SQLException {
    try {
      return update(sql + (dialect == Dialect.POSTGRESQL ? " ON CONFLICT DO NOTHING" : ""), values)
          > 0;
    } catch (SQLException e) {
      if (Dialect.isDuplicate(e)) {
        return false;
      }
      throw e;
    }
  }

  // What happened.

  void insertEvent(String execution, @Nullable String worker, long ordinal, String event)
      throws SQLException {
    update(
        "INSERT INTO durable_event (execution, worker, ordinal, event) VALUES (?, ?, ?, ?)",
        execution,
        worker,
        ordinal,
        event);
  }

  /** Returns the number of the last event of a worker that is written down; 0 if none is. */
  long lastOrdinal(String execution, String worker) throws SQLException {
    try (PreparedStatement select =
            prepare(
                "SELECT MAX(ordinal) FROM durable_event WHERE execution = ? AND worker = ?",
                execution,
                worker);
        ResultSet rows = select.executeQuery()) {
      rows.next();
      return rows.getLong(1);
    }
  }

  /** Returns what happened to an execution, in order. */
  List<LoggedEvent> events(String execution) throws SQLException {
    List<LoggedEvent> events = new ArrayList<>();
    try (PreparedStatement select =
            prepare(
                "SELECT worker, event FROM durable_event WHERE execution = ? ORDER BY seq",
                execution);
        ResultSet rows = select.executeQuery()) {
      while (rows.next()) {
        events.add(new LoggedEvent(rows.getString(1), rows.getString(2)));
      }
    }
    return events;
  }

  // SQL.

  static String places(int count) {
    return String.join(", ", Collections.nCopies(count, "?"));
  }

  List<String> texts(String sql, Object... arguments) throws SQLException {
    List<String> texts = new ArrayList<>();
    try (PreparedStatement select = prepare(sql, arguments);
        ResultSet rows = select.executeQuery()) {
      while (rows.next()) {
        texts.add(rows.getString(1));
      }
    }
    return texts;
  }

  private int update(String sql, @Nullable Object... arguments) throws SQLException {
    try (PreparedStatement update = prepare(sql, arguments)) {
      return update.executeUpdate();
    }
  }

  PreparedStatement prepare(String sql, @Nullable Object... arguments) throws SQLException {
    Upload.Sql sent = new Upload.Sql(sql, Arrays.asList(arguments));
    if (dialect == Dialect.POSTGRESQL && sent.arguments().stream().anyMatch(Upload::isLong)) {
      if (!loan.isInTransaction()) {
        loan.begin(Connection.TRANSACTION_READ_COMMITTED);
        beginChange();
      }
      sent = new Upload(loan).shortened(sent);
    }
    PreparedStatement statement = connection.prepareStatement(qualified(sent.text()));
    long length = 0;
    for (int i = 0; i < sent.arguments().size(); i++) {
      Object argument = sent.arguments().get(i);
      length += argument instanceof String text ? text.length() : 0;
      if (argument == null) {
        statement.setString(i + 1, null);
      } else {
        statement.setObject(i + 1, argument);
      }
    }
    loan.asks(length);
    return statement;
  }

  /** Names the schema of each table, all of which stand after a blank. */
  private String qualified(String sql) {
    String schema = loan.setup().schema();
    return schema == null ? sql : sql.replace(" durable_", " " + schema + ".durable_");
  }

  private static Value value(@Nullable String text) {
    return text == null ? Value.NO_VALUE : new Value(text);
  }

  private static @Nullable String text(Value value) {
    return value.equals(Value.NO_VALUE) ? null : value.name();
  }
}

package dev.lockstep.durable.jdbc.internal.connection;

import dev.lockstep.durable.jdbc.internal.connection.SqliteSchema.Table;
import dev.lockstep.sqlite.internal.SqliteSession;
import dev.lockstep.sqlite.internal.SqliteSession.Work;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the foreign keys of a connection to SQLite from harming a migration. They do not apply to
 * {@code DROP TABLE}, which would run their {@code ON DELETE} actions, nor to a rename with {@code
 * legacy_alter_table}, nor after {@code PRAGMA foreign_keys = OFF}.
 *
 * <p>SQLite ignores that pragma in a transaction, so the keys are hidden instead. Within one
 * savepoint, they are taken out of the stored schema, the connection loads that schema, and they
 * are put back. The file therefore always has the keys. The connection sees them again when it next
 * loads the schema. This class is not thread-safe.
 */
final class ForeignKeys {

  /** A connection whose statements pass through this class. */
  interface Owner {
    ForeignKeys foreignKeys();
  }

  /** The part of each key that is hidden. */
  private enum Hidden {
    ALL,
    /** The key can still be listed, but deletes nothing, and is checked only at the commit. */
    ACTIONS
  }

  private static final String SAVEPOINT = "\"lockstep: foreign keys\"";
  private static final int SQLITE_ERROR = 1;
  private static final int SQLITE_LOCKED = 6;
  private static final int SQLITE_DONE = 101;
  private static final Pattern PRAGMA = Pattern.compile("(?i)\\W?foreign_keys\\W?");
  private static final Pattern TRUE =
      Pattern.compile("(?i)\\W?(?:on|yes|true|(?:0x)?0*[1-9].*)\\W?");

  private final Connection connection;
  private final SqliteSession session;

  /** Whether the application has turned the keys off, although SQLite may still enforce them. */
  private boolean isOff;

  /** The schemas that the connection may have loaded without their keys, or null. */
  private volatile @Nullable List<SqliteSchema> edited;

  /** The part that is certainly hidden, or null if the connection may see any key. */
  private volatile @Nullable Hidden hidden;

  /** Whether the statements that run now are this class's own. */
  private boolean isWorking;

  ForeignKeys(Connection connection) {
    this.connection = connection;
    this.session = new SqliteSession(connection);
  }

  /** Returns false for most SQL that needs nothing while this object is {@link #isIdle}. */
  static boolean mayConcern(String sql) {
    String lower = sql.toLowerCase(Locale.ROOT);
    return lower.contains("drop") || lower.contains("rename") || lower.contains("foreign_keys");
  }

  /** Returns false if the SQL can run as it is, and need not be cut into statements. */
  boolean mustExamine(String sql) {
    return !isIdle() || mayConcern(sql);
  }

  boolean isIdle() {
    return !isOff && edited == null;
  }

  /** Returns an action that undoes the effect of the pragmas that follow in this transaction. */
  AutoCloseable mark() {
    boolean wasOff = isOff;
    return () -> isOff = wasOff;
  }

  /** Notes that SQLite has rolled back, after which it loads a changed schema again. */
  void onRollback() {
    edited = null;
    hidden = null;
  }

  /**
   * Calls {@code work}, which runs or compiles the first statement of {@code sql}.
   *
   * @param timeout the limit for the wait for the write lock in seconds, or 0 for none
   */
  <T> T run(String sql, int timeout, Work<T> work) throws SQLException {
    if (isWorking || !mustExamine(sql)) {
      return work.run();
    }
    String masked = SqliteText.mask(sql);
    boolean readsKeys = SqliteText.READS_KEYS.matcher(sql).find();
    boolean isChange = SqliteText.CHANGE.matcher(masked).lookingAt();
    if (isOff && isChange) {
      return change(readsKeys ? Hidden.ACTIONS : Hidden.ALL, timeout, work);
    }
    if (isChange || readsKeys || !SqliteText.INERT.matcher(masked).lookingAt()) {
      try {
        show();
      } catch (SQLException e) {
        // A rollback must be possible even if nothing can be written.
        if (!SqliteText.ROLLBACK.matcher(masked).lookingAt()) {
          throw e;
        }
      }
    }
    Matcher setting = SqliteText.SETTING.matcher(masked);
    if (setting.lookingAt() && PRAGMA.matcher(group(sql, setting, 2)).matches()) {
      isOff = !TRUE.matcher(group(sql, setting, 3)).matches();
    }
    Matcher drop = SqliteText.DROP.matcher(masked);
    Matcher rename = SqliteText.RENAME.matcher(masked);
    if (drop.lookingAt()) {
      return asOwn(() -> drop(schemaOf(sql, drop), timeout, work));
    }
    return rename.lookingAt()
        ? asOwn(() -> rename(schemaOf(sql, rename), timeout, work))
        : work.run();
  }

  /** Lets the connection see the keys. This must precede a commit. */
  void show() throws SQLException {
    List<SqliteSchema> schemas = edited;
    hidden = null;
    if (schemas != null) {
      // A full-text table writes its buffer at a savepoint. Without that, the instance that the new
      // schema creates would corrupt the index.
      asOwn(() -> atomically(() -> reload(schemas)));
      edited = null;
    }
  }

  private static List<SqliteSchema> reload(List<SqliteSchema> schemas) throws SQLException {
    for (SqliteSchema schema : schemas) {
      schema.reload();
    }
    return schemas;
  }

  /** Runs a statement that changes rows while the keys are off. */
  private <T> T change(Hidden wanted, int timeout, Work<T> statement) throws SQLException {
    if (hidden == wanted) {
      return statement.run();
    }
    if (asOwn(() -> session.pragma("foreign_keys")).equals("0")) {
      isOff = false;
      return statement.run();
    }
    if (asOwn(() -> trySetFlag("0"))) {
      // No transaction is open. The flag is restored, because the next one could not do that.
      try {
        return statement.run();
      } finally {
        asOwn(() -> trySetFlag("1"));
      }
    }
    asOwn(() -> atomically(() -> hide(allSchemas(), wanted, timeout)));
    return statement.run();
  }

  private boolean trySetFlag(String value) throws SQLException {
    SqliteSchema.setFlag(connection, "foreign_keys = " + value);
    return session.pragma("foreign_keys").equals(value);
  }

  private static String group(String sql, Matcher inMasked, int group) {
    return sql.substring(inMasked.start(group), inMasked.end(group));
  }

  private <T> T asOwn(Work<T> work) throws SQLException {
    boolean wasWorking = isWorking;
    isWorking = true;
    try {
      return work.run();
    } finally {
      isWorking = wasWorking;
    }
  }

  private List<String> allSchemas() throws SQLException {
    // The temporary schema comes last, because SQLite loads it again with each of the others.
    List<String> schemas = new ArrayList<>(schemas());
    schemas.add("temp");
    return schemas;
  }

  private List<String> schemas() throws SQLException {
    return session.schemas().stream()
        .filter(schema -> !schema.name().equals("temp"))
        .map(SqliteSession.Schema::quoted)
        .toList();
  }

  /**
   * Returns the schema of a statement's table, or null if there is no such table or no key is
   * enforced. Runs no query, because a transaction that has read cannot wait to write.
   */
  private @Nullable String schemaOf(String sql, Matcher statement) throws SQLException {
    if (session.pragma("foreign_keys").equals("0")) {
      return null;
    }
    boolean isQualified = statement.group(1) != null;
    List<String> schemas =
        new ArrayList<>(List.of(isQualified ? group(sql, statement, 1) : "temp"));
    if (!isQualified) {
      schemas.addAll(schemas());
    }
    for (String schema : schemas) {
      try {
        // This compiles only for a table, whereas a query also finds views and functions.
        String probe =
            "ALTER TABLE %s.%s RENAME TO %s".formatted(schema, group(sql, statement, 2), SAVEPOINT);
        connection.prepareStatement(probe).close();
        return schema;
      } catch (SQLException e) {
        if (e.getErrorCode() != SQLITE_ERROR) {
          throw e;
        }
      }
    }
    return null;
  }

  private <T> T drop(@Nullable String schema, int timeout, Work<T> statement) throws SQLException {
    if (schema == null) {
      return statement.run();
    }
    Work<Work<T>> steps =
        () -> {
          hide(List.of(schema), Hidden.ALL, timeout);
          Work<T> outcome = attempt(statement);
          show();
          return outcome;
        };
    return atomically(steps).run();
  }

  /** Lets the other tables go on referring to the old name, as they do if the keys are off. */
  private <T> T rename(@Nullable String schema, int timeout, Work<T> statement)
      throws SQLException {
    if (schema == null || session.pragma("legacy_alter_table").equals("0")) {
      return statement.run();
    }
    Work<Work<T>> steps =
        () -> {
          SqliteSchema stored = new SqliteSchema(connection, schema);
          List<Table> tables = stored.lockTablesWithKeys(timeout);
          Work<T> outcome = attempt(statement);
          stored.define(tables, original -> original);
          stored.reload();
          return outcome;
        };
    return atomically(steps).run();
  }

  /**
   * Postpones two failures, so that they cause no rollback. The driver's {@code executeQuery} fails
   * only after the statement, and a rollback would abort the open query that locks a table.
   */
  private static <T> Work<T> attempt(Work<T> statement) throws SQLException {
    try {
      T result = statement.run();
      return () -> result;
    } catch (SQLException e) {
      if (e.getErrorCode() != SQLITE_DONE && e.getErrorCode() != SQLITE_LOCKED) {
        throw e;
      }
      return () -> {
        throw e;
      };
    }
  }

  /** Returns those of the schemas that had keys to hide. */
  private List<SqliteSchema> hide(List<String> schemas, Hidden wanted, int timeout)
      throws SQLException {
    List<SqliteSchema> changed = new ArrayList<>();
    for (String name : schemas) {
      SqliteSchema schema = new SqliteSchema(connection, name);
      List<Table> tables = schema.lockTablesWithKeys(timeout);
      if (!tables.isEmpty()) {
        schema.define(
            tables, wanted == Hidden.ALL ? SqliteText::withoutKeys : SqliteText::withoutActions);
        schema.reload();
        schema.define(tables, original -> original);
        changed.add(schema);
      }
    }
    edited = changed;
    hidden = wanted;
    return changed;
  }

  private <T> T atomically(Work<T> work) throws SQLException {
    session.execute("SAVEPOINT " + SAVEPOINT);
    boolean isReleased = false;
    try {
      T result = work.run();
      session.execute("RELEASE " + SAVEPOINT);
      isReleased = true;
      return result;
    } finally {
      if (!isReleased) {
        undo();
      }
    }
  }

  private void undo() throws SQLException {
    onRollback();
    try {
      session.execute("ROLLBACK TO " + SAVEPOINT);
      session.execute("RELEASE " + SAVEPOINT);
    } catch (SQLException e) {
      // Unless the savepoint has gone with its transaction, a commit could store a changed schema.
      if (e.getErrorCode() != SQLITE_ERROR) {
        connection.close();
      }
    }
  }
}

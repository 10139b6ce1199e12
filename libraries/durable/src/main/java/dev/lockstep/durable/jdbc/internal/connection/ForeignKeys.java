package dev.lockstep.durable.jdbc.internal.connection;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.lockstep.sqlite.internal.SqliteSession;
import dev.lockstep.sqlite.internal.SqliteSession.Work;
import java.nio.charset.Charset;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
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
 * savepoint, they are taken out of the schema by the procedure of
 * https://sqlite.org/lang_altertable.html#otheralter, the connection loads that schema, and they
 * are put back. The file always has the keys. The connection sees them again as soon as the
 * schema's version changes. This class is not thread-safe.
 */
final class ForeignKeys {

  /** A connection whose statements pass through this class. */
  interface Owner {
    ForeignKeys foreignKeys();
  }

  /** A row of the schema. */
  private record Table(long row, String hexName, byte[] definition, byte[] withoutKeys) {}

  private static final String SAVEPOINT = "\"lockstep: foreign keys\"";
  private static final int SQLITE_ERROR = 1;
  private static final int SQLITE_LOCKED = 6;
  private static final int SQLITE_READONLY = 8;
  private static final int SQLITE_DONE = 101;
  private static final Pattern PRAGMA = Pattern.compile("(?i)\\W?foreign_keys\\W?");
  private static final Pattern TRUE =
      Pattern.compile("(?i)\\W?(?:on|yes|true|(?:0x)?0*[1-9].*)\\W?");

  private final Connection connection;
  private final SqliteSession session;

  /** Whether the application has turned the keys off, although SQLite may still enforce them. */
  private boolean isOff;

  /** The schemas that the connection has loaded without their keys, or null if none is hidden. */
  private volatile @Nullable List<String> hidden;

  /** Whether the hidden keys have lost only their actions, so that a statement can list them. */
  private boolean keepsReferences;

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

  boolean isIdle() {
    return !isOff && hidden == null;
  }

  /** Returns what undoes the effect of later pragmas, as far as they stay within a transaction. */
  AutoCloseable mark() {
    boolean wasOff = isOff;
    return () -> isOff = wasOff;
  }

  /** Notes that SQLite has rolled back, after which it loads a changed schema again. */
  void onRollback() {
    hidden = null;
  }

  /**
   * Calls {@code work}, which runs or compiles the first statement of {@code sql}.
   *
   * @param timeout the limit for the wait for the write lock in seconds, or 0 for none
   */
  <T> T run(String sql, int timeout, Work<T> work) throws SQLException {
    if (isWorking || (isIdle() && !mayConcern(sql))) {
      return work.run();
    }
    String masked = SqliteText.mask(sql);
    boolean readsKeys = SqliteText.READS_KEYS.matcher(sql).find();
    boolean isChange = SqliteText.CHANGE.matcher(masked).lookingAt();
    if (isOff && isChange) {
      if ((hidden == null || keepsReferences != readsKeys) && !asOwn(this::tryTurnOff)) {
        keepsReferences = readsKeys;
        hidden = asOwn(() -> atomically(() -> hide(allSchemas(), timeout)));
      }
      return work.run();
    }
    if (isChange || readsKeys || !SqliteText.INERT.matcher(masked).lookingAt()) {
      try {
        show();
      } catch (SQLException e) {
        // A rollback must be possible even if nothing can be written.
        if (!SqliteText.ROLLBACK.matcher(masked).lookingAt()) {
          throw e;
        }
        onRollback();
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
    List<String> schemas = hidden;
    if (schemas != null) {
      for (String schema : schemas) {
        // A full-text table writes its buffer at a savepoint. Without that, the instance that the
        // new schema creates would corrupt the index.
        asOwn(() -> atomically(() -> reload(schema)));
      }
      hidden = null;
    }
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

  /** Returns whether SQLite has turned the keys off, which it does outside a transaction. */
  private boolean tryTurnOff() throws SQLException {
    compilePragma("foreign_keys = OFF");
    if (session.pragma("foreign_keys").equals("0")) {
      // Only running the pragma makes SQLite compile the prepared statements again.
      session.pragma("foreign_keys = OFF");
      isOff = false;
    }
    return !isOff;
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
        String probe = "ALTER TABLE %s.%s RENAME TO %s";
        connection
            .prepareStatement(probe.formatted(schema, group(sql, statement, 2), SAVEPOINT))
            .close();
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
          keepsReferences = false;
          hidden = hide(List.of(schema), timeout);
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
          List<Table> tables = lockTablesWithKeys(schema, timeout);
          Work<T> outcome = attempt(statement);
          define(schema, tables, /* hasKeys= */ true, 0);
          reload(schema);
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
  private List<String> hide(List<String> schemas, int timeout) throws SQLException {
    List<String> changed = new ArrayList<>();
    for (String schema : schemas) {
      List<Table> tables = lockTablesWithKeys(schema, timeout);
      if (!tables.isEmpty()) {
        define(schema, tables, /* hasKeys= */ false, 0);
        reload(schema);
        define(schema, tables, /* hasKeys= */ true, 0);
        changed.add(schema);
      }
    }
    return changed;
  }

  /** Takes the write lock, and returns the tables that have keys, or none if none can change. */
  private List<Table> lockTablesWithKeys(String schema, int timeout) throws SQLException {
    try {
      // No table has this row.
      define(schema, List.of(new Table(0, "", new byte[0], new byte[0])), true, timeout);
    } catch (SQLException e) {
      if (e.getErrorCode() == SQLITE_READONLY) {
        return List.of();
      }
      throw e;
    }
    // SQLite accepts malformed UTF-8, so each of its bytes is read as a character.
    String encoding = session.pragma("encoding");
    Charset charset = encoding.equals("UTF-8") ? ISO_8859_1 : Charset.forName(encoding);
    String select =
        "SELECT rowid, hex(name), CAST(sql AS BLOB) FROM "
            + schema
            + ".sqlite_master WHERE type = 'table' AND rootpage > 0";
    List<Table> tables = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(select)) {
      while (rows.next()) {
        String definition = new String(rows.getBytes(3), charset);
        StringBuilder changed = new StringBuilder();
        int start = 0;
        for (Matcher key = SqliteText.FOREIGN_KEY.matcher(SqliteText.mask(definition));
            key.find();
            start = key.end()) {
          // Each is valid both as a constraint of a column and as one of the table.
          changed
              .append(definition, start, keepsReferences ? key.end(1) : key.start())
              .append(keepsReferences ? " DEFERRABLE INITIALLY DEFERRED " : " CHECK (1) ");
        }
        if (start > 0) {
          byte[] withoutKeys = (changed + definition.substring(start)).getBytes(charset);
          tables.add(new Table(rows.getLong(1), rows.getString(2), rows.getBytes(3), withoutKeys));
        }
      }
    }
    return tables;
  }

  /** Stores the definitions of those tables that still have their names. */
  private void define(String schema, List<Table> tables, boolean hasKeys, int timeout)
      throws SQLException {
    String wasWritable = session.pragma("writable_schema");
    compilePragma("writable_schema = ON");
    try (Statement update = connection.createStatement()) {
      update.setQueryTimeout(timeout);
      for (Table table : tables) {
        String hex = HexFormat.of().formatHex(hasKeys ? table.definition() : table.withoutKeys());
        // A literal has the file's encoding, whereas some versions take a parameter for UTF-8.
        update.executeUpdate(
            "UPDATE %s.sqlite_master SET sql = CAST(x'%s' AS TEXT) WHERE rowid = %s AND hex(name) = '%s'"
                .formatted(schema, hex, table.row(), table.hexName()));
      }
    } finally {
      compilePragma("writable_schema = " + wasWritable);
    }
  }

  /** Sets a flag. Running the pragma as well would abort the application's open queries. */
  private void compilePragma(String setting) throws SQLException {
    connection.prepareStatement("PRAGMA " + setting).close();
  }

  private boolean reload(String schema) throws SQLException {
    String version = schema + ".schema_version";
    session.pragma(version + " = " + (Integer.parseInt(session.pragma(version)) + 1));
    // SQLite compiles with its cached schema until a statement notices the new version.
    return session.execute("SELECT 1 FROM " + schema + ".sqlite_master LIMIT 0");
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

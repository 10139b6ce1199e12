package dev.lockstep.durable.jdbc.internal.connection;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.lockstep.sqlite.internal.SqliteSession;
import java.nio.charset.Charset;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs SQLite's {@code DROP TABLE} as if foreign keys were off. Otherwise that statement runs their
 * {@code ON DELETE} actions, so a migration that rebuilds a table would delete the rows that refer
 * to it. SQLite ignores {@code PRAGMA foreign_keys} within a transaction. The keys are therefore
 * taken out of the schema and put back, by the procedure of
 * https://sqlite.org/lang_altertable.html#otheralter and within one savepoint.
 */
final class TableDrops {

  private static final String SAVEPOINT = "\"lockstep: drop\"";
  private static final int SQLITE_ERROR = 1;
  private static final int SQLITE_DONE = 101;

  private static final Pattern KEYWORD = Pattern.compile("(?i)drop");
  private static final Pattern QUOTED_OR_COMMENT =
      Pattern.compile(
          "(?s)('[^']*+'|\"[^\"]*+\"|`[^`]*+`|\\[[^]]*+])|--[^\\n]*+|/\\*.*?(?:\\*/|\\z)|\\uFEFF");

  // The following patterns apply to the result of mask.
  private static final String LETTER = "[\\w$\\P{ASCII}]";
  private static final String NAME = "\\s*+((?:\"_*+\")++|" + LETTER + "++)";
  private static final Pattern DROP =
      Pattern.compile(
          "(?i)(?<![^;])%s(?:%s)?+(?:%s\\s*+\\.)?%3$s\\s*+(?:;|\\z)"
              .formatted(words("DROP TABLE"), words("IF EXISTS"), NAME));
  private static final Pattern FOREIGN_KEY =
      Pattern.compile(
          "(?i)(?<!%s)(?:FOREIGN%s\\s*+\\([^)]*+\\)\\s*+)?REFERENCES(?!%1$s)%s(?:\\s*+\\([^)]*+\\))?"
                  .formatted(LETTER, words("KEY"), NAME)
              + "(?:%s|%s%s)*+(?:%s(?:%s)?)?"
                  .formatted(
                      words("ON \\w++ (?:SET\\s++|NO\\s++)?\\w++"),
                      words("MATCH"),
                      NAME,
                      words("(?:NOT\\s++)?DEFERRABLE"),
                      words("INITIALLY \\w++")));

  private final Connection connection;
  private final SqliteSession session;
  private final String schema;
  private final String wasWritable;

  private TableDrops(Connection connection, String schema) throws SQLException {
    this.connection = connection;
    this.session = new SqliteSession(connection);
    this.schema = schema;
    this.wasWritable = session.pragma("writable_schema");
  }

  private static String words(String phrase) {
    return "\\s*+" + phrase.replace(" ", "\\s++") + "(?!" + LETTER + ")";
  }

  /** Blanks out comments and the content of quotes, and keeps the positions of all other text. */
  private static String mask(String sql) {
    return QUOTED_OR_COMMENT
        .matcher(sql)
        .replaceAll(
            token ->
                token.group(1) == null
                    ? " ".repeat(token.group().length())
                    : '"' + "_".repeat(token.group().length() - 2) + '"');
  }

  /** Returns false for most SQL that drops no table, and is much quicker than the other methods. */
  static boolean mayOccurIn(String sql) {
    return KEYWORD.matcher(sql).find();
  }

  /** Cuts a script before and after each {@code DROP TABLE}, which no trigger can contain. */
  static List<String> split(String script) {
    if (!mayOccurIn(script)) {
      return List.of(script);
    }
    List<String> parts = new ArrayList<>();
    int start = 0;
    for (Matcher drop = DROP.matcher(mask(script)); drop.find(); ) {
      if (drop.start() > start) {
        parts.add(script.substring(start, drop.start()));
      }
      start = drop.end();
      parts.add(script.substring(drop.start(), start));
    }
    if (start < script.length()) {
      parts.add(script.substring(start));
    }
    return parts;
  }

  /**
   * Calls {@code work}, which runs or compiles the first statement of {@code sql}.
   *
   * @param timeout the limit for the wait for the write lock in seconds, or 0 for none
   */
  static <T> T run(Connection connection, String sql, int timeout, SqliteSession.Work<T> work)
      throws SQLException {
    if (!mayOccurIn(sql)) {
      return work.run();
    }
    String masked = mask(sql);
    Matcher drop = DROP.matcher(masked);
    if (!drop.find()
        || !masked.substring(0, drop.start()).matches("[\\s;]*+")
        || new SqliteSession(connection).pragma("foreign_keys").equals("0")) {
      return work.run();
    }
    String schema =
        schemaOf(
            connection,
            drop.group(1) == null ? null : sql.substring(drop.start(1), drop.end(1)),
            sql.substring(drop.start(2), drop.end(2)));
    return schema == null
        ? work.run()
        : new TableDrops(connection, schema).withoutKeys(timeout, work);
  }

  /** Runs no query, because a transaction that has read cannot wait to write. */
  private static @Nullable String schemaOf(
      Connection connection, @Nullable String qualifier, String table) throws SQLException {
    List<String> schemas = new ArrayList<>(List.of(qualifier == null ? "temp" : qualifier));
    if (qualifier == null) {
      new SqliteSession(connection).schemas().forEach(each -> schemas.add(each.quoted()));
    }
    for (String schema : schemas) {
      try {
        // This compiles only for a table, whereas a query also finds views and functions.
        String probe = "ALTER TABLE %s.%s RENAME TO %s".formatted(schema, table, SAVEPOINT);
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

  private <T> T withoutKeys(int timeout, SqliteSession.Work<T> drop) throws SQLException {
    session.execute("SAVEPOINT " + SAVEPOINT);
    boolean isReleased = false;
    try {
      // No table has this row, so this only takes the write lock before the schema is read.
      define(Map.of(0L, new byte[0]), timeout);
      Map<Long, byte[]> original = new HashMap<>();
      Map<Long, byte[]> keyless = new HashMap<>();
      readTablesWithKeys(original, keyless);
      define(keyless, 0);
      SqliteSession.Work<T> outcome = attempt(drop);
      define(original, 0);
      session.execute("RELEASE " + SAVEPOINT);
      isReleased = true;
      return outcome.run();
    } finally {
      if (!isReleased) {
        undo();
      }
    }
  }

  /** Postpones the failure of {@code executeQuery}, which the driver throws after the drop. */
  private static <T> SqliteSession.Work<T> attempt(SqliteSession.Work<T> drop) throws SQLException {
    try {
      T result = drop.run();
      return () -> result;
    } catch (SQLException e) {
      if (e.getErrorCode() != SQLITE_DONE) {
        throw e;
      }
      return () -> {
        throw e;
      };
    }
  }

  private void readTablesWithKeys(Map<Long, byte[]> original, Map<Long, byte[]> keyless)
      throws SQLException {
    // SQLite accepts malformed UTF-8, so each of its bytes is read as a character.
    String encoding = session.pragma("encoding");
    Charset charset = encoding.equals("UTF-8") ? ISO_8859_1 : Charset.forName(encoding);
    String select =
        "SELECT rowid, CAST(sql AS BLOB) FROM "
            + schema
            + ".sqlite_master WHERE type = 'table' AND rootpage > 0";
    try (Statement statement = connection.createStatement();
        ResultSet tables = statement.executeQuery(select)) {
      while (tables.next()) {
        String definition = new String(tables.getBytes(2), charset);
        StringBuilder changed = new StringBuilder();
        int start = 0;
        for (Matcher key = FOREIGN_KEY.matcher(mask(definition)); key.find(); start = key.end()) {
          // This is valid both as a constraint of a column and as one of the table.
          changed.append(definition, start, key.start()).append(" CHECK (1) ");
        }
        if (start > 0) {
          original.put(tables.getLong(1), tables.getBytes(2));
          keyless.put(tables.getLong(1), (changed + definition.substring(start)).getBytes(charset));
        }
      }
    }
  }

  /** Replaces the definitions in the given rows of the schema, as far as these exist. */
  private void define(Map<Long, byte[]> definitions, int timeout) throws SQLException {
    int changed = 0;
    session.pragma("writable_schema = ON");
    try (Statement update = connection.createStatement()) {
      update.setQueryTimeout(timeout);
      for (Map.Entry<Long, byte[]> table : definitions.entrySet()) {
        // A literal has the file's encoding, whereas some versions take a parameter for UTF-8.
        changed +=
            update.executeUpdate(
                "UPDATE %s.sqlite_master SET sql = CAST(x'%s' AS TEXT) WHERE rowid = %s"
                    .formatted(schema, HexFormat.of().formatHex(table.getValue()), table.getKey()));
      }
    }
    session.pragma("writable_schema = " + wasWritable);
    if (changed > 0) {
      String version = schema + ".schema_version";
      session.pragma(version + " = " + (Integer.parseInt(session.pragma(version)) + 1));
      // SQLite compiles with its cached schema until a statement notices the new version.
      session.execute("SELECT 1 FROM " + schema + ".sqlite_master LIMIT 0");
    }
  }

  private void undo() throws SQLException {
    try {
      session.pragma("writable_schema = " + wasWritable);
      session.execute("ROLLBACK TO " + SAVEPOINT);
      session.execute("RELEASE " + SAVEPOINT);
    } catch (SQLException e) {
      // Unless SQLite has rolled the transaction back, a commit could store the changed schema.
      if (!String.valueOf(e.getMessage()).contains("no such savepoint")) {
        connection.close();
      }
    }
  }
}

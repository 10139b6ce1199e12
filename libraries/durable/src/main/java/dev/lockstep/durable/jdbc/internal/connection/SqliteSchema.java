package dev.lockstep.durable.jdbc.internal.connection;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.lockstep.sqlite.internal.SqliteSession;
import java.nio.charset.Charset;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Edits the stored definitions of the tables in one database of a connection, by the procedure of
 * https://sqlite.org/lang_altertable.html#otheralter. The caller provides the transaction. This
 * class is not thread-safe.
 */
final class SqliteSchema {

  private static final int SQLITE_READONLY = 8;

  /** A row of the schema. */
  record Table(long row, String hexName, String definition) {}

  private final Connection connection;
  private final SqliteSession session;
  private final String name;

  /** The name must be quoted if SQL requires that. */
  SqliteSchema(Connection connection, String name) {
    this.connection = connection;
    this.session = new SqliteSession(connection);
    this.name = name;
  }

  /**
   * Takes the write lock, and returns the tables that have foreign keys, or none if the database is
   * read-only.
   *
   * @param timeout the limit for the wait in seconds, or 0 for none
   */
  List<Table> lockTablesWithKeys(int timeout) throws SQLException {
    try {
      // No table has this row. Reading first would keep the transaction from waiting for the lock.
      update(List.of(new Table(0, "", "")), text -> text, ISO_8859_1, timeout);
    } catch (SQLException e) {
      if (e.getErrorCode() == SQLITE_READONLY) {
        return List.of();
      }
      throw e;
    }
    Charset charset = charset();
    String select =
        "SELECT rowid, hex(name), CAST(sql AS BLOB) FROM "
            + name
            + ".sqlite_master WHERE type = 'table' AND rootpage > 0";
    List<Table> tables = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(select)) {
      while (rows.next()) {
        String definition = new String(rows.getBytes(3), charset);
        if (SqliteText.hasKeys(definition)) {
          tables.add(new Table(rows.getLong(1), rows.getString(2), definition));
        }
      }
    }
    return tables;
  }

  /** Stores edited definitions of those tables that still have their names. */
  void define(List<Table> tables, UnaryOperator<String> edit) throws SQLException {
    update(tables, edit, charset(), 0);
  }

  /** Makes every connection load the stored definitions, and this one at once. */
  void reload() throws SQLException {
    String version = name + ".schema_version";
    session.pragma(version + " = " + (Integer.parseInt(session.pragma(version)) + 1));
    // SQLite compiles with its cached schema until a statement notices the new version.
    session.execute("SELECT 1 FROM " + name + ".sqlite_master LIMIT 0");
  }

  /** Sets a flag. Running the pragma, and not only compiling it, would abort open queries. */
  static void setFlag(Connection connection, String setting) throws SQLException {
    connection.prepareStatement("PRAGMA " + setting).close();
  }

  private Charset charset() throws SQLException {
    // SQLite accepts malformed UTF-8, so each of its bytes is read as a character.
    String encoding = session.pragma("encoding");
    return encoding.equals("UTF-8") ? ISO_8859_1 : Charset.forName(encoding);
  }

  private void update(List<Table> tables, UnaryOperator<String> edit, Charset charset, int timeout)
      throws SQLException {
    String wasWritable = session.pragma("writable_schema");
    setFlag(connection, "writable_schema = ON");
    try (Statement update = connection.createStatement()) {
      update.setQueryTimeout(timeout);
      for (Table table : tables) {
        String hex = HexFormat.of().formatHex(edit.apply(table.definition()).getBytes(charset));
        // A literal has the file's encoding, whereas some versions take a parameter for UTF-8.
        update.executeUpdate(
            "UPDATE %s.sqlite_master SET sql = CAST(x'%s' AS TEXT) WHERE rowid = %s AND hex(name) = '%s'"
                .formatted(name, hex, table.row(), table.hexName()));
      }
    } finally {
      setFlag(connection, "writable_schema = " + wasWritable);
    }
  }
}

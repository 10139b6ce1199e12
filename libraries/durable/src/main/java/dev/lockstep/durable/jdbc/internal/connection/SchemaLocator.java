package dev.lockstep.durable.jdbc.internal.connection;

import static dev.lockstep.durable.jdbc.internal.connection.SqlDialect.queryString;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Finds the PostgreSQL schema that holds the tables of this library.
 *
 * <p>A connection pool may set a tenant's schema on each connection. If auto-commit is off, the
 * pool might not commit that setting. The first rollback, even one by the application, then resets
 * the connection to the default schema, which all tenants share. In that situation, older versions
 * of this library created their tables in the default schema. An operator has to decide which
 * tenant owns such tables. The decision is stored as the SQL comment on the table {@code
 * durable_schema}.
 */
public final class SchemaLocator {

  /** The comment on tables that were created in their pool's configured schema. */
  public static final String MADE_IN_PLACE = "Durable executions of this schema.";

  private static final String TABLES_SCHEMA =
      "(SELECT relnamespace::regnamespace::text FROM pg_class WHERE oid ="
          + " to_regclass('durable_schema'))";

  private static final Pattern SETS_SCHEMA =
      Pattern.compile("search_path|set\\s+(session\\s+)?schema", Pattern.CASE_INSENSITIVE);

  /**
   * The maximum number of connections to try. A busy pool may give the connection that it has just
   * reset to another thread.
   */
  private static final int MAX_ATTEMPTS = 8;

  private SchemaLocator() {}

  /**
   * Returns the schema of the tables as an SQL identifier, or null if the connections have no
   * schema.
   *
   * @throws AmbiguousSchemaException if another schema has executions that may belong to this pool
   */
  static @Nullable String find(ConnectionSource connections, DataSource pool) throws SQLException {
    try (BorrowedConnection borrowed = connections.borrow()) {
      if (!borrowed.wasManual()) {
        return current(borrowed.connection());
      }
    }
    for (int attempt = 1; ; attempt++) {
      try (BorrowedConnection borrowed = connections.borrow()) {
        Connection connection = borrowed.connection();
        // All settings from here on are rolled back.
        borrowed.begin(TransactionKind.WRITE);
        if (hasOwnPath(connection) || setUp(connection, pool) || attempt == MAX_ATTEMPTS) {
          String own = current(connection);
          return own == null ? null : chooseSchema(connection, own);
        }
        // A pool that sees this call restores its own schema, even if the pool is wrapped.
        connection.setSchema(connection.getSchema());
      }
    }
  }

  private static @Nullable String current(Connection connection) throws SQLException {
    return queryString(
        connection, "SELECT COALESCE(" + TABLES_SCHEMA + ", quote_ident(current_schema()))");
  }

  private static boolean hasOwnPath(Connection connection) throws SQLException {
    return hasRows(connection, "pg_settings WHERE name = 'search_path' AND setting <> reset_val");
  }

  /** Applies the pool's configured schema to a connection, and returns whether the pool has one. */
  private static boolean setUp(Connection connection, DataSource pool) throws SQLException {
    HikariPool hikari = HikariPool.of(pool);
    String schema = hikari.setting("getSchema");
    if (schema != null) {
      var _ =
          queryString(connection, "SELECT set_config('search_path', quote_ident(?), TRUE)", schema);
    }
    boolean isConfigured = schema != null;
    // Run only the statements that set the schema, because the others may not be idempotent.
    for (String sql : Objects.toString(hikari.setting("getConnectionInitSql"), "").split(";", -1)) {
      if (SETS_SCHEMA.matcher(sql).find()) {
        isConfigured |= tryExecute(connection, sql);
      }
    }
    return isConfigured;
  }

  private static boolean tryExecute(Connection connection, String sql) throws SQLException {
    SqlDialect.execute(connection, "SAVEPOINT before_init");
    try {
      SqlDialect.execute(connection, sql);
      return true;
    } catch (SQLException noWholeStatement) {
      SqlDialect.execute(connection, "ROLLBACK TO before_init");
      return false;
    }
  }

  /**
   * Chooses between the pool's schema and the default schema, in which an older version may have
   * created the tables.
   */
  private static String chooseSchema(Connection connection, String own) throws SQLException {
    SqlDialect.execute(connection, "SET LOCAL search_path TO DEFAULT");
    String earlier = queryString(connection, "SELECT " + TABLES_SCHEMA);
    if (earlier == null || earlier.equals(own)) {
      return own;
    }
    String comment = comment(connection, earlier);
    String used = "Used by " + own + ".";
    String notUsed = "Not used by " + own + ".";
    if (comment.contains(used)) {
      return earlier;
    }
    if (comment.contains(MADE_IN_PLACE)
        || comment.contains(notUsed)
        || comment(connection, own).contains(MADE_IN_PLACE)
        || !hasExecutions(connection, earlier)) {
      return own;
    }
    throw new AmbiguousSchemaException(
        """
        the pool has the schema %1$s (its setting schema or connectionInitSql) and autoCommit=false. \
        With these settings, an earlier version of this library made its tables in %2$s, and there \
        are executions in %2$s. Say whose they are, and start again.
        If they are this application's, go on with them, and with none that %1$s has:
          %3$s
        If they are another one's, or no longer needed, use tables in %1$s:
          %4$s
        """
            .formatted(
                own,
                earlier,
                commentStatement(earlier, comment + " " + used),
                commentStatement(earlier, comment + " " + notUsed)));
  }

  /** Returns the statement that sets the comment on the tables of a schema. */
  public static String commentStatement(String schema, String comment) {
    return "COMMENT ON TABLE %s.durable_schema IS '%s';"
        .formatted(schema, comment.strip().replace("'", "''"));
  }

  private static String comment(Connection connection, String schema) throws SQLException {
    String sql = "SELECT obj_description(to_regclass(?), 'pg_class')";
    return Objects.requireNonNullElse(queryString(connection, sql, schema + ".durable_schema"), "");
  }

  /**
   * Returns whether a schema has executions. Executions that this database user may not read belong
   * to another user, and do not count.
   */
  private static boolean hasExecutions(Connection connection, String schema) throws SQLException {
    String table = schema + ".durable_execution";
    String sql = "SELECT 1 WHERE has_table_privilege(to_regclass(?), 'SELECT')";
    return queryString(connection, sql, table) != null && hasRows(connection, table);
  }

  private static boolean hasRows(Connection connection, String rows) throws SQLException {
    return queryString(connection, "SELECT 1 FROM " + rows + " LIMIT 1") != null;
  }

  /** Thrown if the user has to decide which schema holds the executions. */
  public static final class AmbiguousSchemaException extends RuntimeException {

    AmbiguousSchemaException(String message) {
      super(message);
    }
  }
}

package dev.lockstep.durable.jdbc.internal.table;

import dev.lockstep.durable.jdbc.internal.connection.SqlDialect;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Copies the rows of all tables to another database, whose tables have the same version.
 *
 * @param escape rewrites JSON that only H2 can store, as the first release could write it
 */
public record TableCopier(TableAccess source, TableAccess target, UnaryOperator<String> escape) {

  /** H2 and PostgreSQL's driver hold a whole result in memory, and values may be large. */
  private static final int PAGE_ROWS = 16;

  private record Column(String name, int jdbcType) {
    @Nullable Object read(ResultSet row) throws SQLException {
      return switch (jdbcType) {
        case Types.BOOLEAN, Types.BIT -> row.getBoolean(name);
        case Types.INTEGER, Types.BIGINT -> row.getLong(name);
        default -> row.getString(name);
      };
    }
  }

  /** A table whose rows are unique by {@code key}, at least among those of one execution. */
  private record Table(String name, String key, List<Column> columns, String insert) {}

  /** Removes the timeouts that suit the library's usual, short transactions. */
  public static void allowLongTransaction(TableAccess tables) throws SQLException {
    tables.borrowed().removeTimeout();
    if (tables.dialect() == SqlDialect.POSTGRESQL) {
      tables.execute(List.of("SET LOCAL idle_in_transaction_session_timeout = 0"));
    }
  }

  public static long countExecutions(TableAccess tables) throws SQLException {
    return tables.list("SELECT COUNT(*) FROM durable_execution", row -> row.getLong(1)).getFirst();
  }

  /** Returns the id of an execution with an unexpired lease, or an empty list. */
  public static List<String> oneLeasedExecution(TableAccess tables) throws SQLException {
    return tables.queryStrings(
        "SELECT id FROM durable_execution WHERE task_state = 'ACQUIRED' AND lease_until > "
            + tables.now()
            + " LIMIT 1");
  }

  /** Returns values that differ after an execution has been added, changed or deleted. */
  public static List<String> changeCounters(TableAccess tables) throws SQLException {
    return tables.queryStrings(
        "SELECT CONCAT(COUNT(*), ' ', SUM(revisions), ' ', MAX(changed_at), ' ',"
            + " (SELECT COUNT(*) FROM durable_step), ' ', (SELECT COUNT(*) FROM durable_early))"
            + " FROM durable_execution");
  }

  /** Copies everything but the names of queues, which each process inserts when it starts. */
  public void copyAll() throws SQLException {
    allowLongTransaction(source);
    Table executions = table("durable_execution", "id");
    List<Table> details =
        List.of(
            table("durable_step", "step"),
            table("durable_early", "name"),
            table("durable_event", "seq"));
    String page = "SELECT * FROM durable_execution WHERE id > ? ORDER BY id LIMIT " + PAGE_ROWS;
    // No id is empty.
    List<Object> ids = List.of("");
    do {
      ids = source.list(page, row -> copyRow(executions, row), ids.getLast());
      for (Object id : ids) {
        for (Table table : details) {
          copyDetails(table, id);
        }
      }
    } while (ids.size() == PAGE_ROWS);
    target.update("DELETE FROM durable_schedule");
    Table schedules = table("durable_schedule", "start_at");
    source.list("SELECT * FROM durable_schedule", row -> copyRow(schedules, row));
  }

  /** Reads each row by its key, because H2 may scan a journal from its start for each page. */
  private void copyDetails(Table table, Object id) throws SQLException {
    String rows = " FROM " + table.name() + " WHERE execution = ?";
    String keys = "SELECT " + table.key() + rows + " ORDER BY 1";
    String one = "SELECT *" + rows + " AND " + table.key() + " = ?";
    for (Object key : source.list(keys, row -> row.getObject(1), id)) {
      source.list(one, row -> copyRow(table, row), id, key);
    }
  }

  private Object copyRow(Table table, ResultSet row) throws SQLException {
    List<@Nullable Object> values = new ArrayList<>();
    for (Column column : table.columns()) {
      Object value = column.read(row);
      values.add(value instanceof String text ? escape.apply(text) : value);
    }
    target.update(table.insert(), values.toArray());
    return row.getObject(table.key());
  }

  private Table table(String name, String key) throws SQLException {
    List<Column> columns = new ArrayList<>();
    return target.query(
        "SELECT * FROM " + name + " WHERE FALSE",
        none -> {
          ResultSetMetaData metadata = none.getMetaData();
          for (int i = 1; i <= metadata.getColumnCount(); i++) {
            String column = metadata.getColumnName(i).toLowerCase(Locale.ROOT);
            // The target numbers the events itself. Only their order within an execution matters.
            if (!column.equals("seq")) {
              columns.add(new Column(column, metadata.getColumnType(i)));
            }
          }
          String names = String.join(", ", columns.stream().map(Column::name).toList());
          String values = TableAccess.placeholders(columns.size());
          return new Table(
              name, key, columns, "INSERT INTO %s (%s) VALUES (%s)".formatted(name, names, values));
        });
  }
}

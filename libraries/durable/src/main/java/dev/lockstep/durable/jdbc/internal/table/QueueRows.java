package dev.lockstep.durable.jdbc.internal.table;

import java.sql.SQLException;
import java.util.List;

/** Accesses the table {@code durable_queue}, whose rows serve as the locks of the queues. */
public record QueueRows(TableAccess tables) {

  /**
   * The part of a query that counts the running executions of a queue. It is cheap, because few
   * executions are running at any time.
   */
  public static final String COUNT_RUNNING =
      "COUNT(*) FROM durable_execution WHERE task_state = 'ACQUIRED' AND waits_in = '' AND queue ="
          + " ?";

  /** Inserts the row that {@link #lockQueue} locks, unless it exists. */
  public boolean addQueue(String name) throws SQLException {
    return tables.insertIfAbsent("INSERT INTO durable_queue (name) VALUES (?)", name);
  }

  /** Locks a queue, so that no other transaction can give one of its executions to a worker. */
  public void lockQueue(String name) throws SQLException {
    List<String> unused =
        tables.queryStrings(
            "SELECT name FROM durable_queue WHERE name = ?" + tables.dialect().lockClause(), name);
  }

  /** Returns the number of running executions of a queue. */
  public int countRunning(String queue) throws SQLException {
    return tables.list("SELECT " + COUNT_RUNNING, row -> row.getInt(1), queue).getFirst();
  }
}

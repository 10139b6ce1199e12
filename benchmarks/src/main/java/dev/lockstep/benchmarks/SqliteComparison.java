package dev.lockstep.benchmarks;

import static com.google.common.base.Preconditions.checkState;

import dev.lockstep.durable.jdbc.Context;
import dev.lockstep.durable.jdbc.Durable;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Compares {@code lockstep-durable} on SQLite with plain JDBC code that has the same number of
 * synced commits: one for the start of a program, one for each of five steps, and one for its end.
 */
final class SqliteComparison {

  private static final int STEPS = 5;
  private static final int ROUNDS = 5;
  private static final int WARM_UP_ROUNDS = 15;
  private static final Duration DAY = Duration.ofDays(1);

  private interface Program {
    void run(String id) throws Exception;
  }

  private SqliteComparison() {}

  static ResultTable measure(Path folder, Duration round) throws Exception {
    ResultTable table = new ResultTable("programs at a time | Lockstep | plain JDBC | ratio");
    String url = "jdbc:sqlite:" + folder.resolve("plain.db") + "?journal_mode=WAL&synchronous=FULL";
    try (Connection connection = DriverManager.getConnection(url);
        Durable durable =
            Durable.on(Durable.sqlite(folder.resolve("durable.db")))
                .program("steps", Integer.class, Integer.class, SqliteComparison::steps)
                .start()) {
      table.measuredWith("SQLite " + connection.getMetaData().getDatabaseProductVersion());
      Program plain = plainJdbc(connection);
      Program lockstep = id -> checkState(durable.run(id, "steps", 0, DAY).get(DAY).equals(STEPS));
      programsPerSecond(lockstep, 16, round.multipliedBy(WARM_UP_ROUNDS));
      programsPerSecond(plain, 16, round.multipliedBy(WARM_UP_ROUNDS));
      for (int callers : List.of(1, 4, 16)) {
        List<Double> ours = new ArrayList<>();
        List<Double> theirs = new ArrayList<>();
        for (int i = 0; i < ROUNDS; i++) {
          ours.add(programsPerSecond(lockstep, callers, round));
          theirs.add(programsPerSecond(plain, callers, round));
        }
        double rate = ResultTable.median(ours, Double::doubleValue);
        double baseline = ResultTable.median(theirs, Double::doubleValue);
        table.row(
            callers,
            ResultTable.rounded(rate) + "/s",
            ResultTable.rounded(baseline) + "/s",
            rate / baseline);
      }
    }
    return table;
  }

  private static int steps(Context context, int input) {
    int sum = input;
    for (int i = 0; i < STEPS; i++) {
      sum += context.run("step " + i, Integer.class, () -> 1);
    }
    return sum;
  }

  /** The callers share one connection, so that none of them sleeps in SQLite's busy handler. */
  private static Program plainJdbc(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE execution (id TEXT PRIMARY KEY, result INT)");
      statement.execute(
          "CREATE TABLE step (id TEXT, step INT, result INT, PRIMARY KEY (id, step))");
    }
    PreparedStatement start = connection.prepareStatement("INSERT INTO execution VALUES (?, ?)");
    PreparedStatement step = connection.prepareStatement("INSERT INTO step VALUES (?, ?, 1)");
    PreparedStatement end =
        connection.prepareStatement("UPDATE execution SET result = ?2 WHERE id = ?1");
    return id -> {
      commit(start, id, 0);
      for (int i = 0; i < STEPS; i++) {
        commit(step, id, i);
      }
      commit(end, id, STEPS);
    };
  }

  private static synchronized void commit(PreparedStatement statement, String id, int number)
      throws SQLException {
    statement.setString(1, id);
    statement.setInt(2, number);
    checkState(statement.executeUpdate() == 1);
  }

  private static double programsPerSecond(Program program, int callers, Duration duration)
      throws Exception {
    long begin = System.nanoTime();
    Callable<Integer> caller =
        () -> {
          int count = 0;
          do {
            program.run(UUID.randomUUID().toString());
            count++;
          } while (System.nanoTime() - begin < duration.toNanos());
          return count;
        };
    long total = 0;
    try (ExecutorService threads = Executors.newFixedThreadPool(callers)) {
      for (Future<Integer> count : threads.invokeAll(Collections.nCopies(callers, caller))) {
        total += count.get();
      }
    }
    return total * 1e9 / (System.nanoTime() - begin);
  }
}

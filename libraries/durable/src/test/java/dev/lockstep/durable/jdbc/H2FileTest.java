package dev.lockstep.durable.jdbc;

import static dev.lockstep.durable.jdbc.DurableFixture.LONG;
import static dev.lockstep.durable.jdbc.DurableFixture.LONG_TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.lockstep.waiting.Waiting;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests H2 with a file that is embedded in the worker's process, so that a crash also stops the
 * database.
 */
class H2FileTest {

  private static final int KILLS = Integer.getInteger("lockstep.runs", 1) > 1 ? 12 : 2;

  @TempDir
  @SuppressWarnings("NullAway.Init")
  Path directory;

  private String url(String prefix) {
    return "jdbc:h2:" + prefix + directory.resolve("orders");
  }

  /**
   * A process that starts executions and prints each acknowledged start and end, until it is
   * killed.
   */
  static final class Victim {

    private Victim() {}

    /**
     * Takes three arguments: the URL, the number of the first execution, and whether H2 should
     * close and reopen the file.
     */
    public static void main(String[] arguments) throws Exception {
      String url = arguments[0];
      boolean reopens = Boolean.parseBoolean(arguments[2]);
      DataSource pool =
          reopens
              ? JdbcProxies.source(() -> DriverManager.getConnection(url))
              : CrashWorker.pool(url);
      Durable durable = CrashWorker.builder(pool, Path.of("")).lease(Duration.ofSeconds(1)).start();
      if (reopens) {
        // The file has been closed by now. This connection reopens it and keeps it open.
        Connection unused = pool.getConnection();
      }
      for (int i = Integer.parseInt(arguments[1]); !System.out.checkError(); i += 2) {
        Handle<Integer> first = durable.run("t" + i, "sum", i, LONG);
        System.out.println("started " + i);
        durable.run("t" + (i + 1), "sum", i + 1, LONG);
        System.out.println("started " + (i + 1));
        first.get(LONG_TIMEOUT);
        System.out.println("ended " + i);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("long")
  void acknowledged_changes_survive_a_kill(boolean reopens) throws Exception {
    long seed = Long.getLong("seed", 1);
    Random random = new Random(seed);
    String url = url("");
    execute(url, "CREATE TABLE booked (input INTEGER)");
    for (int kill = 0; kill < KILLS; kill++) {
      List<String> printed = outputUntilKilled(url, 1000 * kill, reopens, 3 + random.nextInt(4));
      try (Connection connection = DriverManager.getConnection(url)) {
        for (String line : printed) {
          String id = "t" + line.substring(line.indexOf(' ') + 1);
          String sql = "SELECT MAX(promise_state) FROM durable_execution WHERE id = '" + id + "'";
          assertThat(DurableFixture.text(connection, sql))
              .as("seed %d: %s", seed, line)
              .matches(line.startsWith("ended") ? "RESOLVED" : "RESOLVED|PENDING");
        }
      }
    }
    JdbcConnectionPool pool = JdbcConnectionPool.create(url, "", "");
    try (Durable durable = CrashWorker.builder(pool, directory).start();
        Connection connection = pool.getConnection()) {
      List<Summary> all = durable.find(ExecutionSearch.all());
      for (Summary one : all) {
        assertThat(durable.<Integer>handle(one.id()).get(LONG_TIMEOUT))
            .as("seed %d", seed)
            .isEqualTo(3 * Integer.parseInt(one.id().substring(1)) + 6);
      }
      assertThat(
              DurableFixture.text(
                  connection, "SELECT COUNT(*) || ' ' || COUNT(DISTINCT input) FROM booked"))
          .as("seed %d: each step in a transaction is done once", seed)
          .isEqualTo(all.size() + " " + all.size());
    } finally {
      pool.dispose();
    }
  }

  private static List<String> outputUntilKilled(String url, int first, boolean reopens, int lines)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(QuickJvm.command());
    command.addAll(List.of(Victim.class.getName(), url, "" + first, "" + reopens));
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    try (BufferedReader output = process.inputReader(UTF_8)) {
      List<String> printed = output.lines().limit(lines).toList();
      process.destroyForcibly();
      assertThat(printed).hasSize(lines);
      return printed;
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  private static void execute(String url, String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url)) {
      DurableFixture.execute(connection, sql);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "async:"})
  @Tag("ci")
  void a_step_that_is_ended_while_it_uses_the_file_does_not_close_it(String prefix)
      throws InterruptedException, SQLException {
    execute(url(prefix), "CREATE TABLE line (n INTEGER)");
    JdbcConnectionPool pool = JdbcConnectionPool.create(url(prefix), "", "");
    Semaphore begun = new Semaphore(0);
    BlockingQueue<Boolean> interrupted = new LinkedBlockingQueue<>();
    AtomicBoolean goesOn = new AtomicBoolean();
    Callable<String> action =
        () -> {
          try (Connection connection = pool.getConnection();
              Statement statement = connection.createStatement()) {
            begun.release();
            for (int more = 20; more > 0; more -= goesOn.get() ? 0 : 1) {
              statement.execute("INSERT INTO line VALUES (1)");
              // The delay keeps the file small.
              Waiting.injectDelay(Duration.ofMillis(5));
            }
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          } finally {
            interrupted.add(Thread.interrupted());
          }
          return "";
        };
    Retry brief = Retry.none().withAttemptTimeout(Duration.ofMillis(200));
    try (Durable durable =
        Durable.on(pool)
            .onProblem(problem -> {})
            .program("echo", String.class, String.class, (context, input) -> input)
            .program(
                "brief",
                String.class,
                String.class,
                (c, in) -> c.run("a", brief, String.class, action))
            .program("any", String.class, String.class, (c, in) -> c.run("a", String.class, action))
            .start()) {
      goesOn.set(true);
      durable.run("e", "any", "", LONG);
      begun.acquire();
      durable.cancel("e");
      goesOn.set(false);
      assertThat(interrupted.take()).isFalse();

      goesOn.set(true);
      Handle<String> late = durable.run("f", "brief", "", LONG);
      assertThatExceptionOfType(ExecutionFailedException.class)
          .isThrownBy(() -> late.get(LONG_TIMEOUT))
          .withMessageContaining("it took longer");
      goesOn.set(false);
      assertThat(interrupted.take()).isFalse();

      assertThat(durable.<String>run("g", "echo", "open", LONG).get(LONG_TIMEOUT))
          .isEqualTo("open");
      assertThat(durable.store().connections().setup().warnings())
          .singleElement()
          .asString()
          .contains(
              "may not survive a power cut", "DurableDatabases.copy", "steps are not interrupted");
    } finally {
      pool.dispose();
    }
  }

  @Test
  @Tag("long")
  void a_file_does_not_keep_a_chunk_for_each_commit() throws Exception {
    JdbcConnectionPool pool = JdbcConnectionPool.create(url("async:"), "", "");
    DurableProgram<Integer, Integer> program =
        (context, steps) -> {
          for (int i = 0; i < steps; i++) {
            context.run("s" + i, String.class, () -> "");
          }
          return steps;
        };
    try (Durable durable =
            Durable.on(pool).program("p", Integer.class, Integer.class, program).start();
        Connection connection = pool.getConnection()) {
      for (int i = 0; i < 300; i++) {
        assertThat(durable.<Integer>run("e" + i, "p", 5, LONG).get(LONG_TIMEOUT)).isEqualTo(5);
      }
      String setting =
          "SELECT SETTING_VALUE FROM INFORMATION_SCHEMA.SETTINGS WHERE SETTING_NAME = ";
      long written =
          Long.parseLong(DurableFixture.text(connection, setting + "'info.FILE_WRITE_BYTES'"));

      assertThat(Files.size(directory.resolve("orders.mv.db"))).isLessThan(written / 3);
      assertThat(DurableFixture.text(connection, setting + "'RETENTION_TIME'")).isEqualTo("45000");
    } finally {
      pool.dispose();
    }
  }

  @Test
  void an_unprotected_file_with_a_write_delay_is_rejected_if_the_user_may_not_change_it()
      throws SQLException {
    execute(url(""), "CREATE USER clerk PASSWORD ''");
    DataSource clerk =
        JdbcProxies.source(
            () -> EmbeddedH2.withUnknownVersion(DriverManager.getConnection(url(""), "clerk", "")));

    assertThatExceptionOfType(DatabaseException.class)
        .isThrownBy(() -> Durable.on(clerk).start())
        .withMessageContaining("WRITE_DELAY=0");
  }
}

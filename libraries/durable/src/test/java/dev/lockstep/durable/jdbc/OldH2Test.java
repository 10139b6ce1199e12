package dev.lockstep.durable.jdbc;

import static dev.lockstep.durable.jdbc.DurableFixture.LONG;
import static dev.lockstep.durable.jdbc.DurableFixture.LONG_TIMEOUT;
import static dev.lockstep.durable.jdbc.DurableFixture.execute;
import static dev.lockstep.durable.jdbc.DurableFixture.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.lockstep.durable.jdbc.internal.connection.BorrowedConnection;
import dev.lockstep.durable.jdbc.internal.connection.SqlDialect;
import dev.lockstep.waiting.Waiting;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a server of H2 2.1 that does not protect its file. The build copies that version's jar. */
@Tag("ci")
@SuppressWarnings("NullAway.Init")
class OldH2Test {
  private static Driver driver;
  private static Object server;

  @TempDir Path directory;

  @BeforeAll
  static void startServer() throws Exception {
    URL[] jar = {Path.of("target", "old-h2", "h2.jar").toUri().toURL()};
    // The loader stays open, because H2 registers a shutdown hook.
    ClassLoader loader = new URLClassLoader(jar, ClassLoader.getPlatformClassLoader());
    driver = (Driver) loader.loadClass("org.h2.Driver").getConstructor().newInstance();
    Object options = new String[] {"-tcpPort", "0", "-ifNotExists"};
    server =
        loader
            .loadClass("org.h2.tools.Server")
            .getMethod("createTcpServer", String[].class)
            .invoke(null, options);
    server.getClass().getMethod("start").invoke(server);
  }

  @AfterAll
  static void stopServer() throws ReflectiveOperationException {
    server.getClass().getMethod("stop").invoke(server);
  }

  @Test
  void a_worker_runs_a_waiting_execution_and_renews_its_lease() throws Exception {
    try (Connection connection = connect("bank")) {
      String lease = "SELECT lease_until FROM durable_execution";
      DurableProgram<String, String> program =
          (context, input) ->
              context.run(
                  "outlast a renewal",
                  String.class,
                  () -> {
                    String before = text(connection, lease);
                    Waiting.until(() -> !text(connection, lease).equals(before));
                    return input;
                  });
      try (Durable client =
          builder().program("p", String.class, String.class, program).concurrency(0).start()) {
        client.run("e", "p", "done", LONG);
      }
      try (Durable worker =
          builder()
              .program("p", String.class, String.class, program)
              .lease(Duration.ofSeconds(3))
              .start()) {
        assertThat(worker.<String>handle("e").get(LONG_TIMEOUT)).isEqualTo("done");
      }
    }
  }

  @Test
  void a_commit_survives_a_crash_if_its_checkpoint_compacts_the_file() throws Exception {
    Durable durable = builder().concurrency(0).start();
    // The polling of an open instance would compact the file too early.
    durable.close();
    try (Connection connection = connect("bank;WRITE_DELAY=0;MAX_COMPACT_TIME=0")) {
      fillFileWithSparseChunks(connection);
    }
    // H2 reopens the file with a write delay.
    try (Connection connection = connect("bank")) {
      execute(connection, "INSERT INTO line VALUES ('last')");

      try (BorrowedConnection borrowed = durable.store().connections().borrow()) {
        borrowed.commit();
        Files.copy(directory.resolve("bank.mv.db"), directory.resolve("crashed.mv.db"));
      }
    }
    try (Connection recovered = connect("crashed")) {
      assertThat(text(recovered, "SELECT COUNT(*) FROM line WHERE text = 'last'")).isEqualTo("1");
    }
  }

  @Test
  void the_inbox_writes_an_embedded_file_before_it_confirms() throws Exception {
    String url = "jdbc:h2:" + directory.resolve("inbox") + ";WRITE_DELAY=600000";
    try (Connection receiver = driver.connect(url, new Properties())) {
      execute(receiver, "CREATE TABLE inbox (sender VARCHAR, number BIGINT)");
      receiver.setAutoCommit(false);
      MessageTables.INBOX.apply(receiver, "shop", 7, () -> {});
      Files.copy(directory.resolve("inbox.mv.db"), directory.resolve("crashed.mv.db"));
    }
    try (Connection recovered = connect("crashed")) {
      assertThat(text(recovered, "SELECT number FROM inbox")).isEqualTo("7");
    }
  }

  @Test
  void a_lock_timeout_in_the_checkpoint_is_not_mistaken_for_a_rollback() throws Exception {
    try (Connection blocker = connect("bank");
        Durable durable = builder().concurrency(0).onProblem(problem -> {}).start();
        BorrowedConnection borrowed = durable.store().connections().borrow()) {
      blocker.setAutoCommit(false);
      execute(blocker, "SELECT 1 FROM durable_schema FOR UPDATE");
      execute(borrowed.connection(), "SET LOCK_TIMEOUT 1");

      assertThatExceptionOfType(SQLException.class)
          .isThrownBy(borrowed::commit)
          .matches(failure -> SqlDialect.isTransient(failure) && !SqlDialect.isRolledBack(failure));
      blocker.rollback();
    }
  }

  private static void fillFileWithSparseChunks(Connection connection) throws Exception {
    execute(connection, "SET RETENTION_TIME 100; CREATE TABLE line (text VARCHAR)");
    execute(connection, "CREATE TABLE padding (text VARCHAR) AS VALUES ''");
    for (int i = 0; i < 20; i++) {
      execute(
          connection,
          "BEGIN; INSERT INTO line VALUES (SPACE(3000)); UPDATE padding SET text = SPACE(60000);"
              + " COMMIT");
    }
    // H2 compacts only chunks that are older than the retention time.
    Waiting.injectDelay(Duration.ofMillis(150));
  }

  private DurableBuilder builder() {
    return Durable.on(JdbcProxies.source(() -> connect("bank")));
  }

  private Connection connect(String name) throws ReflectiveOperationException, SQLException {
    Object port = server.getClass().getMethod("getPort").invoke(server);
    return driver.connect(
        "jdbc:h2:tcp://localhost:%s/%s".formatted(port, directory.resolve(name)), new Properties());
  }
}

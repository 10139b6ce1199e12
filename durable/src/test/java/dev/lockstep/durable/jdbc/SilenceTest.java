package dev.lockstep.durable.jdbc;

import static dev.lockstep.durable.jdbc.Fixture.LONG;
import static dev.lockstep.durable.jdbc.Fixture.MUCH_PATIENCE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Connections on which nothing comes any more, not even their end. */
@Execution(ExecutionMode.CONCURRENT)
class SilenceTest {

  private final Fixture fixture = new Fixture(Database.POSTGRESQL);
  private final Wire wire = new Wire();
  private final AtomicInteger attempts = new AtomicInteger();

  SilenceTest() throws IOException {}

  @BeforeAll
  static void needsPostgres() {
    assumeTrue(Postgres.server().isPresent());
  }

  @AfterEach
  void close() throws IOException {
    fixture.close();
    wire.close();
  }

  private Durable start(DurableProgram<String, String> program) {
    return fixture.start(
        fixture
            .on(fixture.hikari(wire.url(fixture), config -> {}))
            .lease(Duration.ofSeconds(3))
            .program("p", String.class, String.class, program));
  }

  private String result(DurableProgram<String, String> program) throws InterruptedException {
    return start(program).<String>run("e", "p", "", LONG).get(MUCH_PATIENCE);
  }

  @Test
  void a_step_is_recorded_on_another_connection() throws InterruptedException {
    wire.silenceAt("receipt");

    assertThat(result((context, input) -> context.run("pay", String.class, () -> "receipt")))
        .isEqualTo("receipt");
    assertThat(fixture.problems).isNotEmpty().hasOnlyElementsOfType(DatabaseException.class);
  }

  @Test
  void a_caller_who_is_stuck_in_writing_is_told() {
    Durable durable = start((context, input) -> "");
    // More than the buffers of a socket hold, and a limit for reading does not end a write.
    String input = "receipt" + "x".repeat(15_000_000);
    wire.silenceAt("receipt");

    assertThatExceptionOfType(DatabaseException.class)
        .isThrownBy(() -> durable.run("e", "p", input, LONG));
  }

  @Test
  void an_action_is_done_again_on_another_connection() throws InterruptedException {
    fixture.execute("CREATE TABLE booked (what TEXT)");
    wire.silenceAt("receipt");
    InTransaction<String> action =
        connection -> {
          try {
            return Fixture.text(connection, "INSERT INTO booked VALUES ('receipt') RETURNING what");
          } catch (SQLException e) {
            throw new IllegalStateException("a library that keeps no causes: " + e.getMessage());
          }
        };

    assertThat(result((context, input) -> context.transact("book", String.class, action)))
        .isEqualTo("receipt");
    assertThat(wire.hasGoneSilent()).isTrue();
    assertThat(fixture.text("SELECT COUNT(*) FROM booked")).isEqualTo("1");
  }

  /** Its driver can neither limit a wait nor abort a connection. */
  @Test
  void on_a_server_of_h2_another_process_goes_on() throws Exception {
    Server server = Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
    DurableProgram<String, String> program =
        (c, input) -> c.run("pay", String.class, () -> "receipt");
    IntFunction<DurableBuilder> process =
        port ->
            fixture
                .on(CrashWorker.pool("jdbc:h2:tcp://127.0.0.1:" + port + "/mem:silence"))
                .lease(Duration.ofSeconds(3))
                .program("p", String.class, String.class, program);
    try (Durable healthy = process.apply(server.getPort()).start();
        Wire toH2 = new Wire(server.getPort())) {
      toH2.silenceAt(new String("receipt".getBytes(UTF_16BE), ISO_8859_1));
      fixture.start(process.apply(toH2.port())).run("e", "p", "", LONG);

      assertThat(healthy.<String>handle("e").get(MUCH_PATIENCE)).isEqualTo("receipt");
    } finally {
      server.stop();
    }
  }

  @Test
  void a_slow_statement_of_an_action_is_no_silence() throws InterruptedException {
    InTransaction<String> action =
        connection -> {
          attempts.incrementAndGet();
          return Fixture.text(connection, "SELECT 'slow' FROM pg_sleep(6.5)");
        };

    assertThat(result((context, input) -> context.transact("book", String.class, action)))
        .isEqualTo("slow");
    assertThat(attempts).hasValue(1);
  }
}

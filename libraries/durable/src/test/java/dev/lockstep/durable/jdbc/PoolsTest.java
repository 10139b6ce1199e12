package dev.lockstep.durable.jdbc;

import static dev.lockstep.durable.jdbc.DurableFixture.LONG;
import static dev.lockstep.durable.jdbc.DurableFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariConfig;
import dev.lockstep.waiting.Waiting;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests HikariCP and PostgreSQL with the settings that applications commonly use. */
class PoolsTest extends OnPostgres {

  private final String schema = fixture.text("SELECT current_schema()");
  private final String bareUrl = fixture.url.replace("&currentSchema=" + schema, "");

  /** Registers a program that takes every kind of step. */
  static DurableBuilder withEveryStepKind(DurableBuilder builder) {
    return builder
        .program("child", String.class, String.class, (context, input) -> input)
        .program(
            "p",
            String.class,
            String.class,
            (context, input) -> {
              String one = context.run("one", String.class, () -> input);
              context.sleep("nap", Duration.ofMillis(1));
              String two =
                  context.transact("two", String.class, c -> DurableFixture.text(c, "SELECT 2"));
              return context.startChild("c", "child", one + two, LONG, String.class).await();
            })
        .queue("q", 2, "child");
  }

  private void assertRuns(Durable durable, String id) throws InterruptedException {
    assertThat(durable.<String>run(id, "p", "1", LONG).get(TIMEOUT)).isEqualTo("12");
    assertThat(durable.status(id).steps()).hasSize(5);
    assertThat(fixture.text("SELECT promise_state FROM durable_execution WHERE id = '" + id + "'"))
        .isEqualTo("RESOLVED");
    assertThat(fixture.problems).isEmpty();
  }

  static List<Named<BiConsumer<HikariConfig, String>>> settings() {
    return List.of(
        Named.of("schema", HikariConfig::setSchema),
        Named.of(
            "connectionInitSql",
            (config, schema) -> config.setConnectionInitSql("SET search_path = " + schema)),
        Named.of(
            "connectionTestQuery",
            (config, schema) -> {
              config.setSchema(schema);
              config.setConnectionTestQuery("SELECT 1");
            }),
        Named.of(
            "transactionIsolation",
            (config, schema) -> {
              config.setSchema(schema);
              config.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
            }),
        Named.of(
            "isolateInternalQueries",
            (config, schema) -> {
              config.setSchema(schema);
              config.setConnectionTestQuery("SELECT 1");
              config.setIsolateInternalQueries(true);
            }));
  }

  @ParameterizedTest
  @MethodSource("settings")
  @Tag("ci")
  void a_pool_without_auto_commit_has_the_tables_in_its_schema(
      BiConsumer<HikariConfig, String> settings) throws InterruptedException {
    DataSource pool =
        fixture.hikari(
            bareUrl,
            config -> {
              config.setAutoCommit(false);
              settings.accept(config, schema);
            });
    Durable durable = fixture.start(withEveryStepKind(fixture.on(pool)).polling(LONG));
    assertRuns(durable, "e");
    // The pool tests a connection that has been idle for half a second.
    Waiting.injectDelay(Duration.ofMillis(600));

    assertThat(durable.status("e").hasEnded()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void the_tables_stay_where_they_are_whatever_the_application_does_to_a_connection(
      boolean autoCommit) throws InterruptedException, SQLException {
    String tenant = "\"Tenant's " + schema + "\"";
    fixture.execute("CREATE SCHEMA " + tenant);
    DataSource pool =
        fixture.hikari(
            bareUrl,
            config -> {
              config.setAutoCommit(autoCommit);
              config.setSchema("Tenant's " + schema);
              config.setMaximumPoolSize(1);
            });
    if (!autoCommit) {
      try (Connection connection = pool.getConnection()) {
        connection.rollback();
      }
    }
    fixture.start(fixture.builder()).close();
    Durable durable = fixture.start(withEveryStepKind(fixture.on(pool)).withoutListening());
    try (Connection connection = pool.getConnection()) {
      connection.setAutoCommit(true);
      DurableFixture.text(connection, "SELECT set_config('search_path', '" + schema + "', FALSE)");
    }

    assertThat(durable.<String>run("e", "p", "1", LONG).get(TIMEOUT)).isEqualTo("12");
    assertThat(fixture.text("SELECT COUNT(*) FROM durable_execution")).isEqualTo("0");
    assertThat(fixture.text("SELECT COUNT(*) FROM " + tenant + ".durable_execution"))
        .isEqualTo("2");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_connection_is_returned_with_its_original_settings(boolean autoCommit)
      throws InterruptedException, SQLException {
    try (SimpleConnectionPool pool = new SimpleConnectionPool(fixture.url + "&socketTimeout=99")) {
      DataSource source = pool.source();
      List<Connection> all = new CopyOnWriteArrayList<>();
      DataSource watched =
          JdbcProxies.source(
              () -> {
                Connection connection = source.getConnection();
                connection.setAutoCommit(autoCommit);
                all.add(connection);
                return connection;
              });
      try (Durable durable = withEveryStepKind(fixture.on(watched)).withoutListening().start()) {
        assertRuns(durable, "e");
      }

      for (Connection connection : all) {
        assertThat(connection.getAutoCommit()).isEqualTo(autoCommit);
        assertThat(connection.getNetworkTimeout()).isEqualTo(99_000);
      }
    }
  }

  @Test
  void a_commit_waits_for_the_disk_even_if_synchronous_commit_is_off() throws InterruptedException {
    DataSource pool =
        fixture.hikari(
            fixture.url, config -> config.setConnectionInitSql("SET synchronous_commit = off"));
    Durable durable = fixture.start(withEveryStepKind(fixture.on(pool)).lease(LONG));
    fixture.execute(
        "CREATE TABLE seen (setting TEXT)",
        "CREATE FUNCTION see() RETURNS TRIGGER LANGUAGE plpgsql AS $$ BEGIN INSERT INTO seen"
            + " VALUES (current_setting('synchronous_commit')); RETURN NULL; END $$");
    for (String table : List.of("durable_execution", "durable_step")) {
      fixture.execute(
          "CREATE CONSTRAINT TRIGGER see AFTER INSERT OR UPDATE ON "
              + table
              + " INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION see()");
    }
    assertRuns(durable, "e");

    assertThat(fixture.text("SELECT string_agg(DISTINCT setting, ' ') FROM seen")).isEqualTo("on");
  }

  @ParameterizedTest
  @CsvSource({"53100, false", "53200, true", "40001, true"})
  void a_step_is_repeated_after_a_passing_failure_even_if_its_action_catches_it(
      String state, boolean catches) throws InterruptedException {
    AtomicInteger attempts = new AtomicInteger();
    InTransaction<String> action =
        connection -> {
          try {
            if (attempts.incrementAndGet() == 1) {
              DurableFixture.execute(
                  connection, "DO $$ BEGIN RAISE SQLSTATE '" + state + "'; END $$");
            }
          } catch (SQLException e) {
            if (!catches) {
              throw e;
            }
          }
          return "attempt " + attempts;
        };
    Durable durable =
        fixture.startRunning((context, input) -> context.transact("book", String.class, action));

    assertThat(durable.run("e", "p", "", LONG).get(TIMEOUT)).isEqualTo("attempt 2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"26000", "42P05", "57014", "42501", "0A000", "XX000"})
  @Tag("ci")
  void a_failure_of_the_statement_that_records_a_step_is_not_its_result(String state)
      throws InterruptedException {
    Durable durable =
        fixture.startRunning(
            (context, input) ->
                context.transact(
                    "book",
                    String.class,
                    c ->
                        DurableFixture.text(
                            c, "INSERT INTO booked VALUES ('done') RETURNING what")));
    fixture.execute(
        "CREATE TABLE booked (what TEXT)",
        "CREATE SEQUENCE tries",
        "CREATE FUNCTION fail() RETURNS TRIGGER LANGUAGE plpgsql AS $$ BEGIN IF nextval('tries') ="
            + " 1 THEN RAISE SQLSTATE '"
            + state
            + "'; END IF; RETURN NULL; END $$",
        "CREATE TRIGGER fail AFTER INSERT ON durable_step EXECUTE FUNCTION fail()");

    assertThat(durable.<String>run("e", "p", "", LONG).get(TIMEOUT)).isEqualTo("done");
    assertThat(fixture.text("SELECT COUNT(*) FROM booked")).isEqualTo("1");
    assertThat(fixture.problems).singleElement().asString().contains(state);
  }
}

package dev.lockstep.durable.jdbc;

import static dev.lockstep.durable.jdbc.DurableFixture.LONG;
import static dev.lockstep.durable.jdbc.DurableFixture.TIMEOUT;
import static dev.lockstep.durable.jdbc.DurableFixture.assertFails;
import static dev.lockstep.durable.jdbc.DurableFixture.execute;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringReader;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/** Tests transactional steps that use the driver's own connection, or send scripts. */
@OnEachDatabase.On(Database.POSTGRESQL)
class UnwrappedConnectionTest extends OnEachDatabase {

  private final CountedStep step = new CountedStep();

  private Handle<String> start(String firstAttempt) {
    return step.start(
        fixture,
        connection -> {
          execute(
              connection.getMetaData().getConnection(),
              step.attempts.get() == 1 ? firstAttempt : "SELECT 1");
          return "done";
        });
  }

  @ParameterizedTest
  @CsvSource({
    "COMMIT, transaction ended during the action",
    "END, transaction ended during the action",
    "COMMIT AND CHAIN, transaction ended during the action",
    "ROLLBACK AND CHAIN, transaction ended during the action",
    "PREPARE TRANSACTION $$p$$, cannot PREPARE",
    "DO $$ BEGIN COMMIT; END $$, invalid transaction termination"
  })
  void ending_the_transaction_fails_the_step(String sql, String message) {
    fixture.execute("CREATE TABLE seen (id INT)");
    step.assertFailsOnce(start("INSERT INTO seen VALUES (1); " + sql), message);
    assertThat(fixture.text("SELECT COUNT(*) FROM seen")).isEqualTo("0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CLOSE ALL",
        "RESET ALL; DISCARD TEMP; SET CONSTRAINTS ALL IMMEDIATE",
        "SAVEPOINT a; ROLLBACK WORK TO a",
        "SELECT '; ROLLBACK', E'\\'; ROLLBACK', $a$ $$; ROLLBACK $a$ AS \"; ABORT\"",
        "SELECT 1 /* /* */ ; ROLLBACK */ -- ; COMMIT",
        "DECLARE lockstep_action CURSOR FOR SELECT 1",
        "DO $größe$ BEGIN EXECUTE 'SELECT 1'; END $größe$"
      })
  void the_guard_neither_hinders_a_statement_nor_ends_with_it(String sql)
      throws InterruptedException {
    fixture.execute("CREATE TABLE seen (id INT)");
    Durable durable =
        fixture.startRunning(
            (context, end) ->
                context.transact(
                    "book",
                    String.class,
                    connection -> {
                      execute(connection, "INSERT INTO seen VALUES (1)", sql, end);
                      return "done";
                    }));

    assertThat(durable.<String>run("e", "p", "SELECT 1", LONG).get(TIMEOUT)).isEqualTo("done");
    assertFails(durable.run("f", "p", "COMMIT", LONG)).withMessageContaining("Do not send COMMIT");
    assertThat(fixture.text("SELECT COUNT(*) FROM seen")).isEqualTo("1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_copy_that_would_freeze_its_rows_fails_the_step(boolean usesMetadata) {
    fixture.execute("CREATE TABLE seen (id INT)", "INSERT INTO seen VALUES (1)");
    // A repeated action would find this stream empty.
    StringReader rows = new StringReader("7\n");
    InTransaction<String> action =
        connection -> {
          Connection wrapper = usesMetadata ? connection.getMetaData().getConnection() : connection;
          var copier = wrapper.unwrap(PGConnection.class).getCopyAPI();
          execute(connection, "TRUNCATE seen");
          return "" + copier.copyIn("COPY seen FROM STDIN (FREEZE)", rows);
        };

    step.assertFailsOnce(step.start(fixture, action), "Remove FREEZE");

    assertThat(fixture.text("SELECT SUM(id) FROM seen")).isEqualTo("1");
  }

  @ParameterizedTest
  @CsvSource({"false, 0", "true, 1"})
  void a_conflict_after_a_rollback_does_not_repeat_the_step(boolean usesDriver, String rows) {
    fixture.execute("CREATE TABLE seen (id INT)");
    InTransaction<String> action =
        connection -> {
          try {
            execute(
                usesDriver ? connection.unwrap(Connection.class) : connection,
                "ROLLBACK; INSERT INTO seen VALUES (1)");
          } catch (SQLException refused) {
            assertThat(usesDriver).isFalse();
          }
          throw new SQLException("a conflict", "40001");
        };

    step.assertFailsOnce(step.start(fixture, action), "transaction ended during the action");

    assertThat(fixture.text("SELECT COUNT(*) FROM seen")).isEqualTo(rows);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ROLLBACK",
        "abort",
        "VALUES ($€$it's$€$); ROLLBACK",
        "SELECT E'a'\n'b\\''; ROLLBACK",
        "CLOSE ALL; COMMIT",
        "SELECT '\\'; ROLLBACK WORK",
        "SELECT E'\\''; /* a /* nested */ comment's end */ ROLLBACK",
        "SELECT 1 AS a$b$; -- to the end\nROLLBACK AND NO CHAIN /* to */"
      })
  @Tag("ci")
  void a_script_that_would_end_the_transaction_is_refused_before_it_runs(String sql) {
    fixture.execute("CREATE TABLE seen (id INT)");
    InTransaction<String> action =
        connection -> {
          execute(connection, sql + "; INSERT INTO seen VALUES (1)");
          return "done";
        };

    step.assertFailsOnce(step.start(fixture, action), "Do not send COMMIT or ROLLBACK");

    assertThat(fixture.text("SELECT COUNT(*) FROM seen")).isEqualTo("0");
  }

  @ParameterizedTest
  @CsvSource({
    "COMMIT, Do not send COMMIT",
    "PREPARE TRANSACTION $$p$$, cannot PREPARE",
    "driver, Do not send COMMIT"
  })
  void a_commit_after_a_copy_fails_the_step(String how, String message) {
    fixture.execute("CREATE TABLE seen (id INT)");
    InTransaction<String> action =
        connection -> {
          Savepoint before = connection.setSavepoint();
          PGConnection driver = connection.unwrap(PGConnection.class);
          connection.rollback(before);
          driver.getCopyAPI().copyIn("COPY seen FROM STDIN", new StringReader("7\n"));
          if (how.equals("driver")) {
            ((Connection) driver).commit();
          } else {
            execute(connection, how);
          }
          return "done";
        };

    step.assertFailsOnce(step.start(fixture, action), message);
    assertThat(fixture.text("SELECT COUNT(*) FROM seen")).isEqualTo("0");
  }

  @Test
  void a_rollback_through_a_result_set_fails_the_step() {
    InTransaction<String> action =
        connection -> {
          try (var select = connection.prepareStatement("SELECT 1");
              var rows = select.executeQuery()) {
            rows.getStatement().getConnection().rollback();
          }
          return "done";
        };
    step.assertFailsOnce(step.start(fixture, action), "transaction ended during the action");
  }

  @Test
  void a_rollback_in_a_script_fails_the_step() {
    InTransaction<String> action =
        connection -> {
          execute(connection, "BEGIN; SELECT 1; ROLLBACK");
          return "done";
        };
    step.assertFailsOnce(step.start(fixture, action), "transaction ended during the action");
  }

  @Test
  void a_conflict_after_a_commit_does_not_repeat_the_step() {
    step.assertFailsOnce(
        start("COMMIT; DO $$ BEGIN RAISE serialization_failure; END $$"),
        "transaction ended during the action");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void an_unfinished_copy_fails_the_step(boolean actionThrows) {
    fixture.execute("CREATE TABLE seen (id INT)");
    InTransaction<String> action =
        connection -> {
          var copy =
              connection.unwrap(PGConnection.class).getCopyAPI().copyIn("COPY seen FROM STDIN");
          copy.writeToCopy(new byte[] {'1', '\n'}, 0, 2);
          if (actionThrows) {
            throw new IllegalArgumentException("a bad row");
          }
          return "done";
        };
    step.assertFailsOnce(step.start(fixture, action), actionThrows ? "a bad row" : "Call endCopy");
    assertThat(fixture.text("SELECT COUNT(*) FROM seen")).isEqualTo("0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SET LOCAL ROLE pg_monitor", "SET TRANSACTION READ ONLY"})
  void a_setting_that_prevents_the_recording_fails_the_step(String sql) {
    step.assertFailsOnce(start(sql), "unable to record the step");
  }

  @Test
  void a_conflict_alone_repeats_the_step() throws InterruptedException {
    assertThat(start("DO $$ BEGIN RAISE serialization_failure; END $$").get(TIMEOUT))
        .isEqualTo("done");
  }
}

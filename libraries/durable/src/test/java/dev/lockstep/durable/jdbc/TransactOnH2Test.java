package dev.lockstep.durable.jdbc;

import static dev.lockstep.durable.jdbc.DurableFixture.TIMEOUT;
import static dev.lockstep.durable.jdbc.DurableFixture.execute;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests transactional steps with statements for which H2 commits. */
@OnEachDatabase.On(Database.H2)
class TransactOnH2Test extends OnEachDatabase {

  private final CountedStep step = new CountedStep();

  /** Starts an action that sends each line of {@code sql} separately. */
  private Handle<String> start(String sql) {
    fixture.execute("CREATE TABLE seen (id INT)");
    return step.start(
        fixture,
        connection -> {
          execute(connection, sql.split("\n", -1));
          return "booked";
        });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM FINAL TABLE (INSERT INTO seen VALUES (1))\nCREATE TABLE more (id INT)",
        "INSERT INTO seen VALUES (1); CREATE TABLE more (id INT)",
        "INSERT INTO seen VALUES (1)\nSET REFERENTIAL_INTEGRITY TRUE",
        "INSERT INTO seen VALUES (1)\nRUNSCRIPT FROM 'missing.sql'"
      })
  void a_statement_that_would_commit_a_change_is_refused(String sql) {
    step.assertFailsOnce(start(sql), "H2 commits for a statement");
    assertThat(fixture.text("SELECT COUNT(*) FROM seen")).isEqualTo("0");
  }

  @Test
  void a_prepared_script_with_a_definition_and_a_change_is_refused() {
    fixture.execute("CREATE TABLE seen (id INT)");
    InTransaction<String> action =
        connection -> {
          try (var script =
              connection.prepareStatement(
                  "CREATE TABLE more (id INT); INSERT INTO seen VALUES (1)")) {
            return "" + script.execute();
          }
        };

    step.assertFailsOnce(step.start(fixture, action), "send it alone");
    assertThat(fixture.text("SELECT COUNT(*) FROM seen")).isEqualTo("0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SET REFERENTIAL_INTEGRITY TRUE\nINSERT INTO seen VALUES (1)",
        "DECLARE LOCAL TEMPORARY TABLE more (id INT)\nINSERT INTO seen VALUES (1)",
        "INSERT INTO seen VALUES (1)\nSET @a = 1\nSET QUERY_TIMEOUT 0",
        "INSERT INTO seen VALUES (1)\nCREATE TEMP TABLE more (id INT) ON COMMIT DROP TRANSACTIONAL"
      })
  void a_statement_that_commits_no_change_is_allowed(String sql) throws InterruptedException {
    assertThat(start(sql).get(TIMEOUT)).isEqualTo("booked");
    assertThat(fixture.text("SELECT COUNT(*) FROM seen")).isEqualTo("1");
  }
}

package dev.lockstep.durable.jdbc;

import static dev.lockstep.durable.jdbc.DurableFixture.LONG;
import static dev.lockstep.durable.jdbc.DurableFixture.TIMEOUT;
import static dev.lockstep.durable.jdbc.ReleasedH2Files.CENTURY;
import static dev.lockstep.durable.jdbc.ReleasedH2Files.PRICE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.lockstep.durable.TaskState;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests copies between H2 and each database. */
class DurableDatabasesTest extends OnEachDatabase {

  @AutoClose final DurableFixture source = new DurableFixture(Database.H2);

  @ParameterizedTest
  @ValueSource(strings = {"e393bd7", "aabc5dfd", "9e96f2d3", "71b5edbc"})
  @Tag("ci")
  void executions_from_the_file_of_a_release_continue(String release, @TempDir Path folder)
      throws Exception {
    try (InputStream file =
        new GZIPInputStream(getClass().getResourceAsStream("released/" + release + ".mv.db.gz"))) {
      Files.copy(file, folder.resolve("old.mv.db"));
    }
    DataSource old = source.hikari("jdbc:h2:" + folder.resolve("old"), config -> {});

    assertThat(DurableDatabases.copy(old, fixture.pool)).isEqualTo(3);

    DurableFixture.ManualClock clock = fixture.new ManualClock();
    clock.move(CENTURY);
    Durable durable = fixture.start(ReleasedH2Files.program(clock.of(fixture.builder()), "now"));
    assertThat(durable.<String>handle("ended").get(TIMEOUT)).isEqualTo(PRICE + "then, thanks then");
    durable.resolve("waits", "ship", "parcel");
    assertThat(durable.<String>handle("waits").get(TIMEOUT))
        .isEqualTo(PRICE + "then, parcel, thanks now");
    assertThat(durable.status("sleeps").taskState()).isEqualTo(TaskState.SUSPENDED);
    clock.move(CENTURY);
    assertThat(durable.<String>handle("sleeps").get(TIMEOUT)).isEqualTo(PRICE + "then, thanks now");
    assertThat(fixture.problems).isEmpty();
  }

  @Test
  @Tag("ci")
  void a_copy_there_and_back_keeps_every_row() throws Exception {
    source.executeScript("version-4.sql");
    source.execute("INSERT INTO durable_schedule VALUES ('p', 1, TRUE), ('p', 2, FALSE)");
    DurableProgram<String, String> manySteps =
        (context, input) -> {
          for (int i = 0; i < Integer.parseInt(input); i++) {
            context.run("step " + i, Map.class, () -> Map.of("text", "é".repeat(40_000)));
          }
          return input;
        };
    try (Durable durable = source.running(manySteps).recording().start()) {
      for (int i = 0; i < 20; i++) {
        durable.run((i % 2 == 0 ? "e" : "É ") + i, "p", i == 0 ? "17" : "0", LONG).get(TIMEOUT);
      }
    }

    try (DurableFixture back = new DurableFixture(Database.H2)) {
      DurableDatabases.copy(source.pool, fixture.pool);
      DurableDatabases.copy(fixture.pool, back.pool);

      for (String table :
          List.of(
              "execution ORDER BY id",
              "step ORDER BY execution, step",
              "early ORDER BY execution, name",
              "event ORDER BY execution, seq",
              "schedule ORDER BY program, start_at")) {
        assertThat(rows(back, table)).as(table).isNotEmpty().isEqualTo(rows(source, table));
      }
    }
  }

  @Test
  void a_failed_copy_leaves_nothing_and_can_be_repeated() throws Exception {
    source.executeScript("version-4.sql");
    fixture.builder().start().close();
    fixture.execute("CREATE UNIQUE INDEX obstacle ON durable_step (step)");

    assertThatExceptionOfType(DatabaseException.class).isThrownBy(this::copy);

    assertThat(rows(fixture, "execution")).isEmpty();
    fixture.execute("DROP INDEX obstacle");
    assertThat(copy()).isEqualTo(rows(source, "execution").size());
  }

  @Test
  void a_source_without_tables_and_a_target_with_executions_are_refused() throws Exception {
    assertThatExceptionOfType(SchemaException.class)
        .isThrownBy(this::copy)
        .withMessageContaining("the source has no tables");
    source.executeScript("version-4.sql");
    copy();

    assertThatIllegalStateException().isThrownBy(this::copy).withMessageContaining("already has");
    assertThatIllegalStateException()
        .isThrownBy(() -> DurableDatabases.copy(fixture.pool, fixture.pool));
  }

  @Test
  void a_source_that_is_in_use_is_refused() throws Exception {
    source.executeScript("version-4.sql");
    DataSource changing =
        JdbcProxies.source(
            () -> {
              source.execute("UPDATE durable_execution SET revisions = revisions + 1");
              return source.pool.getConnection();
            });

    assertThatIllegalStateException()
        .isThrownBy(() -> DurableDatabases.copy(changing, fixture.pool))
        .withMessageContaining("changed during the copy");
    source.execute(
        "UPDATE durable_execution SET task_state = 'ACQUIRED', lease_until = deadline"
            + " WHERE id = 'waits'");
    assertThatIllegalStateException().isThrownBy(this::copy).withMessageContaining("\"waits\"");
    assertThat(rows(fixture, "execution")).isEmpty();
  }

  private long copy() {
    return DurableDatabases.copy(source.pool, fixture.pool);
  }

  private static List<Map<String, String>> rows(DurableFixture of, String table)
      throws SQLException {
    List<Map<String, String>> all = new ArrayList<>();
    try (Connection connection = of.pool.getConnection();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT * FROM durable_" + table)) {
      while (rows.next()) {
        Map<String, String> row = new TreeMap<>();
        for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
          row.put(rows.getMetaData().getColumnName(i).toLowerCase(Locale.ROOT), rows.getString(i));
        }
        row.remove("seq");
        all.add(row);
      }
    }
    return all;
  }
}

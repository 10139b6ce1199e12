package dev.lockstep.durable.jdbc;

import static dev.lockstep.durable.jdbc.DurableFixture.LONG;
import static dev.lockstep.durable.jdbc.DurableFixture.TIMEOUT;
import static dev.lockstep.durable.jdbc.DurableFixture.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a migration can rebuild a table on {@code Durable.sqlite} without losing rows. */
@SuppressWarnings("NullAway.Init")
class TableDropsTest {

  private static final String TABLES =
      """
      CREATE TABLE account (id INTEGER PRIMARY KEY, boss REFERENCES account ON DELETE RESTRICT);
      INSERT INTO account VALUES (1, NULL), (2, 1);
      CREATE TABLE booking (
        a REFERENCES account ON DELETE CASCADE NOT NULL, -- It references 'account'.
        b INT CONSTRAINT one references"account"(id) on delete set null deferrable initially deferred,
        "references" DEFAULT 'REFERENCES account; DROP TABLE account',
        c, éreferences,
        CONSTRAINT two FOREIGN /* ( */ KEY (c) REFERENCES [account] (id)
          ON UPDATE NO ACTION MATCH SIMPLE NOT DEFERRABLE INITIALLY IMMEDIATE);
      INSERT INTO booking (a, b, c) VALUES (1, 2, 2)
      """;
  private static final List<String> REBUILD =
      List.of(
          "CREATE TABLE copy (id INTEGER PRIMARY KEY, name DEFAULT ';')",
          "INSERT INTO copy (id) SELECT id FROM account",
          "/* The old one; */ drop table if exists main . \"Account\" -- goes.\n",
          "ALTER TABLE copy RENAME TO account");
  private static final String DEFINITION = "SELECT sql FROM sqlite_master WHERE name = 'booking'";
  private static final String BOOKINGS = "SELECT COUNT(*) FROM booking WHERE a + b + c = 5";

  @TempDir Path folder;
  private DataSource source;
  private Connection connection;
  private Statement sql;
  private String definition;

  @BeforeEach
  void open() throws SQLException {
    source = Durable.sqlite(folder.resolve("shop.db"));
    connection = source.getConnection();
    sql = connection.createStatement();
    sql.executeUpdate("PRAGMA synchronous = OFF; " + TABLES);
    definition = text(connection, DEFINITION);
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
  }

  private static String rebuild(Connection connection, String way) throws SQLException {
    int changes = send(connection, REBUILD, way);
    if (way.equals("script")) {
      assertThat(changes).isEqualTo(2);
    }
    return way;
  }

  /** Runs statements in one of JDBC's ways. For a script, returns the number of changed rows. */
  static int send(Connection connection, List<String> statements, String way) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      switch (way) {
        case "script" -> {
          return statement.executeUpdate(String.join(";", statements));
        }
        case "batch" -> {
          for (String each : statements) {
            statement.addBatch(each);
          }
          assertThat(statement.executeBatch()).hasSameSizeAs(statements);
        }
        case "prepared" -> {
          for (String each : statements) {
            try (PreparedStatement prepared = connection.prepareStatement(each)) {
              prepared.executeUpdate();
            }
          }
        }
        default -> {
          for (String each : statements) {
            statement.execute(each);
          }
        }
      }
    }
    return 0;
  }

  private void assertBookingIsIntact() throws SQLException {
    assertThat(text(connection, BOOKINGS)).isEqualTo("1");
    assertThat(text(connection, DEFINITION)).isEqualTo(definition);
    assertThat(text(connection, "PRAGMA integrity_check")).isEqualTo("ok");
    assertThat(text(connection, "PRAGMA writable_schema")).isEqualTo("0");
    assertThatThrownBy(() -> sql.execute("INSERT INTO booking (a) VALUES (3)"))
        .hasMessageContaining("FOREIGN KEY");
  }

  @ParameterizedTest
  @ValueSource(strings = {"statement", "script", "prepared", "batch"})
  void a_table_is_rebuilt_with_and_without_a_transaction(String way) throws SQLException {
    rebuild(connection, way);
    assertBookingIsIntact();

    connection.setAutoCommit(false);
    rebuild(connection, way);
    connection.commit();
    assertBookingIsIntact();
    assertThat(text(connection, "SELECT name FROM account")).isEqualTo(";");
  }

  @Test
  void an_action_rebuilds_a_table() throws Exception {
    try (DurableFixture fixture = new DurableFixture(Database.SQLITE)) {
      Durable durable =
          fixture.start(
              fixture.running(
                  source,
                  (context, way) -> context.transact("t", String.class, own -> rebuild(own, way))));

      for (String way : List.of("statement", "script", "prepared", "batch")) {
        assertThat(durable.run(way, "p", way, LONG).get(TIMEOUT)).isEqualTo(way);
        assertBookingIsIntact();
      }
    }
  }

  @Test
  void a_rollback_restores_the_table() throws SQLException {
    connection.setAutoCommit(false);
    rebuild(connection, "script");
    connection.rollback();

    assertBookingIsIntact();
    assertThat(text(connection, "SELECT MAX(boss) FROM account")).isEqualTo("1");
  }

  @Test
  void the_other_statements_of_a_script_obey_the_keys() throws SQLException {
    sql.executeUpdate("CREATE TABLE unused (a); DROP TABLE unused; DELETE FROM account WHERE 0");
    assertThatThrownBy(
            () ->
                sql.executeUpdate("DROP TABLE IF EXISTS unused; DELETE FROM account WHERE id = 2"))
        .hasMessageContaining("FOREIGN KEY");
    sql.executeUpdate("SELECT '; DROP TABLE account;' -- ; DROP TABLE account;");

    assertBookingIsIntact();
  }

  @Test
  void a_drop_does_not_forget_a_deferred_violation() throws SQLException {
    connection.setAutoCommit(false);
    sql.execute("INSERT INTO booking (a, b) VALUES (1, 3)");
    rebuild(connection, "statement");

    assertThatThrownBy(connection::commit).hasMessageContaining("FOREIGN KEY");
  }

  @Test
  void a_failed_drop_changes_nothing() throws SQLException {
    sql.execute("CREATE VIEW accounts AS SELECT * FROM account");
    sql.addBatch("UPDATE account SET boss = NULL");
    sql.addBatch("DROP TABLE accounts");

    assertThatExceptionOfType(BatchUpdateException.class)
        .isThrownBy(sql::executeBatch)
        .withMessageContainingAll("batch entry 1", "use DROP VIEW")
        .satisfies(e -> assertThat(e.getUpdateCounts()).startsWith(2));
    assertThatThrownBy(() -> sql.execute("DROP TABLE missing")).hasMessageContaining("no such");
    assertBookingIsIntact();
    // No transaction is left open.
    assertThat(sql.executeUpdate("BEGIN; COMMIT")).isZero();
  }

  @Test
  void a_drop_beside_an_open_query_changes_nothing() throws SQLException {
    try (Statement reader = connection.createStatement()) {
      ResultSet rows = reader.executeQuery("SELECT * FROM account");
      assertThat(rows.next()).isTrue();

      assertThatThrownBy(() -> sql.execute("DROP TABLE account")).hasMessageContaining("locked");
      assertThat(rows.next()).isTrue();
    }
    assertBookingIsIntact();
  }

  @Test
  void both_parents_of_a_table_are_dropped_and_its_orphans_are_found() throws SQLException {
    sql.executeUpdate(
        """
        CREATE TABLE dbstat (id INTEGER PRIMARY KEY); INSERT INTO dbstat VALUES (1);
        CREATE TABLE link (a REFERENCES dbstat ON DELETE CASCADE, b REFERENCES account ON DELETE CASCADE);
        INSERT INTO link VALUES (1, 1); DROP TABLE dbstat
        """);
    assertThat(text(connection, "PRAGMA foreign_key_check")).isEqualTo("link");
    try (PreparedStatement drop = connection.prepareStatement("DROP TABLE account")) {
      drop.execute();
    }

    assertThat(text(connection, "SELECT COUNT(*) FROM link")).isEqualTo("1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16le", "UTF-16be"})
  void definitions_keep_their_bytes(String encoding) throws SQLException {
    try (Connection other = Durable.sqlite(folder.resolve("other.db")).getConnection();
        Statement script = other.createStatement()) {
      script.executeUpdate(
          """
          PRAGMA encoding = '%s'; CREATE TABLE p (id INTEGER PRIMARY KEY);
          CREATE TABLE c (é REFERENCES p DEFAULT '?'); PRAGMA writable_schema = ON;
          UPDATE sqlite_master SET sql = replace(sql, '?', CAST(x'E9E9' AS TEXT));
          PRAGMA writable_schema = RESET
          """
              .formatted(encoding));
      String bytes = "SELECT hex(sql) FROM sqlite_master WHERE name = 'c'";
      String before = text(other, bytes);
      script.execute("DROP TABLE p");

      assertThat(text(other, bytes)).contains("E9E9").isEqualTo(before);
    }
  }

  @Test
  @Tag("ci")
  void a_query_timeout_ends_the_wait_for_another_writer() throws SQLException {
    try (Connection writer = source.getConnection();
        Statement write = writer.createStatement()) {
      write.execute("BEGIN IMMEDIATE");
      sql.setQueryTimeout(1);

      assertThatExceptionOfType(SQLException.class)
          .isThrownBy(() -> sql.execute("DROP TABLE account"));
    }
    assertBookingIsIntact();
  }

  @Test
  void a_drop_that_is_run_as_a_query_takes_effect_as_in_the_driver() throws SQLException {
    assertThatThrownBy(() -> sql.executeQuery("DROP TABLE account"))
        .hasMessageContaining("does not return ResultSet");

    assertThatThrownBy(() -> text(connection, "SELECT 1 FROM account"))
        .hasMessageContaining("no such table");
    assertThat(text(connection, BOOKINGS)).isEqualTo("1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"temp", "other"})
  void a_table_outside_the_main_database_is_dropped_too(String schema) throws SQLException {
    sql.executeUpdate(
        """
        ATTACH ':memory:' AS other;
        CREATE TABLE %1$s.parent (id INTEGER PRIMARY KEY); INSERT INTO parent VALUES (1);
        CREATE TABLE %1$s.child (id REFERENCES parent ON DELETE CASCADE); INSERT INTO child VALUES (1);
        DROP TABLE parent
        """
            .formatted(schema));

    assertThat(text(connection, "SELECT COUNT(*) FROM child")).isEqualTo("1");
    assertThat(text(connection, "SELECT \"table\" FROM pragma_foreign_key_list('child')"))
        .isEqualTo("parent");
  }
}

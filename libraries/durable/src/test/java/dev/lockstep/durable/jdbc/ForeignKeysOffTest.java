package dev.lockstep.durable.jdbc;

import static dev.lockstep.durable.jdbc.DurableFixture.LONG;
import static dev.lockstep.durable.jdbc.DurableFixture.TIMEOUT;
import static dev.lockstep.durable.jdbc.DurableFixture.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that {@code Durable.sqlite} obeys {@code PRAGMA foreign_keys = OFF} in a transaction. */
@SuppressWarnings("NullAway.Init")
class ForeignKeysOffTest {

  private static final String TABLES =
      """
      PRAGMA synchronous = OFF;
      CREATE TABLE account (id INTEGER PRIMARY KEY); INSERT INTO account VALUES (1), (2);
      CREATE TABLE booking (a REFERENCES account ON DELETE CASCADE); INSERT INTO booking VALUES (1), (2)
      """;
  private static final String OFF = "PRAGMA foreign_keys = OFF";
  private static final String EMPTY = "DELETE FROM account";
  private static final String FILL = "INSERT INTO account (id) VALUES (1), (2)";
  private static final String ORPHAN = "INSERT INTO booking VALUES (3)";
  private static final List<String> REFILL = List.of(OFF, EMPTY, FILL);

  @TempDir Path folder;
  private DataSource source;
  private Connection connection;
  private Statement sql;

  @BeforeEach
  void open() throws SQLException {
    source = Durable.sqlite(folder.resolve("shop.db"));
    connection = source.getConnection();
    sql = connection.createStatement();
    sql.executeUpdate(TABLES);
    connection.setAutoCommit(false);
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
  }

  /** Uses another connection, which sees what is stored. */
  private void assertBookingsAndKeyAreStored() throws SQLException {
    try (Connection other = source.getConnection();
        Statement insert = other.createStatement()) {
      assertThat(text(other, "SELECT COUNT(*) FROM booking")).isEqualTo("2");
      assertThat(text(other, "SELECT \"table\" FROM pragma_foreign_key_list('booking')"))
          .isEqualTo("account");
      assertThatThrownBy(() -> insert.execute(ORPHAN)).hasMessageContaining("FOREIGN KEY");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"statement", "script", "prepared", "batch"})
  void a_parent_is_emptied_and_filled_after_other_changes(String way) throws SQLException {
    sql.execute("UPDATE booking SET a = a");
    TableDropsTest.send(connection, REFILL, way);
    connection.commit();

    assertBookingsAndKeyAreStored();
  }

  @ParameterizedTest
  @ValueSource(strings = {"pragma main.\"foreign_keys\"(0)", "/**/PRAGMA FOREIGN_KEYS='no';"})
  void the_pragma_has_several_forms(String pragma) throws SQLException {
    TableDropsTest.send(connection, List.of(pragma, EMPTY, FILL), "statement");
    connection.commit();

    assertBookingsAndKeyAreStored();
  }

  @Test
  void the_keys_stay_off_until_they_are_turned_on() throws SQLException {
    try (PreparedStatement empty = connection.prepareStatement(EMPTY)) {
      sql.executeUpdate(OFF + "; UPDATE booking SET a = a");
      connection.commit();
      try (Connection other = source.getConnection();
          Statement create = other.createStatement()) {
        create.execute("CREATE TABLE news (a)");
      }
      assertThat(empty.executeUpdate()).isEqualTo(2);
      sql.execute(FILL);
      connection.setAutoCommit(true);
      assertThat(empty.executeUpdate()).isEqualTo(2);
      sql.execute(FILL);
    }
    assertBookingsAndKeyAreStored();

    connection.setAutoCommit(false);
    sql.execute("PRAGMA foreign_keys = ON");
    assertThatThrownBy(() -> sql.execute(ORPHAN)).hasMessageContaining("FOREIGN KEY");
  }

  @Test
  void a_failed_rollback_does_not_make_the_connection_forget_the_hidden_keys() throws SQLException {
    sql.execute(OFF);
    try (Statement writer = connection.createStatement()) {
      assertThat(writer.executeQuery("UPDATE booking SET a = a RETURNING a").next()).isTrue();
      assertThatThrownBy(() -> sql.execute("ROLLBACK TO missing"))
          .hasMessageContaining("no such savepoint");
    }
    sql.executeUpdate("ALTER TABLE booking ADD name; PRAGMA foreign_keys = ON");

    assertThat(text(connection, "SELECT sql FROM sqlite_master WHERE name = 'booking'"))
        .endsWith("CASCADE, name)");
    assertThatThrownBy(() -> sql.execute("INSERT INTO booking (a) VALUES (3)"))
        .hasMessageContaining("FOREIGN KEY");
  }

  @Test
  void a_key_may_follow_a_byte_order_mark() throws SQLException {
    sql.executeUpdate(
        "CREATE TABLE card (a \uFEFFREFERENCES account ON DELETE CASCADE); INSERT INTO card VALUES"
            + " (1)");
    TableDropsTest.send(connection, REFILL, "script");

    assertThat(text(connection, "SELECT COUNT(*) FROM card")).isEqualTo("1");
  }

  @Test
  void the_keys_are_checked_and_turned_on_in_the_same_transaction() throws SQLException {
    sql.executeUpdate(OFF + ";" + EMPTY);

    assertThat(text(connection, "SELECT COUNT(*) FROM pragma_foreign_key_check")).isEqualTo("2");
    sql.execute(FILL);
    assertThat(text(connection, "PRAGMA foreign_key_list(booking)")).isEqualTo("0");
    sql.executeUpdate("UPDATE booking SET a = a; PRAGMA foreign_keys = ON");
    assertThatThrownBy(() -> sql.execute(ORPHAN)).hasMessageContaining("FOREIGN KEY");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SAVEPOINT s; UPDATE booking SET a = a; ROLLBACK TO s",
        "ROLLBACK; BEGIN",
        "EXPLAIN PRAGMA writable_schema = RESET",
        "ALTER TABLE account ADD COLUMN name",
        "CREATE TRIGGER t AFTER DELETE ON account BEGIN SELECT CASE 1 WHEN 1 THEN ';' END; END",
        "CREATE TABLE unused (a REFERENCES account); DROP TABLE unused"
      })
  void the_keys_stay_off_when_sqlite_loads_the_schema_again(String script) throws SQLException {
    sql.executeUpdate(String.join(";", OFF, EMPTY, FILL, script, EMPTY, FILL));
    connection.commit();

    assertBookingsAndKeyAreStored();
  }

  @Test
  void the_keys_stay_off_after_a_rollback() throws SQLException {
    sql.executeUpdate(OFF + ";" + ORPHAN);
    assertThatThrownBy(() -> sql.execute("INSERT OR ROLLBACK INTO account VALUES (1)"))
        .hasMessageContaining("UNIQUE");
    sql.executeUpdate("BEGIN;" + EMPTY + ";" + FILL);
    Savepoint savepoint = connection.setSavepoint();
    connection.rollback(savepoint);
    sql.executeUpdate(EMPTY + ";" + FILL);
    connection.commit();

    assertBookingsAndKeyAreStored();
  }

  @ParameterizedTest
  @ValueSource(strings = {"fts4", "fts5"})
  void a_full_text_index_stays_whole(String module) throws SQLException {
    sql.executeUpdate(
        """
        CREATE VIRTUAL TABLE notes USING %s(a); PRAGMA foreign_keys = OFF; INSERT INTO notes VALUES ('one');
        PRAGMA foreign_keys = ON; INSERT INTO notes VALUES ('one two')
        """
            .formatted(module));
    connection.commit();

    assertThat(text(connection, "SELECT COUNT(*) FROM notes WHERE a MATCH 'one'")).isEqualTo("2");
    assertThat(text(connection, "PRAGMA integrity_check")).isEqualTo("ok");
  }

  @Test
  void a_statement_that_deletes_the_orphans_deletes_no_other_rows() throws SQLException {
    String deleteOrphans =
        "WITH o AS (SELECT rowid FROM \"pragma_foreign_key_check\"('%s')) DELETE FROM %1$s WHERE"
            + " rowid IN o";
    sql.executeUpdate(
        """
        PRAGMA foreign_keys = OFF; CREATE TABLE card (id INTEGER PRIMARY KEY, a REFERENCES account);
        CREATE TABLE payment (c REFERENCES card ON DELETE CASCADE);
        INSERT INTO card VALUES (1, 3); INSERT INTO payment VALUES (1)
        """);

    assertThat(sql.executeUpdate(deleteOrphans.formatted("card"))).isEqualTo(1);
    assertThat(sql.executeUpdate(deleteOrphans.formatted("payment"))).isEqualTo(1);
    sql.execute(ORPHAN);
    connection.commit();
  }

  @Test
  void an_open_query_survives_the_first_change() throws SQLException {
    sql.execute(OFF);
    int count = 0;
    try (Statement reader = connection.createStatement();
        ResultSet rows =
            reader.executeQuery(
                "SELECT (SELECT COUNT(*) FROM booking WHERE a = column1) FROM (VALUES (1), (2))")) {
      while (rows.next()) {
        count += rows.getInt(1);
        sql.executeUpdate(EMPTY + ";" + FILL);
      }
    }

    assertThat(count).isEqualTo(2);
  }

  @Test
  void a_legacy_rename_leaves_the_keys_of_other_tables_alone() throws SQLException {
    sql.executeUpdate(
        """
        PRAGMA legacy_alter_table = ON; ALTER TABLE account RENAME TO old;
        CREATE TABLE account (id INTEGER PRIMARY KEY, name); INSERT INTO account SELECT id, '' FROM old;
        DROP TABLE old; ALTER TABLE booking RENAME TO other; ALTER TABLE other RENAME TO booking
        """);
    connection.commit();

    assertBookingsAndKeyAreStored();
  }

  @Test
  void a_pragma_in_the_batch_of_an_action_takes_effect_in_its_turn() throws Exception {
    List<String> batch =
        List.of("ALTER TABLE account RENAME TO client", "PRAGMA legacy_alter_table = ON");
    connection.setAutoCommit(true);
    try (DurableFixture fixture = new DurableFixture(Database.SQLITE)) {
      fixture
          .start(
              fixture.running(
                  source,
                  (context, way) ->
                      context.transact(
                          "t", String.class, own -> TableDropsTest.send(own, batch, way) + "")))
          .run("e", "p", "batch", LONG)
          .get(TIMEOUT);
    }

    assertThat(text(connection, "SELECT \"table\" FROM pragma_foreign_key_list('booking')"))
        .isEqualTo("client");
  }

  @Test
  void an_action_turns_the_keys_off_only_for_itself() throws Exception {
    connection.setAutoCommit(true);
    try (DurableFixture fixture = new DurableFixture(Database.SQLITE)) {
      Durable durable =
          fixture.start(
              fixture.running(
                  source,
                  (context, script) ->
                      context.transact(
                          "t",
                          String.class,
                          own -> TableDropsTest.send(own, List.of(script), "script") + " rows")));

      for (int i = 0; i < 3; i++) {
        String id = "run " + i;
        assertThat(durable.run(id, "p", String.join(";", REFILL), LONG).get(TIMEOUT))
            .isEqualTo("4 rows");
        assertThatThrownBy(() -> durable.run(id + "a", "p", OFF + ";nonsense", LONG).get(TIMEOUT))
            .hasMessageContaining("syntax");
        String rollsBack = OFF + "; ROLLBACK; UPDATE booking SET a = a;" + OFF;
        assertThatThrownBy(() -> durable.run(id + "c", "p", rollsBack, LONG).get(TIMEOUT))
            .hasMessageContaining("transaction ended");
        assertThatThrownBy(() -> durable.run(id + "b", "p", ORPHAN, LONG).get(TIMEOUT))
            .hasMessageContaining("FOREIGN KEY");
      }
    }
    assertBookingsAndKeyAreStored();
  }
}

package dev.lockstep.durable.jdbc;

import static dev.lockstep.durable.jdbc.DurableFixture.execute;
import static dev.lockstep.durable.jdbc.DurableFixture.text;
import static dev.lockstep.durable.jdbc.MessageTables.INBOX;
import static dev.lockstep.durable.jdbc.MessageTables.OUTBOX;
import static dev.lockstep.durable.jdbc.MessageTables.addEffect;
import static dev.lockstep.durable.jdbc.MessageTables.effects;
import static dev.lockstep.durable.jdbc.MessageTables.numbers;
import static dev.lockstep.durable.jdbc.MessageTables.order;
import static dev.lockstep.durable.jdbc.MessageTables.receive;
import static dev.lockstep.durable.jdbc.MessageTables.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.parts.InboxTable;
import dev.lockstep.parts.OutboxTable;
import dev.lockstep.waiting.Waiting;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

/** Tests the outbox and the inbox with HikariCP and Spring, at each isolation level. */
@Tag("ci")
@OnEachDatabase.On({Database.SQLITE, Database.POSTGRESQL, Database.H2})
class OutboxTransactionsTest extends OnEachDatabase {

  private static final String POOLS =
      """
      READ_UNCOMMITTED, true
      READ_UNCOMMITTED, false
      READ_COMMITTED, true
      READ_COMMITTED, false
      REPEATABLE_READ, true
      REPEATABLE_READ, false
      SERIALIZABLE, true
      SERIALIZABLE, false
      """;

  @BeforeEach
  void createTables() throws SQLException {
    MessageTables.create(fixture.url);
  }

  @ParameterizedTest
  @CsvSource(textBlock = POOLS)
  void only_spring_commits_the_changes_of_its_transaction(String level, boolean autoCommit)
      throws SQLException {
    DataSource pool = pool(level, autoCommit);
    var manager = new DataSourceTransactionManager(pool);
    for (boolean commits : List.of(false, true)) {
      var status = manager.getTransaction(null);
      try (Connection proxy = new TransactionAwareDataSourceProxy(pool).getConnection()) {
        int isolation = proxy.getTransactionIsolation();
        OUTBOX.insert(proxy, "1");
        for (Connection connection : List.of(proxy, DataSourceUtils.getConnection(pool))) {
          assertThatIllegalArgumentException()
              .isThrownBy(() -> receive(connection, 9))
              .withMessageContaining("applyInTransaction");
          assertThatIllegalArgumentException()
              .isThrownBy(() -> OUTBOX.relay(connection, (number, payload) -> {}));
        }
        assertThatThrownBy(
                () -> INBOX.applyInTransaction(proxy, "shop", 1, () -> execute(proxy, "nonsense")))
            .isInstanceOf(SQLException.class);
        assertThat(INBOX.applyInTransaction(proxy, "shop", 1, () -> addEffect(proxy, 1))).isTrue();
        assertThat(INBOX.applyInTransaction(proxy, "shop", 1, () -> addEffect(proxy, 1))).isFalse();
        assertThat(proxy.getTransactionIsolation()).isEqualTo(isolation);
      } finally {
        if (commits) {
          manager.commit(status);
        } else {
          manager.rollback(status);
        }
      }

      assertThat(effects(fixture.url))
          .hasSize(commits ? 1 : 0)
          .isEqualTo(numbers(fixture.url, "SELECT payload FROM outbox"))
          .isEqualTo(numbers(fixture.url, "SELECT number FROM inbox"));
    }
  }

  @ParameterizedTest
  @CsvSource(textBlock = POOLS)
  void uncommitted_changes_are_left_to_the_caller(String level, boolean autoCommit)
      throws SQLException {
    try (Connection connection = pool(level, autoCommit).getConnection()) {
      connection.setAutoCommit(false);
      assertThat(text(connection, "SELECT COUNT(*) FROM effect")).isEqualTo("0");
      assertThat(receive(connection, 1)).isTrue();

      addEffect(connection, 7);
      assertThatIllegalArgumentException().isThrownBy(() -> receive(connection, 2));
      connection.rollback();
      addEffect(connection, 8);
      assertThatIllegalArgumentException().isThrownBy(() -> receive(connection, 1));
      connection.commit();
    }

    assertThat(effects(fixture.url)).containsExactly(1L, 8L);
  }

  @ParameterizedTest
  @CsvSource(textBlock = POOLS)
  void spring_cannot_roll_back_a_confirmed_message(String level, boolean autoCommit)
      throws SQLException {
    DataSource pool = pool(level, autoCommit);
    var manager = new DataSourceTransactionManager(pool);
    var status = manager.getTransaction(null);
    assertThat(receive(DataSourceUtils.getConnection(pool), 1)).isTrue();
    manager.rollback(status);

    assertThat(effects(fixture.url)).containsExactly(1L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"READ_COMMITTED", "REPEATABLE_READ", "SERIALIZABLE"})
  void a_lock_is_not_a_change_and_hides_none(String level) throws SQLException {
    List<String> locks =
        switch (database) {
          case SQLITE -> List.of("DELETE FROM effect WHERE FALSE");
          case H2 -> List.of("SELECT * FROM effect FOR UPDATE");
          case POSTGRESQL ->
              List.of(
                  "SELECT * FROM effect FOR UPDATE",
                  "LOCK TABLE effect",
                  "SELECT pg_advisory_xact_lock(7, 1), txid_current()",
                  "SAVEPOINT s; DELETE FROM effect; ROLLBACK TO s");
        };
    List<String> changes =
        new ArrayList<>(List.of("DELETE FROM effect", "UPDATE effect SET n = n + 100"));
    if (database == Database.POSTGRESQL) {
      changes.addAll(
          List.of(
              "TRUNCATE effect",
              "DROP TABLE more",
              "DROP DOMAIN d",
              "COMMENT ON TABLE more IS NULL",
              "SAVEPOINT t; GRANT SELECT ON more TO PUBLIC; RELEASE t",
              "CREATE FUNCTION f() RETURNS INT AS 'SELECT 1' LANGUAGE SQL",
              "SELECT lo_create(0)"));
    }
    try (Connection connection = pool(level, false).getConnection()) {
      execute(connection, "CREATE TABLE more (id INT)", "INSERT INTO effect VALUES (0)");
      if (database == Database.POSTGRESQL) {
        execute(connection, "CREATE DOMAIN d AS INT", "COMMENT ON TABLE more IS 'more'");
      }
      connection.commit();
      long number = 0;
      for (String lock : locks) {
        for (String change : changes) {
          execute(connection, lock, change);
          assertThatIllegalArgumentException().as(change).isThrownBy(() -> receive(connection, 99));
          connection.rollback();
        }
        execute(connection, lock);
        assertThat(receive(connection, ++number)).as(lock).isTrue();
      }
    }
    assertThat(effects(fixture.url)).hasSize(locks.size() + 1).doesNotContain(99L, 100L);
  }

  @Test
  void a_sender_that_is_restored_twice_loses_and_doubles_nothing() throws SQLException {
    List<String> applied = new ArrayList<>();
    for (String life : List.of("original", "first restore", "second restore")) {
      try (Connection sender = DriverManager.getConnection(fixture.url);
          Connection receiver = transaction(fixture.url)) {
        // The backup has one pending message, and is restored without its sequence.
        execute(sender, "DROP TABLE outbox");
        MessageTables.createOutbox(sender);
        String override = database == Database.SQLITE ? "" : "OVERRIDING SYSTEM VALUE";
        execute(sender, "INSERT INTO outbox (number, payload) " + override + " VALUES (1, 'old')");
        sender.setAutoCommit(false);
        OUTBOX.insert(sender, life);
        sender.setAutoCommit(true);
        OutboxTable.Transport<SQLException> transport =
            (number, payload) -> INBOX.apply(receiver, "shop", number, () -> applied.add(payload));

        assertThat(OUTBOX.relay(sender, transport)).isTrue();
        assertThat(OUTBOX.relay(sender, transport)).isTrue();
        assertThat(OUTBOX.relay(sender, transport)).isFalse();
      }
    }
    assertThat(applied).containsExactly("old", "original", "first restore", "second restore");
  }

  @Test
  void numbers_follow_the_clock_in_a_table_that_accepts_only_some_payloads() throws SQLException {
    List<String> columns =
        switch (database) {
          case SQLITE -> List.of("INTEGER PRIMARY KEY AUTOINCREMENT");
          case H2 ->
              List.of(
                  "BIGINT AUTO_INCREMENT",
                  "BIGINT DEFAULT NEXT VALUE FOR shared",
                  "BIGINT DEFAULT NEXTVAL('shared')");
          case POSTGRESQL -> List.of("BIGSERIAL", "NUMERIC DEFAULT nextval('shared')");
        };
    boolean isPostgres = database == Database.POSTGRESQL;
    Properties settings = new Properties();
    if (isPostgres) {
      settings.setProperty("stringtype", "unspecified");
    }
    try (Connection sender = DriverManager.getConnection(fixture.url, settings)) {
      if (database != Database.SQLITE) {
        execute(sender, "CREATE SEQUENCE shared");
      }
      for (String column : columns) {
        execute(
            sender,
            "CREATE TABLE Strict_Box (number %s, payload %s, topic INT DEFAULT 1 NOT NULL)"
                .formatted(column, isPostgres ? "JSONB" : "VARCHAR CHECK (payload = '{}')"));
        OutboxTable outbox = new OutboxTable("strict_box");
        sender.setAutoCommit(false);
        outbox.insert(sender, "{}");
        sender.setAutoCommit(true);

        assertThat(numbers(fixture.url, "SELECT number FROM strict_box"))
            .as(column)
            .singleElement()
            .matches(number -> number > Integer.MAX_VALUE);
        execute(sender, "DROP TABLE strict_box");
      }
    }
  }

  @Test
  void numbers_do_not_go_back_with_the_clock() throws SQLException {
    // In H2, this number stays with the process, so it is no further ahead than necessary.
    long ahead =
        Duration.between(Instant.parse("2025-01-01T00:00:00Z"), Instant.now().plusSeconds(3600))
                .toMillis()
            * 1000;
    String insert = "INSERT INTO outbox (number, payload) %s VALUES (" + ahead + ", 'old')";
    switch (database) {
      case SQLITE -> fixture.execute(insert.formatted(""), "DELETE FROM outbox");
      case H2 -> fixture.execute(insert.formatted("OVERRIDING SYSTEM VALUE"));
      case POSTGRESQL -> fixture.execute("ALTER TABLE outbox ALTER number RESTART WITH " + ahead);
    }
    try (Connection sender = transaction(fixture.url)) {
      OUTBOX.insert(sender, "new");
      sender.commit();
    }
    assertThat(numbers(fixture.url, "SELECT number FROM outbox WHERE payload = 'new'"))
        .singleElement()
        .matches(number -> number > ahead);
  }

  @Test
  void concurrent_inserts_get_numbers_above_all_that_were_committed() throws Exception {
    DataSource pool = pool("SERIALIZABLE", false);
    AtomicLong committed = new AtomicLong();

    inThreeThreads(
        () -> {
          try (Connection sender = pool.getConnection();
              Connection reader = DriverManager.getConnection(fixture.url)) {
            for (int i = 0; i < 20; i++) {
              String payload = Thread.currentThread().threadId() + " " + i;
              long before = committed.get();
              OUTBOX.insert(sender, payload);
              sender.commit();
              String select = "SELECT number FROM outbox WHERE payload = '" + payload + "'";
              long number = Long.parseLong(text(reader, select));
              assertThat(number).isGreaterThan(before);
              committed.accumulateAndGet(number, Math::max);
            }
          }
          return true;
        });
  }

  @Test
  void a_message_may_be_applied_while_the_rows_of_an_insert_are_open() throws SQLException {
    String insert = "INSERT INTO effect VALUES (1)";
    String returning =
        database == Database.H2
            ? "SELECT n FROM FINAL TABLE (" + insert + ")"
            : insert + " RETURNING n";
    try (Connection receiver = pool("READ_COMMITTED", false).getConnection()) {
      try (var statement = receiver.createStatement();
          var rows = statement.executeQuery(returning)) {
        assertThat(rows.next()).isTrue();
        INBOX.applyInTransaction(receiver, "shop", 2, () -> addEffect(receiver, 2));
      }
      receiver.commit();
    }
    assertThat(effects(fixture.url)).containsExactly(1L, 2L);
  }

  @Test
  void a_relay_refuses_a_transaction_that_a_statement_began() throws SQLException {
    try (Connection connection = DriverManager.getConnection(fixture.url)) {
      execute(connection, "BEGIN", "INSERT INTO outbox (payload) VALUES ('uncommitted')");

      assertThatIllegalArgumentException()
          .isThrownBy(() -> OUTBOX.relay(connection, (number, payload) -> {}));
    }
  }

  /** If the pool hides the driver, a relay on PostgreSQL locks as it does behind PgBouncer. */
  @ParameterizedTest
  @CsvSource({
    "READ_COMMITTED, true",
    "REPEATABLE_READ, true",
    "SERIALIZABLE, true",
    "SERIALIZABLE, false"
  })
  void three_relays_send_each_message_once_and_in_order(String level, boolean unwraps)
      throws Exception {
    List<Long> all = LongStream.rangeClosed(1, 20).boxed().toList();
    try (Connection service = transaction(fixture.url)) {
      for (long n : all) {
        order(service, n);
      }
    }
    DataSource pool = pool(level, true);
    List<Long> sent = new CopyOnWriteArrayList<>();
    OutboxTable.Transport<InterruptedException> slow =
        (number, payload) -> {
          Waiting.injectDelay(Duration.ofMillis(2));
          sent.add(Long.valueOf(payload));
        };

    inThreeThreads(
        () -> {
          try (Connection relay =
              JdbcProxies.intercepting(
                  Connection.class,
                  pool.getConnection(),
                  (method, original) ->
                      method.equals("unwrap") && !unwraps ? null : original.call())) {
            int isolation = relay.getTransactionIsolation();
            while (OUTBOX.relay(relay, slow)) {
              assertThat(relay.getTransactionIsolation()).isEqualTo(isolation);
            }
            assertThat(sent).isEqualTo(all);
          }
          return true;
        });
  }

  @Test
  void the_transport_may_use_the_connection_and_other_writers_do_not_wait() throws SQLException {
    try (Connection service = transaction(fixture.url);
        Connection relay = DriverManager.getConnection(fixture.url)) {
      order(service, 1);
      OutboxTable.Transport<SQLException> failing =
          (number, payload) -> {
            addEffect(relay, 2);
            order(service, 3);
            execute(relay, "nonsense");
          };

      assertThatThrownBy(() -> OUTBOX.relay(relay, failing)).isInstanceOf(SQLException.class);

      assertThat(effects(fixture.url)).containsExactly(1L, 2L, 3L);
      assertThat(OUTBOX.relay(relay, (number, payload) -> assertThat(payload).isEqualTo("1")))
          .isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"READ_COMMITTED", "REPEATABLE_READ", "SERIALIZABLE"})
  void concurrent_duplicates_and_conflicts_take_effect_once(String level) throws Exception {
    fixture.execute("INSERT INTO effect VALUES (0)");
    DataSource pool = pool(level, false);
    AtomicInteger deliveries = new AtomicInteger();

    inThreeThreads(
        () -> {
          for (int i = 0; i < 20; i++) {
            try (Connection receiver = pool.getConnection()) {
              INBOX.apply(
                  receiver,
                  "shop",
                  deliveries.getAndIncrement() / 2,
                  () -> execute(receiver, "UPDATE effect SET n = n + 1"));
            }
          }
          return true;
        });

    assertThat(effects(fixture.url)).containsExactly(30L);
  }

  private DataSource pool(String level, boolean autoCommit) {
    return fixture.hikari(
        fixture.url.replace("synchronous=NORMAL", "synchronous=FULL&journal_mode=WAL"),
        config -> {
          config.setTransactionIsolation("TRANSACTION_" + level);
          config.setAutoCommit(autoCommit);
          config.setMinimumIdle(0);
        });
  }

  private static void inThreeThreads(Callable<Boolean> work) throws Exception {
    // A cached pool would reuse a thread that has finished, and the work names rows by its thread.
    try (ExecutorService threads = Executors.newFixedThreadPool(3)) {
      for (Future<Boolean> result : threads.invokeAll(Collections.nCopies(3, work))) {
        result.get();
      }
    }
  }

  @Test
  void messages_share_the_transaction_of_a_step() throws Exception {
    CountedStep step = new CountedStep();
    Handle<String> handle =
        step.start(
            fixture,
            connection -> {
              InboxTable.Effect effect = () -> OUTBOX.insert(connection, "reply");
              boolean first = INBOX.applyInTransaction(connection, "shop", 1, effect);
              boolean second = INBOX.applyInTransaction(connection, "shop", 1, effect);
              if (step.attempts.get() == 1) {
                throw new SQLException("again", "40001");
              }
              return first + " " + second;
            });

    assertThat(handle.get(DurableFixture.TIMEOUT)).isEqualTo("true false");
    assertThat(numbers(fixture.url, "SELECT number FROM outbox")).hasSize(1);
  }

  @Test
  void the_inbox_confirms_nothing_within_a_step() throws SQLException {
    List<Boolean> confirmed = new CopyOnWriteArrayList<>();
    DurableFixture.assertFails(
        new CountedStep().start(fixture, connection -> "" + confirmed.add(receive(connection, 1))));

    assertThat(confirmed).isEmpty();
    assertThat(effects(fixture.url)).isEmpty();
  }
}

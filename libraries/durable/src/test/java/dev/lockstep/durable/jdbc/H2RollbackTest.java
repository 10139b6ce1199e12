package dev.lockstep.durable.jdbc;

import static dev.lockstep.durable.jdbc.DurableFixture.execute;
import static dev.lockstep.durable.jdbc.DurableFixture.text;
import static dev.lockstep.durable.jdbc.EmbeddedH2.session;
import static dev.lockstep.durable.jdbc.EmbeddedH2.store;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.lockstep.waiting.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import org.h2.api.Trigger;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.RootReference;
import org.h2.mvstore.db.MVTable;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.ReflectionSupport;

/** Tests rollbacks in an H2 file that outlast the wait of a snapshot. */
@Tag("ci")
@SuppressWarnings("NullAway.Init")
class H2RollbackTest {
  /** The actions that run once a rollback has unlocked an account, by the account's id. */
  private static final Map<Object, JdbcProxies.Callback> AFTER_RESTORE = new ConcurrentHashMap<>();

  @TempDir Path directory;
  private String url;
  private Connection slow;
  private Connection other;

  /** Runs the actions of {@link #AFTER_RESTORE}. */
  public static final class RestoreTrigger implements Trigger {
    @Override
    public void fire(Connection connection, Object[] oldRow, Object[] newRow) throws SQLException {
      JdbcProxies.Callback action = AFTER_RESTORE.remove(oldRow[0]);
      if (action != null) {
        try {
          action.run();
        } catch (Exception e) {
          throw new SQLException(e);
        }
      }
    }
  }

  @BeforeEach
  void openProtectedFile() throws SQLException {
    url = "jdbc:h2:" + directory.resolve("bank");
    createAccounts();
  }

  @AfterEach
  void closeConnections() throws SQLException {
    slow.close();
    other.close();
  }

  private void createAccounts() throws SQLException {
    slow = connect();
    other = connect();
    Durable.on(JdbcProxies.source(this::connect)).start().close();
    execute(
        other,
        """
        CREATE TABLE account (id INTEGER PRIMARY KEY, balance INTEGER);
        INSERT INTO account VALUES (1, 0), (2, 0), (3, 0);
        CREATE TRIGGER restored AFTER UPDATE, ROLLBACK ON account FOR EACH ROW CALL '%s'
        """
            .formatted(RestoreTrigger.class.getName()));
    slow.setAutoCommit(false);
  }

  @Test
  void a_rollback_does_not_undo_a_later_commit() throws SQLException {
    changeAccountsAndPlanDeposit();

    slow.rollback();

    assertOnlyDepositRemains();
  }

  @Test
  void an_abort_during_another_rollback_does_not_undo_a_later_commit() throws SQLException {
    String abort = abortStatement(slow);
    changeAccountsAndPlanDeposit();
    try (Connection second = connect();
        Connection admin = connect()) {
      second.setAutoCommit(false);
      execute(second, "UPDATE account SET balance = -1 WHERE id = 3");
      AFTER_RESTORE.put(
          3,
          () -> {
            FutureTask<String> task = new FutureTask<>(() -> text(admin, abort));
            Thread.ofPlatform().start(task);
            task.get();
          });

      second.rollback();
    }

    assertOnlyDepositRemains();
  }

  @Test
  void an_abort_during_another_abort_restores_each_row_once() throws SQLException {
    String abortSlow = abortStatement(slow);
    changeAccountsAndPlanDeposit();
    try (Connection second = connect();
        Connection admin = connect();
        Connection secondAdmin = connect()) {
      second.setAutoCommit(false);
      execute(second, "UPDATE account SET balance = -1 WHERE id = 3");
      AFTER_RESTORE.put(3, () -> execute(secondAdmin, abortSlow));
      execute(admin, abortStatement(second));
    }
    assertOnlyDepositRemains();
  }

  @Test
  void a_crash_during_a_stalled_rollback_keeps_a_later_commit() throws SQLException {
    assertCrashKeepsDeposit("bank");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 500})
  void a_trigger_can_commit_after_its_rollback_has_waited_for_the_undo_log(int extraRows)
      throws Exception {
    execute(
        other, "INSERT INTO account SELECT -X, 0 FROM SYSTEM_RANGE(1, %d)".formatted(extraRows));
    execute(slow, "UPDATE account SET balance = -1 WHERE id < 2");
    // Unlike an update, this writes only one undo record, so the rollback begins with the trigger.
    execute(slow, "SELECT * FROM account WHERE id = 2 FOR UPDATE");
    planDepositAndCrash("bank");

    startRollbackWithLockedUndoLog().get();

    assertOnlyDepositRemains();
    assertRecoveryKeepsDeposit();
  }

  @Test
  void a_trigger_can_commit_with_a_locked_undo_log_before_a_write_delay_is_reverted()
      throws Exception {
    execute(slow, "SELECT * FROM account WHERE id = 2 FOR UPDATE");
    planDepositAndCrash("bank");
    JdbcProxies.Callback deposit = requireNonNull(AFTER_RESTORE.get(2));
    AFTER_RESTORE.put(
        2,
        () -> {
          // This is the first half of another session's SET WRITE_DELAY.
          store(other).setAutoCommitDelay(1_000_000);
          deposit.run();
        });

    startRollbackWithLockedUndoLog().get();

    assertOnlyDepositRemains();
    assertRecoveryKeepsDeposit();
  }

  @Test
  void a_rollback_that_has_locked_its_undo_log_can_wait_for_a_snapshot() throws Exception {
    execute(slow, "SELECT * FROM account WHERE id = 2 FOR UPDATE");
    try (Connection depositor = connect()) {
      FutureTask<Boolean> deposit =
          new FutureTask<>(
              () ->
                  depositor
                      .createStatement()
                      .execute("UPDATE account SET balance = 100 WHERE id = 2"));
      AFTER_RESTORE.put(
          2,
          () -> {
            startAndAwaitPause(deposit);
            execute(other, "CHECKPOINT");
            deposit.get();
            copyFile("bank");
          });

      startRollbackWithLockedUndoLog().get();
    }

    assertOnlyDepositRemains();
    assertRecoveryKeepsDeposit();
  }

  @Test
  void a_writer_can_take_a_snapshot_while_a_rollback_waits_for_its_table() throws Exception {
    execute(slow, "SELECT * FROM account WHERE id = 2 FOR UPDATE");
    MVTable account =
        (MVTable)
            session(slow).getDatabase().getMainSchema().getTableOrView(session(slow), "ACCOUNT");
    MVMap<?, ?> table = store(slow).openMap(account.getMapName());
    lock(table);
    FutureTask<Boolean> rollback = startRollbackWithLockedUndoLog();
    Waiting.until(() -> isLocked(undoLog()));

    store(slow).commit();

    unlock(table);
    rollback.get();
    execute(other, "UPDATE account SET balance = 100 WHERE id = 2");
    assertOnlyDepositRemains();
  }

  private static void startAndAwaitPause(Runnable task) throws Exception {
    Thread thread = Thread.ofPlatform().start(task);
    Waiting.until(() -> thread.getState() == Thread.State.TIMED_WAITING);
  }

  private void copyFile(String database) throws IOException {
    Files.copy(directory.resolve(database + ".mv.db"), directory.resolve("crashed.mv.db"));
  }

  /** A rollback that finds its undo log locked takes that lock while it restores the next row. */
  private FutureTask<Boolean> startRollbackWithLockedUndoLog() throws Exception {
    FutureTask<Boolean> rollback =
        new FutureTask<>(() -> slow.createStatement().execute("ROLLBACK"));
    MVMap<?, ?> undoLog = undoLog();
    lock(undoLog);
    startAndAwaitPause(rollback);
    unlock(undoLog);
    return rollback;
  }

  private static void lock(MVMap<?, ?> map) throws NoSuchMethodException {
    ReflectionSupport.invokeMethod(
        MVMap.class.getDeclaredMethod("lockRoot", RootReference.class, int.class),
        map,
        map.flushAndGetRoot(),
        1);
  }

  private static void unlock(MVMap<?, ?> map) throws NoSuchMethodException {
    ReflectionSupport.invokeMethod(MVMap.class.getDeclaredMethod("unlockRoot"), map);
  }

  private static boolean isLocked(MVMap<?, ?> map) throws NoSuchMethodException {
    return (Boolean)
        ReflectionSupport.invokeMethod(
            RootReference.class.getDeclaredMethod("isLocked"), map.getRoot());
  }

  private MVMap<?, ?> undoLog() {
    return store(slow).openMap("undoLog." + session(slow).getTransaction().getId());
  }

  @Test
  @Tag("long")
  void a_stalled_rollback_does_not_block_a_commit_if_its_undo_log_is_not_cached()
      throws SQLException {
    execute(other, "INSERT INTO account SELECT -X, 0 FROM SYSTEM_RANGE(1, 94)");
    execute(
        other, "ALTER TABLE account ADD filler VARCHAR DEFAULT SPACE(100000); SET CACHE_SIZE 1024");
    assertCrashKeepsDeposit("bank");
  }

  @Test
  void a_server_protects_its_file_if_the_url_asks_for_it() throws SQLException {
    Server server = Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
    try {
      url =
          "jdbc:h2:tcp://localhost:%d/%s".formatted(server.getPort(), directory.resolve("served"));
      assertThat(startupWarnings()).singleElement().asString().contains("PROTECT_FILE");
      try (Connection client = connect()) {
        assertThatExceptionOfType(SQLException.class)
            .isThrownBy(() -> H2Protection.install(client))
            .withMessageContaining("the server's class path");
        execute(
            client,
            "CREATE ALIAS PROTECT_FILE FOR 'dev.lockstep.durable.jdbc.H2Protection.install'");
      }
      url += ";INIT=CALL PUBLIC.PROTECT_FILE()";
      assertThat(startupWarnings()).isEmpty();

      closeConnections();
      createAccounts();
      assertCrashKeepsDeposit("served");
      closeConnections();
    } finally {
      server.stop();
    }
  }

  @Test
  void a_client_that_cannot_request_a_checkpoint_gets_a_warning() throws SQLException {
    execute(other, "CREATE USER clerk PASSWORD ''; GRANT ALTER ANY SCHEMA TO clerk");
    Server server = Server.createTcpServer("-tcpPort", "0").start();
    try {
      url =
          "jdbc:h2:tcp://localhost:%d/%s;USER=clerk"
              .formatted(server.getPort(), directory.resolve("bank"));
      assertThat(startupWarnings()).anyMatch(warning -> warning.contains("may not run CHECKPOINT"));
    } finally {
      server.stop();
    }
  }

  private void assertCrashKeepsDeposit(String database) throws SQLException {
    execute(slow, "UPDATE account SET balance = -1 WHERE id <= 2");
    planDepositAndCrash(database);
    slow.rollback();
    assertRecoveryKeepsDeposit();
  }

  private void planDepositAndCrash(String database) throws SQLException {
    execute(other, "CHECKPOINT");
    AFTER_RESTORE.put(
        2,
        () -> {
          execute(other, "UPDATE account SET balance = 100 WHERE id = 2");
          copyFile(database);
        });
  }

  private void assertRecoveryKeepsDeposit() throws SQLException {
    try (Connection recovered =
        DriverManager.getConnection("jdbc:h2:" + directory.resolve("crashed"))) {
      assertThat(text(recovered, "SELECT SUM(balance) FROM account")).isEqualTo("100");
    }
  }

  @Test
  void a_prepared_transaction_is_rolled_back_during_an_abort() throws SQLException {
    String abort = abortStatement(slow);
    execute(slow, "UPDATE account SET balance = -1 WHERE id = 1");
    try (Connection prepared = connect();
        Connection admin = connect()) {
      prepared.setAutoCommit(false);
      execute(prepared, "UPDATE account SET balance = -7 WHERE id = 3; PREPARE COMMIT p");
      AFTER_RESTORE.put(
          1, () -> execute(other, "INSERT INTO account VALUES (4, 0); ROLLBACK TRANSACTION p"));

      execute(admin, abort);

      execute(other, "UPDATE account SET balance = balance + 100 WHERE id = 3");
      assertOnlyDepositRemains();
    }
  }

  @Test
  void a_rollback_restores_a_moved_entry_of_a_spatial_index() throws SQLException {
    String insert =
        "INSERT INTO place SELECT X, 'POINT(' || X || ' ' || X || ')' FROM SYSTEM_RANGE";
    execute(other, "CREATE TABLE place (id INTEGER PRIMARY KEY, point GEOMETRY)");
    execute(other, "CREATE SPATIAL INDEX ON place (point)");
    execute(other, insert + "(0, 29)");
    execute(slow, "UPDATE place SET point = 'POINT(500 500)' WHERE id = 0");
    // These rows split the page of the moved entry.
    execute(slow, insert + "(100, 199)");
    changeAccountsAndPlanDeposit();

    slow.rollback();

    assertOnlyDepositRemains();
    assertThat(text(other, "SELECT COUNT(*) FROM place WHERE point && 'POINT(0 0)'"))
        .isEqualTo("1");
  }

  private void changeAccountsAndPlanDeposit() throws SQLException {
    execute(slow, "UPDATE account SET balance = -1 WHERE id <= 2");
    AFTER_RESTORE.put(2, () -> execute(other, "UPDATE account SET balance = 100 WHERE id = 2"));
  }

  private void assertOnlyDepositRemains() throws SQLException {
    // This statement fails if a row is still locked.
    execute(other, "SELECT * FROM account FOR UPDATE NOWAIT");
    assertThat(text(other, "SELECT SUM(balance) FROM account")).isEqualTo("100");
  }

  private static String abortStatement(Connection connection) throws SQLException {
    return "CALL ABORT_SESSION(%s)".formatted(text(connection, "SELECT SESSION_ID()"));
  }

  /** Returns the warnings after the one that every H2 file gets. */
  private List<String> startupWarnings() {
    try (Durable durable = Durable.on(JdbcProxies.source(this::connect)).start()) {
      List<String> warnings = durable.store().connections().setup().warnings();
      assertThat(warnings.getFirst()).contains("may not survive a power cut");
      return warnings.subList(1, warnings.size());
    }
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(url);
  }
}

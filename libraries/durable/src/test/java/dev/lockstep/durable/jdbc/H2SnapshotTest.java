package dev.lockstep.durable.jdbc;

import static dev.lockstep.durable.jdbc.EmbeddedH2.session;
import static dev.lockstep.durable.jdbc.EmbeddedH2.store;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.lockstep.durable.jdbc.internal.h2.H2File;
import dev.lockstep.waiting.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.h2.engine.SessionLocal;
import org.h2.mvstore.FileStore;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.RootReference;
import org.h2.mvstore.tx.TransactionStore;
import org.h2.tools.Server;
import org.h2.value.VersionedValue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Copies the file of an embedded H2 database while transactions run. Each copy is what a crash at
 * that moment would leave.
 */
class H2SnapshotTest {
  private static final int COPIES = Integer.getInteger("lockstep.runs", 1) > 1 ? 300 : 30;
  private static final int WRITERS = 6;
  private static final int ACCOUNTS = 3;

  @TempDir
  @SuppressWarnings("NullAway.Init")
  Path directory;

  private final long seed = Long.getLong("seed", 1);
  private final AtomicBoolean isOver = new AtomicBoolean();

  @Test
  @Tag("ci")
  void a_crash_at_any_moment_leaves_only_whole_transactions() throws Exception {
    try (Durable durable = Durable.on(JdbcProxies.source(() -> connect("bank"))).start();
        // H2 has closed the file after the start, so the library must protect the reopened store.
        Connection connection = connect("bank");
        ExecutorService threads = Executors.newFixedThreadPool(WRITERS)) {
      assertThat(durable.find(ExecutionSearch.all())).isEmpty();
      createTables(connection);
      MVStore store = store(connection);
      // The writers do not wait for the file, so that they are running during each snapshot.
      store.setAutoCommitDelay(-1);
      List<Future<Integer>> writers = new ArrayList<>();
      try {
        for (int i = 0; i < WRITERS; i++) {
          int writer = i;
          writers.add(threads.submit(() -> deposit(writer)));
        }
        for (int i = 0; i < COPIES; i++) {
          store.commit();
          store.executeFilestoreOperation(this::copyFile);
          try (Connection copy = connect("copy")) {
            assertConsistent(copy);
            DurableFixture.execute(copy, "SHUTDOWN IMMEDIATELY");
          }
        }
      } finally {
        isOver.set(true);
      }
      int committed = 0;
      for (Future<Integer> writer : writers) {
        committed += writer.get();
      }
      assertThat(committed).isPositive();
      assertThat(totalBalance(connection)).isEqualTo(committed);
      assertConsistent(connection);
    }
  }

  @Test
  @Tag("ci")
  void a_crash_keeps_the_last_commit_when_h2_reuses_space_in_the_file() throws Exception {
    try (Connection connection = connect("bank")) {
      H2Protection.install(connection);
      createTables(connection);
      DurableFixture.execute(connection, "SET RETENTION_TIME 0");
      for (int total = 1; total <= 2 * COPIES; total++) {
        DurableFixture.execute(connection, "UPDATE account SET balance = balance + 1 WHERE id = 0");
        assertThat(totalBalanceAfterCrash(connection)).isEqualTo(total);
      }
    }
  }

  @Test
  @Tag("ci")
  void commits_made_before_installation_survive_a_crash() throws Exception {
    try (Connection connection = connect("bank")) {
      createTables(connection);
      DurableFixture.execute(connection, "SET WRITE_DELAY 0; SET RETENTION_TIME 0");
      int total = 0;
      // H2 2.5 soon writes a header that hides a commit. The other versions never do.
      do {
        DurableFixture.execute(connection, "UPDATE account SET balance = balance + 1 WHERE id = 0");
        total++;
      } while (total < COPIES && totalBalanceAfterCrash(connection) == total);

      H2Protection.install(connection);

      assertThat(totalBalanceAfterCrash(connection)).isEqualTo(total);
    }
  }

  @ParameterizedTest(name = "interrupted: {0}")
  @ValueSource(booleans = {false, true})
  void installation_writes_the_commits_that_h2_has_delayed(boolean isInterrupted) throws Exception {
    try (Connection connection = connect("bank")) {
      createTables(connection);
      DurableFixture.execute(connection, "SET WRITE_DELAY 1000000; CHECKPOINT");
      DurableFixture.execute(connection, "UPDATE account SET balance = 1");
      assertThat(totalBalanceAfterCrash(connection)).isZero();
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }

      H2Protection.install(connection);

      assertThat(Thread.interrupted()).isEqualTo(isInterrupted);
      assertThat(totalBalanceAfterCrash(connection)).isEqualTo(ACCOUNTS);
    }
  }

  @Test
  void a_repeated_installation_does_not_write_the_file() throws Exception {
    try (Connection connection = connect("bank")) {
      H2Protection.install(connection);
      createTables(connection);
      connection.setAutoCommit(false);
      DurableFixture.execute(connection, "UPDATE account SET balance = 1");
      long version = store(connection).getCurrentVersion();

      H2Protection.install(connection);

      assertThat(store(connection).getCurrentVersion()).isEqualTo(version);
    }
  }

  @Test
  void a_client_cannot_turn_the_write_delay_on_again() throws Exception {
    try (Connection connection = connect("bank")) {
      H2Protection.install(connection);
      createTables(connection);

      DurableFixture.execute(connection, "SET WRITE_DELAY 1000000");
      DurableFixture.execute(connection, "UPDATE account SET balance = 1");
      assertThat(totalBalanceAfterCrash(connection)).isEqualTo(ACCOUNTS);

      // H2 has already stored this value, so it changes the delay without committing anything.
      connect("bank;WRITE_DELAY=1000000").close();
      DurableFixture.execute(connection, "UPDATE account SET balance = 2");
      assertThat(totalBalanceAfterCrash(connection)).isEqualTo(2 * ACCOUNTS);
    }
  }

  @ParameterizedTest(name = "auto-commit: {0}")
  @ValueSource(booleans = {false, true})
  void a_commit_survives_a_crash_before_a_write_delay_is_reverted(boolean autoCommit)
      throws Exception {
    try (Connection connection = connect("bank")) {
      H2Protection.install(connection);
      createTables(connection);
      connection.setAutoCommit(autoCommit);
      // This is the first half of another session's SET WRITE_DELAY.
      store(connection).setAutoCommitDelay(1_000_000);

      DurableFixture.execute(connection, "UPDATE account SET balance = 1");
      if (!autoCommit) {
        connection.commit();
      }

      assertThat(totalBalanceAfterCrash(connection)).isEqualTo(ACCOUNTS);
    }
  }

  @Test
  void a_query_may_be_interrupted_before_a_write_delay_is_reverted() throws Exception {
    try (Connection writer = connect("bank");
        Connection reader = connect("bank")) {
      H2Protection.install(writer);
      createTables(writer);
      MVStore store = store(writer);
      store.setAutoCommitDelay(-1);
      DurableFixture.execute(writer, "UPDATE account SET balance = 1");
      store.setAutoCommitDelay(1_000_000);
      FutureTask<String> query = new FutureTask<>(() -> DurableFixture.text(reader, "SELECT 1"));

      Field field = MVStore.class.getDeclaredField("storeLock");
      field.setAccessible(true);
      ReentrantLock storeLock = (ReentrantLock) field.get(store);
      storeLock.lock();
      try {
        Thread thread = Thread.ofPlatform().start(query);
        Waiting.until(storeLock::hasQueuedThreads);
        thread.interrupt();
      } finally {
        storeLock.unlock();
      }

      assertThat(query.get()).isEqualTo("1");
      assertThat(totalBalanceAfterCrash(writer)).isEqualTo(ACCOUNTS);
    }
  }

  @Test
  void a_checkpoint_fails_if_h2_has_closed_the_file() throws Exception {
    try (Connection connection = connect("bank")) {
      H2Protection.install(connection);
      store(connection).closeImmediately();

      assertThatExceptionOfType(SQLException.class)
          .isThrownBy(() -> H2Protection.install(connection, /* checkpoint= */ true))
          .withMessageContaining("H2 cannot write it");
    }
  }

  @ParameterizedTest(name = "through a server: {0}")
  @ValueSource(booleans = {false, true})
  @Tag("ci")
  void a_user_without_admin_rights_gets_the_same_protection(boolean isRemote) throws Exception {
    try (Connection admin = connect("bank")) {
      createTables(admin);
      DurableFixture.execute(
          admin, "CREATE USER clerk PASSWORD ''; GRANT ALTER ANY SCHEMA TO clerk");
      if (isRemote) {
        DurableFixture.execute(
            admin,
            "CREATE ALIAS \"any name\" FOR 'dev.lockstep.durable.jdbc.H2Protection.install'");
      }
    }
    Server server = Server.createTcpServer("-tcpPort", "0").start();
    Path file = directory.resolve("bank");
    String url =
        isRemote
            ? "jdbc:h2:tcp://localhost:%d/%s;INIT=CALL \"any name\"()"
                .formatted(server.getPort(), file)
            : "jdbc:h2:" + file;
    try (Durable durable =
            Durable.on(JdbcProxies.source(() -> DriverManager.getConnection(url, "clerk", "")))
                .start();
        Connection reopened = connect("bank;WRITE_DELAY=1000000")) {
      assertThat(durable.find(ExecutionSearch.all())).isEmpty();
      assertThat(store(reopened).getAutoCommitDelay()).isZero();

      // This leaves the next commit visible but unwritten, as each commit is for a moment.
      store(reopened).setAutoCommitDelay(-1);
      DurableFixture.execute(reopened, "UPDATE account SET balance = 1");
      assertThat(durable.find(ExecutionSearch.all())).isEmpty();
      assertThat(totalBalanceAfterCrash(reopened)).isEqualTo(ACCOUNTS);
    } finally {
      server.stop();
    }
  }

  @Test
  void a_call_waits_for_a_write_that_h2_runs_in_the_background() throws Exception {
    // In a protected file, each statement would wait too.
    DataSource unprotected =
        JdbcProxies.source(() -> EmbeddedH2.withUnknownVersion(connect("bank")));
    try (Connection connection = connect("bank");
        Durable durable = Durable.on(unprotected).concurrency(0).start()) {
      MVStore store = store(connection);
      store.setAutoCommitDelay(1_000_000);
      Field executor = FileStore.class.getDeclaredField("bufferSaveExecutor");
      executor.setAccessible(true);
      Future<Boolean> slowWrite =
          ((ExecutorService) executor.get(store.getFileStore()))
              .submit(
                  () -> {
                    Waiting.injectDelay(Duration.ofMillis(500));
                    return true;
                  });

      assertThat(durable.find(ExecutionSearch.all())).isEmpty();

      assertThat(slowWrite).isDone();
    }
  }

  private long totalBalanceAfterCrash(Connection connection) throws SQLException {
    store(connection).executeFilestoreOperation(this::copyFile);
    try (Connection copy = connect("copy")) {
      long total = totalBalance(copy);
      DurableFixture.execute(copy, "SHUTDOWN IMMEDIATELY");
      return total;
    }
  }

  @Test
  void a_file_is_protected_after_a_crash_during_a_commit() throws Exception {
    try (Connection connection = connect("bank")) {
      createTables(connection);
      connection.setAutoCommit(false);
      DurableFixture.execute(connection, "UPDATE account SET balance = 1");
      markAsCommitted(session(connection));
      store(connection).commit();
      store(connection).executeFilestoreOperation(this::copyFile);
      DurableFixture.execute(connection, "SHUTDOWN IMMEDIATELY");
    }
    try (Connection copy = connect("copy")) {
      List<String> warnings = new ArrayList<>();

      assertThat(H2File.of(copy, /* isOnDisk= */ true, warnings::add)).isNotNull();

      assertThat(warnings).isEmpty();
      assertThat(totalBalance(copy)).isEqualTo(ACCOUNTS);
    }
  }

  @Test
  @Tag("ci")
  void a_crash_during_a_stalled_commit_keeps_a_later_commit() throws Exception {
    try (Connection stalled = connect("bank");
        Connection other = connect("bank");
        ExecutorService threads = Executors.newFixedThreadPool(2)) {
      H2Protection.install(stalled);
      createTables(stalled);
      // H2 would reuse a total from just before the commit until the commit returns.
      DurableFixture.execute(other, "SET OPTIMIZE_REUSE_RESULTS 0");
      stalled.setAutoCommit(false);
      DurableFixture.execute(stalled, "UPDATE account SET balance = 1");
      Object transaction = session(stalled).getTransaction();
      Field hasWaiters = transaction.getClass().getDeclaredField("notificationRequested");
      hasWaiters.setAccessible(true);
      hasWaiters.set(transaction, true);

      Future<Boolean> commit;
      Future<Boolean> laterCommit;
      // Since version 2.5, H2 takes this monitor after a commit is visible and before it is marked.
      synchronized (transaction) {
        commit = threads.submit(() -> stalled.createStatement().execute("COMMIT"));
        Waiting.until(() -> totalBalance(other) == ACCOUNTS);
        laterCommit =
            threads.submit(
                () -> {
                  DurableFixture.execute(
                      other, "UPDATE account SET balance = 2 WHERE id = 2; CHECKPOINT");
                  store(other).executeFilestoreOperation(this::copyFile);
                  return true;
                });
        Waiting.injectDelay(Duration.ofMillis(1500));
      }
      commit.get();
      laterCommit.get();
    }
    try (Connection copy = connect("copy")) {
      H2Protection.install(copy);
      assertThat(totalBalance(copy)).isEqualTo(ACCOUNTS + 1);
    }
  }

  private static int totalBalance(Connection connection) throws SQLException {
    return Integer.parseInt(DurableFixture.text(connection, "SELECT SUM(balance) FROM account"));
  }

  /** Performs the step after which recovery must complete a commit. */
  private static void markAsCommitted(SessionLocal session) throws ReflectiveOperationException {
    Method mark =
        Stream.of(TransactionStore.class.getDeclaredMethods())
            .filter(method -> method.getName().equals("markUndoLogAsCommitted"))
            .findFirst()
            .orElseThrow();
    mark.setAccessible(true);
    // Since version 2.5, H2 also takes the number of the commit.
    Object[] arguments = {session.getTransaction().getId(), 1L};
    mark.invoke(
        session.getDatabase().getStore().getTransactionStore(),
        Arrays.copyOf(arguments, mark.getParameterCount()));
  }

  @Test
  void an_unknown_version_of_h2_causes_a_warning() throws Exception {
    try (Connection connection = connect("bank")) {
      Connection wrapped = EmbeddedH2.withUnknownVersion(connection);
      List<String> warnings = new ArrayList<>();

      assertThat(H2File.of(wrapped, /* isOnDisk= */ true, warnings::add)).isNotNull();

      assertThat(warnings).singleElement().asString().contains("this release does not know H2");
    }
  }

  @Test
  void a_process_keeps_working_when_its_file_is_served_to_it() throws Exception {
    // With AUTO_SERVER=TRUE, this happens if another process opens the file while it is closed.
    AtomicReference<String> prefix = new AtomicReference<>("jdbc:h2:");
    Server server = Server.createTcpServer("-tcpPort", "0").start();
    try (Durable durable =
        Durable.on(
                JdbcProxies.source(
                    () -> DriverManager.getConnection(prefix.get() + directory.resolve("bank"))))
            .start()) {
      prefix.set("jdbc:h2:tcp://localhost:" + server.getPort() + "/");
      assertThat(durable.find(ExecutionSearch.all())).isEmpty();
    } finally {
      server.stop();
    }
  }

  private static void createTables(Connection connection) throws SQLException {
    DurableFixture.execute(
        connection,
        """
        CREATE TABLE account (id INTEGER PRIMARY KEY, balance INTEGER);
        INSERT INTO account SELECT X - 1, 0 FROM SYSTEM_RANGE(1, %d);
        CREATE TABLE writer (id INTEGER PRIMARY KEY, deposits INTEGER);
        INSERT INTO writer SELECT X - 1, 0 FROM SYSTEM_RANGE(1, %d);
        CREATE INDEX ON writer (deposits)
        """
            .formatted(ACCOUNTS, WRITERS));
    store(connection).openMap("slow", new SlowMapBuilder());
  }

  /** Builds a map that delays a snapshot after the tables, and before the writers' undo logs. */
  private static final class SlowMapBuilder extends MVMap.Builder<Object, Object> {
    @Override
    protected MVMap<Object, Object> create(Map<String, Object> config) {
      return new MVMap<>(config, getKeyType(), getValueType()) {
        @Override
        public RootReference<Object, Object> flushAndGetRoot() {
          try {
            Waiting.injectDelay(Duration.ofMillis(1));
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
          return super.flushAndGetRoot();
        }
      };
    }
  }

  /** Makes deposits, rolls back a third of them, and returns the number of committed ones. */
  private int deposit(int writer) throws SQLException {
    Random random = new Random(seed * WRITERS + writer);
    int committed = 0;
    try (Connection connection = connect("bank")) {
      connection.setAutoCommit(false);
      while (!isOver.get()) {
        int account = random.nextInt(ACCOUNTS);
        DurableFixture.execute(
            connection, "UPDATE account SET balance = balance + 1 WHERE id = " + account);
        DurableFixture.execute(
            connection, "UPDATE writer SET deposits = deposits + 1 WHERE id = " + writer);
        if (random.nextInt(3) == 0) {
          connection.rollback();
        } else {
          connection.commit();
          committed++;
        }
      }
    }
    return committed;
  }

  private void copyFile() {
    try {
      Files.copy(
          directory.resolve("bank.mv.db"),
          directory.resolve("copy.mv.db"),
          StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void assertConsistent(Connection connection) throws SQLException {
    MVStore store = store(connection);
    for (String name : store.getMapNames()) {
      if (name.startsWith("table.") || name.startsWith("index.")) {
        assertThat(store.<Object, VersionedValue<?>>openMap(name).values())
            .as("seed %d: the rows of %s", seed, name)
            .allMatch(VersionedValue::isCommitted);
      }
    }
    assertThat(DurableFixture.text(connection, "SELECT SUM(balance) FROM account"))
        .as("seed %d", seed)
        .isEqualTo(DurableFixture.text(connection, "SELECT SUM(deposits) FROM writer"));
  }

  private Connection connect(String name) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:h2:" + directory.resolve(name) + ";LOCK_TIMEOUT=60000");
  }
}

package dev.lockstep.durable.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.lockstep.durable.jdbc.internal.connection.BorrowedConnection;
import dev.lockstep.durable.jdbc.internal.connection.SqlDialect;
import dev.lockstep.durable.jdbc.internal.h2.ReconnectDetector;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.h2.engine.SessionRemote;
import org.h2.jdbc.JdbcConnection;
import org.h2.tools.Server;
import org.h2.value.Transfer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a client does when an H2 server has reopened its file or dropped its connections. */
@SuppressWarnings("NullAway.Init")
class H2RestartTest {
  @TempDir Path directory;

  private Server server;

  @BeforeEach
  void startServer() throws SQLException {
    server = Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
  }

  @AfterEach
  void stopServer() {
    server.stop();
  }

  @Test
  void a_call_turns_off_the_write_delay_again() throws SQLException {
    try (Durable durable = start(this::connect);
        // Only versions before 2.6 return to this default by themselves.
        Connection reopened =
            DriverManager.getConnection("jdbc:h2:" + file() + ";WRITE_DELAY=500")) {
      assertThat(durable.find(ExecutionSearch.all())).isEmpty();

      assertThat(EmbeddedH2.store(reopened).getAutoCommitDelay()).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  @Tag("ci")
  void a_commit_has_an_unknown_outcome_if_h2_has_silently_reconnected(
      boolean isAdmin, boolean canUnwrap) throws Exception {
    try (Connection admin = connect();
        Statement statement = admin.createStatement()) {
      statement.execute("CREATE USER shop PASSWORD ''" + (isAdmin ? " ADMIN" : ""));
      statement.execute("GRANT ALTER ANY SCHEMA TO shop");
    }
    Callable<Connection> connections =
        () -> {
          Connection connection = DriverManager.getConnection(url(), "shop", "");
          return canUnwrap ? connection : withoutUnwrap(connection);
        };
    try (Durable durable = start(connections);
        BorrowedConnection borrowed = durable.store().connections().borrow()) {
      borrowed.commit();
      closeSocket(borrowed.connection().getMetaData().getConnection());
      if (!isAdmin) {
        // This user has no checkpoint statement during which H2 would reconnect.
        assertThat(borrowed.connection().isValid(0)).isTrue();
      }

      assertThatExceptionOfType(SQLException.class)
          .isThrownBy(borrowed::commit)
          .withMessageContaining("H2 reconnected")
          .matches(failure -> SqlDialect.isTransient(failure) && !SqlDialect.isRolledBack(failure));
    }
  }

  @Test
  void a_connection_that_broke_in_the_pool_may_reconnect() {
    Callable<Connection> broken =
        () -> {
          Connection connection = connect();
          closeSocket(connection);
          return connection;
        };
    try (Durable durable = start(broken)) {
      assertThat(durable.find(ExecutionSearch.all())).isEmpty();
    }
  }

  @Test
  void a_pool_without_unwrap_may_use_the_old_information_schema() {
    String url = url() + ";OLD_INFORMATION_SCHEMA=TRUE";
    try (Durable durable = start(() -> withoutUnwrap(DriverManager.getConnection(url)))) {
      assertThat(durable.find(ExecutionSearch.all())).isEmpty();
    }
  }

  @Test
  void an_internal_error_in_the_query_for_the_session_is_retried() throws SQLException {
    AtomicInteger queries = new AtomicInteger();
    JdbcProxies.Callback failOnce =
        () -> {
          if (queries.incrementAndGet() == 1) {
            throw new SQLException("General error", "HY000");
          }
        };
    try (Connection connection = withoutUnwrap(connect())) {
      ReconnectDetector detector = new ReconnectDetector(connection);

      assertThat(
              detector.initialSession(JdbcProxies.before("createStatement", connection, failOnce)))
          .isNotNull()
          .isEqualTo(detector.initialSession(connection));
      assertThat(queries).hasValue(2);
    }
  }

  private static Connection withoutUnwrap(Connection connection) {
    return JdbcProxies.before(
        "unwrap",
        connection,
        () -> {
          throw new SQLFeatureNotSupportedException();
        });
  }

  private static void closeSocket(Connection connection) throws Exception {
    Field field = SessionRemote.class.getDeclaredField("transferList");
    field.setAccessible(true);
    List<?> transfers = (List<?>) field.get(((JdbcConnection) connection).getSession());
    ((Transfer) transfers.getFirst()).getSocket().close();
  }

  private static Durable start(Callable<Connection> connections) {
    return Durable.on(JdbcProxies.source(connections)).concurrency(0).start();
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(url());
  }

  private String url() {
    return "jdbc:h2:tcp://localhost:%d/%s;AUTO_RECONNECT=TRUE".formatted(server.getPort(), file());
  }

  private Path file() {
    return directory.resolve("orders");
  }
}

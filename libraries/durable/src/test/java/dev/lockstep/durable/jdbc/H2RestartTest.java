package dev.lockstep.durable.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.lockstep.durable.jdbc.internal.connection.BorrowedConnection;
import dev.lockstep.durable.jdbc.internal.connection.SqlDialect;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import org.h2.engine.SessionRemote;
import org.h2.jdbc.JdbcConnection;
import org.h2.tools.Server;
import org.h2.value.Transfer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

  @Test
  void a_commit_has_an_unknown_outcome_if_h2_has_silently_reconnected() throws Exception {
    try (Durable durable = start(this::connect);
        BorrowedConnection borrowed = durable.store().connections().borrow()) {
      closeSocket(borrowed.connection());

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
    return DriverManager.getConnection(
        "jdbc:h2:tcp://localhost:%d/%s;AUTO_RECONNECT=TRUE".formatted(server.getPort(), file()));
  }

  private Path file() {
    return directory.resolve("orders");
  }
}

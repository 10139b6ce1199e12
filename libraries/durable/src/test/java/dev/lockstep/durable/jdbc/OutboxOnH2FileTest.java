package dev.lockstep.durable.jdbc;

import static dev.lockstep.durable.jdbc.DurableFixture.execute;
import static dev.lockstep.durable.jdbc.MessageTables.OUTBOX;
import static dev.lockstep.durable.jdbc.MessageTables.effects;
import static dev.lockstep.durable.jdbc.MessageTables.order;
import static dev.lockstep.durable.jdbc.MessageTables.receive;
import static dev.lockstep.durable.jdbc.MessageTables.transaction;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.h2.tools.Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the outbox and the inbox write an H2 file in time, and keep it small. */
class OutboxOnH2FileTest {

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"embedded", "server", "protected server"})
  void a_message_is_in_the_file_when_it_is_sent_or_confirmed(String mode) throws Exception {
    Server server = Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
    String host = mode.equals("embedded") ? "" : "tcp://localhost:" + server.getPort() + "/";
    String url = "jdbc:h2:" + host + folder.resolve("db") + ";WRITE_DELAY=600000";
    try (Connection service = transaction(url);
        Connection relay = DriverManager.getConnection(url)) {
      MessageTables.create(url);
      if (mode.equals("protected server")) {
        execute(relay, "CREATE ALIAS PROTECT FOR '" + H2Protection.class.getName() + ".install'");
      }
      order(service, 1);
      List<Long> whenSent = new ArrayList<>();

      OUTBOX.relay(relay, (number, payload) -> whenSent.addAll(effectsAfterKill()));
      receive(service, 2);

      assertThat(whenSent).containsExactly(1L);
      assertThat(effectsAfterKill()).containsExactly(1L, 2L);
    } finally {
      server.stop();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("long")
  void the_file_stays_small(boolean isProtected) throws Exception {
    String url = "jdbc:h2:" + folder.resolve("db");
    try (Connection service = transaction(url);
        Connection relay = DriverManager.getConnection(url)) {
      MessageTables.create(url);
      if (isProtected) {
        H2Protection.install(relay);
      }
      for (int n = 1; n <= 500; n++) {
        order(service, n);
        OUTBOX.relay(relay, (number, payload) -> {});
      }

      assertThat(Files.size(folder.resolve("db.mv.db"))).isLessThan(4_000_000);
      assertThat(effectsAfterKill()).hasSize(500);
    }
  }

  private List<Long> effectsAfterKill() throws IOException, SQLException {
    Path copy = Files.createTempDirectory(folder, "killed");
    Files.copy(folder.resolve("db.mv.db"), copy.resolve("db.mv.db"));
    return effects("jdbc:h2:" + copy.resolve("db") + ";MAX_COMPACT_TIME=0");
  }
}

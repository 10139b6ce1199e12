package example.libraries;

import dev.lockstep.history.model.Model;
import dev.lockstep.testbed.Client;
import dev.lockstep.testbed.TestBed;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Takes each library through a restart of its process, in two runs. */
class LibrariesTest {
  @Test
  void netty_serves_after_a_restart() throws Exception {
    check(
        TestBed.ofHosts("netty")
            .hosts("n", 1, host -> host.start(() -> Servers.netty(host.name(), new FileKeys()))));
  }

  @Test
  void vertx_serves_after_a_restart() throws Exception {
    check(
        TestBed.ofHosts("vertx")
            .hosts("n", 1, host -> host.start(() -> Servers.vertx(host.name(), new FileKeys()))));
  }

  @Test
  void jetty_serves_after_a_restart() throws Exception {
    check(
        TestBed.ofHosts("jetty")
            .hosts("n", 1, host -> host.start(() -> Servers.jetty(host.name(), new FileKeys()))));
  }

  @Test
  void a_gateway_with_okhttp_serves_after_a_restart() throws Exception {
    check(
        withStore("okhttp")
            .hosts(
                "n", 1, host -> host.start(() -> Servers.jdk(host.name(), Clients.okHttp("db1")))));
  }

  @Test
  void a_gateway_with_apache_httpclient_serves_after_a_restart() throws Exception {
    check(
        withStore("apache")
            .hosts(
                "n", 1, host -> host.start(() -> Servers.jdk(host.name(), Clients.apache("db1")))));
  }

  private static TestBed<Void> withStore(String name) {
    return TestBed.ofHosts(name)
        .hosts(
            "db",
            1,
            host -> host.withoutClients().start(() -> Servers.jdk(host.name(), new FileKeys())));
  }

  private static void check(TestBed<Void> hosts) throws Exception {
    hosts
        .request(LibrariesTest::request)
        .history(Model.REGISTER)
        .requireRecovery(Duration.ofSeconds(60))
        .schedule("sleep 1000\nstop n1\nstart n1\nsleep 1000")
        .runs(2)
        .assertHolds();
  }

  static void request(Client client) throws Exception {
    Keys keys = Clients.jdk(client.node());
    client.readOrWrite(
        key -> {
          String value = keys.exchange(key, "");
          return value.isEmpty() ? null : value;
        },
        keys::exchange);
  }
}

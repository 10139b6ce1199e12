package example.keys;

import dev.lockstep.history.model.Model;
import dev.lockstep.testbed.Client;
import dev.lockstep.testbed.TestBed;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.web.client.RestClient;

class KeyServiceTest {
  @Test
  void serves_its_values_after_a_restart() throws Exception {
    service().schedule("sleep 1000\npower-off n1\nstart n1\nsleep 1000").runs(2).assertHolds();
  }

  @Test
  void keeps_acknowledged_writes_under_random_faults() throws Exception {
    service().runs(3).assertHolds();
  }

  static TestBed<Void> service() {
    return TestBed.ofHosts("keys")
        .hosts("n", 1, host -> host.main(KeyService.class))
        .request(KeyServiceTest::request)
        .history(Model.REGISTER)
        .requireRecovery(Duration.ofSeconds(60))
        .seed(1);
  }

  private static void request(Client client) throws Exception {
    RestClient rest = client.connection(RestClient::create);
    String uri = "http://" + client.node() + ":8080/keys/{key}";
    client.readOrWrite(
        key -> rest.get().uri(uri, key).retrieve().body(String.class),
        (key, value) -> rest.put().uri(uri, key).body(value).retrieve().toBodilessEntity());
  }
}

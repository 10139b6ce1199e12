package study;

import dev.lockstep.history.model.Model;
import dev.lockstep.testbed.Client;
import dev.lockstep.testbed.Host;
import dev.lockstep.testbed.TestBed;
import java.time.Duration;

/**
 * Three Kafka servers on simulated hosts, each of which is a broker and a controller. The arguments
 * name kinds of faults to leave out.
 */
public final class Kraft {

  public static void main(String[] arguments) {
    TestBed.ofHosts("kafka")
        .hosts("n", 3, Kraft::server)
        .clients(2)
        .request(Kraft::request)
        .history(Model.REGISTER)
        .timeout(Duration.ofSeconds(10))
        .faultTime(Duration.ofSeconds(10))
        .requireRecovery(Duration.ofSeconds(30))
        // Kafka 4.1.0 leaves a NullPointerException of appendBatch in a future that nobody reads.
        .strict("unread-exception", "unknown-outcome")
        .without(arguments)
        .runAndExit();
  }

  private static void server(Host host) {
    host.file(
        "data/meta.properties",
        "version=1\ncluster.id=AAAAAAAAAAAAAAAAAAAAAg\nnode.id=" + host.number());
    // Without a flush of each record, Kafka does not promise to survive a power failure of all
    // hosts.
    host.file(
        "server.properties",
        """
        process.roles=broker,controller
        node.id=%d
        listeners=PLAINTEXT://%s:9092,CONTROLLER://%<s:9093
        log.dirs=%s
        controller.quorum.voters=1@n1:9093,2@n2:9093,3@n3:9093
        controller.listener.names=CONTROLLER
        default.replication.factor=3
        min.insync.replicas=2
        log.flush.interval.messages=1
        metadata.log.max.record.bytes.between.snapshots=1000
        broker.session.timeout.ms=2000
        broker.heartbeat.interval.ms=500
        replica.lag.time.max.ms=2000
        metric.reporters=
        log.cleaner.dedupe.buffer.size=2000000
        log.index.size.max.bytes=65536
        num.io.threads=2
        num.network.threads=1
        """
            .formatted(host.number(), host.name(), host.path("data")));
    host.main("kafka.Kafka", host.path("server.properties"));
  }

  private static void request(Client client) throws Exception {
    Table table = client.nodeConnection(() -> new Table(client.node() + ":9092"));
    client.readOrWrite(table::read, table::write);
  }
}

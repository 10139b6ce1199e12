package dev.lockstep.raft.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.history.model.Model;
import dev.lockstep.raft.RaftClient;
import dev.lockstep.raft.RaftNode;
import dev.lockstep.raft.RaftRecovery;
import dev.lockstep.raft.RaftStatus;
import dev.lockstep.raft.RejectedException;
import dev.lockstep.raft.StateMachine;
import dev.lockstep.testbed.CallFailedException;
import dev.lockstep.testbed.Client;
import dev.lockstep.testbed.Host;
import dev.lockstep.testbed.TestBed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;

/** Runs three nodes under all faults, and judges them by the spec, the history and recovery. */
public final class RaftOnHosts {

  private static final Map<String, String> MEMBERS =
      Map.of("n1", "n1:7000", "n2", "n2:7000", "n3", "n3:7000");

  private RaftOnHosts() {}

  /** Searches for a violation. The test bed's properties choose the seeds and the disk's model. */
  public static void main(String[] arguments) {
    bed().runAndExit();
  }

  static TestBed<Void> bed() {
    return bed(_ -> {});
  }

  /** Returns the test bed, whose hosts get the releases that a setup gives them. */
  static TestBed<Void> bed(Host.Setup releases) {
    return TestBed.ofHosts("lockstep-raft")
        .hosts(
            "n",
            MEMBERS.size(),
            host ->
                releases.describe(
                    host.start(() -> serve(host)).leaderLine("LEADER").traceFolder("recording")))
        .request(RaftOnHosts::request)
        .rejection(RejectedException.class)
        .messages("raft-node")
        .history(Model.REGISTER)
        .requireRecovery(Duration.ofSeconds(30));
  }

  @SuppressWarnings({"SystemOut", "SystemExitOutsideMain"}) // This is a simulated main method.
  private static void serve(Host host) throws IOException {
    System.out.println(
        "code: " + RaftNode.class.getProtectionDomain().getCodeSource().getLocation());
    Path directory = Path.of("/var/lib/raft");
    // No fault damages synced data, and a repair from the peers would hide a missing sync.
    if (Files.exists(directory) && !RaftRecovery.inspect(directory).damage().isEmpty()) {
      throw new IOException("damaged: " + RaftRecovery.inspect(directory).damage());
    }
    RaftNode node =
        RaftNode.builder("test", host.name())
            .initialMembers(MEMBERS)
            .allowPlaintext()
            .directory(directory)
            .record(Path.of("recording"))
            .stateMachine(new Registers())
            .electionTimeout(Duration.ofMillis(500))
            .snapshotAfterBytes(2_000)
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(node::close));
    node.addLeadershipListener(
        (RaftStatus status) -> System.out.println(status.role() + " in term " + status.term()));
    try {
      node.stopped().join();
    } catch (RuntimeException failure) {
      // The test bed restarts the process, as a supervisor would after a full disk.
      System.out.println("the node has stopped: " + failure.getCause());
      System.exit(1);
    }
  }

  private static void request(Client client) throws CallFailedException {
    // With only its own node as a reader, the final reads show each node's state.
    RaftClient raft =
        client.nodeConnection(
            () ->
                RaftClient.builder("test")
                    .addresses(List.of(client.node() + ":7000"))
                    .allowPlaintext()
                    .followerReads()
                    .requestTimeout(Duration.ofMillis(900))
                    .build());
    client.readOrWrite(
        key -> {
          String value = await(raft.query(key.getBytes(UTF_8)));
          return value.isEmpty() ? null : value;
        },
        (key, value) -> await(raft.submit((key + "=" + value).getBytes(UTF_8))));
  }

  private static String await(CompletableFuture<byte[]> call) throws Exception {
    try {
      return new String(call.get(), UTF_8);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RejectedException rejected ? rejected : e;
    }
  }

  /** A map in which the command {@code key=value} sets a value, and a query is a key. */
  private static final class Registers implements StateMachine {
    private final Map<String, String> values = new TreeMap<>();

    @Override
    public byte[] apply(byte[] command) {
      put(new String(command, UTF_8));
      return new byte[0];
    }

    @Override
    public byte[] query(byte[] key) {
      return values.getOrDefault(new String(key, UTF_8), "").getBytes(UTF_8);
    }

    @Override
    public Snapshot snapshot() {
      String lines =
          values.entrySet().stream().map(Object::toString).collect(Collectors.joining("\n"));
      return out -> out.write(lines.getBytes(UTF_8));
    }

    @Override
    public void restore(InputStream in) throws IOException {
      values.clear();
      new String(in.readAllBytes(), UTF_8).lines().forEach(this::put);
    }

    private void put(String command) {
      String[] parts = command.split("=", 2);
      values.put(parts[0], parts[1]);
    }
  }
}

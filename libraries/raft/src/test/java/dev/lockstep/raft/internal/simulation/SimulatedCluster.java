package dev.lockstep.raft.internal.simulation;

import dev.lockstep.core.NodeId;
import dev.lockstep.raft.internal.runtime.NodeLimits;
import dev.lockstep.raft.internal.runtime.NodeSettings;
import dev.lockstep.raft.internal.wire.ClusterMember;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** A simulated cluster: the hosts and the users on one simulated network. */
final class SimulatedCluster {

  static final int MAX_HOSTS = 7;

  final SimulationScheduler scheduler;
  final SimulatedNetwork network;
  final SimulationOracle history;
  final PlantedFault fault;
  final List<SimulatedHost> hosts = new ArrayList<>();
  final List<SimulatedUser> users = new ArrayList<>();
  private final Optional<Path> recording;
  private final NodeLimits limits;
  private final long snapshotAfterBytes;
  private final long electionTimeoutNanos;

  SimulatedCluster(
      SimulationScheduler scheduler,
      int founders,
      NodeLimits limits,
      long snapshotAfterBytes,
      PlantedFault fault,
      Optional<Path> recording) {
    this(
        scheduler,
        founders,
        limits,
        snapshotAfterBytes,
        fault,
        recording,
        SimulationScheduler.TIMEOUT);
  }

  SimulatedCluster(
      SimulationScheduler scheduler,
      int founders,
      NodeLimits limits,
      long snapshotAfterBytes,
      PlantedFault fault,
      Optional<Path> recording,
      long electionTimeoutNanos) {
    this.electionTimeoutNanos = electionTimeoutNanos;
    this.recording = recording;
    this.scheduler = scheduler;
    this.network = new SimulatedNetwork(scheduler);
    this.history = new SimulationOracle(scheduler);
    this.limits = limits;
    this.snapshotAfterBytes = snapshotAfterBytes;
    this.fault = fault;
    network.tap = fault.tap();
    while (hosts.size() < founders) {
      addHost(addresses(founders));
    }
  }

  /** Starts a node. If {@code founders} is empty, the node waits to be added. */
  SimulatedHost addHost(Map<NodeId, String> founders) {
    SimulatedHost host =
        new SimulatedHost(
            this,
            new NodeSettings(
                "simulated",
                new NodeId("n" + hosts.size()),
                founders,
                Map.of(),
                electionTimeoutNanos,
                snapshotAfterBytes,
                recording,
                limits));
    hosts.add(host);
    host.start();
    return host;
  }

  /** Adds a user, who sends queries to the given hosts while one of them serves reads. */
  SimulatedUser addUser(long timeoutNanos, String... readers) {
    List<NodeId> names = Stream.of(readers).map(NodeId::new).toList();
    users.add(new SimulatedUser(this, users.size(), addresses(MAX_HOSTS), timeoutNanos, names));
    return users.getLast();
  }

  /** Returns a new user who knows where each host listens now, and is not one of {@link #users}. */
  SimulatedUser operator() {
    Map<NodeId, String> addresses = new TreeMap<>();
    hosts.forEach(host -> addresses.put(new NodeId(host.address()), host.address()));
    return new SimulatedUser(this, 99, addresses, 6 * SimulationScheduler.TIMEOUT, List.of());
  }

  boolean isVoter(SimulatedHost host) {
    return leader()
        .flatMap(leader -> ClusterMember.find(leader.status().voters(), new NodeId(host.name)))
        .isPresent();
  }

  NodeLimits limits() {
    return limits;
  }

  Optional<SimulatedHost> leader() {
    return hosts.stream()
        .filter(host -> host.status().role().equals("LEADER"))
        .max(Comparator.comparingLong(host -> host.status().term()));
  }

  /**
   * Returns whether all members are voters, and have applied every command that any node has
   * applied.
   */
  boolean hasConverged() {
    return leader()
        .map(SimulatedHost::status)
        .filter(
            status ->
                hosts.stream()
                        .allMatch(
                            host ->
                                host.hasRefused
                                    || ClusterMember.find(status.learners(), new NodeId(host.name))
                                        .isEmpty())
                    && hosts.stream()
                        .allMatch(
                            host ->
                                ClusterMember.find(status.voters(), new NodeId(host.name)).isEmpty()
                                    || host.hasRefused
                                    || (host.machine.count() == history.order().size()
                                        && host.status().appliedIndex() == status.lastIndex())))
        .isPresent();
  }

  /** Returns whether there is a leader, all its voters are ready, and no other node is. */
  boolean areExactlyVotersReady() {
    List<ClusterMember> voters = leader().map(host -> host.status().voters()).orElse(List.of());
    return !voters.isEmpty()
        && hosts.stream()
            .filter(host -> !host.hasRefused)
            .allMatch(
                host ->
                    host.isReady()
                        == ClusterMember.find(voters, new NodeId(host.name)).isPresent());
  }

  /** Runs until a condition holds, for at most 50 election timeouts. */
  void await(String description, BooleanSupplier holds) {
    for (int i = 0; !holds.getAsBoolean(); i++) {
      if (i == 500) {
        throw new AssertionError(
            "progress: waited in vain until "
                + description
                + hosts.stream().map(host -> "\n" + host.status()).toList());
      }
      scheduler.run(SimulationScheduler.TIMEOUT / 10);
    }
  }

  private static Map<NodeId, String> addresses(int count) {
    Map<NodeId, String> addresses = new TreeMap<>();
    for (int i = 0; i < count; i++) {
      addresses.put(new NodeId("n" + i), "n" + i);
    }
    return addresses;
  }
}

package dev.lockstep.raft.internal.simulation;

import static dev.lockstep.raft.internal.simulation.SimulationScheduler.MILLI;
import static dev.lockstep.raft.internal.simulation.SimulationScheduler.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.core.NodeId;
import dev.lockstep.raft.internal.runtime.NodeLimits;
import dev.lockstep.raft.internal.runtime.NodeWorker;
import dev.lockstep.raft.internal.storage.MemoryFolder;
import dev.lockstep.raft.internal.wire.CallResult;
import dev.lockstep.raft.internal.wire.ClientFrame;
import dev.lockstep.raft.internal.wire.ClusterChange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a cluster of three nodes in chosen scenarios, in virtual time. */
final class NodeScenariosTest {

  private static final NodeLimits LIMITS = new NodeLimits(1_000, 4_000, 4_000, 20_000, 1_000, 3);

  private final SimulationScheduler scheduler = new SimulationScheduler(1);
  private final SimulatedCluster cluster = newCluster(3);
  private final SimulatedUser user = cluster.addUser(1_000 * TIMEOUT);
  private final SimulatedHost leader;
  private final SimulatedHost follower;
  private final SimulatedHost third;
  private final long term;

  NodeScenariosTest() {
    load(1);
    cluster.await("all have the first command", cluster::hasConverged);
    leader = cluster.leader().orElseThrow();
    follower = cluster.hosts.get((cluster.hosts.indexOf(leader) + 1) % 3);
    third = cluster.hosts.get((cluster.hosts.indexOf(leader) + 2) % 3);
    term = leader.status().term();
  }

  @ParameterizedTest
  @EnumSource
  @Tag("ci")
  void work_that_takes_several_election_timeouts_causes_no_election(NodeWorker worker) {
    follower.crash();
    load(200);
    follower.start();
    cluster.hosts.forEach(host -> host.slowness.put(worker, 6 * TIMEOUT));
    offer(300);
    cluster.hosts.forEach(host -> host.slowness.clear());
    assertUndisturbed();
  }

  @Test
  void a_leader_whose_disk_hangs_is_replaced() {
    leader.slowness.put(NodeWorker.DISK, 1_000_000 * TIMEOUT);
    load(3);
    assertThat(cluster.leader().orElseThrow()).isNotSameAs(leader);
  }

  @Test
  void a_leader_that_can_be_dialled_but_cannot_dial_is_replaced() {
    cluster.network.link(leader.name, follower.name).refusesConnections = true;
    cluster.network.link(leader.name, third.name).refusesConnections = true;
    cluster.network.reset(leader.name, 1);
    load(3);
    assertThat(cluster.leader().orElseThrow()).isNotSameAs(leader);
  }

  @Test
  void a_burst_crosses_a_narrow_link_once() {
    SimulatedNetwork.Link link = cluster.network.link(leader.name, follower.name);
    link.nanosPerByte = 20_000;
    cluster.network.link(leader.name, third.name).nanosPerByte = 20_000;
    for (int i = 0; i < 100; i++) {
      user.submit(1_000);
    }
    assertUndisturbed();
    assertThat(link.bytes).isBetween(100_000L, 140_000L);
  }

  @Test
  void a_follower_that_acknowledges_nothing_gets_no_more_than_the_window() {
    follower.slowness.put(NodeWorker.DISK, 1_000_000 * TIMEOUT);
    long before = follower.status().lastIndex();
    load(60);
    assertThat(follower.status().lastIndex() - before).isBetween(1L, LIMITS.windowBytes() / 200L);
  }

  @Test
  void a_leader_does_not_run_far_ahead_of_its_state_machine() {
    leader.slowness.put(NodeWorker.APPLY, 1_000_000 * TIMEOUT);
    for (int i = 0; i < 8; i++) {
      user.submit(LIMITS.windowBytes() / 2);
    }
    scheduler.run(5 * TIMEOUT);
    assertThat(leader.status().lastIndex() - leader.status().appliedIndex()).isEqualTo(2);
  }

  @Test
  void an_overloaded_leader_declines_batches_and_all_succeed_later() {
    leader.slowness.put(NodeWorker.APPLY, 40 * MILLI);
    List<ClientFrame> answers = answersToUser();
    for (int i = 0; i < 40; i++) {
      user.submit(LIMITS.queueBytes() / 3);
    }
    assertUndisturbed();
    assertThat(answers).hasAtLeastOneElementOfType(ClientFrame.Retry.class);
  }

  @Test
  void a_follower_that_hears_nothing_causes_no_election() {
    cluster.network.link(leader.name, follower.name).cut();
    scheduler.run(20 * TIMEOUT);
    cluster.network.link(third.name, follower.name).cut();
    load(100);
    cluster.network.heal();
    assertUndisturbed();
  }

  @Test
  void a_distant_node_gets_the_snapshot_and_becomes_a_voter_under_load() {
    load(200);
    SimulatedHost added = cluster.addHost(Map.of());
    cluster.network.link(leader.name, added.name).maxDelay = 30 * MILLI;
    user.change(ClusterChange.Kind.ADD, added.name, result -> {});
    offer(200);
    assertThat(leader.status().voters()).hasSize(4);
    assertUndisturbed();
  }

  @Test
  void a_transfer_takes_one_term_and_less_than_an_election_timeout() {
    long start = scheduler.now();
    assertThat(user.change(ClusterChange.Kind.TRANSFER, follower.name).outcome())
        .isEqualTo(CallResult.Outcome.DONE);
    assertThat(cluster.leader()).contains(follower);
    assertThat(follower.status().term()).isEqualTo(term + 1);
    assertThat(scheduler.now() - start).isLessThan(TIMEOUT);
  }

  @Test
  void a_wiped_node_does_not_help_to_elect_a_leader_that_lacks_commands() {
    third.crash();
    load(5);
    leader.crash();
    replaceDisk(follower, new MemoryFolder(), "with another directory");
    third.start();
    scheduler.run(20 * TIMEOUT);
    assertThat(follower.failures).isOne();
    assertThat(cluster.leader()).isEmpty();

    leader.start();
    user.change(ClusterChange.Kind.REMOVE, follower.name);
    SimulatedHost added = cluster.addHost(Map.of());
    user.change(ClusterChange.Kind.ADD, added.name);
    cluster.await("the new node has all", cluster::hasConverged);
    assertThat(added.machine.count()).isEqualTo(6);

    replaceDisk(added, new MemoryFolder(), "with another directory");
    cluster.await("a later member stops, too", () -> added.failures == 1);
  }

  @Test
  void two_wiped_founders_do_not_found_a_second_cluster() {
    leader.crash();
    third.crash();
    replaceDisk(follower, new MemoryFolder(), "with another directory");
    replaceDisk(third, new MemoryFolder(), "with another directory");
    scheduler.run(20 * TIMEOUT);
    assertThat(cluster.leader()).isEmpty();
    leader.start();
    cluster.await("both stop", () -> follower.failures + third.failures == 2);
  }

  @Test
  void a_wiped_sole_founder_stops_when_a_later_member_reaches_it() {
    SimulatedCluster grown = newCluster(1);
    SimulatedHost founder = grown.hosts.getFirst();
    grown.addUser(50 * TIMEOUT).change(ClusterChange.Kind.ADD, grown.addHost(Map.of()).name);
    grown.network.reset(founder.name, 1);
    replaceDisk(founder, new MemoryFolder(), "with another directory");
    grown.await(
        "it stops before it leads", () -> founder.failures == 1 || founder.status().term() > 0);
    assertThat(founder.failures).isOne();

    grown.network.link("n1", founder.name).cut();
    founder.start();
    scheduler.run(5 * TIMEOUT);
    grown.network.heal();
    grown.await("it stops after it has begun anew", () -> founder.failures == 2);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 200})
  void a_node_with_an_outdated_disk_stops_permanently(int commandsMeanwhile) throws IOException {
    MemoryFolder backup = follower.disk.copy();
    load(5);
    follower.crash();
    load(commandsMeanwhile);
    replaceDisk(follower, backup, "restoring a backup");
    cluster.await("it stops", () -> follower.failures == 1);
    follower.start();
    assertThat(follower.failures).isEqualTo(2);
  }

  @Test
  void a_node_with_an_old_disk_is_stopped_by_a_follower_before_it_votes() throws IOException {
    MemoryFolder backup = follower.disk.copy();
    cluster.network.link(leader.name, third.name).cut();
    load(5);
    scheduler.run(TIMEOUT);
    leader.crash();
    replaceDisk(follower, backup, "restoring a backup");
    scheduler.run(20 * TIMEOUT);
    assertThat(follower.failures).isOne();
    assertThat(cluster.leader()).isEmpty();
    cluster.network.heal();
    leader.start();
    load(1);
    assertThat(leader.machine.count()).isEqualTo(7);
  }

  @Test
  void a_leader_elected_with_the_vote_of_an_outdated_disk_cannot_overwrite_committed_entries()
      throws IOException {
    MemoryFolder backup = follower.disk.copy();
    MemoryFolder backupOfThird = third.disk.copy();
    third.crash();
    load(5);
    for (SimulatedHost other : List.of(follower, third)) {
      cluster.network.link(leader.name, other.name).cut();
      cluster.network.link(other.name, leader.name).cut();
    }
    replaceDisk(follower, backup.copy(), "restoring a backup");
    third.start();
    scheduler.run(20 * TIMEOUT);
    user.change(ClusterChange.Kind.TRANSFER, third.name);
    leader.expectedFailure = "Keep this directory";
    cluster.network.heal();
    cluster.await("it stops", () -> leader.failures == 1);

    third.crash();
    replaceDisk(follower, backup.copy(), "restoring a backup");
    third.start();
    scheduler.run(20 * TIMEOUT);
    leader.start();
    cluster.await("it stops after a restart, too", () -> leader.failures == 2);

    follower.crash();
    replaceDisk(third, backupOfThird, third.expectedFailure);
    leader.start();
    cluster.await("the commands are back", () -> third.machine.count() == 6);

    user.change(ClusterChange.Kind.REMOVE, follower.name);
    user.change(ClusterChange.Kind.ADD, cluster.addHost(Map.of()).name);
    scheduler.run(TIMEOUT);
    leader.crash();
    load(300);
    leader.start();
    cluster.await("the dispute is over, so it takes a snapshot", cluster::hasConverged);
  }

  @Test
  void a_cluster_that_is_founded_again_gets_neither_the_old_clients_nor_the_old_members() {
    SimulatedHost added = cluster.addHost(Map.of());
    user.change(ClusterChange.Kind.ADD, added.name);
    SimulatedUser old = cluster.addUser(20 * TIMEOUT);
    old.submit(0);
    load(3);
    cluster.await("all have all", cluster::hasConverged);
    long lastIndex = added.status().lastIndex();
    cluster.hosts.forEach(SimulatedHost::crash);
    List<SimulatedHost> founders = List.of(leader, follower, third);
    founders.forEach(host -> replaceDisk(host, new MemoryFolder(), "founded twice"));
    cluster.await("they begin anew", () -> cluster.leader().isPresent());
    old.query(0);
    scheduler.run(5 * TIMEOUT);
    assertRejected(old.change(ClusterChange.Kind.TRANSFER, leader.name), "founded twice");
    assertThat(old.failed).isEqualTo(2);

    added.start();
    cluster.await("they stop", () -> founders.stream().noneMatch(SimulatedHost::isUp));
    assertThat(added.status().lastIndex()).isEqualTo(lastIndex);
  }

  @Test
  void a_restored_cluster_gives_no_new_client_the_session_of_an_old_one() throws IOException {
    List<MemoryFolder> backups =
        List.of(leader.disk.copy(), follower.disk.copy(), third.disk.copy());
    List<Long> sessions = new ArrayList<>();
    // Drop the commands, because the history cannot account for restoring a backup.
    cluster.network.tap =
        (from, to, frame, answer) -> {
          if (ClientFrame.isClientFrame(frame)
              && ClientFrame.decode(frame) instanceof ClientFrame.Request request
              && request.session() != 0) {
            sessions.add(request.session());
            return new ClientFrame.FindLeader().encode();
          }
          return frame;
        };
    for (int round = 0; round < 2; round++) {
      cluster.hosts.forEach(SimulatedHost::crash);
      for (int i = 0; i < 3; i++) {
        SimulatedHost host = List.of(leader, follower, third).get(i);
        replaceDisk(host, backups.get(i).copy(), host.expectedFailure);
      }
      cluster.addUser(20 * TIMEOUT).submit(0);
      scheduler.run(25 * TIMEOUT);
    }
    assertThat(sessions).hasSize(2).doesNotHaveDuplicates();
  }

  @Test
  void an_idle_client_does_not_notice_that_its_session_has_expired() {
    for (int i = 0; i < LIMITS.sessions(); i++) {
      cluster.addUser(10 * TIMEOUT).submit(0);
    }
    scheduler.run(TIMEOUT);
    List<ClientFrame> answers = answersToUser();
    load(3);
    assertThat(answers).hasAtLeastOneElementOfType(ClientFrame.SessionExpired.class);
  }

  @Test
  void unsafe_or_invalid_changes_are_rejected_with_the_reason() {
    SimulatedUser admin = cluster.addUser(10 * TIMEOUT);
    third.crash();
    scheduler.run(3 * TIMEOUT);
    assertRejected(
        admin.change(ClusterChange.Kind.REMOVE, follower.name), "remove the failed members first");
    assertRejected(admin.change(ClusterChange.Kind.TRANSFER, third.name), "cannot reach");
    assertRejected(admin.change(ClusterChange.Kind.TRANSFER, "typo"), "is not a voter");
    assertRejected(admin.change(ClusterChange.Kind.REMOVE, "typo"), "is not a member");
    assertRejected(admin.change(ClusterChange.Kind.ADD, "absent"), "cannot add absent");
    cluster.addHost(Map.of(new NodeId("n3"), "n3"));
    assertRejected(admin.change(ClusterChange.Kind.ADD, "n3"), "other founders");
    cluster.hosts.getLast().crash();
    admin.change(ClusterChange.Kind.REMOVE, third.name);
    assertRejected(admin.change(ClusterChange.Kind.ADD, third.name), "needs a new name");
    admin.change(ClusterChange.Kind.REMOVE, leader.name);
    load(1);
    assertRejected(admin.change(ClusterChange.Kind.REMOVE, follower.name), "last voter");
  }

  private static void assertRejected(CallResult result, String reason) {
    assertThat(result.reason()).contains(reason);
    assertThat(result.outcome()).isEqualTo(CallResult.Outcome.REJECTED);
  }

  private static void replaceDisk(SimulatedHost host, MemoryFolder disk, String expectedFailure) {
    host.crash();
    host.disk = disk;
    host.expectedFailure = expectedFailure;
    host.start();
  }

  private List<ClientFrame> answersToUser() {
    List<ClientFrame> answers = new ArrayList<>();
    cluster.network.tap =
        (from, to, frame, answer) -> {
          if (to.equals(user.host)) {
            answers.add(ClientFrame.decode(frame));
          }
          return frame;
        };
    return answers;
  }

  private void offer(int commands) {
    for (int i = 0; i < commands; i++) {
      user.submit(200);
      scheduler.run(10 * MILLI);
    }
  }

  private void load(int commands) {
    offer(commands);
    cluster.await("all calls end", () -> user.open == 0);
    assertThat(user.failed).isZero();
  }

  private void assertUndisturbed() {
    load(1);
    cluster.await("all have all", cluster::hasConverged);
    assertThat(cluster.hosts).allMatch(host -> host.status().term() == term);
  }

  private SimulatedCluster newCluster(int founders) {
    return new SimulatedCluster(
        scheduler, founders, LIMITS, 30_000, PlantedFault.NONE, Optional.empty());
  }
}

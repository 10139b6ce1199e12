package dev.lockstep.raft.internal.simulation;

import static dev.lockstep.raft.internal.simulation.SimulationScheduler.MILLI;
import static dev.lockstep.raft.internal.simulation.SimulationScheduler.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.raft.internal.io.ConnectionListener;
import dev.lockstep.raft.internal.io.FrameConnection;
import dev.lockstep.raft.internal.runtime.NodeLimits;
import dev.lockstep.raft.internal.runtime.NodeWorker;
import dev.lockstep.raft.internal.wire.CallResult;
import dev.lockstep.raft.internal.wire.ClientFrame;
import dev.lockstep.raft.internal.wire.ClientOperation;
import dev.lockstep.raft.internal.wire.ClusterChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests a cluster of three nodes with overloaded, restoring or hung state machines. */
final class OverloadScenariosTest {

  private static final NodeLimits LIMITS = new NodeLimits(1_000, 4_000, 4_000, 20_000, 1_000, 10);
  private static final long FOREVER = 1_000_000 * TIMEOUT;

  private final SimulationScheduler scheduler = new SimulationScheduler(1);
  private final SimulatedCluster cluster =
      new SimulatedCluster(scheduler, 3, LIMITS, 1_000, PlantedFault.NONE, Optional.empty());
  private final SimulatedUser user = cluster.addUser(40 * TIMEOUT);
  private final SimulatedHost leader;
  private final SimulatedHost follower;
  private final SimulatedHost third;

  OverloadScenariosTest() {
    write(2_000);
    cluster.await(
        "all have a snapshot",
        () -> cluster.hosts.stream().allMatch(host -> host.status().snapshotIndex() > 0));
    leader = cluster.leader().orElseThrow();
    follower = cluster.hosts.get((cluster.hosts.indexOf(leader) + 1) % 3);
    third = cluster.hosts.get((cluster.hosts.indexOf(leader) + 2) % 3);
  }

  @Test
  void a_leader_whose_state_machine_hangs_hands_over_to_a_node_that_is_ready() {
    leader.slowness.put(NodeWorker.APPLY, FOREVER);
    follower.slowness.put(NodeWorker.APPLY, FOREVER);
    write(0);
    assertThat(cluster.leader()).contains(third);
  }

  @Test
  void the_leader_stays_if_all_state_machines_hang() {
    long term = leader.status().term();
    cluster.hosts.forEach(host -> host.slowness.put(NodeWorker.APPLY, FOREVER));
    user.submit(0);
    scheduler.run(30 * TIMEOUT);
    assertThat(cluster.hosts).allMatch(host -> host.status().term() == term);
  }

  @Test
  void a_transfer_to_a_restoring_node_is_rejected_and_delays_no_command() {
    restartWithoutEndOfRestore(follower);
    scheduler.run(TIMEOUT);
    List<CallResult> results = new ArrayList<>();
    user.change(ClusterChange.Kind.TRANSFER, follower.name, results::add);
    scheduler.run(TIMEOUT / 2);
    user.submit(0);
    scheduler.run(TIMEOUT / 2);
    assertThat(user.open).isOne();

    cluster.await("the transfer ends", () -> !results.isEmpty());
    assertThat(results.getFirst().outcome()).isEqualTo(CallResult.Outcome.REJECTED);
    assertThat(results.getFirst().reason()).contains("not ready to lead");
    assertThat(cluster.leader()).contains(leader);
  }

  @Test
  void a_restoring_node_leaves_the_election_to_the_others() {
    for (int round = 0; round < 8; round++) {
      SimulatedHost old = cluster.leader().orElseThrow();
      restartWithoutEndOfRestore(old);
      cluster.await("there is a leader", () -> cluster.leader().isPresent());
      assertThat(cluster.leader().orElseThrow()).isNotSameAs(old);
      old.crash();
      old.slowness.clear();
      old.start();
      cluster.await("all have all", cluster::hasConverged);
    }
  }

  @Test
  void a_restoring_node_with_the_only_complete_log_is_elected_and_hands_over() {
    third.crash();
    write(0);
    leader.crash();
    restartWithoutEndOfRestore(follower);
    third.start();
    write(0);
    assertThat(cluster.leader()).contains(third);
  }

  @Test
  void a_change_gets_through_while_the_queue_of_queries_is_full() {
    List<ClientFrame> answers = new ArrayList<>();
    cluster.network.tap =
        (from, to, frame, answer) -> {
          if (to.equals(user.host)) {
            answers.add(ClientFrame.decode(frame));
          }
          return frame;
        };
    leader.slowness.put(NodeWorker.APPLY, FOREVER);
    for (int i = 0; i < 8; i++) {
      user.query(LIMITS.queueBytes() / 2);
    }
    cluster.await(
        "a query is declined",
        () -> answers.stream().anyMatch(ClientFrame.Retry.class::isInstance));
    assertThat(
            cluster.addUser(4 * TIMEOUT).change(ClusterChange.Kind.TRANSFER, third.name).outcome())
        .isEqualTo(CallResult.Outcome.DONE);
  }

  @Test
  void queries_that_have_timed_out_are_not_executed() {
    SimulatedUser reader = cluster.addUser(TIMEOUT);
    leader.holdStateMachine();
    for (int i = 0; i < 50; i++) {
      reader.query(0);
      scheduler.run(MILLI);
    }
    scheduler.run(3 * TIMEOUT);
    assertThat(reader.failed).isEqualTo(50);
    leader.releaseStateMachine();
    user.query(0);
    write(0);
    assertThat(leader.machine.queries()).isOne();
  }

  @Test
  void the_requests_of_a_client_that_reads_no_results_wait_and_others_overtake_them() {
    SimulatedUser slow = cluster.addUser(40 * TIMEOUT);
    slow.submit(LIMITS.windowBytes());
    cluster.await("it has a session", () -> slow.open == 0);
    cluster.network.link(leader.name, slow.host).cut();
    slow.submit(LIMITS.windowBytes());
    scheduler.run(TIMEOUT / 4);
    int applied = leader.machine.count();
    slow.submit(0);
    slow.query(0);
    user.submit(0);
    scheduler.run(TIMEOUT / 4);
    assertThat(user.open).isZero();
    assertThat(leader.machine.count()).isEqualTo(applied + 1);
    assertThat(leader.machine.queries()).isZero();

    cluster.network.heal();
    cluster.await("all calls end", () -> slow.open == 0);
    assertThat(slow.failed).isZero();
  }

  @ParameterizedTest
  @EnumSource(names = {"SUBMIT", "QUERY"})
  void a_client_that_has_stopped_reading_does_not_keep_the_queues_full(ClientOperation operation) {
    List<ClientFrame> answers = new ArrayList<>();
    FrameConnection stalled = connectToLeader("stalled", answers);
    cluster.network.link(leader.name, "stalled").cut();
    stalled.send(request(ClientOperation.QUERY, 1, LIMITS.windowBytes()));
    scheduler.run(TIMEOUT / 4);
    stalled.send(request(operation, 2, LIMITS.queueBytes()));
    scheduler.run(TIMEOUT / 4);

    user.query(0);
    write(0);
    cluster.network.heal();
    scheduler.run(TIMEOUT);
    assertThat(answers).contains(new ClientFrame.Retry(2));
  }

  @Test
  void a_client_whose_batches_have_all_timed_out_can_write_to_the_next_leader() {
    SimulatedUser writer = cluster.addUser(TIMEOUT);
    writer.submit(0);
    cluster.await("it has a session", () -> writer.open == 0);
    leader.slowness.put(NodeWorker.APPLY, FOREVER);
    for (int i = 0; i < 20; i++) {
      writer.submit(0);
      scheduler.run(TIMEOUT / 10);
    }
    cluster.await("all calls time out", () -> writer.open == 0);
    write(0);

    writer.submit(0);
    cluster.await("it can write again", () -> writer.done == 2);
  }

  @Test
  void timeouts_do_not_let_a_client_add_to_the_leaders_backlog() {
    SimulatedUser writer = cluster.addUser(TIMEOUT);
    writer.submit(0);
    cluster.await("it has a session", () -> writer.open == 0);
    int applied = leader.machine.count();
    leader.holdStateMachine();
    for (int i = 0; i < 50; i++) {
      writer.submit(0);
      scheduler.run(TIMEOUT / 10);
    }
    cluster.await("all calls time out", () -> writer.open == 0);
    leader.releaseStateMachine();
    scheduler.run(TIMEOUT);
    assertThat(leader.machine.count()).isEqualTo(applied + 8);

    writer.submit(0);
    cluster.await("it can write again", () -> writer.done == 2);
  }

  private FrameConnection connectToLeader(String host, List<ClientFrame> answers) {
    return cluster
        .network
        .transport(host, new SimulatedProcess(scheduler))
        .connect(
            leader.name,
            new ConnectionListener() {
              @Override
              public void received(FrameConnection from, byte[] frame) {
                answers.add(ClientFrame.decode(frame));
              }

              @Override
              public void closed(FrameConnection connection, String reason) {}
            });
  }

  private static byte[] request(ClientOperation operation, long id, int bytes) {
    return new ClientFrame.Request(operation, id, 0, 1, 1, List.of(new byte[bytes])).encode();
  }

  private static void restartWithoutEndOfRestore(SimulatedHost host) {
    host.crash();
    host.slowness.put(NodeWorker.APPLY, FOREVER);
    host.start();
  }

  private void write(int bytes) {
    user.submit(bytes);
    cluster.await("all calls end", () -> user.open == 0);
    assertThat(user.failed).isZero();
  }
}

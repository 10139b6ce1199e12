package dev.lockstep.raft.internal.simulation;

import static dev.lockstep.raft.internal.simulation.SimulationScheduler.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.raft.internal.runtime.NodeLimits;
import dev.lockstep.raft.internal.wire.CallResult;
import dev.lockstep.raft.internal.wire.ClusterChange;
import dev.lockstep.raft.internal.wire.MemberReport;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what the status of a node says about the members. */
final class MemberStatusTest {

  private final SimulatedCluster cluster =
      new SimulatedCluster(
          new SimulationScheduler(1),
          3,
          NodeLimits.DEFAULT,
          5_000,
          PlantedFault.NONE,
          Optional.empty());
  private final SimulatedUser user = cluster.addUser(20 * TIMEOUT);

  @Test
  void a_dead_follower_is_unreachable_and_lags_until_it_returns() {
    SimulatedHost follower = follower();
    assertThat(view(follower).isReady()).isTrue();
    assertThat(view(follower).lag()).hasValue(0);

    follower.crash();
    for (int i = 0; i < 3; i++) {
      user.submit(0);
      cluster.scheduler.run(TIMEOUT);
    }
    assertThat(view(follower).isReachable()).isFalse();
    assertThat(view(follower).isReady()).isFalse();
    assertThat(view(follower).lag().orElseThrow()).isGreaterThanOrEqualTo(3);
    assertThat(view(follower).silentNanos().orElseThrow()).isGreaterThan(2 * TIMEOUT);

    follower.start();
    cluster.await(
        "it is back", () -> view(follower).isReady() && view(follower).lag().orElseThrow() == 0);
  }

  @Test
  void a_follower_whose_state_machine_hangs_is_reachable_but_not_ready() {
    SimulatedHost follower = follower();
    follower.holdStateMachine();
    user.submit(0);

    cluster.await("the leader knows", () -> !view(follower).isReady());

    assertThat(view(follower).isReachable()).isTrue();
  }

  @Test
  void a_node_that_was_down_during_its_removal_learns_of_it() {
    SimulatedHost follower = follower();
    follower.crash();
    assertThat(user.change(ClusterChange.Kind.REMOVE, follower.name).outcome())
        .isEqualTo(CallResult.Outcome.DONE);

    follower.start();

    cluster.await("it knows", () -> follower.details().isRemoved());
    assertThat(cluster.hosts)
        .filteredOn(host -> host.details().isRemoved())
        .containsExactly(follower);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void no_healthy_voter_is_removed_while_another_is_silent(int silentTimeouts) {
    SimulatedHost silent = follower();
    for (SimulatedHost host : cluster.hosts) {
      cluster.network.link(silent.name, host.name).cut();
      cluster.network.link(host.name, silent.name).cut();
    }
    cluster.scheduler.run(silentTimeouts * TIMEOUT);

    for (SimulatedHost host : cluster.hosts) {
      if (!host.equals(silent)) {
        assertThat(user.change(ClusterChange.Kind.REMOVE, host.name).reason())
            .contains("remove the failed members first");
      }
    }
    assertThat(user.change(ClusterChange.Kind.REMOVE, silent.name).outcome())
        .isEqualTo(CallResult.Outcome.DONE);
  }

  private SimulatedHost follower() {
    cluster.await("there is a leader", cluster::hasConverged);
    cluster.scheduler.run(2 * TIMEOUT);
    return cluster.hosts.stream()
        .filter(host -> host.status().role().equals("FOLLOWER"))
        .findFirst()
        .orElseThrow();
  }

  private MemberReport view(SimulatedHost member) {
    return cluster.leader().orElseThrow().details().members().stream()
        .filter(each -> each.name().name().equals(member.name))
        .findFirst()
        .orElseThrow();
  }
}

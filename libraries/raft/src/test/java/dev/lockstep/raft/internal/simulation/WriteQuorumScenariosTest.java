package dev.lockstep.raft.internal.simulation;

import static dev.lockstep.raft.internal.simulation.SimulationScheduler.MILLI;
import static dev.lockstep.raft.internal.simulation.SimulationScheduler.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.consensus.raft.Message;
import dev.lockstep.core.NodeId;
import dev.lockstep.raft.internal.runtime.NodeLimits;
import dev.lockstep.raft.internal.runtime.NodeWorker;
import dev.lockstep.raft.internal.wire.ClientFrame;
import dev.lockstep.raft.internal.wire.PeerFrame;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests when a leader of three nodes sends new entries to each of its followers. */
final class WriteQuorumScenariosTest {

  private static final NodeLimits LIMITS =
      new NodeLimits(100_000, 400_000, 400_000, 2_000_000, 100_000, 10);

  private final SimulationScheduler scheduler = new SimulationScheduler(1);
  private final Map<Long, List<Long>> sendTimesByIndex = new HashMap<>();

  @Test
  void second_follower_gets_some_entries_later_but_does_not_wait_for_a_tick() {
    SimulatedUser user = start(TIMEOUT).users.getFirst();

    write(user, 100);
    scheduler.run(TIMEOUT);

    assertThat(user.failed).isZero();
    assertThat(sendTimesByIndex.values())
        .hasSize(100)
        .allSatisfy(times -> assertThat(times).hasSize(2))
        .extracting(times -> times.getLast() - times.getFirst())
        // The timer of 5 ms may fire late, and a tick has 10 ms.
        .allSatisfy(delay -> assertThat(delay).isLessThanOrEqualTo(7 * MILLI))
        .anySatisfy(delay -> assertThat(delay).isGreaterThan(MILLI));
  }

  @Test
  void second_follower_gets_entries_rarely_while_the_first_one_keeps_up() {
    SimulatedCluster cluster = startWithFastDisks();

    write(cluster.users.getFirst(), 100);
    scheduler.run(TIMEOUT);

    assertThat(sendTimesByIndex.values())
        .hasSize(100)
        .allSatisfy(times -> assertThat(times).hasSize(2))
        .extracting(times -> times.getLast() - times.getFirst())
        // The limit is 50 ms on a clock that may be slow.
        .allSatisfy(delay -> assertThat(delay).isLessThan(60 * MILLI))
        .anySatisfy(delay -> assertThat(delay).isGreaterThan(35 * MILLI));
  }

  @Test
  void a_write_is_delayed_only_briefly_if_the_first_follower_hangs() {
    SimulatedCluster cluster = startWithFastDisks();
    SimulatedUser user = cluster.users.getFirst();
    write(user, 5);
    List<SimulatedHost> followers = new ArrayList<>(cluster.hosts);
    followers.remove(cluster.leader().orElseThrow());
    followers.sort(Comparator.comparingLong(host -> host.status().lastIndex()));
    assertThat(followers.getFirst().status().lastIndex())
        .isLessThan(followers.getLast().status().lastIndex());
    followers.getLast().process.pause(10 * TIMEOUT);
    long start = scheduler.now();

    write(user, 1);

    assertThat(scheduler.now() - start).isLessThan(12 * MILLI);
  }

  /** Starts a cluster with the default election timeout, in which a write takes less than 5 ms. */
  private SimulatedCluster startWithFastDisks() {
    SimulatedCluster cluster = start(1_000 * MILLI);
    for (SimulatedHost host : cluster.hosts) {
      host.slowness.put(NodeWorker.DISK, MILLI / 10);
      host.slowness.put(NodeWorker.APPLY, MILLI / 10);
    }
    return cluster;
  }

  private SimulatedCluster start(long electionTimeoutNanos) {
    SimulatedCluster cluster =
        new SimulatedCluster(
            scheduler,
            3,
            LIMITS,
            1_000_000,
            PlantedFault.NONE,
            Optional.empty(),
            electionTimeoutNanos);
    SimulatedUser user = cluster.addUser(40 * TIMEOUT);
    user.submit(0);
    cluster.await("all are ready", () -> user.open == 0 && cluster.areExactlyVotersReady());
    recordSendTimes(cluster);
    return cluster;
  }

  private void write(SimulatedUser user, int count) {
    for (int i = 0; i < count; i++) {
      user.submit(0);
      while (user.open > 0) {
        scheduler.run(MILLI / 10);
      }
    }
  }

  private void recordSendTimes(SimulatedCluster cluster) {
    cluster.network.tap =
        (from, to, frame, answer) -> {
          if (!ClientFrame.isClientFrame(frame)
              && PeerFrame.decode(frame, new NodeId(from), new NodeId(to))
                  instanceof PeerFrame.Envelope envelope
              && envelope.message() instanceof Message.AppendEntries m) {
            for (int i = 1; i <= m.entries().size(); i++) {
              sendTimesByIndex
                  .computeIfAbsent(m.prevIndex() + i, index -> new ArrayList<>())
                  .add(scheduler.now());
            }
          }
          return frame;
        };
  }
}

package dev.lockstep.raft.internal.simulation;

import static dev.lockstep.raft.internal.simulation.SimulationScheduler.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.core.NodeId;
import dev.lockstep.raft.internal.client.ClusterClient;
import dev.lockstep.raft.internal.io.ConnectionListener;
import dev.lockstep.raft.internal.io.EventLoop;
import dev.lockstep.raft.internal.io.FrameConnection;
import dev.lockstep.raft.internal.wire.CallResult;
import dev.lockstep.raft.internal.wire.ClientFrame;
import dev.lockstep.raft.internal.wire.ClientOperation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Test;

final class SlowCallbackTest {

  private static final NodeId A = new NodeId("a");

  private final SimulationScheduler scheduler = new SimulationScheduler(1);
  private final EventLoop loop = new SimulatedProcess(scheduler);

  @Test
  void a_client_stops_fetching_results_until_its_callbacks_have_caught_up() {
    Queue<Runnable> callbacks = new ArrayDeque<>();
    ClusterClient client =
        new ClusterClient(
            loop,
            (name, address, receiver) -> new LargeResults(receiver),
            callbacks::add,
            new ClusterClient.Options(Map.of(A, "a"), 100 * TIMEOUT, TIMEOUT, 100_000, List.of()));
    List<Integer> sizes = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      client.call(ClientOperation.QUERY, new byte[0], result -> sizes.add(result.value().length));
    }
    for (int expected : List.of(14, 20)) {
      scheduler.run(5 * TIMEOUT);
      while (!callbacks.isEmpty()) {
        callbacks.remove().run();
      }
      assertThat(sizes).hasSize(expected).containsOnly(CallResult.MAX_BYTES);
    }
  }

  @Test
  void a_client_stays_connected_while_a_frame_is_arriving_and_no_longer() {
    List<LargeResults> connections = new ArrayList<>();
    ClusterClient client =
        new ClusterClient(
            loop,
            (name, address, receiver) -> {
              connections.add(new LargeResults(receiver));
              return connections.getLast();
            },
            Runnable::run,
            new ClusterClient.Options(Map.of(A, "a"), 100 * TIMEOUT, TIMEOUT, 100_000, List.of()));
    client.call(ClientOperation.QUERY, new byte[0], result -> {});
    for (int i = 0; i < 10; i++) {
      scheduler.run(TIMEOUT / 2);
      connections.getFirst().partialFrameBytes++;
    }
    assertThat(connections).hasSize(1);
    scheduler.run(3 * TIMEOUT / 2);
    assertThat(connections).hasSize(2);
  }

  /** A connection to a fake leader that answers each query with a result of the maximum size. */
  private final class LargeResults implements FrameConnection {
    private final ConnectionListener client;
    private int partialFrameBytes;

    LargeResults(ConnectionListener client) {
      this.client = client;
    }

    @Override
    public void send(byte[] frame) {
      ClientFrame answer =
          ClientFrame.decode(frame) instanceof ClientFrame.Request request
              ? new ClientFrame.Reply(
                  request.id(), 0, List.of(CallResult.done(new byte[CallResult.MAX_BYTES])))
              : new ClientFrame.Leader(true, A, TIMEOUT, List.of(), 1);
      loop.execute(() -> client.received(this, answer.encode()));
    }

    @Override
    public long queuedBytes() {
      return 0;
    }

    @Override
    public int partialFrameBytes() {
      return partialFrameBytes;
    }

    @Override
    public void close() {}
  }
}

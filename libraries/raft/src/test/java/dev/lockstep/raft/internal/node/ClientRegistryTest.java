package dev.lockstep.raft.internal.node;

import static dev.lockstep.raft.internal.runtime.NodeSettings.TICKS_PER_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.core.NodeId;
import dev.lockstep.raft.internal.io.EventLoop;
import dev.lockstep.raft.internal.io.FrameConnection;
import dev.lockstep.raft.internal.runtime.NodeLimits;
import dev.lockstep.raft.internal.runtime.NodeSettings;
import dev.lockstep.raft.internal.runtime.TaskRunner;
import dev.lockstep.raft.internal.wire.CallResult;
import dev.lockstep.raft.internal.wire.ClientFrame;
import dev.lockstep.raft.internal.wire.ClientOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests when a node with the real limits disconnects a client. */
final class ClientRegistryTest {

  private static final NodeId A = new NodeId("a");

  private final List<PendingRequest> accepted = new ArrayList<>();
  private boolean isLeader = true;
  private final ClientRegistry clients =
      new ClientRegistry(
          new NodeSettings(
              "test", A, Map.of(), Map.of(), 1, 1, Optional.empty(), NodeLimits.DEFAULT),
          new TaskRunner(
              new DirectLoop(),
              worker -> Runnable::run,
              () -> {},
              failure -> {
                throw new AssertionError(failure);
              }),
          () -> new ClientFrame.Leader(isLeader, A, 1, List.of(), 1),
          accepted::add);

  @Test
  void a_client_that_reads_nothing_stays_connected_until_another_client_waits() {
    Client idle = connect(ClientOperation.SUBMIT);
    accepted.getLast().caller().onRequestEnded();
    Client stalled = connectWithFullBacklog();
    tick(20 * TICKS_PER_TIMEOUT);
    assertThat(stalled.closed).isFalse();

    Client waiting = connect(ClientOperation.QUERY);
    tick(1);
    assertThat(List.of(stalled.closed, idle.closed, waiting.closed))
        .containsExactly(true, false, false);
  }

  @Test
  void a_client_that_reads_nothing_does_not_block_a_former_leader() {
    Client stalled = connectWithFullBacklog();
    isLeader = false;
    tick(3 * TICKS_PER_TIMEOUT);
    assertThat(stalled.closed).isFalse();
    tick(1);
    assertThat(stalled.closed).isTrue();
  }

  @Test
  void a_client_that_reads_slowly_delays_others_for_ten_election_timeouts() {
    Client slow = connectWithFullBacklog();
    connect(ClientOperation.QUERY);
    for (int i = 0; i <= 10 * TICKS_PER_TIMEOUT; i++) {
      assertThat(slow.closed).isFalse();
      slow.queuedBytes -= 1_000;
      tick(1);
    }
    assertThat(slow.closed).isTrue();
  }

  @Test
  void the_limit_on_clients_leaves_room_for_administration_and_counts_only_open_connections() {
    List<Client> admitted = new ArrayList<>();
    for (int i = 0; i < ClientRegistry.MAX_DATA_CLIENTS; i++) {
      admitted.add(connect(ClientOperation.QUERY));
    }
    assertThat(admitted).noneMatch(client -> client.closed);
    assertThat(connect(ClientOperation.SUBMIT).closed).isTrue();
    assertThat(connect(ClientOperation.STATUS).closed).isFalse();

    clients.closed(admitted.getFirst());
    assertThat(connect(ClientOperation.SUBMIT).closed).isFalse();
  }

  private Client connect(ClientOperation operation) {
    Client client = new Client();
    clients.received(client, new ClientFrame.Request(operation, 1, 0, 1, 1, List.of()).encode());
    return client;
  }

  /** Returns a client with so many unread results that queries wait, but commands do not. */
  private Client connectWithFullBacklog() {
    Client client = connect(ClientOperation.SUBMIT);
    CallResult result = CallResult.done(new byte[CallResult.MAX_BYTES]);
    for (int i = 0; i < 11; i++) {
      accepted.getLast().caller().post(new ClientFrame.Reply(1, i, List.of(result)));
    }
    assertThat(clients.backlog().isAlmostFull()).isTrue();
    return client;
  }

  private void tick(int ticks) {
    for (int i = 0; i < ticks; i++) {
      clients.tick();
    }
  }

  /** A connection whose frames stay queued until the test removes them. */
  private static final class Client implements FrameConnection {
    long queuedBytes;
    boolean closed;

    @Override
    public void send(byte[] frame) {
      queuedBytes += frame.length;
    }

    @Override
    public long queuedBytes() {
      return queuedBytes;
    }

    @Override
    public void close() {
      closed = true;
    }
  }

  /** An event loop that runs tasks immediately, and whose time stands still. */
  private static final class DirectLoop implements EventLoop {
    @Override
    public void execute(Runnable task) {
      task.run();
    }

    @Override
    public long nanos() {
      return 0;
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {}
  }
}

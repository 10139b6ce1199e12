package dev.lockstep.raft.internal.node;

import dev.lockstep.consensus.raft.Input;
import dev.lockstep.consensus.raft.ReadIndex;
import dev.lockstep.consensus.raft.Value;
import dev.lockstep.raft.internal.replica.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Holds the requests that wait for the core to confirm that this node is still the leader. The core
 * confirms this with the ReadIndex protocol. Requests that arrive while a round of confirmation is
 * in progress are all confirmed by the next round.
 */
final class ReadQueue {

  /**
   * The id of the read in the core. One id is enough, because only one read is pending there at a
   * time.
   */
  private static final Value READ = new Value("read");

  private final Replica replica;
  private final Consumer<List<PendingRequest>> confirmed;
  private List<PendingRequest> waiting = new ArrayList<>();
  private List<PendingRequest> confirming = List.of();
  private long queryBytes;
  private long administrativeBytes;

  ReadQueue(Replica replica, Consumer<List<PendingRequest>> confirmed) {
    this.replica = replica;
    this.confirmed = confirmed;
  }

  /**
   * Queues a request, and returns false if the waiting requests of its kind already occupy {@code
   * maxBytes}. Queries and administrative requests are counted separately.
   */
  boolean offer(PendingRequest request, long maxBytes) {
    if ((request.operation().isAdministrative() ? administrativeBytes : queryBytes) >= maxBytes) {
      return false;
    }
    count(request, request.size());
    return waiting.add(request);
  }

  private void count(PendingRequest request, int bytes) {
    if (request.operation().isAdministrative()) {
      administrativeBytes += bytes;
    } else {
      queryBytes += bytes;
    }
  }

  void advance() {
    completeRound();
    if (confirming.isEmpty() && !waiting.isEmpty() && replica.step(new Input.Read(READ))) {
      confirming = waiting;
      waiting = new ArrayList<>();
      replica.step(new Input.ConfirmReads(round() + 1));
      completeRound();
    }
  }

  void tick() {
    if (!confirming.isEmpty()) {
      replica.step(new Input.ConfirmReads(round()));
    }
  }

  private void completeRound() {
    if (!confirming.isEmpty() && replica.step(new Input.AnswerRead(READ))) {
      confirming.forEach(request -> count(request, -request.size()));
      confirmed.accept(confirming);
      confirming = List.of();
    }
  }

  private long round() {
    return replica.state().extra(ReadIndex.Reads.class).round();
  }
}

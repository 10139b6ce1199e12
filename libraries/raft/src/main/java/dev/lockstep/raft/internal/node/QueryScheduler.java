package dev.lockstep.raft.internal.node;

import dev.lockstep.raft.internal.apply.ReplicatedState;
import dev.lockstep.raft.internal.runtime.NodeWorker;
import dev.lockstep.raft.internal.runtime.TaskRunner;
import dev.lockstep.raft.internal.wire.ClientFrame;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs confirmed queries on the state machine's thread, in time slices. Only one slice is queued
 * there at a time, so a command never waits for more than one. If a slice ends within a request,
 * the reply has the results so far, and the client sends the queries that it still needs again.
 */
final class QueryScheduler {

  /** A request that may run once the entries up to {@code index} have been applied. */
  private record Query(long index, PendingRequest pending) {}

  private final TaskRunner tasks;
  private final ReplicatedState state;
  private final ResultBacklog backlog;
  private List<Query> waiting = new ArrayList<>();
  private long bytes;
  private long finishedSlices;
  private boolean running;

  QueryScheduler(TaskRunner tasks, ReplicatedState state, ResultBacklog backlog) {
    this.tasks = tasks;
    this.state = state;
    this.backlog = backlog;
  }

  /** Returns the memory use of the requests that are waiting or running. */
  long bytes() {
    return bytes;
  }

  boolean isRunning() {
    return running;
  }

  long finishedSlices() {
    return finishedSlices;
  }

  void add(long index, List<PendingRequest> requests) {
    requests.forEach(pending -> waiting.add(new Query(index, pending)));
    bytes += PendingRequest.size(requests);
  }

  /** Starts a slice, given the last entry that was passed to the state machine's thread. */
  void advance(long dispatchedIndex) {
    if (running || waiting.isEmpty() || waiting.getFirst().index() > dispatchedIndex) {
      return;
    }
    List<Query> ready = new ArrayList<>();
    List<Query> blocked = new ArrayList<>();
    for (Query query : waiting) {
      if (query.pending().caller().hasStoppedReading()) {
        // The requests of such clients could otherwise keep the queue full for ever.
        query.pending().decline();
        bytes -= query.pending().size();
      } else {
        (query.index() <= dispatchedIndex && hasRoom(query) ? ready : blocked).add(query);
      }
    }
    waiting = blocked;
    if (!ready.isEmpty()) {
      running = true;
      tasks.compute(
          NodeWorker.APPLY,
          () -> runSlice(ready),
          postponed -> {
            bytes -= size(ready) - size(postponed);
            waiting.addAll(0, postponed);
            finishedSlices++;
            running = false;
          });
    }
  }

  /** Answers requests until the slice ends, and returns those that it has not started. */
  private List<Query> runSlice(List<Query> ready) {
    long end = tasks.nanos() + ReplicatedState.SLICE_NANOS;
    List<Query> postponed = new ArrayList<>();
    for (Query query : ready) {
      if (tasks.nanos() - end >= 0 || !hasRoom(query)) {
        postponed.add(query);
      } else if (query.pending().caller().isOpen()) {
        answer(query.pending(), end);
        query.pending().caller().onRequestEnded();
      }
    }
    return postponed;
  }

  private void answer(PendingRequest pending, long sliceEndNanos) {
    ClientFrame.Request request = pending.request();
    long now = tasks.nanos();
    long leftNanos = request.queryTimeoutNanos() - (now - pending.arrivalNanos());
    long end = now + Math.min(leftNanos, sliceEndNanos - now);
    pending
        .caller()
        .post(
            leftNanos <= 0
                ? new ClientFrame.Reply(request.id(), 0, List.of())
                : state.query(request, () -> tasks.nanos() - end < 0));
  }

  private boolean hasRoom(Query query) {
    ClientConnection caller = query.pending().caller();
    return !caller.isOpen() || (caller.keepsUp() && !backlog.isAlmostFull());
  }

  private static long size(List<Query> queries) {
    long size = 0;
    for (Query query : queries) {
      size += query.pending().size();
    }
    return size;
  }
}

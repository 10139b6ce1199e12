package dev.lockstep.raft.internal.node;

import dev.lockstep.raft.internal.apply.AppliedState;
import dev.lockstep.raft.internal.apply.InternalStateMachine;
import dev.lockstep.raft.internal.apply.ReplicatedState;
import dev.lockstep.raft.internal.replica.Replica;
import dev.lockstep.raft.internal.runtime.NodeWorker;
import dev.lockstep.raft.internal.runtime.TaskRunner;
import dev.lockstep.raft.internal.wire.ClientFrame;
import dev.lockstep.raft.internal.wire.EntryPayload;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes committed entries, snapshots and queries to the state machine's thread, in the correct
 * order.
 */
final class EntryApplier {

  private static final Logger LOG = LoggerFactory.getLogger(EntryApplier.class);

  /** The size up to which a snapshot is always verified before it is restored. */
  private static final int SMALL_SNAPSHOT_BYTES = 64 << 10;

  private final NodeContext context;
  private final Replica replica;
  private final TaskRunner tasks;
  private final AppliedState machine;
  private final ReplicatedState state;
  private final LogCompactor compaction;
  private final Map<Long, List<ClientConnection>> callers = new HashMap<>();
  private final QueryScheduler queries;
  private final ResultBacklog backlog;
  private long dispatchedIndex;
  private long applied;
  private long dispatchedBytes;
  private boolean loading;

  EntryApplier(NodeContext context, AppliedState machine, ResultBacklog backlog) {
    this.context = context;
    this.replica = context.replica();
    this.tasks = context.tasks();
    this.machine = machine;
    this.state = machine.state();
    this.compaction = new LogCompactor(context, machine);
    this.queries = new QueryScheduler(tasks, state, backlog);
    this.backlog = backlog;
  }

  long dispatchedIndex() {
    return dispatchedIndex;
  }

  long appliedIndex() {
    return applied;
  }

  /** See {@link LogCompactor#pendingRepair}. */
  CompletableFuture<Void> pendingRepair() {
    return compaction.pendingRepair();
  }

  long queryBytes() {
    return queries.bytes();
  }

  /** Returns whether the state machine has commands or queries, and is not waiting for clients. */
  boolean isWorking() {
    return (applied < dispatchedIndex || queries.isRunning()) && !backlog.isFull();
  }

  /** Returns a number that grows whenever the state machine's thread finishes a piece of work. */
  long progress() {
    return applied + queries.finishedSlices() + state.finishedCalls();
  }

  /** Registers the clients that wait for the requests in an entry, one client per request. */
  void registerCallers(long index, List<ClientConnection> waiting) {
    callers.put(index, waiting);
  }

  /**
   * Forgets the waiting clients when this node loses leadership, because other entries may then get
   * the same indexes.
   */
  void forgetCallers() {
    callers.clear();
  }

  /** Queues queries, which are answered once all entries up to {@code index} have been applied. */
  void query(long index, List<PendingRequest> requests) {
    queries.add(index, requests);
  }

  void advance(long unneededByFollowers) {
    while (!loading
        && dispatchedIndex < replica.stableIndex()
        && replica.snapshotIndex() <= replica.stableIndex()
        && dispatchedBytes < context.limits().windowBytes()) {
      loading = true;
      if (dispatchedIndex < replica.snapshotIndex()) {
        long index = replica.snapshotIndex();
        // Disk tasks run in order, so no later step deletes the file before it is open.
        tasks.compute(
            NodeWorker.DISK,
            () -> List.of(openSnapshot(index), openSnapshot(index)),
            streams -> restore(index, streams.getFirst(), streams.getLast()));
      } else {
        replica.load(
            dispatchedIndex,
            replica
                .payloads()
                .batchEnd(dispatchedIndex, replica.stableIndex(), context.limits().frameBytes()),
            this::dispatch);
      }
    }
    queries.advance(dispatchedIndex);
    compaction.advance(dispatchedIndex, unneededByFollowers);
  }

  private InputStream openSnapshot(long index) throws IOException {
    return tasks.track(context.storage().openSnapshot(index));
  }

  private void restore(long index, InputStream preview, InputStream file) {
    tasks.compute(
        NodeWorker.APPLY,
        () -> {
          prepareForDamage(preview);
          SnapshotInputStream in = new SnapshotInputStream(file, tasks);
          try {
            machine.restore(index, in, in::finish);
          } catch (IOException | RuntimeException e) {
            in.rethrowFailure();
            throw e;
          }
          long bytes = in.finish();
          tasks.close(file);
          machine
              .takeEmptyState()
              .ifPresent(empty -> tasks.run(NodeWorker.SNAPSHOT, () -> discard(empty)));
          return bytes;
        },
        bytes -> {
          LOG.info(
              "{} has restored a snapshot of {} bytes at index {}", context.name(), bytes, index);
          compaction.onRestored(bytes);
          dispatchedIndex = index;
          applied = index;
          loading = false;
        });
  }

  /**
   * Ensures that damage in a snapshot leaves a state to which the log can be applied. Either the
   * snapshot is verified first, or the state is empty and can be made empty again.
   */
  private void prepareForDamage(InputStream snapshot) throws IOException {
    if (machine.isEmpty() && snapshot.available() > SMALL_SNAPSHOT_BYTES) {
      machine.keepEmptyState();
    } else {
      new SnapshotInputStream(snapshot, tasks).transferTo(OutputStream.nullOutputStream());
    }
    tasks.close(snapshot);
  }

  /** Writes a snapshot and drops the bytes, because it may hold resources until it is written. */
  private static void discard(InternalStateMachine.Snapshot unused) {
    try {
      unused.writeTo(OutputStream.nullOutputStream());
    } catch (IOException | RuntimeException e) {
      LOG.debug("the snapshot of the empty state could not be written", e);
    }
  }

  private void dispatch(List<byte[]> payloads) {
    loading = false;
    for (byte[] payload : payloads) {
      long index = ++dispatchedIndex;
      List<ClientConnection> waiting = callers.remove(index);
      dispatchedBytes += payload.length;
      tasks.run(
          NodeWorker.APPLY,
          () -> machine.apply(index, () -> apply(index, payload, waiting)),
          () -> {
            applied = index;
            dispatchedBytes -= payload.length;
          });
    }
  }

  private void apply(long index, byte[] payload, @Nullable List<ClientConnection> waiting) {
    EntryPayload entry = EntryPayload.decode(payload);
    if (entry instanceof EntryPayload.SessionReset(long sessionBase)) {
      state.resetSessions(sessionBase);
    } else if (entry instanceof EntryPayload.Requests(List<byte[]> frames)) {
      for (int i = 0; i < frames.size(); i++) {
        state.apply(
            index,
            (ClientFrame.Request) ClientFrame.decode(frames.get(i)),
            waiting == null ? answer -> {} : waiting.get(i)::post);
        if (waiting != null) {
          waiting.get(i).onRequestEnded();
        }
      }
    }
  }
}

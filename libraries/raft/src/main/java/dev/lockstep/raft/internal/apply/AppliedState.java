package dev.lockstep.raft.internal.apply;

import dev.lockstep.raft.internal.runtime.TaskRunner.Action;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicated state together with its position in the log. It outlasts a repair that shortens
 * the log, because a state machine cannot be emptied. Entries and snapshots that the state already
 * includes are then skipped. Only the state machine's thread changes this object.
 */
public final class AppliedState {

  /** The index while a change is in progress, and after a change has failed. */
  private static final long UNDEFINED = -1;

  private static final Logger LOG = LoggerFactory.getLogger(AppliedState.class);

  private final ReplicatedState state;
  private volatile long index;
  private InternalStateMachine.@Nullable Snapshot emptyState;

  /** Wraps an empty state. */
  public AppliedState(ReplicatedState state) {
    this.state = state;
  }

  /** Returns the state. */
  public ReplicatedState state() {
    return state;
  }

  /** Returns whether the state includes entries after this index. Any thread may call this. */
  public boolean isAheadOf(long other) {
    return index > other;
  }

  /** Returns whether nothing has been applied or restored yet. */
  public boolean isEmpty() {
    return index == 0;
  }

  /** Takes a snapshot of the empty state, to which a failed restore can return. */
  public void keepEmptyState() {
    try {
      emptyState = state.snapshot();
    } catch (RuntimeException e) {
      // A state machine need not expect this call, and the restore does not depend on it.
      LOG.debug("the state machine takes no snapshot of its empty state", e);
    }
  }

  /** Removes and returns the snapshot of the empty state, which has not been written. */
  public Optional<InternalStateMachine.Snapshot> takeEmptyState() {
    Optional<InternalStateMachine.Snapshot> taken = Optional.ofNullable(emptyState);
    emptyState = null;
    return taken;
  }

  /** Applies the entry with this index, unless the state already includes it. */
  public void apply(long entryIndex, Action change) throws IOException {
    if (index == UNDEFINED) {
      returnToEmptyState();
    }
    advanceTo(entryIndex, change);
  }

  /**
   * Restores the snapshot with this index, unless the state already includes it.
   *
   * @param verify throws an exception if the stream has not delivered the whole snapshot
   */
  public void restore(long snapshotIndex, InputStream in, Action verify) throws IOException {
    Action makeEmpty = isEmpty() ? () -> {} : this::returnToEmptyState;
    advanceTo(
        snapshotIndex,
        () -> {
          state.restore(in, makeEmpty);
          verify.run();
        });
  }

  /** Undoes a failed restore, because the leader sends the whole log instead of a snapshot. */
  private void returnToEmptyState() throws IOException {
    Optional<InternalStateMachine.Snapshot> empty = takeEmptyState();
    if (empty.isEmpty()) {
      throw new IOException(
          "the state machine was left half restored by a damaged snapshot, and the leader has no"
              + " snapshot to replace it: start the node again");
    }
    ByteArrayOutputStream image = new ByteArrayOutputStream();
    empty.get().writeTo(image);
    state.restore(new ByteArrayInputStream(image.toByteArray()), () -> {});
  }

  private void advanceTo(long newIndex, Action change) throws IOException {
    if (newIndex > index) {
      index = UNDEFINED;
      change.run();
      index = newIndex;
    }
  }
}

package dev.lockstep.raft.internal.node;

import dev.lockstep.consensus.raft.Input;
import dev.lockstep.consensus.raft.Message;
import dev.lockstep.core.NodeId;
import dev.lockstep.raft.internal.io.DamagedDataException;
import dev.lockstep.raft.internal.replica.Replica;
import dev.lockstep.raft.internal.wire.PeerFrame;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a leader sends to one follower. The replicator probes with empty messages until it
 * knows where the two logs match. It then sends each entry once, as long as the unacknowledged data
 * stays within a limit (the window). A heartbeat is an empty message that follows the last entry
 * sent, so a rejected heartbeat reveals that entries were lost.
 */
final class FollowerReplicator {

  /** The time without a commit after which the leader no longer relies on the other followers. */
  private static final long PATIENCE_NANOS = 5_000_000;

  /** The number of sends in an election timeout to a follower for which no commit waits. */
  private static final int SENDS_PER_TIMEOUT = 20;

  private final NodeContext context;
  private final Replica replica;
  private final NodeId follower;
  private boolean probing = true;
  private long probedIndex = -1;
  private long sentIndex;
  private long unreadableIndex;
  private long announcedIndex;
  private long lastSendNanos;
  private long commitIndex;

  /** The time of the last send or the last commit, whichever was later. */
  private long lastProgressNanos;

  private boolean isWakeUpScheduled;
  private boolean loading;
  private boolean closed;
  private @Nullable SnapshotSender snapshot;

  FollowerReplicator(NodeContext context, NodeId follower) {
    this.context = context;
    this.replica = context.replica();
    this.follower = follower;
    this.lastSendNanos = context.tasks().nanos() - PATIENCE_NANOS;
    this.lastProgressNanos = lastSendNanos;
  }

  NodeId follower() {
    return follower;
  }

  /** Returns the index up to which the follower currently needs no entries. */
  long discardableIndex() {
    return isConnected() ? matchIndex() : Long.MAX_VALUE;
  }

  /** Returns whether all committed entries have been sent to the follower. */
  boolean isAlmostCaughtUp() {
    return isConnected() && !probing && sentIndex >= replica.state().commitIndex();
  }

  void onConnected() {
    probing = true;
    probedIndex = -1;
    endSnapshot();
  }

  void onAppended() {
    sentIndex = probing ? prevIndex() : Math.max(sentIndex, prevIndex());
    probing = false;
    probedIndex = -1;
  }

  void onRejected(Message.Refused rejection) {
    probing = true;
    if (rejection.hint() < matchIndex()
        && rejection.prevIndex() <= Math.max(matchIndex(), replica.snapshotIndex())) {
      // The follower seems to lack entries that it has acknowledged. The rejection may be stale, so
      // ask the follower to check its own log.
      long entryTerm =
          matchIndex() < replica.snapshotIndex() ? 0 : replica.state().log().termAt(matchIndex());
      context
          .peers()
          .send(follower, new PeerFrame.Confirmed(rejection.term(), matchIndex(), entryTerm));
    }
  }

  void onChunkWritten(PeerFrame.ChunkWritten written) {
    if (snapshot != null) {
      snapshot.onChunkWritten(written);
    }
  }

  /**
   * Tells the follower at once that an index is committed, because its reads wait for that. It
   * would otherwise learn of it only with the next entry or heartbeat.
   */
  void announceCommit(long index) {
    if (index > announcedIndex && isConnected()) {
      announcedIndex = index;
      sendHeartbeat();
    }
  }

  void tick() {
    if (isConnected()) {
      sendHeartbeat();
    }
    if (snapshot != null) {
      snapshot.tick();
    }
  }

  /**
   * Sends what the follower lacks.
   *
   * @param isUrgent whether the leader is waiting for this follower. If not, entries may be held
   *     back, so that the follower can save many with one sync
   */
  void advance(boolean isUrgent) {
    boolean needsSnapshot = isConnected() && position() < replica.snapshotIndex();
    if (snapshot != null && (!needsSnapshot || snapshot.isObsolete())) {
      endSnapshot();
    }
    if (!isConnected()) {
      return;
    }
    if (probing && probedIndex != prevIndex()) {
      probedIndex = prevIndex();
      sendHeartbeat();
    }
    if (needsSnapshot) {
      if (context.damage().affectsSnapshot()) {
        return;
      }
      if (snapshot == null) {
        snapshot = new SnapshotSender(context, follower);
      }
      snapshot.advance();
    } else if (isUrgent || !waitsForMoreEntries()) {
      sendEntries();
    }
  }

  void close() {
    closed = true;
    endSnapshot();
  }

  /**
   * Returns whether the unsent entries are not due yet, and if so, arranges another advance. They
   * wait only as long as the other followers keep the commit index moving.
   */
  private boolean waitsForMoreEntries() {
    long now = context.tasks().nanos();
    if (commitIndex != replica.state().commitIndex()) {
      commitIndex = replica.state().commitIndex();
      lastProgressNanos = now;
    }
    long maxDelay = context.settings().electionTimeoutNanos() / SENDS_PER_TIMEOUT;
    long remaining =
        Math.min(PATIENCE_NANOS - (now - lastProgressNanos), maxDelay - (now - lastSendNanos));
    if (probing
        || remaining <= 0
        || sentIndex == replica.lastIndex()
        || sentIndex < announcedIndex
        || replica.payloads().bytes(sentIndex, replica.lastIndex())
            >= context.limits().windowBytes() / 4) {
      return false;
    }
    if (!isWakeUpScheduled) {
      isWakeUpScheduled = true;
      context.tasks().schedule(remaining, () -> isWakeUpScheduled = false);
    }
    return true;
  }

  private void sendEntries() {
    while (!probing
        && !loading
        && unreadableIndex <= replica.snapshotIndex()
        && sentIndex < replica.lastIndex()
        && replica.payloads().bytes(matchIndex(), sentIndex) < context.limits().windowBytes()) {
      long after = sentIndex;
      long last =
          replica.payloads().batchEnd(after, replica.lastIndex(), context.limits().frameBytes());
      loading = true;
      lastSendNanos = context.tasks().nanos();
      lastProgressNanos = lastSendNanos;
      replica.load(
          after,
          last,
          payloads -> {
            loading = false;
            if (!closed && !probing && sentIndex == after) {
              probing =
                  !replica.step(new Input.Replicate(follower, after, payloads.size()), payloads);
              sentIndex = last;
            }
          },
          damage -> onUnreadable(damage, after, last));
    }
  }

  /** Waits for a snapshot that replaces a damaged batch, which only committed entries can get. */
  private void onUnreadable(DamagedDataException damage, long after, long last) {
    loading = false;
    long committed = Math.min(last, replica.state().commitIndex());
    if (committed <= after) {
      context.tasks().fail(damage);
    } else {
      unreadableIndex = after + 1;
      context.damage().inLog(String.valueOf(damage.getMessage()), committed);
    }
  }

  private void sendHeartbeat() {
    replica.step(new Input.Replicate(follower, Math.max(position(), replica.snapshotIndex()), 0));
  }

  private void endSnapshot() {
    if (snapshot != null) {
      snapshot.close();
      snapshot = null;
    }
  }

  private long position() {
    return probing ? prevIndex() : sentIndex;
  }

  private long prevIndex() {
    return replica.state().progress().next(follower) - 1;
  }

  long matchIndex() {
    return replica.state().progress().match(follower);
  }

  private boolean isConnected() {
    return context.peers().isConnected(follower);
  }
}

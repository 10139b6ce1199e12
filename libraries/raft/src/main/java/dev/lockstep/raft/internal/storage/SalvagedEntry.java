package dev.lockstep.raft.internal.storage;

import dev.lockstep.raft.internal.io.LogPosition;

/**
 * An intact record of an entry, with what the folder shows about the entry before it. The node may
 * have overwritten the entry later, or replaced it with a snapshot.
 *
 * @param previous the nearest readable entry with a lower index when the record was written
 * @param gap the damage between the records of the two entries
 * @param payloadHash a hash code of the payload
 * @param hasRequests whether the payload consists of requests of clients
 */
public record SalvagedEntry(
    LogPosition position,
    LogPosition previous,
    Gap gap,
    int payloadHash,
    boolean hasRequests,
    RecordLocation location) {

  /** The number of unreadable records between two intact ones. */
  public enum Gap {
    NONE,
    ONE_RECORD,
    UNKNOWN
  }

  /** Returns whether {@link #previous} is certainly the entry directly before this one. */
  public boolean isLinked() {
    return gap == Gap.NONE && previous.index() == position.index() - 1;
  }
}

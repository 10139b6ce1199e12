package dev.lockstep.partitioning.shardmigration;

/** What a store does with the shard. */
public enum Role {
  /** It has nothing of it. */
  IDLE,
  /** It serves. */
  OWNER,
  /** It serves, and copies. */
  DONOR,
  /** It serves only reads, and copies the rest. */
  FROZEN,
  /** It has cut over, and the recipient may not know. */
  RELEASED,
  /** It collects a copy in memory. */
  RECIPIENT,
  /** It has the whole copy on disk, and waits for the decision. */
  PREPARED;

  boolean isDonating() {
    return this == DONOR || this == FROZEN;
  }

  boolean isReceiving() {
    return this == RECIPIENT || this == PREPARED;
  }
}

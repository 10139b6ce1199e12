package dev.lockstep.raft.internal.runtime;

/**
 * The limits that bound a node's memory use. The simulation uses small values.
 *
 * @param frameBytes the size at which an entry, a message, a chunk or a reply is full
 * @param windowBytes the limit on data that was sent to a follower but not acknowledged. The same
 *     limit applies to entries that were appended but not applied, and to the unsent results of one
 *     client
 * @param cacheBytes the limit on saved payloads that are kept in memory
 * @param queueBytes the limit on waiting client requests; commands and queries count separately
 * @param logEntries the number of committed entries in the log at which the log is full, so that
 *     further entries must wait for a snapshot
 * @param sessions the maximum number of client sessions; must be the same on all nodes
 */
public record NodeLimits(
    int frameBytes, int windowBytes, int cacheBytes, int queueBytes, int logEntries, int sessions) {

  /** The limits of a real node. */
  public static final NodeLimits DEFAULT =
      new NodeLimits(256 << 10, 4 << 20, 16 << 20, 16 << 20, 400_000, 10_000);
}

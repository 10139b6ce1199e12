package dev.lockstep.partitioning.shardmigration;

import dev.lockstep.core.NodeId;

/**
 * The result of a cut-over. Immutable.
 *
 * @param epoch the number of its migration, or 0 for the first owner
 * @param owner the store that got the shard
 */
public record Assignment(int epoch, NodeId owner) {}

/**
 * Live migration: the data of a shard moves between two stores while clients read and write it.
 *
 * <p><b>The protocol.</b> The donor copies key by key, catches up on the keys that were written
 * meanwhile, and stops writes for the last of them. The cut-over is a two-phase commit with
 * presumed abort, which the donor decides.
 *
 * <p><b>It needs</b> stores that come back after a crash with their disks, and clients that never
 * use a number twice under one name.
 *
 * <p><b>Reading order.</b> {@code Message} and {@code StoreState}, then {@link
 * dev.lockstep.partitioning.shardmigration.Store} and {@link
 * dev.lockstep.partitioning.shardmigration.Client} beside {@code ShardMigration.tla}.
 */
@NullMarked
package dev.lockstep.partitioning.shardmigration;

import org.jspecify.annotations.NullMarked;

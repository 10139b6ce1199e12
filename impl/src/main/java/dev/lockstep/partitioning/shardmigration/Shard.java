package dev.lockstep.partitioning.shardmigration;

import dev.lockstep.core.NodeId;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * What all stores know of the shard from the start. Immutable.
 *
 * @param stores the stores to which it can move
 * @param first the one that owns it in epoch 0
 * @param keys its keys
 * @param clients who uses it
 */
public record Shard(Set<NodeId> stores, NodeId first, Set<Key> keys, Set<NodeId> clients) {

  /** Copies the sets, and refuses a shard without keys or without its first owner. */
  public Shard {
    stores = Collections.unmodifiableSortedSet(new TreeSet<>(stores));
    keys = Collections.unmodifiableSortedSet(new TreeSet<>(keys));
    clients = Collections.unmodifiableSortedSet(new TreeSet<>(clients));
    if (!stores.contains(first)) {
      throw new IllegalArgumentException("the first owner " + first + " is none of " + stores);
    }
    if (keys.isEmpty()) {
      throw new IllegalArgumentException("a shard needs at least one key");
    }
  }
}

package dev.lockstep.partitioning.shardmigration;

/**
 * What a store has for one key. Immutable.
 *
 * @param version how many writes the key has had
 * @param val the value of the last one, or 0
 */
public record Item(int version, int val) {
  static final Item NONE = new Item(0, 0);
}

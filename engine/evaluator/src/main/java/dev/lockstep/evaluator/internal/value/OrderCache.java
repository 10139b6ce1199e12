package dev.lockstep.evaluator.internal.value;

/**
 * Caches the results of comparing two records, tuples or sets by {@link ValueOrder}. The results
 * are stored in hash tables. A result depends only on the hashes of the two values, so different
 * specs can share a table. Each thread usually has its own table. Threads can also share a table
 * safely, because each entry is a single machine word that is valid on its own.
 */
final class OrderCache {

  private static final int SIZE = 1 << 13;
  private static final long[][] TABLES = new long[64][];

  private OrderCache() {}

  static int compare(Value left, Value right) {
    if (left.hash == right.hash) {
      return 0;
    } else if (left.isAtom()) {
      return left.kind == right.kind && left.type == right.type
          ? Integer.compare(left.number, right.number)
          : ValueOrder.compare(left, right);
    }
    long[] table = table();
    long key = (Value.mix(left.hash) + right.hash) & ~1L;
    int bucket = (int) (key >>> 32) & (SIZE - 1);
    long entry = table[bucket];
    if ((entry & ~1L) != key) {
      entry = ValueOrder.compare(left, right) > 0 ? key | 1 : key;
      table[bucket] = entry;
    }
    return entry == key ? -1 : 1;
  }

  private static long[] table() {
    int own = (int) Thread.currentThread().threadId() & (TABLES.length - 1);
    long[] table = TABLES[own];
    if (table == null) {
      table = new long[SIZE];
      TABLES[own] = table;
    }
    return table;
  }
}

package dev.lockstep.durable.jdbc.internal.h2;

import java.util.AbstractCollection;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the table in which an H2 store keeps its maps, so that the store writes a {@link
 * ConsistentSnapshot} to its file. This class is thread-safe.
 *
 * <p>The entries stay in the original table, which another thread may still be using. This class
 * forwards the methods that the supported versions of H2 call, and extends {@code
 * ConcurrentHashMap} only because that is the type of H2's field.
 */
@SuppressWarnings("serial")
final class MapRegistry extends ConcurrentHashMap<Integer, Map<?, ?>> {
  private final Map<Integer, Map<?, ?>> original;
  private final Lock storeLock;
  private final ConsistentSnapshot snapshot;
  private final RollbackThreads threads;
  private final RollbackGuard rollbacks;

  private MapRegistry(H2Internals h2, Object store, H2Transactions.Store transactions) {
    this.original = h2.maps(store);
    this.storeLock = h2.storeLock(store);
    this.threads = new RollbackThreads(h2, transactions, h2.storeLock(store));
    this.rollbacks = new RollbackGuard(transactions, threads, h2.closedMap());
    this.snapshot = new ConsistentSnapshot(h2, store, original, transactions, rollbacks, threads);
  }

  /** Installs a registry in the store of a database, unless the store already has one. */
  static void install(H2Internals h2, Object database) {
    Object store = h2.store(database);
    if (H2Internals.isReplacement(h2.maps(store))) {
      return;
    }
    Lock storeLock = h2.storeLock(store);
    storeLock.lock();
    try {
      if (!H2Internals.isReplacement(h2.maps(store))) {
        h2.patchFileHeader(store);
        H2Transactions.Store transactions = h2.transactions(database);
        transactions.completeRecoveredCommits();
        MapRegistry registry = new MapRegistry(h2, store, transactions);
        h2.replaceMaps(store, registry);
        registry.original.values().forEach(registry.threads::observe);
      }
    } finally {
      storeLock.unlock();
    }
  }

  @Override
  public Collection<Map<?, ?>> values() {
    String caller =
        StackWalker.getInstance()
            .walk(frames -> frames.skip(1).findFirst().orElseThrow().getMethodName());
    if (!caller.equals(H2Internals.SNAPSHOT_METHOD)) {
      return original.values();
    }
    return new AbstractCollection<>() {
      @Override
      public Iterator<Map<?, ?>> iterator() {
        snapshot.begin();
        return snapshot;
      }

      @Override
      public int size() {
        return original.size();
      }
    };
  }

  @Override
  public @Nullable Map<?, ?> putIfAbsent(Integer id, Map<?, ?> map) {
    // H2 omits a map that was created during a snapshot, so nobody may use the map before the
    // snapshot is complete.
    storeLock.lock();
    try {
      threads.observe(map);
      return original.putIfAbsent(id, map);
    } finally {
      storeLock.unlock();
    }
  }

  @Override
  public @Nullable Map<?, ?> get(Object id) {
    Map<?, ?> map = original.get(id);
    return map == null ? null : rollbacks.lookUp((Integer) id, map);
  }

  @Override
  public @Nullable Map<?, ?> remove(Object id) {
    return original.remove(id);
  }

  @Override
  public void clear() {
    original.clear();
  }
}

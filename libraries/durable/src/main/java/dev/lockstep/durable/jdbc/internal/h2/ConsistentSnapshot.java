package dev.lockstep.durable.jdbc.internal.h2;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the maps of an H2 store, and keeps other threads from changing any of them until
 * the iteration ends. Only the thread that holds the store's lock uses this class.
 *
 * <p>By itself, H2 reads the roots of its maps one after another while transactions run. Its file
 * can then hold a changed row without the undo record, or half of a commit. Locking all maps
 * prevents that. The locks are held only while H2 reads the roots, and not while it writes.
 *
 * <p>A snapshot also waits for the end of three situations that H2 does not handle correctly:
 *
 * <ul>
 *   <li>A transaction has written an undo record, but has not locked the row yet. Recovery would
 *       apply that record, even if another transaction has changed the row since.
 *   <li>A transaction is rolling back, and has restored a row but not yet removed its undo record.
 *       A long rollback is paused between two rows, which needs the {@link RollbackGuard}.
 *   <li>A transaction is committing. H2 2.6 makes a commit visible before it marks the undo log,
 *       and does not complete a marked commit during recovery.
 * </ul>
 *
 * <p>If a thread stalls in one of the first two situations, the snapshot invalidates its undo
 * record.
 */
final class ConsistentSnapshot implements Iterator<Map<?, ?>> {
  /**
   * The longest wait for commits and rollbacks, during which no other commit can return. This limit
   * does not apply while a snapshot waits for a visible commit to be marked in its undo log.
   */
  private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * The longest wait for a commit or rollback if the store must write to free memory. The thread of
   * that transaction may then be waiting for this snapshot, or be taking it.
   */
  private static final long SHORT_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** The longest wait for a transaction to remove a stale undo record by itself. */
  private static final long STALE_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private static final long PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(20);

  private final H2Internals h2;
  private final Object store;
  private final Map<Integer, Map<?, ?>> mapsById;
  private final H2Transactions.Store transactions;
  private final RollbackGuard rollbacks;
  private final RollbackThreads threads;
  private final List<Map<?, ?>> locked = new ArrayList<>();

  /** The actions that revert the changes of {@link LockedUndoLogs}, to be run in reverse order. */
  private final List<Runnable> reversals = new ArrayList<>();

  /** The maps in the order of iteration, which begins with the locked ones. */
  private final List<Map<?, ?>> order = new ArrayList<>();

  /** The transactions that an earlier snapshot has waited for in vain. */
  private List<?> overdue = List.of();

  private long startNanos;
  private long transactionWaitNanos;
  private Runnable removeOwnMarker = () -> {};
  private int position;

  ConsistentSnapshot(
      H2Internals h2,
      Object store,
      Map<Integer, Map<?, ?>> mapsById,
      H2Transactions.Store transactions,
      RollbackGuard rollbacks,
      RollbackThreads threads) {
    this.h2 = h2;
    this.store = store;
    this.mapsById = mapsById;
    this.transactions = transactions;
    this.rollbacks = rollbacks;
    this.threads = threads;
  }

  /**
   * Begins the next snapshot by locking all open maps. The caller must iterate to the end, which
   * unlocks them.
   */
  void begin() {
    startNanos = System.nanoTime();
    transactionWaitNanos = MAX_WAIT_NANOS;
    order.clear();
    position = 0;
    rollbacks.beforeSnapshot();
    removeOwnMarker = transactions.markOwnCommit(ConsistentSnapshot::pause);
    try {
      lockAll();
    } catch (RuntimeException | Error e) {
      unlockAll();
      throw e;
    }
  }

  private void lockAll() {
    List<Map<?, ?>> tables = new ArrayList<>();
    List<Map<?, ?>> undoLogs = new ArrayList<>();
    List<Map<?, ?>> closed = new ArrayList<>();
    for (Map<?, ?> map : mapsById.values()) {
      (h2.isClosed(map) ? closed : h2.isUndoLog(map) ? undoLogs : tables).add(map);
    }
    while (!tryLock(tables, undoLogs)) {
      unlockAll();
      do {
        pause();
      } while (mustWaitForTransaction());
    }
    if (hasWaitedForTransactions()) {
      overdue = transactions.ending();
    }
    // If H2 threw during the iteration, the maps would stay locked. It reads its file only to flush
    // a map, which is done here, and to remove a closed map, which comes after the unlocking.
    locked.forEach(h2::flush);
    order.addAll(locked);
    order.addAll(closed);
  }

  /**
   * Locks the tables before the undo logs, as a transaction does for a change. A rollback uses the
   * opposite order, so this method gives up if a rollback has locked an undo log and is not
   * blocked.
   */
  private boolean tryLock(List<Map<?, ?>> tables, List<Map<?, ?>> undoLogs) {
    for (Map<?, ?> table : tables) {
      while (h2.tryLock(table) == null) {
        pause();
      }
      locked.add(table);
    }
    if (mustWaitForTransaction()) {
      return false;
    }
    // Without this reset, the next change would wait until H2 has written this snapshot.
    h2.resetUnsavedMemory(store);
    return undoLogs.stream().allMatch(this::tryLockUndoLog);
  }

  private boolean tryLockUndoLog(Map<?, ?> undoLog) {
    long sinceNanos = System.nanoTime();
    boolean isHeldByRollback = h2.isLockedByCurrentThread(undoLog);
    while (true) {
      Object root = h2.tryLock(undoLog);
      if (root == null) {
        Runnable returnLock = h2.lockedUndoLogs().borrowLock(undoLog, threads::isBlocked);
        if (returnLock != null) {
          reversals.add(returnLock);
          isHeldByRollback = true;
        } else if (!transactions.ending().isEmpty()) {
          return false;
        }
      } else if (!undoLog.isEmpty() && mustWaitForTransaction()) {
        // A rollback may have just read this root, and be waiting for a table.
        h2.cancelLock(undoLog, root);
        return false;
      } else {
        locked.add(undoLog);
        if (isHeldByRollback) {
          hideStaleRecord(undoLog);
          return true;
        }
        Object staleKey = transactions.staleKey(undoLog, this::openMap);
        if (staleKey == null && !transactions.lacksCommitMarker(undoLog)) {
          return true;
        }
        Object rootPage = h2.rootPage(undoLog);
        // The transaction will mark its commit, or find the table locked and remove its record.
        h2.cancelLock(locked.removeLast(), root);
        if (staleKey != null && System.nanoTime() - sinceNanos >= STALE_WAIT_NANOS) {
          unlockAll();
          // The record must keep its place, because its transaction may still remove it.
          h2.replaceIfUnchanged(undoLog, rootPage, staleKey, transactions.emptyRecord());
          return false;
        }
      }
      pause();
    }
  }

  /**
   * Omits a stale undo record from this snapshot. The record is restored before the blocked
   * rollback continues.
   */
  private void hideStaleRecord(Map<?, ?> undoLog) {
    if (transactions.staleKey(undoLog, this::openMap) != null) {
      Object rootPage = h2.rootPage(undoLog);
      reversals.add(
          h2.lockedUndoLogs().replaceLastRecord(undoLog, rootPage, transactions.emptyRecord()));
    }
  }

  private boolean mustWaitForTransaction() {
    if (h2.isShortOfMemory(store)) {
      transactionWaitNanos = SHORT_WAIT_NANOS;
    }
    return !hasWaitedForTransactions() && !overdue.containsAll(transactions.ending());
  }

  private @Nullable Map<?, ?> openMap(int id) {
    Map<?, ?> map = mapsById.get(id);
    return map == null || h2.isClosed(map) ? null : map;
  }

  private boolean hasWaitedForTransactions() {
    return System.nanoTime() - startNanos >= transactionWaitNanos;
  }

  private static void pause() {
    LockSupport.parkNanos(PAUSE_NANOS);
  }

  private void unlockAll() {
    while (!locked.isEmpty() && h2.isUndoLog(locked.getLast())) {
      h2.unlock(locked.removeLast());
    }
    // A rollback that waits for a table must have its undo log back before it continues.
    while (!reversals.isEmpty()) {
      reversals.removeLast().run();
    }
    while (!locked.isEmpty()) {
      h2.unlock(locked.removeLast());
    }
  }

  @Override
  public boolean hasNext() {
    if (position == locked.size()) {
      unlockAll();
      removeOwnMarker.run();
      rollbacks.afterSnapshot();
    }
    return position < order.size();
  }

  @Override
  public Map<?, ?> next() {
    if (position == order.size()) {
      throw new NoSuchElementException();
    }
    return order.get(position++);
  }

  @Override
  public void remove() {
    mapsById.values().remove(order.get(position - 1));
  }
}

package dev.lockstep.durable.jdbc.internal.h2;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Tracks which thread is rolling back which transaction. This class is thread-safe.
 *
 * <p>The transaction's session does not reveal the thread, because {@code ABORT_SESSION} and {@code
 * ROLLBACK TRANSACTION} roll back other sessions. But a rollback searches its undo log for each
 * record before it restores the row, and this class observes those searches.
 */
final class RollbackThreads {
  private record Search(int transaction, long threadId, long sequenceNumber) {}

  private final H2Internals h2;
  private final H2Transactions.Store transactions;
  private final ReentrantLock storeLock;
  private final Map<Integer, Search> latestSearches = new ConcurrentHashMap<>();

  /** The thread that has last locked an undo log for a rollback, by the transaction's id. */
  private final Map<Integer, Thread> lockOwners = new ConcurrentHashMap<>();

  private final AtomicLong searchCount = new AtomicLong();

  RollbackThreads(H2Internals h2, H2Transactions.Store transactions, ReentrantLock storeLock) {
    this.h2 = h2;
    this.transactions = transactions;
    this.storeLock = storeLock;
  }

  /** Starts to observe a map if it is an undo log. */
  void observe(Map<?, ?> map) {
    if (h2.isUndoLog(map)) {
      h2.observeSearches(map, key -> onSearch(map, key));
    }
  }

  private void onSearch(Map<?, ?> undoLog, Object undoKey) {
    int transaction = transactions.ownerOf(undoKey);
    // A snapshot searches the undo logs of all threads.
    if (!storeLock.isHeldByCurrentThread() && transactions.isRollingBack(transaction)) {
      long threadId = Thread.currentThread().threadId();
      latestSearches.put(
          transaction, new Search(transaction, threadId, searchCount.incrementAndGet()));
      if (h2.isLockedByCurrentThread(undoLog)) {
        lockOwners.put(transaction, Thread.currentThread());
      }
    }
  }

  /**
   * Returns the threads that may hold the lock of an undo log, and that wait for the store's lock
   * without a timeout.
   */
  List<Thread> blockedLockOwners() {
    return lockOwners.values().stream()
        .filter(one -> one.getState() == Thread.State.WAITING && storeLock.hasQueuedThread(one))
        .toList();
  }

  /**
   * Returns the id of the transaction that the current thread is rolling back. If a trigger has
   * started one rollback within another, this is the inner one.
   */
  Optional<Integer> transactionOfCurrentThread() {
    long threadId = Thread.currentThread().threadId();
    return latestSearches.values().stream()
        .filter(one -> one.threadId() == threadId && transactions.isRollingBack(one.transaction()))
        .max(Comparator.comparingLong(Search::sequenceNumber))
        .map(Search::transaction);
  }
}

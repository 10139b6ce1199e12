package dev.lockstep.durable.jdbc.internal.h2;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * Tracks which thread is rolling back which transaction. This class is thread-safe.
 *
 * <p>The transaction's session does not reveal the thread, because {@code ABORT_SESSION} and {@code
 * ROLLBACK TRANSACTION} roll back other sessions. But a rollback searches its undo log for each
 * record before it restores the row, and this class observes those searches.
 */
final class RollbackThreads {
  /** The class of H2 that restores a row. */
  static final String ROLLBACK_CLASS = "org.h2.mvstore.tx.RollbackDecisionMaker";

  private record Search(int transaction, Thread thread, long sequenceNumber) {}

  private final H2Internals h2;
  private final H2Transactions.Store transactions;
  private final ReentrantLock storeLock;
  private final Map<Integer, Search> latestSearches = new ConcurrentHashMap<>();
  private final AtomicLong searchCount = new AtomicLong();

  RollbackThreads(H2Internals h2, H2Transactions.Store transactions, ReentrantLock storeLock) {
    this.h2 = h2;
    this.transactions = transactions;
    this.storeLock = storeLock;
  }

  /** Returns whether the current thread is restoring a row, or running the triggers of that row. */
  static boolean isRestoringRow() {
    return StackWalker.getInstance()
        .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(ROLLBACK_CLASS)));
  }

  /** Starts to observe a map if it is an undo log. */
  void observe(Map<?, ?> map) {
    if (h2.isUndoLog(map)) {
      h2.observeSearches(map, this::onSearch);
    }
  }

  private void onSearch(Object undoKey) {
    int transaction = transactions.ownerOf(undoKey);
    // A snapshot searches the undo logs of all threads.
    if (!storeLock.isHeldByCurrentThread() && transactions.isRollingBack(transaction)) {
      latestSearches.put(
          transaction,
          new Search(transaction, Thread.currentThread(), searchCount.incrementAndGet()));
    }
  }

  /**
   * Returns the id of the transaction that the current thread is rolling back. If a trigger has
   * started one rollback within another, this is the inner one.
   */
  Optional<Integer> transactionOfCurrentThread() {
    Thread thread = Thread.currentThread();
    return latestSearches.values().stream()
        .filter(one -> one.thread().equals(thread) && transactions.isRollingBack(one.transaction()))
        .max(Comparator.comparingLong(Search::sequenceNumber))
        .map(Search::transaction);
  }

  /**
   * Returns whether the thread of a rollback cannot continue before a snapshot is complete. The
   * caller must hold the locks of the store and of all tables.
   */
  boolean isBlocked(long threadId) {
    return latestSearches.values().stream()
        .map(Search::thread)
        .filter(thread -> thread.threadId() == threadId)
        .anyMatch(thread -> waitsForStore(thread) || waitsForTable(thread));
  }

  private boolean waitsForStore(Thread thread) {
    // A wait with a timeout could end during the snapshot.
    return thread.getState() == Thread.State.WAITING && storeLock.hasQueuedThread(thread);
  }

  private static boolean waitsForTable(Thread thread) {
    // H2 polls for the lock in MVMap.lockRoot, which a rollback calls through MVMap.operate.
    return thread.getState() == Thread.State.TIMED_WAITING
        && Stream.of(thread.getStackTrace())
            .dropWhile(frame -> !frame.getMethodName().equals("lockRoot"))
            .skip(2)
            .limit(1)
            .anyMatch(frame -> frame.getClassName().equals(ROLLBACK_CLASS));
  }
}

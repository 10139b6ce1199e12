package dev.lockstep.durable.jdbc.internal.h2;

import java.util.Map;
import java.util.Optional;

/**
 * Keeps a rollback from restoring a row twice. This class is thread-safe.
 *
 * <p>H2 restores a row, which unlocks it, and then removes the row's undo record. If a snapshot has
 * replaced the root of the undo log in the meantime, H2 repeats both steps, and overwrites what
 * another transaction has written to the row. H2 looks up the table each time, and skips a closed
 * one. This class therefore answers the repeated lookup with a closed map.
 */
final class RollbackGuard {
  private static final String OWN_PACKAGE = RollbackGuard.class.getPackageName();

  /** The number of H2's methods between a rollback and the {@link MapRegistry}. */
  private static final int LOOKUP_DEPTH = 2;

  private final H2Transactions.Store transactions;
  private final RollbackThreads threads;
  private final Map<?, ?> closedMap;

  /** Whether a snapshot may have disturbed a rollback. Otherwise, lookups need no check. */
  private volatile boolean isActive;

  RollbackGuard(H2Transactions.Store transactions, RollbackThreads threads, Map<?, ?> closedMap) {
    this.transactions = transactions;
    this.threads = threads;
    this.closedMap = closedMap;
  }

  void beforeSnapshot() {
    isActive = true;
  }

  void afterSnapshot() {
    isActive = !transactions.rollingBack().isEmpty();
  }

  /** Returns the map that H2 should use when it looks up a table. */
  Map<?, ?> lookUp(int id, Map<?, ?> table) {
    if (!isActive) {
      return table;
    }
    Optional<Integer> transaction = threads.transactionOfCurrentThread();
    // Reading the undo log looks up tables too, so the caller must be tested first.
    return transaction.isPresent()
            && isCalledByRollback()
            && !transactions.holdsLastRow(transaction.get(), id, table)
        ? closedMap
        : table;
  }

  private static boolean isCalledByRollback() {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames
                    .map(StackWalker.StackFrame::getClassName)
                    .dropWhile(name -> name.startsWith(OWN_PACKAGE))
                    .skip(LOOKUP_DEPTH)
                    .limit(1)
                    .anyMatch(RollbackThreads.ROLLBACK_CLASS::equals));
  }
}

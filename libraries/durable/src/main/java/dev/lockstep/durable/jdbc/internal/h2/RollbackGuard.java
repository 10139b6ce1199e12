package dev.lockstep.durable.jdbc.internal.h2;

import java.util.Map;

/**
 * Keeps a rollback from restoring a row twice. This class is thread-safe.
 *
 * <p>H2 restores a row, which unlocks it, and then removes the row's undo record. If a snapshot has
 * replaced the root of the undo log in the meantime, H2 repeats both steps, and overwrites what
 * another transaction has written to the row. H2 looks up the table each time, and skips a closed
 * one. This class therefore answers the repeated lookup with a closed map. It gives the same answer
 * after it has restored a row itself, for {@link RollbackTriggers}.
 */
final class RollbackGuard {
  private static final String ROLLBACK_CLASS = "org.h2.mvstore.tx.RollbackDecisionMaker";
  private static final String OWN_PACKAGE = RollbackGuard.class.getPackageName();

  /** The number of H2's methods between a rollback and the {@link MapRegistry}. */
  private static final int LOOKUP_DEPTH = 2;

  private final H2Internals h2;
  private final Object database;
  private final H2Transactions.Store transactions;
  private final RollbackThreads threads;

  /** Whether a snapshot may have disturbed a rollback. */
  private volatile boolean isActive;

  RollbackGuard(H2Internals h2, Object database, RollbackThreads threads) {
    this.h2 = h2;
    this.database = database;
    this.transactions = h2.transactions(database);
    this.threads = threads;
  }

  void beforeSnapshot() {
    isActive = true;
  }

  void afterSnapshot() {
    isActive = !transactions.rollingBack().isEmpty();
  }

  /** Returns the map that H2 should use when it looks up a table. */
  Map<?, ?> lookUp(int id, Map<?, ?> table) {
    Integer transaction = threads.transactionOfCurrentThread().orElse(null);
    if (transaction == null) {
      return table;
    }
    Map<?, ?> undoLog = transactions.undoLog(transaction);
    boolean holdsLock = h2.isLockedByCurrentThread(undoLog);
    // Reading the undo log looks up tables too, so the caller must be tested first.
    if (!(isActive || holdsLock) || !isCalledByRollback() || h2.isClosed(table)) {
      return table;
    }
    if (!transactions.holdsLastRow(transaction, id, table)) {
      return h2.closedMap();
    }
    if (holdsLock && h2.triggers().existFor(database, table)) {
      Runnable triggers = transactions.restoreLastRow(transaction, table);
      h2.triggers().runUnlocked(triggers, undoLog, transactions.emptyRecord());
      return h2.closedMap();
    }
    return table;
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
                    .anyMatch(ROLLBACK_CLASS::equals));
  }
}

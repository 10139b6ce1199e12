package dev.lockstep.durable.jdbc.internal.h2;

import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.call;
import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.read;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The members of H2 that manage transactions and their undo logs. This class is thread-safe. */
final class H2Transactions {
  private static final Integer NO_SESSION = 0;

  /**
   * Recovery completes commits in the order of their numbers, but each changes only its own rows.
   */
  private static final long ANY_COMMIT_NUMBER = 1;

  private final Field changedMap;
  private final Field changedKey;
  private final Method getOperationId;
  private final Method getTransactionId;
  private final Method getTransaction;
  private final Method getStatus;
  private final Field ownerId;
  private final Method getOpenTransactions;
  private final Method commit;
  private final Method endTransaction;
  private final Object committedStatus;
  private final List<Object> endingStatuses;
  private final Method lastKey;
  private final Field openIds;
  private final Method idLimit;
  private final @Nullable LateMarker lateMarker;

  /**
   * The members for H2 2.5 and later, which make a commit visible before they mark its undo log.
   */
  private record LateMarker(
      Method add,
      Method remove,
      Field undoLogs,
      Field transactionId,
      Field session,
      Method isLockedByCurrentThread) {
    boolean isOfCurrentThread(Object transaction) {
      Object owner = read(session, transaction);
      return isLockedByCurrentThread.getDeclaringClass().isInstance(owner)
          && (Boolean) call(isLockedByCurrentThread, owner);
    }
  }

  H2Transactions(H2Reflection classes) throws ReflectiveOperationException {
    changedMap = classes.field("mvstore.tx.Record", "mapId");
    changedKey = classes.field("mvstore.tx.Record", "key");
    getOperationId = classes.method("value.VersionedValue", "getOperationId");
    getTransactionId =
        classes.method("mvstore.tx.TransactionStore", "getTransactionId", long.class);
    getTransaction = classes.method("mvstore.tx.TransactionStore", "getTransaction", int.class);
    getStatus = classes.method("mvstore.tx.Transaction", "getStatus");
    ownerId = classes.field("mvstore.tx.Transaction", "ownerId");
    Class<?> transaction = classes.type("mvstore.tx.Transaction");
    getOpenTransactions = classes.method("mvstore.tx.TransactionStore", "getOpenTransactions");
    commit = classes.method("mvstore.tx.TransactionStore", "commit", transaction, boolean.class);
    endTransaction =
        classes.method("mvstore.tx.TransactionStore", "endTransaction", transaction, boolean.class);
    committedStatus = classes.field("mvstore.tx.Transaction", "STATUS_COMMITTED").get(null);
    endingStatuses =
        List.of(
            committedStatus,
            classes.field("mvstore.tx.Transaction", "STATUS_ROLLING_BACK").get(null),
            classes.field("mvstore.tx.Transaction", "STATUS_ROLLED_BACK").get(null));
    lastKey = classes.method("mvstore.MVMap", "lastKey");
    openIds = classes.field("mvstore.tx.TransactionStore", "openTransactions");
    idLimit = classes.type("mvstore.tx.VersionedBitSet").getMethod("length");
    idLimit.setAccessible(true);
    lateMarker = lateMarker(classes);
  }

  private static @Nullable LateMarker lateMarker(H2Reflection classes)
      throws ReflectiveOperationException {
    try {
      Method unused =
          classes.method("mvstore.tx.TransactionStore", "markUndoLogAsCommitted", int.class);
      return null;
    } catch (NoSuchMethodException newerVersion) {
      return new LateMarker(
          classes.method(
              "mvstore.tx.TransactionStore", "markUndoLogAsCommitted", int.class, long.class),
          classes.method("mvstore.tx.TransactionStore", "removeUndoLogRecord", int.class),
          classes.field("mvstore.tx.TransactionStore", "undoLogs"),
          classes.field("mvstore.tx.Transaction", "transactionId"),
          classes.field("mvstore.tx.Transaction", "listener"),
          classes.method("engine.Session", "isLockedByCurrentThread"));
    }
  }

  /** The transactions of one open database. */
  final class Store {
    private final Object transactions;

    Store(Object transactions) {
      this.transactions = transactions;
    }

    /** Completes the commits that a crash has interrupted, which H2 2.6 leaves half applied. */
    void completeRecoveredCommits() {
      for (Object one : (List<?>) call(getOpenTransactions, transactions)) {
        if (read(ownerId, one).equals(NO_SESSION) && isCommitting(one)) {
          Object unused = call(commit, transactions, one, true);
          unused = call(endTransaction, transactions, one, true);
        }
      }
    }

    /** Returns the transactions that are committing, or rolling back wholly or in part. */
    List<?> ending() {
      // In H2 2.6, getOpenTransactions omits the transactions that are committing.
      Object ids = ((AtomicReference<?>) read(openIds, transactions)).get();
      return IntStream.range(1, (Integer) call(idLimit, ids))
          .mapToObj(id -> call(getTransaction, transactions, id))
          .filter(one -> one != null && endingStatuses.contains(call(getStatus, one)))
          .toList();
    }

    /**
     * Returns whether recovery would handle a locked undo log correctly. Its last record must mark
     * a commit, or be for a row that no other transaction can have changed.
     *
     * @param undoLog a log that is not empty
     * @param openMaps returns the map with an id, or null if it has been dropped
     */
    boolean isRecoverable(Map<?, ?> undoLog, IntFunction<@Nullable Map<?, ?>> openMaps) {
      Object operation = call(lastKey, undoLog);
      Object record = Objects.requireNonNull(undoLog.get(operation));
      if (isCommitMarker(record)) {
        return true;
      }
      int id = transactionId(operation);
      if (lateMarker != null && isCommitting(call(getTransaction, transactions, id))) {
        return false;
      }
      Map<?, ?> table = openMaps.apply((Integer) read(changedMap, record));
      Object row = table == null ? null : table.get(read(changedKey, record));
      return table == null || (row != null && transactionId(call(getOperationId, row)) == id);
    }

    /**
     * Marks the commit of the current thread in its undo log, if the commit is visible but not
     * marked yet. H2 may begin a snapshot at that point, and a thread cannot wait for itself.
     *
     * @return an action that removes the marker after the snapshot, because H2 then adds its own
     */
    Runnable markOwnCommit() {
      LateMarker marker = lateMarker;
      if (marker != null) {
        for (Object one : ending()) {
          if (isCommitting(one) && marker.isOfCurrentThread(one)) {
            int id = (Integer) read(marker.transactionId(), one);
            Map<?, ?> undoLog = ((Map<?, ?>[]) read(marker.undoLogs(), transactions))[id];
            Object last = undoLog.isEmpty() ? null : undoLog.get(call(lastKey, undoLog));
            if (last != null && !isCommitMarker(last)) {
              Object unused = call(marker.add(), transactions, id, ANY_COMMIT_NUMBER);
              return () -> call(marker.remove(), transactions, id);
            }
          }
        }
      }
      return () -> {};
    }
  }

  private boolean isCommitting(@Nullable Object transaction) {
    return transaction != null && call(getStatus, transaction).equals(committedStatus);
  }

  private boolean isCommitMarker(Object record) {
    return (Integer) read(changedMap, record) < 0;
  }

  private int transactionId(Object operation) {
    return (Integer) call(getTransactionId, null, operation);
  }
}

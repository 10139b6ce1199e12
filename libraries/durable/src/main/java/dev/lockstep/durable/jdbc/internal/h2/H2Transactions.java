package dev.lockstep.durable.jdbc.internal.h2;

import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.call;
import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.read;
import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.run;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The members of H2 that manage transactions and their undo logs. This class is thread-safe. */
final class H2Transactions {
  private static final Integer NO_SESSION = 0;

  /**
   * Recovery completes commits in the order of their numbers, but each changes only its own rows.
   */
  private static final long ANY_COMMIT_NUMBER = 1;

  private final Class<?> spatialIndexType;
  private final Field changedMap;
  private final Field changedKey;
  private final Method getOperationId;
  private final Method getTransactionId;
  private final Method getTransaction;
  private final Method getStatus;
  private final Method getPreparedName;
  private final Field ownerId;
  private final Method getOpenTransactions;
  private final Method commit;
  private final Method endTransaction;
  private final Object committedStatus;
  private final List<Object> rollbackStatuses;
  private final Field undoLogs;
  private final Field transactionId;
  private final Field session;
  private final Method isClosed;
  private final @Nullable Method isLockedByCurrentThread;
  private final Method lastKey;
  private final Field openIds;
  private final Method idLimit;
  private final @Nullable LateMarker lateMarker;

  /**
   * The members for H2 2.5 and later, which make a commit visible before they mark its undo log.
   */
  private record LateMarker(Method add, Method remove) {}

  H2Transactions(H2Reflection classes) throws ReflectiveOperationException {
    spatialIndexType = classes.type("mvstore.rtree.MVRTreeMap");
    changedMap = classes.field("mvstore.tx.Record", "mapId");
    changedKey = classes.field("mvstore.tx.Record", "key");
    getOperationId = classes.method("value.VersionedValue", "getOperationId");
    getTransactionId =
        classes.method("mvstore.tx.TransactionStore", "getTransactionId", long.class);
    getTransaction = classes.method("mvstore.tx.TransactionStore", "getTransaction", int.class);
    getStatus = classes.method("mvstore.tx.Transaction", "getStatus");
    getPreparedName = classes.method("mvstore.tx.Transaction", "getName");
    ownerId = classes.field("mvstore.tx.Transaction", "ownerId");
    Class<?> transaction = classes.type("mvstore.tx.Transaction");
    getOpenTransactions = classes.method("mvstore.tx.TransactionStore", "getOpenTransactions");
    commit = classes.method("mvstore.tx.TransactionStore", "commit", transaction, boolean.class);
    endTransaction =
        classes.method("mvstore.tx.TransactionStore", "endTransaction", transaction, boolean.class);
    committedStatus = classes.field("mvstore.tx.Transaction", "STATUS_COMMITTED").get(null);
    rollbackStatuses =
        List.of(
            classes.field("mvstore.tx.Transaction", "STATUS_ROLLING_BACK").get(null),
            classes.field("mvstore.tx.Transaction", "STATUS_ROLLED_BACK").get(null));
    lastKey = classes.method("mvstore.MVMap", "lastKey");
    openIds = classes.field("mvstore.tx.TransactionStore", "openTransactions");
    idLimit = classes.type("mvstore.tx.VersionedBitSet").getMethod("length");
    idLimit.setAccessible(true);
    undoLogs = classes.field("mvstore.tx.TransactionStore", "undoLogs");
    transactionId = classes.field("mvstore.tx.Transaction", "transactionId");
    session = classes.field("mvstore.tx.Transaction", "listener");
    isClosed = classes.method("engine.SessionLocal", "isClosed");
    isLockedByCurrentThread = classes.optionalMethod("engine.Session", "isLockedByCurrentThread");
    lateMarker = lateMarker(classes);
  }

  private static @Nullable LateMarker lateMarker(H2Reflection classes)
      throws ReflectiveOperationException {
    String type = "mvstore.tx.TransactionStore";
    if (classes.optionalMethod(type, "markUndoLogAsCommitted", int.class) != null) {
      return null;
    }
    return new LateMarker(
        classes.method(type, "markUndoLogAsCommitted", int.class, long.class),
        classes.method(type, "removeUndoLogRecord", int.class));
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
          // Older versions of H2 complete the commit, but leave the transaction open.
          if (lastRecord((Integer) read(transactionId, one)) != null) {
            run(commit, transactions, one, true);
          }
          run(endTransaction, transactions, one, true);
        }
      }
    }

    /** Returns the transactions that are committing, or rolling back wholly or in part. */
    List<?> ending() {
      return withStatus(
          status -> status.equals(committedStatus) || rollbackStatuses.contains(status));
    }

    /** Returns the transactions that are rolling back wholly or in part. */
    List<?> rollingBack() {
      return withStatus(rollbackStatuses::contains);
    }

    private List<?> withStatus(Predicate<Object> isWanted) {
      // In H2 2.6, getOpenTransactions omits the transactions that are committing.
      Object ids = ((AtomicReference<?>) read(openIds, transactions)).get();
      return IntStream.range(1, (Integer) call(idLimit, ids))
          .mapToObj(id -> call(getTransaction, transactions, id))
          .filter(one -> one != null && isWanted.test(call(getStatus, one)))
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
      return table == null || holdsRow(id, record, table);
    }

    /**
     * Returns whether the current thread has already restored the row of its last undo record. The
     * thread must be rolling back a change of the given table.
     */
    boolean hasRestoredLastRow(int tableId, Map<?, ?> table) {
      boolean hasRestored = false;
      for (Object one : possibleRollbacksOfCurrentThread()) {
        int id = (Integer) read(transactionId, one);
        Object record = lastRecord(id);
        if (record != null && (Integer) read(changedMap, record) == tableId) {
          if (holdsRow(id, record, table)) {
            return false;
          }
          hasRestored = true;
        }
      }
      return hasRestored;
    }

    private List<?> possibleRollbacksOfCurrentThread() {
      List<?> all = rollingBack();
      List<?> own = all.stream().filter(one -> isOfCurrentThread(one)).toList();
      if (own.isEmpty()) {
        // The thread is aborting another session, or ending its prepared transaction.
        own =
            all.stream()
                .filter(one -> !hasOpenSession(one) || call(getPreparedName, one) != null)
                .toList();
      }
      return own.isEmpty() ? all : own;
    }

    private @Nullable Object lastRecord(int transaction) {
      Map<?, ?> undoLog = ((Map<?, ?>[]) read(undoLogs, transactions))[transaction];
      Object key = call(lastKey, undoLog);
      return key == null ? null : undoLog.get(key);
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
          if (isCommitting(one) && isOfCurrentThread(one)) {
            int id = (Integer) read(transactionId, one);
            Object last = lastRecord(id);
            if (last != null && !isCommitMarker(last)) {
              run(marker.add(), transactions, id, ANY_COMMIT_NUMBER);
              return () -> run(marker.remove(), transactions, id);
            }
          }
        }
      }
      return () -> {};
    }
  }

  /** Returns whether a transaction has the lock of the row that an undo record is for. */
  private boolean holdsRow(int transaction, Object record, Map<?, ?> table) {
    if (spatialIndexType.isInstance(table)) {
      // The old key does not find a moved entry. The lock of the table's row protects the entry.
      return true;
    }
    Object row = table.get(read(changedKey, record));
    return row != null && transactionId(call(getOperationId, row)) == transaction;
  }

  private boolean hasOpenSession(Object transaction) {
    Object owner = read(session, transaction);
    return isClosed.getDeclaringClass().isInstance(owner) && !(Boolean) call(isClosed, owner);
  }

  private boolean isOfCurrentThread(Object transaction) {
    Object owner = read(session, transaction);
    if (isLockedByCurrentThread == null) {
      // H2 2.1 synchronizes on the session.
      return Thread.holdsLock(owner);
    }
    return isLockedByCurrentThread.getDeclaringClass().isInstance(owner)
        && (Boolean) call(isLockedByCurrentThread, owner);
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

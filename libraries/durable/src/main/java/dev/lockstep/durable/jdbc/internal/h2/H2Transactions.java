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
  private static final int NO_MAP = -1;
  private static final String MARK_METHOD = "markUndoLogAsCommitted";

  /**
   * Recovery completes commits in the order of their numbers, but each changes only its own rows.
   */
  private static final long ANY_COMMIT_NUMBER = 1;

  private final Class<?> spatialIndexType;
  private final Field changedMap;
  private final Field changedKey;
  private final Object emptyRecord;
  private final long markerPosition;
  private final Method getOperationId;
  private final Method getTransactionId;
  private final Method getTransaction;
  private final Method getStatus;
  private final Field ownerId;
  private final Method getOpenTransactions;
  private final Method commit;
  private final Method endTransaction;
  private final Object committedStatus;
  private final List<Object> rollbackStatuses;
  private final Field undoLogs;
  private final Field transactionId;
  private final Method lastKey;
  private final Field openIds;
  private final Method idLimit;
  private final @Nullable LateMarker lateMarker;

  /**
   * The members for H2 2.5 and later, which make a commit visible before they mark its undo log.
   */
  private record LateMarker(Method add, Method remove, Field visibleIds, Method containsId) {}

  H2Transactions(H2Reflection classes) throws ReflectiveOperationException {
    spatialIndexType = classes.type("mvstore.rtree.MVRTreeMap");
    changedMap = classes.field("mvstore.tx.Record", "mapId");
    changedKey = classes.field("mvstore.tx.Record", "key");
    emptyRecord =
        classes
            .constructor(
                "mvstore.tx.Record", int.class, Object.class, classes.type("value.VersionedValue"))
            .newInstance(NO_MAP, null, null);
    markerPosition = classes.field("mvstore.tx.TransactionStore", "LOG_ID_MASK").getLong(null);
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
    lateMarker = lateMarker(classes);
  }

  private static @Nullable LateMarker lateMarker(H2Reflection classes)
      throws ReflectiveOperationException {
    String type = "mvstore.tx.TransactionStore";
    if (classes.optionalMethod(type, MARK_METHOD, int.class) != null) {
      return null;
    }
    return new LateMarker(
        classes.method(type, MARK_METHOD, int.class, long.class),
        classes.method(type, "removeUndoLogRecord", int.class),
        classes.field(type, "committingTransactions"),
        classes.method("mvstore.tx.VersionedBitSet", "get", int.class));
  }

  /** Returns whether H2 has interrupted the marking of a commit to call the current method. */
  private static boolean isCurrentThreadMarkingCommit() {
    return StackWalker.getInstance()
        .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals(MARK_METHOD)));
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

    boolean isRollingBack(int id) {
      Object transaction = call(getTransaction, transactions, id);
      return transaction != null && rollbackStatuses.contains(call(getStatus, transaction));
    }

    /** Returns the id of the transaction that the key of an undo record belongs to. */
    int ownerOf(Object undoKey) {
      return transactionId(undoKey);
    }

    /**
     * Returns whether an undo log lacks the marker of a visible commit. The committing thread needs
     * neither a table nor the store's lock to add the marker, so a snapshot can wait for it.
     */
    boolean lacksCommitMarker(Map<?, ?> undoLog) {
      if (lateMarker == null) {
        return false;
      }
      Object key = call(lastKey, undoLog);
      if (key == null || isKeyOfCommitMarker(key)) {
        return false;
      }
      int id = transactionId(key);
      Object visibleIds = ((AtomicReference<?>) read(lateMarker.visibleIds(), transactions)).get();
      return isCommitting(call(getTransaction, transactions, id))
          && (Boolean) call(lateMarker.containsId(), visibleIds, id);
    }

    /**
     * Returns the key of the last record of an undo log if that record is stale, or else null. A
     * stale record is for a row that its transaction does not hold, because the change has failed
     * or has been rolled back. The log and all tables must be locked.
     *
     * @param openMaps returns the map with an id, or null if it has been dropped
     */
    @Nullable Object staleKey(Map<?, ?> undoLog, IntFunction<@Nullable Map<?, ?>> openMaps) {
      Object key = call(lastKey, undoLog);
      // Others may already change the rows of a committing transaction, which still needs its log.
      if (key == null || isCommitting(call(getTransaction, transactions, transactionId(key)))) {
        return null;
      }
      Object record = Objects.requireNonNull(undoLog.get(key));
      Map<?, ?> table = openMaps.apply((Integer) read(changedMap, record));
      return table == null || holdsRow(transactionId(key), record, table) ? null : key;
    }

    /** Returns an undo record for no table, which commits, rollbacks and recovery all skip. */
    Object emptyRecord() {
      return emptyRecord;
    }

    /** Returns whether a transaction's last undo record is for a row that it holds in a table. */
    boolean holdsLastRow(int transaction, int tableId, Map<?, ?> table) {
      Object record = lastRecord(transaction);
      return record != null
          && (Integer) read(changedMap, record) == tableId
          && holdsRow(transaction, record, table);
    }

    private Map<?, ?> undoLog(int transaction) {
      return ((Map<?, ?>[]) read(undoLogs, transactions))[transaction];
    }

    private @Nullable Object lastRecord(int transaction) {
      Map<?, ?> undoLog = undoLog(transaction);
      Object key = call(lastKey, undoLog);
      return key == null ? null : undoLog.get(key);
    }

    /**
     * Marks the commit of the current thread in its undo log, if the commit is visible but not
     * marked yet. H2 may begin a snapshot at that point, and a thread cannot wait for itself.
     *
     * @param pause gives other threads some time to mark their commits
     * @return an action that removes the marker after the snapshot, because H2 then adds its own
     */
    Runnable markOwnCommit(Runnable pause) {
      LateMarker marker = lateMarker;
      List<?> committing = marker == null ? List.of() : withStatus(committedStatus::equals);
      if (marker == null || committing.isEmpty() || !isCurrentThreadMarkingCommit()) {
        return () -> {};
      }
      // A thread may commit the prepared transaction of another session, so the session does not
      // identify the commit. Other threads will mark their commits, so the commit that stays
      // unmarked belongs to this thread.
      List<Integer> ids =
          committing.stream().map(one -> (Integer) read(transactionId, one)).toList();
      while (ids.size() > 1) {
        pause.run();
        ids = ids.stream().filter(id -> lacksCommitMarker(undoLog(id))).toList();
      }
      int own = ids.getFirst();
      run(marker.add(), transactions, own, ANY_COMMIT_NUMBER);
      return () -> run(marker.remove(), transactions, own);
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

  private boolean isCommitting(@Nullable Object transaction) {
    return transaction != null && call(getStatus, transaction).equals(committedStatus);
  }

  private boolean isKeyOfCommitMarker(Object undoKey) {
    return ((Long) undoKey & markerPosition) == markerPosition;
  }

  private int transactionId(Object operation) {
    return (Integer) call(getTransactionId, null, operation);
  }
}

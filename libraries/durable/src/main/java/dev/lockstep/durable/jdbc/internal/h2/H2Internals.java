package dev.lockstep.durable.jdbc.internal.h2;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The members of H2's storage engine that a consistent snapshot needs. The constructor looks up all
 * of them, so a version of H2 that lacks one is left unchanged. This class is thread-safe.
 *
 * <p>In H2, a <i>store</i> is a set of <i>maps</i>: one for each table, index and undo log. The
 * <i>root</i> of a map is an immutable object, which every change and every lock replaces.
 */
final class H2Internals {
  /** The method of the store that reads the roots that it is about to write to the file. */
  static final String SNAPSHOT_METHOD = "collectChangedMapRoots";

  private static final Integer NO_SESSION = 0;

  private final Class<?> connectionType;
  private final Class<?> undoRecordType;
  private final Method getSession;
  private final Field embeddedSession;
  private final Method getDatabase;
  private final Method getStore;
  private final Method getMvStore;
  private final Method getTransactionStore;
  private final Field maps;
  private final Field storeLock;
  private final Field unsavedMemory;
  private final Method needStore;
  private final Method getValueType;
  private final Method isClosed;
  private final Method getRoot;
  private final Method flushAndGetRoot;
  private final Method compareAndSetRoot;
  private final Method unlockRoot;
  private final Method lastKey;
  private final Method tryLock;
  private final Method needFlush;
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

  H2Internals(Class<?> connectionType) throws ReflectiveOperationException {
    this.connectionType = connectionType;
    undoRecordType = type("mvstore.tx.Record$Type");
    getSession = method("jdbc.JdbcConnection", "getSession");
    embeddedSession = field("engine.SessionRemote", "embedded");
    getDatabase = method("engine.SessionLocal", "getDatabase");
    getStore = method("engine.Database", "getStore");
    getMvStore = method("mvstore.db.Store", "getMvStore");
    getTransactionStore = method("mvstore.db.Store", "getTransactionStore");

    Method unused = method("mvstore.MVStore", SNAPSHOT_METHOD, long.class);
    maps = field("mvstore.MVStore", "maps");
    storeLock = field("mvstore.MVStore", "storeLock");
    unsavedMemory = field("mvstore.MVStore", "unsavedMemory");
    needStore = method("mvstore.MVStore", "needStore");

    Class<?> root = type("mvstore.RootReference");
    getValueType = method("mvstore.MVMap", "getValueType");
    isClosed = method("mvstore.MVMap", "isClosed");
    getRoot = method("mvstore.MVMap", "getRoot");
    flushAndGetRoot = method("mvstore.MVMap", "flushAndGetRoot");
    compareAndSetRoot = method("mvstore.MVMap", "compareAndSetRoot", root, root);
    unlockRoot = method("mvstore.MVMap", "unlockRoot");
    lastKey = method("mvstore.MVMap", "lastKey");
    tryLock = method("mvstore.RootReference", "tryLock", int.class);
    needFlush = method("mvstore.RootReference", "needFlush");

    changedMap = field("mvstore.tx.Record", "mapId");
    changedKey = field("mvstore.tx.Record", "key");
    getOperationId = method("value.VersionedValue", "getOperationId");
    getTransactionId = method("mvstore.tx.TransactionStore", "getTransactionId", long.class);
    getTransaction = method("mvstore.tx.TransactionStore", "getTransaction", int.class);
    getStatus = method("mvstore.tx.Transaction", "getStatus");
    ownerId = field("mvstore.tx.Transaction", "ownerId");
    Class<?> transaction = type("mvstore.tx.Transaction");
    getOpenTransactions = method("mvstore.tx.TransactionStore", "getOpenTransactions");
    commit = method("mvstore.tx.TransactionStore", "commit", transaction, boolean.class);
    endTransaction =
        method("mvstore.tx.TransactionStore", "endTransaction", transaction, boolean.class);
    committedStatus = field("mvstore.tx.Transaction", "STATUS_COMMITTED").get(null);
    endingStatuses =
        List.of(
            committedStatus,
            field("mvstore.tx.Transaction", "STATUS_ROLLING_BACK").get(null),
            field("mvstore.tx.Transaction", "STATUS_ROLLED_BACK").get(null));
  }

  /**
   * Returns the database of a connection, which changes when H2 reopens the file. Returns null if
   * another process serves the file, which {@code AUTO_SERVER} allows.
   */
  @Nullable Object database(Connection connection) throws SQLException {
    Object session = call(getSession, connection.unwrap(connectionType));
    if (embeddedSession.getDeclaringClass().isInstance(session)) {
      // A client that has taken over the file connects to its own process.
      session = read(embeddedSession, session);
    }
    return getDatabase.getDeclaringClass().isInstance(session) ? call(getDatabase, session) : null;
  }

  Object store(Object database) {
    return call(getMvStore, call(getStore, database));
  }

  /** Returns the object that manages the transactions of a database. */
  Object transactions(Object database) {
    return call(getTransactionStore, call(getStore, database));
  }

  /** Completes the commits that a crash has interrupted, which H2 2.6 leaves half applied. */
  void completeRecoveredCommits(Object transactions) {
    for (Object one : (List<?>) call(getOpenTransactions, transactions)) {
      if (read(ownerId, one).equals(NO_SESSION) && call(getStatus, one).equals(committedStatus)) {
        Object unused = call(commit, transactions, one, true);
        unused = call(endTransaction, transactions, one, true);
      }
    }
  }

  /** Returns whether a store has so many unsaved changes that further changes make it write. */
  boolean isShortOfMemory(Object store) {
    return (Boolean) call(needStore, store);
  }

  /** Returns the lock that a store holds while it writes to its file. */
  Lock storeLock(Object store) {
    return (Lock) read(storeLock, store);
  }

  /** Returns the maps of a store by their ids. */
  @SuppressWarnings("unchecked")
  Map<Integer, Map<?, ?>> maps(Object store) {
    return (Map<Integer, Map<?, ?>>) read(maps, store);
  }

  void replaceMaps(Object store, MapRegistry replacement) throws IllegalAccessException {
    maps.set(store, replacement);
  }

  /** Resets the count of unsaved bytes. While it is high, changes wait for the store's lock. */
  void resetUnsavedMemory(Object store) {
    try {
      unsavedMemory.setInt(store, 0);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  boolean isUndoLog(Map<?, ?> map) {
    return undoRecordType.isInstance(call(getValueType, map));
  }

  boolean isClosed(Map<?, ?> map) {
    return (Boolean) call(isClosed, map);
  }

  /** Locks a map and returns its previous root, or returns null if another thread is writing. */
  @Nullable Object tryLock(Map<?, ?> map) {
    Object root = call(getRoot, map);
    return call(tryLock, root, 1) == null ? null : root;
  }

  void unlock(Map<?, ?> map) {
    Object unused = call(unlockRoot, map);
  }

  /**
   * Unlocks a map by restoring the root that {@link #tryLock} returned. A thread that has read this
   * root can then complete its change without repeating it.
   */
  void cancelLock(Map<?, ?> map, Object root) {
    if ((Boolean) call(needFlush, root)) {
      // Reading the map may have flushed it, which cannot be undone. No change begins with such a
      // root.
      unlock(map);
    } else {
      Object unused = call(compareAndSetRoot, map, call(getRoot, map), root);
    }
  }

  /** Moves the buffered entries of a map into its tree, which may read from the file. */
  void flush(Map<?, ?> map) {
    Object unused = call(flushAndGetRoot, map);
  }

  /**
   * Returns the transactions that are committing, or rolling back wholly or in part. H2 gives each
   * transaction the lowest free id, and keeps an undo log for each id that it has used.
   */
  List<?> ending(Object transactions, int undoLogCount) {
    // In H2 2.6, getOpenTransactions omits the transactions that are committing.
    return IntStream.rangeClosed(1, undoLogCount)
        .mapToObj(id -> call(getTransaction, transactions, id))
        .filter(one -> one != null && endingStatuses.contains(call(getStatus, one)))
        .toList();
  }

  /**
   * Returns whether the last record of an undo log is for a row that its transaction has locked.
   */
  boolean isLastRecordApplied(Map<?, ?> undoLog, Map<Integer, Map<?, ?>> mapsById) {
    Object operation = call(lastKey, undoLog);
    Object record = undoLog.get(operation);
    Map<?, ?> table = record == null ? null : mapsById.get((Integer) read(changedMap, record));
    if (record == null || table == null || isClosed(table)) {
      // The record marks a commit, or its table has been dropped.
      return true;
    }
    Object row = table.get(read(changedKey, record));
    return row != null && transactionId(call(getOperationId, row)) == transactionId(operation);
  }

  private int transactionId(Object operation) {
    return (Integer) call(getTransactionId, null, operation);
  }

  Class<?> type(String name) throws ClassNotFoundException {
    return Class.forName("org.h2." + name, false, connectionType.getClassLoader());
  }

  private Method method(String type, String name, Class<?>... parameters)
      throws ReflectiveOperationException {
    Method method = type(type).getDeclaredMethod(name, parameters);
    method.setAccessible(true);
    return method;
  }

  private Field field(String type, String name) throws ReflectiveOperationException {
    Field field = type(type).getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  private static Object call(Method method, @Nullable Object target, Object... arguments) {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      // H2 handles its own exceptions by their types.
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Object read(Field field, Object target) {
    try {
      return field.get(target);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }
}

package dev.lockstep.durable.jdbc.internal.h2;

import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.call;
import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.read;
import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.run;
import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.write;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Lets a snapshot include an undo log that a rollback has locked. The caller must hold the store's
 * lock.
 *
 * <p>If a rollback has had to wait for its undo log, H2 keeps the log locked while it restores the
 * next row and runs its triggers. Both steps can take a snapshot, or wait for the snapshot of
 * another thread. The rollback cannot continue until that snapshot is complete, so the snapshot may
 * change the log and its lock temporarily. Each method returns an action that reverts its change.
 */
final class LockedUndoLogs {
  private final Method getRoot;
  private final Method lockRoot;
  private final Method unlockWithPage;
  private final Field ownerId;
  private final Field version;
  private final Method copyPage;
  private final Method isLeaf;
  private final Method getKeyCount;
  private final Method getChildPage;
  private final Method setChild;
  private final Method setValue;
  private final Method removePage;

  LockedUndoLogs(H2Reflection classes) throws ReflectiveOperationException {
    Class<?> page = classes.type("mvstore.Page");
    Class<?> root = classes.type("mvstore.RootReference");
    getRoot = classes.method("mvstore.MVMap", "getRoot");
    lockRoot = classes.method("mvstore.MVMap", "lockRoot", root, int.class);
    unlockWithPage = classes.method("mvstore.MVMap", "unlockRoot", page);
    ownerId = classes.field("mvstore.RootReference", "ownerId");
    version = classes.field("mvstore.RootReference", "version");
    copyPage = classes.method("mvstore.Page", "copy");
    isLeaf = classes.method("mvstore.Page", "isLeaf");
    getKeyCount = classes.method("mvstore.Page", "getKeyCount");
    getChildPage = classes.method("mvstore.Page", "getChildPage", int.class);
    setChild = classes.method("mvstore.Page", "setChild", int.class, page);
    setValue = classes.method("mvstore.Page", "setValue", int.class, Object.class);
    removePage = classes.method("mvstore.Page", "removePage", long.class);
  }

  /**
   * Transfers the lock of a log to the current thread, or returns null if its owner is not blocked.
   *
   * @param isBlocked tests whether the thread with the given id stays blocked during the snapshot
   */
  @Nullable Runnable borrowLock(Map<?, ?> undoLog, LongPredicate isBlocked) {
    Object root = call(getRoot, undoLog);
    long owner = (Long) read(ownerId, root);
    if (!isBlocked.test(owner) || !root.equals(call(getRoot, undoLog))) {
      return null;
    }
    write(ownerId, root, Thread.currentThread().threadId());
    return () -> write(ownerId, call(getRoot, undoLog), owner);
  }

  /**
   * Replaces the last record of a log that the current thread has locked. Changing the record with
   * {@code put} would free pages that H2 frees again when the rollback continues.
   *
   * @param original the current root page of the log
   */
  Runnable replaceLastRecord(Map<?, ?> undoLog, Object original, Object record) {
    List<Object> copies = copyWithLastValue(original, record);
    setRootPage(undoLog, copies.getLast());
    return () -> {
      setRootPage(undoLog, original);
      copies.forEach(page -> run(removePage, page, read(version, call(getRoot, undoLog))));
    };
  }

  private void setRootPage(Map<?, ?> undoLog, Object page) {
    run(lockRoot, undoLog, call(getRoot, undoLog), 1);
    run(unlockWithPage, undoLog, page);
  }

  /**
   * Copies the path to the last leaf and replaces that leaf's last value. Returns the copies,
   * beginning with the leaf.
   */
  private List<Object> copyWithLastValue(Object page, Object value) {
    List<Object> copies = new ArrayList<>();
    Object copy = call(copyPage, page);
    int keyCount = (Integer) call(getKeyCount, page);
    if ((Boolean) call(isLeaf, page)) {
      run(setValue, copy, keyCount - 1, value);
    } else {
      copies.addAll(copyWithLastValue(call(getChildPage, page, keyCount), value));
      run(setChild, copy, keyCount, copies.getLast());
    }
    copies.add(copy);
    return copies;
  }
}

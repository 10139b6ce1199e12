package dev.lockstep.durable.jdbc.internal.h2;

import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.call;
import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.read;
import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.run;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs the triggers of a rollback without the lock of its undo log. This class is thread-safe.
 *
 * <p>If a rollback has had to wait for its undo log, H2 keeps the log locked while it restores the
 * next row and runs its triggers. A trigger that commits on another connection would then deadlock
 * with a snapshot, or write a snapshot that still has the undo record of the restored row.
 */
final class RollbackTriggers {
  private final Method getStore;
  private final Method getTable;
  private final Method getTriggers;
  private final Method getName;
  private final Method getRoot;
  private final Method getRootPage;
  private final Method lockRoot;
  private final Method unlockWithPage;
  private final Field version;
  private final Method copyPage;
  private final Method isLeaf;
  private final Method getKeyCount;
  private final Method getChildPage;
  private final Method setChild;
  private final Method setValue;
  private final Method removePage;

  RollbackTriggers(H2Reflection classes) throws ReflectiveOperationException {
    Class<?> page = classes.type("mvstore.Page");
    Class<?> root = classes.type("mvstore.RootReference");
    getStore = classes.method("engine.Database", "getStore");
    getTable = classes.method("mvstore.db.Store", "getTable", String.class);
    getTriggers = classes.method("table.Table", "getTriggers");
    getName = classes.method("mvstore.MVMap", "getName");
    getRoot = classes.method("mvstore.MVMap", "getRoot");
    getRootPage = classes.method("mvstore.MVMap", "getRootPage");
    lockRoot = classes.method("mvstore.MVMap", "lockRoot", root, int.class);
    unlockWithPage = classes.method("mvstore.MVMap", "unlockRoot", page);
    version = classes.field("mvstore.RootReference", "version");
    copyPage = classes.method("mvstore.Page", "copy");
    isLeaf = classes.method("mvstore.Page", "isLeaf");
    getKeyCount = classes.method("mvstore.Page", "getKeyCount");
    getChildPage = classes.method("mvstore.Page", "getChildPage", int.class);
    setChild = classes.method("mvstore.Page", "setChild", int.class, page);
    setValue = classes.method("mvstore.Page", "setValue", int.class, Object.class);
    removePage = classes.method("mvstore.Page", "removePage", long.class);
  }

  /** Returns whether a map holds the rows of a table that has triggers. */
  boolean existFor(Object database, Map<?, ?> map) {
    Object name = call(getName, map);
    Object table = name == null ? null : call(getTable, call(getStore, database), name);
    return table != null && call(getTriggers, table) != null;
  }

  /**
   * Unlocks an undo log, runs the triggers, and locks the log again. In the meantime, the log is a
   * copy whose last record is empty. An ordinary change of the record would free pages that the
   * interrupted rollback frees again.
   */
  void runUnlocked(Runnable triggers, Map<?, ?> undoLog, Object emptyRecord) {
    List<Object> copies = copyWithLastValue(call(getRootPage, undoLog), emptyRecord);
    run(unlockWithPage, undoLog, copies.getLast());
    try {
      triggers.run();
    } finally {
      // H2 replaces the copy with its own result when it releases this lock.
      Object root = call(lockRoot, undoLog, call(getRoot, undoLog), 1);
      copies.forEach(page -> run(removePage, page, read(version, root)));
    }
  }

  /** Copies a tree with another last value, and returns the new pages from the leaf upward. */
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

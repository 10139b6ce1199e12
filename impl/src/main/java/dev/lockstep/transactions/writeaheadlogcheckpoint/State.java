package dev.lockstep.transactions.writeaheadlogcheckpoint;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The store, on disk and in memory. Immutable.
 *
 * @param log the records that are kept
 * @param master on disk: where the last complete checkpoint begins, or 0
 * @param page the pages on disk
 * @param torn the keys whose page on disk has a wrong checksum
 * @param buffer the pages in memory
 * @param tables the transactions to undo after a crash, and the dirty pages
 * @param status how far each transaction is
 * @param holder the transaction that holds each locked key
 * @param checkpoint the checkpoint under way
 * @param phase whether the store serves transactions or recovers
 * @param position the record after which analysis or redo goes on
 */
public record State(
    Log log,
    int master,
    Map<Key, Page> page,
    Set<Key> torn,
    Map<Key, Page> buffer,
    Tables tables,
    Map<Txn, Status> status,
    Map<Key, Txn> holder,
    Checkpoint checkpoint,
    Phase phase,
    int position) {

  /** What the store is doing. */
  public enum Phase {
    /** It serves transactions. */
    RUN,
    /** It has crashed. */
    DOWN,
    /** It brings the tables of the checkpoint up to date. */
    ANALYSIS,
    /** It brings the pages up to date. */
    REDO,
    /** It takes back what has not committed. */
    UNDO
  }

  /** How far a transaction is. */
  public enum Status {
    /** No open transaction has this name. */
    UNUSED,
    /** It has written, and may write more. */
    ACTIVE,
    /** Its commit record is in the log, and its client waits. */
    COMMITTING,
    /** It has updates that are to be undone. */
    ABORTING
  }

  /** Copies the collections. */
  public State {
    page = Maps.copy(page);
    torn = Collections.unmodifiableSortedSet(new TreeSet<>(torn));
    buffer = Maps.copy(buffer);
    status = Maps.copy(status);
    holder = Maps.copy(holder);
  }

  /**
   * Returns the page of a key in memory.
   *
   * @throws IllegalArgumentException if the store does not have this key
   */
  public Page inMemory(Key key) {
    return Maps.at(buffer, key);
  }

  /** Returns the keys that a transaction holds. */
  public Set<Key> locks(Txn txn) {
    Set<Key> keys = new TreeSet<>(holder.keySet());
    keys.removeIf(key -> !txn.equals(holder.get(key)));
    return keys;
  }

  boolean is(Txn txn, Status wanted) {
    return Maps.at(status, txn) == wanted;
  }

  /** Says whether the pages in memory contain the whole log. */
  boolean isUpToDate() {
    return phase == Phase.RUN || phase == Phase.UNDO;
  }

  State withLog(Log next) {
    return new State(
        next, master, page, torn, buffer, tables, status, holder, checkpoint, phase, position);
  }

  State withTables(Tables next) {
    return new State(
        log, master, page, torn, buffer, next, status, holder, checkpoint, phase, position);
  }

  State withMaster(int next) {
    return new State(
        log, next, page, torn, buffer, tables, status, holder, checkpoint, phase, position);
  }

  State withCheckpoint(Checkpoint next) {
    return new State(
        log, master, page, torn, buffer, tables, status, holder, next, phase, position);
  }

  State withBuffer(Map<Key, Page> next) {
    return new State(
        log, master, page, torn, next, tables, status, holder, checkpoint, phase, position);
  }

  State withStatus(Txn txn, Status next) {
    return withLocks(Maps.with(status, txn, next), holder);
  }

  State withLocks(Map<Txn, Status> statuses, Map<Key, Txn> holders) {
    return new State(
        log, master, page, torn, buffer, tables, statuses, holders, checkpoint, phase, position);
  }

  State withPhase(Phase next, int lsn) {
    return new State(
        log, master, page, torn, buffer, tables, status, holder, checkpoint, next, lsn);
  }

  State withPage(Key key, Page written, boolean isTorn) {
    Set<Key> keys = new TreeSet<>(torn);
    if (isTorn) {
      keys.add(key);
    } else {
      keys.remove(key);
    }
    Map<Key, Page> pages = Maps.with(page, key, written);
    return new State(
        log, master, pages, keys, buffer, tables, status, holder, checkpoint, phase, position);
  }

  /** Logs a record, and applies it to the tables and to its page. */
  State append(LogRecord record) {
    Log longer = log.append(record);
    State next = withLog(longer).withTables(tables.note(record, longer.lastLsn()));
    return record instanceof LogRecord.Change change ? next.apply(change, longer.lastLsn()) : next;
  }

  State apply(LogRecord.Change change, int lsn) {
    return withBuffer(Maps.with(buffer, change.key(), inMemory(change.key()).apply(change, lsn)));
  }

  State release(Txn txn) {
    Map<Key, Txn> others = new TreeMap<>(holder);
    others.values().removeIf(txn::equals);
    return withLocks(Maps.with(status, txn, Status.UNUSED), others);
  }
}

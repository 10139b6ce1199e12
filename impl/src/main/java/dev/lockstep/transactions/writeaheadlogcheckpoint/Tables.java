package dev.lockstep.transactions.writeaheadlogcheckpoint;

import java.util.Map;

/**
 * What a checkpoint saves, and analysis brings up to date. Immutable.
 *
 * @param txns the table of transactions: what a crash would leave to undo
 * @param recLsn the table of dirty pages: where the redo of each begins, or 0 if it is clean
 */
public record Tables(Map<Txn, Row> txns, Map<Key, Integer> recLsn) {

  /**
   * The updates of a transaction. Both numbers are 0 if nothing is to be undone.
   *
   * @param first the number of its first update
   * @param undoNext the number of the next one to undo
   */
  public record Row(int first, int undoNext) {
    static final Row NONE = new Row(0, 0);
  }

  /** Copies the maps. */
  public Tables {
    txns = Maps.copy(txns);
    recLsn = Maps.copy(recLsn);
  }

  /** Returns the oldest record that redo needs, or {@code limit} if that is less. */
  public int oldestToRedo(int limit) {
    return recLsn.values().stream().filter(lsn -> lsn > 0).reduce(limit, Math::min);
  }

  /** Returns the oldest record that undo needs, or {@code limit} if that is less. */
  public int oldestToUndo(int limit) {
    return txns.values().stream().map(Row::first).filter(lsn -> lsn > 0).reduce(limit, Math::min);
  }

  int undoNext(Txn txn) {
    return Maps.at(txns, txn).undoNext();
  }

  boolean isClean(Key key) {
    return Maps.at(recLsn, key) == 0;
  }

  boolean isDirtyAt(Key key, int lsn) {
    return !isClean(key) && Maps.at(recLsn, key) <= lsn;
  }

  Tables cleaned(Key key) {
    return new Tables(txns, Maps.with(recLsn, key, 0));
  }

  /** Returns the tables after a record, when it is written and when it is analysed. */
  Tables note(LogRecord record, int lsn) {
    return switch (record) {
      case LogRecord.Change change ->
          new Tables(
              Maps.with(txns, change.txn(), rowAfter(change, lsn)),
              isClean(change.key()) ? Maps.with(recLsn, change.key(), lsn) : recLsn);
      case LogRecord.Commit(Txn txn) -> new Tables(Maps.with(txns, txn, Row.NONE), recLsn);
      case LogRecord.BeginCheckpoint() -> this;
      case LogRecord.EndCheckpoint ignored -> this;
    };
  }

  private Row rowAfter(LogRecord.Change change, int lsn) {
    int first = Maps.at(txns, change.txn()).first();
    if (change instanceof LogRecord.Update) {
      return new Row(change.undoNext() == 0 ? lsn : first, lsn);
    }
    return change.undoNext() == 0 ? Row.NONE : new Row(first, change.undoNext());
  }
}

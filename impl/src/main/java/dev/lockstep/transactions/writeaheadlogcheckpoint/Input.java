package dev.lockstep.transactions.writeaheadlogcheckpoint;

/** What can happen to the store. Each input is called like its action. Immutable. */
public sealed interface Input {

  /** A transaction writes a key. */
  record Set(Txn txn, Key key) implements Input {}

  /** A client asks to commit. */
  record Commit(Txn txn) implements Input {}

  /** A client is told that its transaction has committed. */
  record Acknowledge(Txn txn) implements Input {}

  /** A client gives its transaction up. */
  record Abort(Txn txn) implements Input {}

  /** One update of a transaction is taken back. */
  record Undo(Txn txn) implements Input {}

  /** A page is written. */
  record FlushPage(Key key) implements Input {}

  /** A part of a page is written. */
  record TearPage(Key key) implements Input {}

  /** The inputs without arguments. */
  enum Task implements Input {
    /** One more record is on disk. */
    SYNC,
    /** A checkpoint is due. */
    BEGIN_CHECKPOINT,
    /** The checkpoint reads the tables. */
    COPY_TABLES,
    /** The checkpoint logs its copy. */
    END_CHECKPOINT,
    /** The checkpoint takes effect. */
    WRITE_MASTER,
    /** The records that nothing needs are dropped. */
    TRUNCATE,
    /** Analysis reads the next record. */
    ANALYSE,
    /** Analysis has read all records. */
    START_REDO,
    /** Redo reads the next record. */
    REDO,
    /** Redo has read all records. */
    START_UNDO,
    /** Recovery has nothing left to undo. */
    RESUME
  }
}

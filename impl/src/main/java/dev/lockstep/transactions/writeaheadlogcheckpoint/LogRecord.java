package dev.lockstep.transactions.writeaheadlogcheckpoint;

import java.util.List;

/** A record of the log. Immutable. */
public sealed interface LogRecord {

  /** A record that changes a page. */
  sealed interface Change extends LogRecord {

    /** Returns the transaction to which it belongs. */
    Txn txn();

    /** Returns the key of the page. */
    Key key();

    /** Returns the number of the transaction's update that is to be undone after this one, or 0. */
    int undoNext();

    /** Returns the page before the change if redo may begin here, and otherwise nothing. */
    List<Page> image();
  }

  /** The transaction has appended its name to the list of a key. */
  record Update(Txn txn, Key key, int undoNext, List<Page> image) implements Change {

    /** Copies the list. */
    public Update {
      image = List.copyOf(image);
    }
  }

  /** An update has been undone. This record is redone like any other, but never undone. */
  record Compensation(Txn txn, Key key, int undoNext, List<Page> image) implements Change {

    /** Copies the list. */
    public Compensation {
      image = List.copyOf(image);
    }
  }

  /** The transaction has committed, as soon as this record is on disk. */
  record Commit(Txn txn) implements LogRecord {}

  /** The place from which analysis reads. */
  record BeginCheckpoint() implements LogRecord {}

  /** The tables as they were at some moment since the checkpoint began. */
  record EndCheckpoint(Tables tables) implements LogRecord {}
}

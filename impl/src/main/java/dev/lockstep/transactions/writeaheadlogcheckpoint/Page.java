package dev.lockstep.transactions.writeaheadlogcheckpoint;

import java.util.ArrayList;
import java.util.List;

/**
 * What the store has for one key. Immutable.
 *
 * @param value a name for each write, the oldest first
 * @param lsn the number of the latest record that it contains, or 0
 */
public record Page(List<Txn> value, int lsn) {

  /** The page of a key that nobody has written, and all that can be used of a torn page. */
  public static final Page EMPTY = new Page(List.of(), 0);

  /** Copies the list. */
  public Page {
    value = List.copyOf(value);
  }

  Page apply(LogRecord.Change change, int number) {
    List<Txn> changed =
        new ArrayList<>(change.image().isEmpty() ? value : change.image().getFirst().value());
    if (change instanceof LogRecord.Update) {
      changed.add(change.txn());
    } else if (!changed.isEmpty()) {
      changed.removeLast();
    }
    return new Page(changed, number);
  }
}

package dev.lockstep.partitioning.shardmigration;

import java.util.Comparator;

/**
 * What a client asks for. Immutable.
 *
 * @param kind whether it reads or writes
 * @param key the key
 * @param val the value to write, which is above 0; for a read, 0
 */
public record Operation(Kind kind, Key key, int val) implements Comparable<Operation> {

  private static final Comparator<Operation> ORDER =
      Comparator.comparing(Operation::key).thenComparingInt(Operation::val);

  /** The two operations. */
  public enum Kind {
    /** A read. */
    GET,
    /** A write. */
    PUT
  }

  /** Refuses a value that does not fit the kind. */
  public Operation {
    if (kind == Kind.PUT ? val <= 0 : val != 0) {
      throw new IllegalArgumentException(
          "a write needs a value above 0, and a read 0, but this %s has %s".formatted(kind, val));
    }
  }

  /** Says whether this is a write. */
  public boolean isWrite() {
    return kind == Kind.PUT;
  }

  @Override
  public int compareTo(Operation other) {
    return ORDER.compare(this, other);
  }
}

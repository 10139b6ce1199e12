package dev.lockstep.consensus.raft;

import static java.util.Objects.requireNonNull;

import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * The pieces of an image that have arrived, as an immutable list that shares them with the shorter
 * list that it was made from. So a chunk costs the same, however many came before it.
 */
final class Pieces extends AbstractList<Object> implements RandomAccess {

  /** Each piece is the value of an entry, whose term means nothing. */
  private final Entries all;

  private Pieces(Entries all) {
    this.all = all;
  }

  /** Returns {@code first} followed by {@code more}. */
  static List<Object> concat(List<Object> first, List<Object> more) {
    Entries before = first instanceof Pieces pieces ? pieces.all : append(Entries.NONE, first);
    return new Pieces(append(before, more));
  }

  private static Entries append(Entries before, List<Object> pieces) {
    Entries all = before;
    for (Object piece : pieces) {
      all = all.append(new Entry(0, requireNonNull(piece, "a piece cannot be null")));
    }
    return all;
  }

  @Override
  public Object get(int index) {
    return all.get(Objects.checkIndex(index, size())).value();
  }

  @Override
  public int size() {
    return all.size();
  }
}

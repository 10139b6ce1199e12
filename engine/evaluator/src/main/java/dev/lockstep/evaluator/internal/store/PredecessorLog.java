package dev.lockstep.evaluator.internal.store;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the states, and records the origin of each so that a counterexample can be rebuilt. This
 * class is thread-safe.
 *
 * <p>An origin takes eight bytes. It consists of the number of the state's predecessor, and the
 * state's position in the list of that predecessor's successors. This position identifies the exact
 * state. A fingerprint would not identify it, because different states share a fingerprint if the
 * model has a view or a symmetry. Checkpoints contain origins, so their encoding must not change.
 */
public final class PredecessorLog implements AutoCloseable {

  private static final int ORDINAL_BITS = 23;

  /** The maximum number of successors of one state that an origin can distinguish. */
  public static final int MAX_SUCCESSORS = 1 << ORDINAL_BITS;

  private final LongLog origins;
  private final @Nullable LongLog fingerprints;

  public PredecessorLog(long memoryBytes, Path folder) {
    this.origins = LongLog.temporary(memoryBytes, folder);
    this.fingerprints = null;
  }

  /** Creates a log that also records the fingerprint of each state, and closes the given logs. */
  public PredecessorLog(LongLog origins, LongLog fingerprints) {
    this.origins = origins;
    this.fingerprints = fingerprints;
  }

  /** Returns the origin of the initial state with the given ordinal. */
  public static long initialOrigin(long ordinal) {
    return ~ordinal;
  }

  /** Returns the origin of a successor, given the number of its predecessor and its ordinal. */
  public static long successorOrigin(long predecessor, int ordinal) {
    return (predecessor << ORDINAL_BITS) | ordinal;
  }

  /** Returns the number of the predecessor in an origin, or -1 for an initial state. */
  public static long predecessorOf(long origin) {
    return origin < 0 ? -1 : origin >>> ORDINAL_BITS;
  }

  /** Returns the position of a state among its predecessor's successors or the initial states. */
  public static long ordinalOf(long origin) {
    return origin < 0 ? ~origin : origin & (MAX_SUCCESSORS - 1);
  }

  /** Appends {@code count} states, which get consecutive numbers, and returns the first number. */
  long append(long[] newOrigins, long[] newFingerprints, int count) {
    long first = origins.append(newOrigins, count);
    if (fingerprints != null) {
      fingerprints.put(first, newFingerprints, count);
    }
    return first;
  }

  /**
   * Returns the ordinal of each state on the run that leads to the given state, starting with the
   * initial state.
   */
  public List<Long> pathTo(long number) {
    List<Long> ordinals = new ArrayList<>();
    for (long state = number; state >= 0; ) {
      long origin = origins.get(state);
      ordinals.add(ordinalOf(origin));
      state = predecessorOf(origin);
    }
    return ordinals.reversed();
  }

  @Override
  public void close() {
    origins.close();
    if (fingerprints != null) {
      fingerprints.close();
    }
  }
}

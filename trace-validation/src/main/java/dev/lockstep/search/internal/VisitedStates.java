package dev.lockstep.search.internal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The states that the search has reached by hidden (unlogged) steps before an event. A state may
 * first be reached by paths that violate an invariant, and later by a path that violates none. For
 * the later path, the state counts as unvisited, because that path may be the only one that
 * explains the log without a violation.
 *
 * @param <N> a node of the search, which is a state together with a path to it
 */
public final class VisitedStates<N> {

  private final Function<N, Object> stateOf;
  private final Predicate<N> isSound;

  private final States sound = new States();
  private final States broken = new States();

  /**
   * Creates an empty set.
   *
   * @param isSound whether the path to a node violates no invariant
   */
  public VisitedStates(Function<N, Object> stateOf, Predicate<N> isSound) {
    this.stateOf = stateOf;
    this.isSound = isSound;
  }

  /**
   * Returns whether {@code state} has been reached without a violation, so that no better path
   * exists.
   */
  public boolean isSettled(Object state) {
    return sound.contains(state);
  }

  /**
   * Adds a node. Returns whether its state is new, or is reached without a violation for the first
   * time.
   */
  public boolean add(N node) {
    Object state = stateOf.apply(node);
    return isSound.test(node) ? sound.add(state) : !sound.contains(state) && broken.add(state);
  }

  /** Returns the number of nodes that counted as new. */
  public int size() {
    return sound.size() + broken.size();
  }

  /**
   * A set of states that is a list while it is small. Hashing a state reads all its values, whereas
   * comparing two states reads only those that differ.
   */
  private static final class States {

    /** The maximum number of states that are searched linearly. */
    private static final int MAX_LIST_SIZE = 4;

    private Collection<Object> states = new ArrayList<>();

    boolean contains(Object state) {
      return states.contains(state);
    }

    boolean add(Object state) {
      if (states.contains(state)) {
        return false;
      }
      if (states.size() == MAX_LIST_SIZE) {
        states = new HashSet<>(states);
      }
      return states.add(state);
    }

    int size() {
      return states.size();
    }
  }
}

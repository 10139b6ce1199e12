package dev.lockstep.tlc.internal.spec;

import dev.lockstep.common.internal.FingerprintIndex;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A breadth-first search of the states within a model's constraints, which its caller advances.
 * States are numbered from 0 in the order in which they are found, which is also the order in which
 * they are expanded. Of an expanded state, the search keeps only a 64-bit key. This class is not
 * thread-safe.
 */
public final class StateSearch {

  /** Stands for the number of a state that violates a constraint. */
  public static final int OUTSIDE = -1;

  /** Stands for the number of a state that exceeds the limit or has no key. */
  public static final int OMITTED = -2;

  /** Receives the steps of the expanded states. */
  public interface Visitor {
    /**
     * Receives one step.
     *
     * @param from the number of {@code source}
     * @param to the number of the step's target, or {@link #OUTSIDE} or {@link #OMITTED}
     */
    void visit(int from, SpecState source, SpecStep step, int to);
  }

  private record Successor(SpecStep step, boolean isInside, @Nullable Long key) {}

  /** The steps of a state, up to the first error. */
  private record Expansion(
      SpecState source, List<Successor> successors, @Nullable SpecException error) {}

  private final Spec spec;
  private final Function<SpecState, @Nullable Long> key;
  private final int maxStates;
  private final Consumer<SpecState> found;
  private final FingerprintIndex numbers = new FingerprintIndex();
  private final Queue<SpecState> queue = new ArrayDeque<>();
  private boolean hasOmitted;

  /**
   * Finds the initial states.
   *
   * @param key gives the same value for the states that count as one, or null to omit a state. It
   *     must be thread-safe
   * @param found receives each new state
   */
  public StateSearch(
      Spec spec, Function<SpecState, @Nullable Long> key, int maxStates, Consumer<SpecState> found)
      throws SpecException {
    this.spec = spec;
    this.key = key;
    this.maxStates = maxStates;
    this.found = found;
    for (SpecState state : spec.initialStates()) {
      if (spec.withinConstraints(state)) {
        add(state, key.apply(state));
      }
    }
  }

  /** Returns a key that depends on all variables, whatever the model's view or symmetry is. */
  public static long keyOfAllVariables(SpecState state) {
    long key = 0;
    for (long fingerprint : state.fingerprints(state)) {
      // TLC's fingerprints are linear, so related values could cancel out in a plain sum.
      key = (key ^ fingerprint) * 0x9E3779B97F4A7C15L;
      key ^= key >>> 32;
    }
    return key;
  }

  /** Returns whether some state has been found but not expanded. */
  public boolean hasNext() {
    return !queue.isEmpty();
  }

  /** Visits the steps of the next state. After an exception, the search can go on with another. */
  public void expandNext(Visitor visitor) throws SpecException {
    visit(expanded(), expansion(queue.remove(), _ -> true), visitor);
  }

  /**
   * Visits the steps of the next {@code count} states, which must have been found. The steps are
   * computed in parallel, but are visited by the calling thread in the order of {@link
   * #expandNext}. After an exception, the search must not go on.
   *
   * @param isFollowed selects the steps that the search follows and visits. It must be thread-safe
   */
  public void expand(int count, Predicate<SpecStep> isFollowed, Visitor visitor)
      throws SpecException {
    int from = expanded();
    List<SpecState> states = new ArrayList<>(count);
    while (states.size() < count) {
      states.add(queue.remove());
    }
    for (Expansion each : states.parallelStream().map(s -> expansion(s, isFollowed)).toList()) {
      visit(from++, each, visitor);
    }
  }

  /** Returns the number of states that have been found. */
  public int size() {
    return numbers.size();
  }

  /** Returns the number of states that have been expanded. */
  public int expanded() {
    return size() - queue.size();
  }

  /** Returns the keys of the states that have been found, by number. */
  public long[] keys() {
    return numbers.fingerprints();
  }

  /** Returns the number of a state, or {@link #OMITTED} if it has not been found. */
  public int numberOf(SpecState state) {
    return find(key.apply(state));
  }

  /** Returns whether a state has been omitted. */
  public boolean hasOmitted() {
    return hasOmitted;
  }

  private Expansion expansion(SpecState state, Predicate<SpecStep> isFollowed) {
    List<Successor> successors = new ArrayList<>();
    try {
      for (SpecStep step : spec.successors(state)) {
        if (isFollowed.test(step)) {
          boolean isInside = spec.withinConstraints(state, step.target());
          successors.add(new Successor(step, isInside, isInside ? key.apply(step.target()) : null));
        }
      }
      return new Expansion(state, successors, null);
    } catch (SpecException e) {
      return new Expansion(state, successors, e);
    }
  }

  private void visit(int from, Expansion expansion, Visitor visitor) throws SpecException {
    for (Successor each : expansion.successors()) {
      int to = each.isInside() ? add(each.step().target(), each.key()) : OUTSIDE;
      visitor.visit(from, expansion.source(), each.step(), to);
    }
    if (expansion.error() != null) {
      throw expansion.error();
    }
  }

  private int find(@Nullable Long identity) {
    int number = identity == null ? -1 : numbers.find(identity);
    return number < 0 ? OMITTED : number;
  }

  private int add(SpecState state, @Nullable Long identity) {
    int known = find(identity);
    if (known != OMITTED) {
      return known;
    }
    if (identity == null || size() >= maxStates) {
      hasOmitted = true;
      return OMITTED;
    }
    int number = numbers.add(identity);
    queue.add(state);
    found.accept(state);
    return number;
  }
}

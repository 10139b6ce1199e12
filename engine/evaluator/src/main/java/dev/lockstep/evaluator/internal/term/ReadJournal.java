package dev.lockstep.evaluator.internal.term;

import dev.lockstep.evaluator.internal.value.Value;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The inputs, other than the state itself, from which a search has computed the successors of its
 * states. With these inputs, the successors can be computed again. A state of null stands for the
 * initial predicate. This class is thread-safe.
 */
public final class ReadJournal {

  /** The key includes the level, because a view can make a search expand a state at each level. */
  private final Map<Long, List<Value>> reads = new ConcurrentHashMap<>();

  private final Map<Long, Integer> levels = new ConcurrentHashMap<>();

  /**
   * Stores the results of the operators that are {@link Purity#READS}, in the order of the calls.
   */
  public void putReads(Value @Nullable [] state, int level, List<Value> results) {
    reads.put(hash(state) + level, List.copyOf(results));
  }

  /** Returns what {@link #putReads} has stored, or an empty list. */
  public List<Value> reads(Value @Nullable [] state, int level) {
    return reads.getOrDefault(hash(state) + level, List.of());
  }

  /** Stores the level of a state, for replays that do not reach it on the path of the search. */
  public void putLevel(Value @Nullable [] state, int level) {
    levels.put(hash(state), level);
  }

  /** Returns what {@link #putLevel} has stored, or else the given level. */
  public int level(Value @Nullable [] state, int otherwise) {
    return levels.getOrDefault(hash(state), otherwise);
  }

  /** Removes the entries of an earlier search. */
  public void clear() {
    reads.clear();
    levels.clear();
  }

  private static long hash(Value @Nullable [] state) {
    return state == null ? 0 : Value.sequence(state).hash();
  }
}

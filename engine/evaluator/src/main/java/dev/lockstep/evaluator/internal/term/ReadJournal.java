package dev.lockstep.evaluator.internal.term;

import dev.lockstep.evaluator.internal.value.Value;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The inputs, other than the state itself, from which a search has computed the successors of its
 * states. With these inputs, the successors can be computed again. This class is thread-safe.
 */
public final class ReadJournal {

  /**
   * The inputs for one state, or for the initial predicate.
   *
   * @param reads the results of the operators that are {@link Purity#READS}, in the order of the
   *     calls
   */
  public record Entry(int level, List<Value> reads) {}

  private static final long INITIAL_PREDICATE = 0;

  private final Map<Long, Entry> entries = new ConcurrentHashMap<>();

  /** Stores the entry for a state, or for the initial predicate if {@code state} is null. */
  public void put(Value @Nullable [] state, Entry entry) {
    entries.put(key(state), entry);
  }

  /** Returns the entry that {@link #put} has stored, or null. */
  public @Nullable Entry get(Value @Nullable [] state) {
    return entries.get(key(state));
  }

  /** Removes all entries, to free their memory. */
  public void clear() {
    entries.clear();
  }

  private static long key(Value @Nullable [] state) {
    return state == null ? INITIAL_PREDICATE : Value.sequence(state).hash();
  }
}

package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.value.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The point of a search at which a thread is evaluating a formula. Operators such as {@code TLCGet}
 * and {@code Trace} depend on it. Only the thread that evaluates may use an instance.
 */
public abstract class SearchPosition {

  private static final ThreadLocal<@Nullable SearchPosition> CURRENT = new ThreadLocal<>();

  /** Returns the position of this thread, or null if it is not a worker of a search. */
  public static @Nullable SearchPosition current() {
    return CURRENT.get();
  }

  /** Sets the position of this thread, or clears it if {@code position} is null. */
  public static void setCurrent(@Nullable SearchPosition position) {
    CURRENT.set(position);
  }

  /** Returns the number of the worker, counted from 0. */
  public abstract int worker();

  /**
   * Returns the level of the state that unprimed variables refer to. An initial state has level 1.
   * The level is 0 while the initial predicate is being evaluated.
   */
  public abstract int level();

  /** Returns the states from an initial state up to the state that unprimed variables refer to. */
  public abstract List<Value[]> trace();
}

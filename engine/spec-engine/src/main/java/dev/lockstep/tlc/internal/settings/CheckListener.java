package dev.lockstep.tlc.internal.settings;

import dev.lockstep.tlc.ModelChecker;
import java.util.function.Supplier;

/**
 * Receives the events of a running check. Any thread of the check may call these methods, so
 * implementations must be thread-safe.
 */
public interface CheckListener {

  /** The listener that ignores all events. */
  CheckListener NONE = new CheckListener() {};

  /** Called for each evaluation of {@code Print} or {@code PrintT}, with the text of the value. */
  default void printed(String text) {}

  /** Called once, when all initial states have been computed. */
  default void initialStatesComputed(long generated, long distinct) {}

  /**
   * Called before an exhaustive search with {@link CheckSettings.Flag#TLC_COVERAGE} begins, and
   * again if the check falls back to TLC.
   *
   * @param counts returns the counts so far. Any thread may call it, during the search or after it
   */
  default void coverageStarted(Supplier<TlcCoverage> counts) {}

  /** Called for each violation after which the search continues. */
  default void violated(ModelChecker.Result violation) {}

  /**
   * Called when a search for a violation of the temporal properties begins.
   *
   * @param isComplete whether all states have been explored. TLC calls the state space "complete"
   *     in that case, and "current" otherwise
   * @param distinct the number of distinct states found so far
   */
  default void temporalCheckStarted(boolean isComplete, long distinct) {}

  /** Called when that search has ended, whether or not it has found a violation. */
  default void temporalCheckEnded() {}
}

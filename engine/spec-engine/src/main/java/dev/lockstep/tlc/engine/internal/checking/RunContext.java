package dev.lockstep.tlc.engine.internal.checking;

import java.util.Optional;
import java.util.function.Supplier;
import tlc2.tool.Action;

/** The knowledge that a simulation or a replay has about a run that is checked or described. */
public interface RunContext {

  /** The context of a search that records no actions. */
  RunContext NONE = new RunContext() {};

  /** Returns the action that has produced the state with an index, if it was recorded. */
  default Optional<Action> actionOf(int index) {
    return Optional.empty();
  }

  /** Runs {@code work}, which evaluates formulas again and must not repeat their side effects. */
  default <T> T explain(Supplier<T> work) {
    return work.get();
  }
}

package dev.lockstep.tlc.engine.internal.exhaustive;

import java.util.Optional;
import tlc2.tool.Action;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateInfo;

/** A state of a run, with the action by which TLC's evaluator has generated it. */
final class GeneratedStep extends TLCStateInfo {

  private final Action action;

  GeneratedStep(TLCState state, Action action) {
    super(state, action.getLocation());
    this.action = action;
  }

  /** Returns the action that has generated a state, if it is known. */
  static Optional<Action> actionOf(TLCStateInfo step) {
    return step instanceof GeneratedStep known ? Optional.of(known.action) : Optional.empty();
  }
}

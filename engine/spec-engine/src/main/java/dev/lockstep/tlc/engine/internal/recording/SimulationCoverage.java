package dev.lockstep.tlc.engine.internal.recording;

import dev.lockstep.tlc.engine.internal.CheckSession;
import tlc2.tool.Action;
import tlc2.tool.impl.FastTool;

/**
 * Collects the statistics of TLC's {@code -coverage} for a simulation. As in TLC, the first count
 * of an action is that of its steps within the constraints. This class is thread-safe.
 */
public final class SimulationCoverage {

  private final TlcActions actions;
  private final TlcActionCounts counts;

  /** Starts counting, and passes the counts to the listener of the check. */
  public SimulationCoverage(FastTool tool) {
    this.actions = new TlcActions(tool);
    this.counts = new TlcActionCounts(tool, actions);
    CheckSession.request().listener().coverageStarted(counts::snapshot);
  }

  public void addInitialState() {
    counts.addInitialCandidate();
    counts.addInitialState();
  }

  public void addStep(Action action, boolean isWithinConstraints) {
    counts.addStep(actions.rowOf(action.pred), isWithinConstraints);
  }
}

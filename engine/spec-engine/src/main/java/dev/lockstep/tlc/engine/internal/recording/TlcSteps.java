package dev.lockstep.tlc.engine.internal.recording;

import org.jspecify.annotations.Nullable;
import tla2sany.semantic.OpDeclNode;
import tlc2.tool.Action;
import tlc2.tool.TLCState;
import tlc2.util.FP64;

/**
 * Passes the steps of TLC's search to its statistics and to the dump. The patch {@code
 * RecordedSteps} calls the public methods. This class is thread-safe.
 */
public final class TlcSteps {

  private static volatile @Nullable TlcSteps current;

  private final TlcActions actions;
  private final @Nullable TlcActionCounts counts;
  private final @Nullable StateDump dump;

  /** TLC evaluates the initial predicate again when it prints a counterexample. */
  private volatile boolean hasInitialStates;

  TlcSteps(TlcActions actions, @Nullable TlcActionCounts counts, @Nullable StateDump dump) {
    this.actions = actions;
    this.counts = counts;
    this.dump = dump;
  }

  /** Returns the recorder of the running search, or null if its steps are not recorded. */
  public static @Nullable TlcSteps current() {
    return current;
  }

  static void setCurrent(@Nullable TlcSteps steps) {
    current = steps;
  }

  void endInitialStates() {
    hasInitialStates = true;
  }

  /** Records that the initial predicate has given all variables a value. */
  public void initialCandidate() {
    if (counts != null && !hasInitialStates) {
      counts.addInitialCandidate();
    }
  }

  /** Records that an initial state was generated. */
  public void initialGenerated() {
    if (counts != null && !hasInitialStates) {
      counts.addInitialState();
    }
  }

  /** Records a new initial state within the constraints. */
  public void initialDiscovered(TLCState state, long fingerprint) {
    if (dump != null) {
      dump.addInitial(fingerprint, state);
    }
  }

  /** Records a step within the constraints. */
  public void step(TLCState from, Action action, TLCState to, boolean isNew) {
    if (counts != null) {
      counts.addStep(actions.rowOf(action.pred), isNew);
      for (int i = 0; isNew && i < to.getVars().length; i++) {
        OpDeclNode variable = to.getVars()[i];
        counts.addValue(
            variable.getName().getVarLoc(), to.lookup(variable.getName()).fingerPrint(FP64.New()));
      }
    }
    if (dump != null) {
      dump.addStep(from.fingerPrint(), to.fingerPrint(), action, isNew ? to : null);
    }
  }

  /** Records a step that violates a constraint. */
  public void excludedStep(TLCState from, Action action, TLCState to) {
    if (counts != null) {
      counts.addStep(actions.rowOf(action.pred), false);
    }
    if (dump != null && dump.showsExcludedSteps()) {
      dump.addExcludedStep(from.fingerPrint(), to.fingerPrint(), action, from, to);
    }
  }

  /** Records the stuttering step of a state. */
  public void stutteringStep(TLCState state) {
    if (dump != null) {
      dump.addStuttering(state.fingerPrint());
    }
  }
}

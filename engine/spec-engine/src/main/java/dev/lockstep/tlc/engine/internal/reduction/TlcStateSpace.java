package dev.lockstep.tlc.engine.internal.reduction;

import dev.lockstep.tlc.engine.internal.TlcInternals;
import dev.lockstep.tlc.engine.internal.checking.LiveExpressions;
import dev.lockstep.tlc.engine.internal.checking.StateSize;
import dev.lockstep.tlc.engine.internal.checking.StepChecker;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.interpreted.ModelReductions;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.OpDeclNode;
import tlc2.tool.Action;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.impl.FastTool;
import tlc2.tool.liveness.LiveExprNode;
import tlc2.util.Context;
import tlc2.util.FP64;
import tlc2.util.IdThread;
import tlc2.value.IMVPerm;
import tlc2.value.IValue;

/** The state space of a model, evaluated by TLC. */
final class TlcStateSpace implements StateSpace<TLCState> {

  /** Thrown to abort TLC's enumeration of the initial states. */
  private static final class StopEnumeration extends RuntimeException {
    private static final long serialVersionUID = 1L;

    StopEnumeration() {
      super(null, null, false, false);
    }
  }

  private final LoadedSpec spec;
  private final FastTool tool;
  private final IMVPerm[] permutations;
  private final List<LiveExprNode> temporalPredicates;
  private final boolean hasLevels;

  TlcStateSpace(LoadedSpec spec, boolean hasLevels) {
    this.hasLevels = hasLevels;
    this.spec = spec;
    this.tool = spec.tool();
    this.permutations = ModelReductions.permutations(tool);
    this.temporalPredicates = tool.livenessIsTrue() ? List.of() : LiveExpressions.predicates(tool);
  }

  @Override
  public List<Step<TLCState>> initialStates(int limit) {
    List<TLCState> states = new ArrayList<>();
    enter(atLevel(TLCState.Empty.createEmpty(), 0));
    try {
      tool.getInitStates(
          state -> {
            states.add(state);
            if (states.size() == limit) {
              throw new StopEnumeration();
            }
            return state;
          });
    } catch (StopEnumeration e) {
      // The other initial states are left out of the sample.
    }
    List<Step<TLCState>> steps = new ArrayList<>();
    for (TLCState state : states) {
      spec.materialize(state);
      enter(atLevel(state, 1));
      String violated =
          firstFalse(tool.getImpliedInits(), tool.getImpliedInitNames(), state, TLCState.Empty);
      steps.add(new Step<>(state, tool.isInModel(state), violated, new BitSet()));
    }
    return steps;
  }

  @Override
  public List<Step<TLCState>> steps(TLCState from) {
    List<Step<TLCState>> steps = new ArrayList<>();
    enter(from);
    for (Action action : tool.getActions()) {
      StateVec found = tool.getNextStates(action, from);
      for (int i = 0; i < found.size(); i++) {
        TLCState to = found.elementAt(i);
        spec.materialize(atLevel(to, from.getLevel() + 1), from);
        boolean isWithinBounds = satisfiesConstraints(to);
        enter(from);
        boolean isInModel = isWithinBounds && tool.isInActions(from, to);
        String violated = firstFalse(tool.getImpliedActions(), tool.getImpliedActNames(), from, to);
        steps.add(new Step<>(to, isInModel, violated, isInModel ? labels(from, to) : new BitSet()));
      }
    }
    return steps;
  }

  private TLCState atLevel(TLCState state, int level) {
    if (hasLevels) {
      // The field is a short in one release of TLC and an int in another.
      TlcInternals.set(TLCState.class, "level", state, (short) level);
    }
    return state;
  }

  /** Makes {@code TLCGet("level")} refer to a state. */
  private void enter(TLCState state) {
    if (hasLevels) {
      IdThread.setCurrentState(state);
    }
  }

  private long withLevel(long hash, TLCState state) {
    return hasLevels ? FP64.Extend(hash, state.getLevel()) : hash;
  }

  @Override
  public boolean hasLevels() {
    return hasLevels;
  }

  @Override
  public BitSet stutteringLabels(TLCState state) {
    enter(state);
    return labels(state, state);
  }

  private BitSet labels(TLCState from, TLCState to) {
    BitSet labels = new BitSet();
    for (int i = 0; i < temporalPredicates.size(); i++) {
      try {
        labels.set(i, temporalPredicates.get(i).eval(tool, from, to));
      } catch (RuntimeException e) {
        // The search evaluates the action of WF only in states in which it is enabled. Its
        // evaluation may fail in other states.
        labels.clear(i);
      }
    }
    return labels;
  }

  @Override
  public @Nullable String violatedInvariant(TLCState state) {
    enter(state);
    return firstFalse(tool.getInvariants(), tool.getInvNames(), state, TLCState.Empty);
  }

  private @Nullable String firstFalse(
      Action[] properties, String[] names, TLCState state, TLCState next) {
    int index = StepChecker.firstFalse(tool, properties, state, next);
    return index < 0 ? null : names[index];
  }

  @Override
  public boolean satisfiesConstraints(TLCState state) {
    enter(state);
    return tool.isInModel(state);
  }

  @Override
  public long identity(TLCState state) {
    long hash = FP64.New();
    for (OpDeclNode variable : state.getVars()) {
      IValue value = state.lookup(variable.getName());
      try {
        hash = value.fingerPrint(hash);
      } catch (RuntimeException e) {
        // A variable that the view omits may hold an infinite set, which has no fingerprint.
        hash = FP64.Extend(hash, value.toString());
      }
    }
    return hash;
  }

  @Override
  public long fingerprint(TLCState state) {
    enter(state);
    return withLevel(state.fingerPrint(), state);
  }

  @Override
  public long view(TLCState state) {
    enter(state);
    IValue view = tool.eval(tool.getViewSpec(), Context.Empty, state);
    return withLevel(view.fingerPrint(FP64.New()), state);
  }

  @Override
  public int permutations() {
    return permutations.length + 1;
  }

  @Override
  public TLCState permuted(TLCState state, int permutation) {
    if (permutation == 0) {
      return state;
    }
    TLCState image = atLevel(TLCState.Empty.createEmpty(), state.getLevel());
    for (OpDeclNode variable : state.getVars()) {
      IValue value = state.lookup(variable.getName()).permute(permutations[permutation - 1]);
      value.deepNormalize();
      image.bind(variable.getName(), value);
    }
    return image;
  }

  @Override
  public long size(TLCState state) {
    return StateSize.of(state);
  }

  @Override
  public int stepCost() {
    return 4 + permutations() / 6 + temporalPredicates.size();
  }

  @Override
  public List<TLCState> searchSample() {
    return List.of();
  }

  @Override
  public TLCState toTlc(TLCState state) {
    return state;
  }

  @Override
  public List<TLCState> confirmRun(List<TLCState> run) {
    enter(run.getLast());
    return run;
  }
}

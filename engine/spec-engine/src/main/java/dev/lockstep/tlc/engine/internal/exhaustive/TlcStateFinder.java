package dev.lockstep.tlc.engine.internal.exhaustive;

import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.tlc.engine.internal.checking.EvaluationFailure;
import dev.lockstep.tlc.internal.EngineErrors;
import dev.lockstep.tlc.internal.TimeLimit;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tlc2.tool.Action;
import tlc2.tool.INextStateFunctor;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateInfo;
import tlc2.tool.impl.FastTool;

/**
 * Makes TLC generate states one at a time, in its own order, until a predicate accepts one. The
 * later states are not evaluated, because a search would not have reached them and their evaluation
 * may fail or never terminate.
 */
public final class TlcStateFinder implements INextStateFunctor {

  /** Thrown to abort TLC's enumeration of states, which cannot be stopped in any other way. */
  private static final class StopEnumeration extends RuntimeException {
    private static final long serialVersionUID = 1L;

    StopEnumeration() {
      super(null, null, false, false);
    }
  }

  private final Predicate<TLCState> accepts;
  private @Nullable TLCStateInfo accepted;

  private TlcStateFinder(Predicate<TLCState> accepts) {
    this.accepts = accepts;
  }

  public static Optional<TLCStateInfo> findInitial(FastTool tool, Predicate<TLCState> accepts) {
    TlcStateFinder states = new TlcStateFinder(accepts);
    try {
      tool.getInitStates(states);
      return Optional.empty();
    } catch (StopEnumeration e) {
      return Optional.ofNullable(states.accepted);
    }
  }

  static Optional<TLCStateInfo> findSuccessor(
      FastTool tool, TLCState from, Predicate<TLCState> accepts) {
    TlcStateFinder states = new TlcStateFinder(accepts);
    try {
      tool.getNextStates(states, from);
      return Optional.empty();
    } catch (StopEnumeration e) {
      return Optional.ofNullable(states.accepted);
    }
  }

  @Override
  public Object addElement(TLCState state) {
    return offer(state, null);
  }

  @Override
  public Object addElement(TLCState from, Action action, TLCState to) {
    return offer(to, action);
  }

  private Object offer(TLCState state, @Nullable Action action) {
    // TLC binds no name while it enumerates x' \in SUBSET S, so its own checks are not reached.
    TimeLimit.check();
    if (!state.allAssigned()) {
      throw EvaluationException.error("a state gives no value to a variable");
    }
    if (accepts.test(state)) {
      accepted = action == null ? new TLCStateInfo(state) : new GeneratedStep(state, action);
      throw new StopEnumeration();
    }
    return this;
  }

  /**
   * Translates an exception that was thrown during a cross-check. An error in TLC's evaluator is an
   * error in the spec, so it causes a fallback to TLC's own search, which reports it.
   */
  static RuntimeException translateFailure(RuntimeException thrown) {
    return thrown instanceof EngineErrors.Disagreement || thrown instanceof EvaluationException
        ? thrown
        : EvaluationException.error(
            "TLC's evaluator fails in a cross-check: "
                + EvaluationFailure.toSingleLine(thrown.toString()));
  }
}

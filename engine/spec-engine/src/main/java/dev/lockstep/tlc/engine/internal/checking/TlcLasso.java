package dev.lockstep.tlc.engine.internal.checking;

import dev.lockstep.tlc.engine.internal.TlcCompatibility;
import dev.lockstep.tlc.engine.internal.checking.LiveExpressions.Kind;
import dev.lockstep.tlc.engine.internal.syntax.ContextualFormula;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import tlc2.tool.Action;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateInfo;
import tlc2.tool.liveness.LiveExprNode;

/**
 * A run that ends in a loop, on which temporal formulas can be evaluated. TLC first converts a
 * formula to normal form. This class evaluates the few temporal operators that remain in the normal
 * form, and TLC evaluates the predicates under those operators.
 */
public final class TlcLasso {

  /** A source for the values of predicates that cannot be evaluated again after the search. */
  public interface RecordedValues {

    /** Returns the value of a predicate at an index of the run, or empty if TLC can evaluate it. */
    Optional<Boolean> valueOf(LiveExprNode predicate, int at);
  }

  private final ITool tool;
  private final List<TLCState> states;
  private final int loopsBackTo;
  private final TLCState afterLast;
  private final RecordedValues recorded;

  /**
   * Caches two bit sets for each formula: the states at which it has been evaluated, and the states
   * at which it holds.
   */
  private final IdentityHashMap<LiveExprNode, BitSet[]> cache = new IdentityHashMap<>();

  public TlcLasso(ITool tool, List<TLCState> states, int loopsBackTo) {
    this(tool, states, loopsBackTo, afterLast(tool, states, loopsBackTo));
  }

  /**
   * Creates a run whose last step leads to {@code afterLast}. Under a {@code VIEW}, that state may
   * differ from the first state of the loop in the parts that the view omits.
   */
  public TlcLasso(ITool tool, List<TLCState> states, int loopsBackTo, TLCState afterLast) {
    this(tool, states, loopsBackTo, afterLast, (predicate, at) -> Optional.empty());
  }

  /** Creates a run on which some predicates have the values that the search has recorded. */
  public TlcLasso(
      ITool tool,
      List<TLCState> states,
      int loopsBackTo,
      TLCState afterLast,
      RecordedValues recorded) {
    this.recorded = recorded;
    this.tool = tool;
    this.states = states;
    this.loopsBackTo = loopsBackTo;
    this.afterLast = afterLast;
  }

  /**
   * Returns the target of the last step. Under a {@code VIEW}, the first state of the loop need not
   * be a successor of the last state.
   */
  private static TLCState afterLast(ITool tool, List<TLCState> states, int loopsBackTo) {
    TLCState back = states.get(loopsBackTo);
    if (tool.getViewSpec() == null || loopsBackTo == states.size() - 1) {
      return back;
    }
    TLCStateInfo successor = tool.getState(back.fingerPrint(), states.getLast());
    return successor == null ? back : TlcCompatibility.originalState(successor);
  }

  /** Returns whether the run satisfies the temporal formula {@code property}. */
  public boolean holds(Action property) {
    return holds(new ContextualFormula(property.pred, property.con).normalForm(tool));
  }

  /** Returns whether the run satisfies a formula in TLC's normal form. */
  public boolean holds(LiveExprNode formula) {
    return holds(formula, 0);
  }

  /**
   * Returns whether a formula holds at the given index. The result is cached, because the enclosing
   * operators ask for it repeatedly.
   */
  public boolean holds(LiveExprNode formula, int at) {
    BitSet[] values =
        cache.computeIfAbsent(formula, unasked -> new BitSet[] {new BitSet(), new BitSet()});
    if (!values[0].get(at)) {
      values[1].set(at, evaluate(formula, at));
      values[0].set(at);
    }
    return values[1].get(at);
  }

  private boolean evaluate(LiveExprNode formula, int at) {
    Kind kind = LiveExpressions.kind(formula);
    return switch (kind) {
      case ALWAYS -> !isEver(false, LiveExpressions.body(formula), at);
      case EVENTUALLY -> isEver(true, LiveExpressions.body(formula), at);
      case NOT -> !holds(LiveExpressions.body(formula), at);
      case AND -> !isAny(false, LiveExpressions.operands(formula, kind), at);
      case OR -> isAny(true, LiveExpressions.operands(formula, kind), at);
      case CONSTANT, STATE, ENABLED, ACTION ->
          recorded
              .valueOf(formula, at)
              .orElseGet(
                  () ->
                      formula.eval(
                          tool,
                          states.get(at),
                          at + 1 < states.size() ? states.get(at + 1) : afterLast));
    };
  }

  /**
   * Returns whether a formula has the given value at index {@code from} or at any later time. The
   * loop is examined first, so fairness is decided without evaluating the states before it.
   */
  private boolean isEver(boolean value, LiveExprNode formula, int from) {
    for (int at = states.size() - 1; at >= Math.min(from, loopsBackTo); at--) {
      if (holds(formula, at) == value) {
        return true;
      }
    }
    return false;
  }

  private boolean isAny(boolean value, List<LiveExprNode> formulas, int at) {
    for (LiveExprNode formula : formulas) {
      if (holds(formula, at) == value) {
        return true;
      }
    }
    return false;
  }
}

package dev.lockstep.tlc.engine.internal.behaviours;

import static dev.lockstep.tlc.engine.internal.checking.LiveExpressions.body;
import static dev.lockstep.tlc.engine.internal.checking.LiveExpressions.kind;
import static dev.lockstep.tlc.engine.internal.checking.LiveExpressions.operands;

import dev.lockstep.evaluator.internal.liveness.Temporal;
import dev.lockstep.tlc.engine.internal.checking.LiveExpressions.Kind;
import dev.lockstep.tlc.engine.internal.syntax.Formula;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import tlc2.tool.Action;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.tool.liveness.LiveExprNode;

/** Numbers the predicates of temporal formulas, and has TLC's evaluator label steps with them. */
final class StepLabels {

  /** The proposition that a safety property was violated in this state or before it. */
  static final int AFTER_VIOLATION = 0;

  private record Predicate(int number, LiveExprNode formula) {}

  private final ITool tool;
  private final List<Predicate> onStates = new ArrayList<>();
  private final List<Predicate> onSteps = new ArrayList<>();

  StepLabels(ITool tool) {
    this.tool = tool;
  }

  int size() {
    return 1 + onStates.size() + onSteps.size();
  }

  /** Returns the conjunction of some formulas, whose predicates are part of all later labels. */
  Temporal add(Action[] conjuncts) {
    return Temporal.and(
        Arrays.stream(conjuncts)
            .map(conjunct -> add(new Formula(conjunct.pred, conjunct.con).normalForm(tool)))
            .toList());
  }

  private Temporal add(LiveExprNode formula) {
    Kind kind = kind(formula);
    return switch (kind) {
      case CONSTANT ->
          formula.eval(tool, TLCState.Empty, TLCState.Empty) ? Temporal.TRUE : Temporal.FALSE;
      case STATE, ENABLED, ACTION -> {
        int number = size();
        (kind == Kind.ACTION ? onSteps : onStates).add(new Predicate(number, formula));
        yield Temporal.proposition(number);
      }
      case NOT -> add(body(formula)).not();
      case AND -> Temporal.and(operands(formula, kind).stream().map(this::add).toList());
      case OR -> Temporal.or(operands(formula, kind).stream().map(this::add).toList());
      case ALWAYS -> add(body(formula)).always();
      case EVENTUALLY -> add(body(formula)).eventually();
    };
  }

  /** Returns the part that the labels of all steps from a state share. */
  BitSet ofState(TLCState state) {
    BitSet label = new BitSet();
    for (Predicate predicate : onStates) {
      label.set(predicate.number(), predicate.formula().eval(tool, state, TLCState.Empty));
    }
    return label;
  }

  BitSet ofStep(BitSet ofState, TLCState from, TLCState to) {
    BitSet label = (BitSet) ofState.clone();
    for (Predicate predicate : onSteps) {
      label.set(predicate.number(), predicate.formula().eval(tool, from, to));
    }
    return label;
  }
}

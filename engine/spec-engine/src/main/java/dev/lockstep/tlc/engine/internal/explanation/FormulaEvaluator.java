package dev.lockstep.tlc.engine.internal.explanation;

import dev.lockstep.tlc.engine.internal.TlcInternals;
import dev.lockstep.tlc.engine.internal.checking.FairActions;
import dev.lockstep.tlc.engine.internal.interpreted.TlcValues;
import dev.lockstep.tlc.engine.internal.reads.ReadScope;
import dev.lockstep.tlc.engine.internal.reads.ReadScope.BoundExpression;
import dev.lockstep.tlc.internal.spec.Read;
import dev.lockstep.value.TlaValue;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.EvalControl;
import tlc2.tool.IActionItemList;
import tlc2.tool.IContextEnumerator;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateFun;
import tlc2.tool.coverage.CostModel;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.value.IValue;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntervalValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetCapValue;
import tlc2.value.impl.SetCupValue;
import tlc2.value.impl.SetDiffValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.SetPredValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.UnionValue;
import tlc2.value.impl.Value;

/**
 * Evaluates parts of an action in one state, in order to explain the action. If TLC cannot evaluate
 * a part, its unchecked exception propagates to the caller.
 */
final class FormulaEvaluator {

  private static final int MAX_INTERVAL_SIZE = 1 << 14;

  private final FastTool tool;
  private final TlcValues values;
  private final TLCState state;
  private final TLCState next;
  private final ReadScope scope;

  /** Creates an evaluator. If {@code next} is null, any next state may satisfy a formula. */
  FormulaEvaluator(FastTool tool, TlcValues values, TLCState state, @Nullable TLCState next) {
    this.next = next == null ? TLCState.Empty : next;
    this.tool = tool;
    this.values = values;
    this.state = state;
    this.scope = new ReadScope(tool, values, state, this.next);
  }

  FormulaEvaluator inStepTo(TLCState target) {
    return new FormulaEvaluator(tool, values, state, target);
  }

  List<Read> reads(BoundExpression formula) {
    return scope.trace(formula);
  }

  @SuppressWarnings("ReferenceEquality") // The empty state is a singleton.
  boolean dependsOnNextState(BoundExpression formula) {
    return next == TLCState.Empty && scope.dependsOnNextState(formula.node(), formula.context());
  }

  /** Returns whether the next state is given, and a formula depends on it. */
  @SuppressWarnings("ReferenceEquality") // The empty state is a singleton.
  boolean isAboutKnownStep(BoundExpression formula) {
    return next != TLCState.Empty && scope.dependsOnNextState(formula.node(), formula.context());
  }

  /**
   * Expands a label, {@code LET}, instance, parameter or defined operator to the formula that it
   * stands for. Returns null for any other formula.
   */
  @Nullable BoundExpression expand(BoundExpression formula) {
    return scope.expand(formula.node(), formula.context());
  }

  /** Returns the truth value of a formula that depends only on the current state. */
  boolean isTrue(SemanticNode formula, Context context) {
    return ((BoolValue) tool.eval(formula, context, state, next, EvalControl.Clear)).val;
  }

  /**
   * Returns the value of an expression.
   *
   * @throws IllegalArgumentException if the value is too large to be enumerated
   */
  TlaValue value(SemanticNode expression, Context context) {
    return value(expression, context, next);
  }

  /** Returns the value of an expression in the step to {@code next}. */
  TlaValue value(SemanticNode expression, Context context, TLCState next) {
    return convert(tool.eval(expression, context, state, next, EvalControl.Clear));
  }

  /**
   * Converts a TLC value to a {@link TlaValue}.
   *
   * @throws IllegalArgumentException if the value is too large to be enumerated
   */
  TlaValue convert(IValue value) {
    if (isTooLarge((Value) value)) {
      throw new IllegalArgumentException("the value is too large to be shown");
    }
    return values.fromTlc(value);
  }

  /**
   * Returns whether a value is too large to be enumerated. A spec may well contain such sets,
   * because TLC tests membership without enumerating them.
   */
  private static boolean isTooLarge(Value value) {
    return switch (value) {
      case IntervalValue interval -> (long) interval.high - interval.low >= MAX_INTERVAL_SIZE;
      case SetPredValue set -> isTooLarge(set.inVal);
      case SetCupValue set -> isTooLarge(set.set1) || isTooLarge(set.set2);
      case SetCapValue set -> isTooLarge(set.set1);
      case SetDiffValue set -> isTooLarge(set.set1);
      case UnionValue set -> isTooLarge(set.set);
      case SetEnumValue set -> anyTooLarge(set.elems.toArray());
      case TupleValue tuple -> anyTooLarge(tuple.elems);
      case RecordValue record -> anyTooLarge(record.values);
      case FcnRcdValue function -> anyTooLarge(function.values);
      default -> TlcValues.isTooLarge(value);
    };
  }

  private static boolean anyTooLarge(Value[] parts) {
    return Stream.of(parts).anyMatch(FormulaEvaluator::isTooLarge);
  }

  IContextEnumerator bindings(OpApplNode quantifier, Context context) {
    return tool.contexts(quantifier, context, state, next, EvalControl.Clear);
  }

  /**
   * Returns a next state that satisfies all {@code conjuncts}, each in its own context, or null if
   * there is none. The state may leave variables unassigned.
   */
  @Nullable TLCState findNextState(List<BoundExpression> conjuncts) {
    IActionItemList rest = emptyActionList();
    for (BoundExpression later : conjuncts.subList(1, conjuncts.size()).reversed()) {
      rest =
          rest.cons(later.node(), later.context(), CostModel.DO_NOT_RECORD, IActionItemList.PRED);
    }
    BoundExpression first = conjuncts.getFirst();
    return tool.enabled(first.node(), rest, first.context(), state, TLCStateFun.Empty);
  }

  /** Returns whether a fair action has a step that changes its subscript. */
  boolean isEnabled(FairActions.Condition fair) {
    var vars = fair.subscript();
    var rest =
        emptyActionList()
            .cons(vars.node(), vars.context(), CostModel.DO_NOT_RECORD, IActionItemList.CHANGED);
    var action = fair.action();
    return tool.enabled(action.node(), rest, action.context(), state, TLCStateFun.Empty) != null;
  }

  /**
   * Returns TLC's empty list of conjuncts. This needs reflection: a public method of TLC takes such
   * a list, but the class of the empty list is not public.
   */
  private static IActionItemList emptyActionList() {
    return (IActionItemList)
        TlcInternals.get(TlcInternals.type("tlc2.tool.impl.ActionItemList"), "Empty", null);
  }
}

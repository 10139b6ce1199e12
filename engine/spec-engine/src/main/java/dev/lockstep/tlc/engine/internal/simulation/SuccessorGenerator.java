package dev.lockstep.tlc.engine.internal.simulation;

import dev.lockstep.tlc.engine.internal.TlcInternals;
import dev.lockstep.tlc.engine.internal.TlcNodes;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.Action;
import tlc2.tool.EvalControl;
import tlc2.tool.INextStateFunctor;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.tool.coverage.CostModel;
import tlc2.tool.impl.ContextEnumerator;
import tlc2.tool.impl.FastTool;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.SubsetValue;
import tlc2.value.impl.Value;
import tlc2.value.impl.ValueEnumeration;

/**
 * Generates the successors of a state with TLC's evaluator, and passes each one on as soon as it is
 * complete. The side effects of an action and of the checks therefore alternate as they do in TLC's
 * simulator. This class is thread-safe.
 */
public final class SuccessorGenerator {

  private final FastTool tool;
  private final Class<?> pending = TlcInternals.type("tlc2.tool.impl.ActionItemList");
  private final Object nothingPending = TlcInternals.get(pending, "Empty", null);
  private final Method evaluateFormula =
      TlcInternals.method(
          Tool.class,
          "getNextStates",
          Action.class,
          SemanticNode.class,
          pending,
          Context.class,
          TLCState.class,
          TLCState.class,
          INextStateFunctor.class,
          CostModel.class);
  private final Method evaluatePending =
      TlcInternals.method(
          Tool.class,
          "getNextStates",
          Action.class,
          pending,
          TLCState.class,
          TLCState.class,
          INextStateFunctor.class,
          CostModel.class);

  SuccessorGenerator(FastTool tool) {
    this.tool = tool;
  }

  /** Passes all successors that an action has to {@code accepts}. */
  void all(Action action, TLCState from, Predicate<TLCState> accepts) {
    new Receiver(action, from, accepts).start();
  }

  /**
   * Passes successors to {@code accepts} until it returns true. The alternatives of each
   * disjunction, existential quantifier and assignment from a set are tried in a random order.
   */
  void random(Action action, TLCState from, RandomGenerator random, Predicate<TLCState> accepts) {
    new RandomReceiver(action, from, random, accepts).start();
  }

  /** The receiver of the successors of one action in one state. */
  class Receiver implements INextStateFunctor {

    final Action action;
    final TLCState from;
    private final Predicate<TLCState> accepts;
    boolean hasAccepted;

    Receiver(Action action, TLCState from, Predicate<TLCState> accepts) {
      this.action = action;
      this.from = from;
      this.accepts = accepts;
    }

    final void start() {
      evaluate(action.pred, nothingPending, action.con, TLCState.Empty.createEmpty());
    }

    /** Evaluates a formula, and then the conjuncts in {@code rest}. */
    final TLCState evaluate(SemanticNode formula, Object rest, Context context, TLCState next) {
      return (TLCState)
          Objects.requireNonNull(
              TlcInternals.call(
                  evaluateFormula,
                  tool,
                  action,
                  formula,
                  rest,
                  context,
                  from,
                  next,
                  this,
                  action.cm));
    }

    @Override
    public final Object addElement(TLCState source, Action taken, TLCState target) {
      return addElement(target);
    }

    @Override
    public final Object addElement(TLCState target) {
      hasAccepted |= accepts.test(target);
      return this;
    }
  }

  /** A receiver that also makes the choices. The patch {@code RandomChoices} calls it. */
  public final class RandomReceiver extends Receiver {

    private final RandomGenerator random;

    /** The partial successor, which TLC replaces with a copy whenever it has completed one. */
    private TLCState partial = TLCState.Empty;

    RandomReceiver(
        Action action, TLCState from, RandomGenerator random, Predicate<TLCState> accepts) {
      super(action, from, accepts);
      this.random = random;
    }

    /**
     * Evaluates a formula that offers a choice, and returns the partial successor. Returns null if
     * TLC has to evaluate the formula.
     */
    public @Nullable TLCState choose(
        OpApplNode formula, Object rest, Context context, TLCState next) {
      ExprOrOpArgNode[] operands = formula.getArgs();
      return switch (TlcNodes.opcode(formula)) {
        case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor ->
            tryEach(
                IndexedSet.below(operands.length),
                next,
                (index, state) -> evaluate(operands[index], rest, context, state));
        case ToolGlobals.OPCODE_be -> quantify(formula, rest, context, next);
        case ToolGlobals.OPCODE_in, ToolGlobals.OPCODE_subseteq ->
            assign(formula, rest, context, next);
        default -> null;
      };
    }

    private <T> TLCState tryEach(
        IndexedSet<T> choices, TLCState next, BiFunction<T, TLCState, TLCState> attempt) {
      partial = next;
      choices.shuffle(
          random,
          choice -> {
            partial = attempt.apply(choice, partial);
            return hasAccepted;
          });
      return partial;
    }

    private @Nullable TLCState quantify(
        OpApplNode formula, Object rest, Context context, TLCState next) {
      List<Object> patterns = new ArrayList<>();
      List<IndexedSet<Value>> sets = new ArrayList<>();
      for (int i = 0; i < formula.getBdedQuantBounds().length; i++) {
        Value set = value(formula.getBdedQuantBounds()[i], context, next);
        if (!(set instanceof Enumerable)) {
          return null;
        }
        FormalParamNode[] names = formula.getBdedQuantSymbolLists()[i];
        patterns.addAll(
            formula.isBdedQuantATuple()[i] ? List.<Object>of((Object) names) : List.of(names));
        sets.addAll(Collections.nCopies(patterns.size() - sets.size(), IndexedSet.of(set)));
      }
      return tryEach(
          IndexedSet.product(sets),
          next,
          (values, state) ->
              evaluate(formula.getArgs()[0], rest, bind(patterns, values, context), state));
    }

    private static Context bind(List<Object> patterns, Value[] values, Context outer) {
      ValueEnumeration[] singletons = new ValueEnumeration[values.length];
      Arrays.setAll(singletons, i -> new SetEnumValue(new Value[] {values[i]}, true).elements());
      return new ContextEnumerator(patterns.toArray(), singletons, outer).nextElement();
    }

    private @Nullable TLCState assign(
        OpApplNode formula, Object rest, Context context, TLCState next) {
      SymbolNode variable = tool.getPrimedVar(formula.getArgs()[0], context, false);
      if (variable == null || next.lookup(variable.getName()) != null) {
        return null;
      }
      Value set = value(formula.getArgs()[1], context, next);
      if (!(set instanceof Enumerable)) {
        return null;
      }
      return tryEach(
          IndexedSet.of(
              TlcNodes.opcode(formula) == ToolGlobals.OPCODE_in ? set : new SubsetValue(set)),
          next,
          (element, state) -> {
            state.bind(variable.getName(), element);
            Object after =
                TlcInternals.call(
                    evaluatePending, tool, action, rest, from, state, this, action.cm);
            return ((TLCState) Objects.requireNonNull(after)).unbind(variable.getName());
          });
    }

    private Value value(SemanticNode expression, Context context, TLCState next) {
      return tool.eval(expression, context, from, next, EvalControl.Clear, action.cm);
    }
  }
}

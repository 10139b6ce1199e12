package dev.lockstep.tlc.engine.patch;

import dev.lockstep.tlc.engine.internal.TlcInternals;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.Action;
import tlc2.tool.BuiltInOPs;
import tlc2.tool.IActionItemList;
import tlc2.tool.INextStateFunctor;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.tool.Worker;
import tlc2.tool.coverage.CostModel;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Value;
import util.Assert;

/**
 * Implements the composition {@code A \cdot B}. The successors of {@code A} are the intermediate
 * states, from which {@code B} takes its steps. A variable that {@code A} does not assign keeps its
 * value in the intermediate state.
 *
 * <p>The surrounding conjuncts relate the first state to the last one, as in TLA+. TLC 1.8 applies
 * them to the single steps instead, and so can miss behaviours.
 */
@Only17
final class ActionComposition {

  private static final Class<?> PENDING = TlcInternals.type("tlc2.tool.impl.ActionItemList");

  /** The number of intermediate states that each worker has generated. Guarded by itself. */
  private static final IdentityHashMap<Object, Long> INTERMEDIATE = new IdentityHashMap<>();

  private static @Nullable Method nextStates;
  private static @Nullable Method pendingStates;
  private static @Nullable Method pendingEnabled;
  private static boolean isUsed;

  private ActionComposition() {}

  /** Returns whether the loaded spec contains a composition. */
  static boolean isUsed() {
    return isUsed;
  }

  @Before("tlc2.tool.impl.SpecProcessor.processConstants")
  static void noteUse(Object spec, SemanticNode node) {
    if (node instanceof OpApplNode formula && isComposition(formula)) {
      isUsed = true;
      nextStates =
          TlcInternals.method(
              Tool.class,
              "getNextStates",
              Action.class,
              SemanticNode.class,
              PENDING,
              Context.class,
              TLCState.class,
              TLCState.class,
              INextStateFunctor.class,
              CostModel.class);
      pendingStates =
          TlcInternals.method(
              Tool.class,
              "getNextStates",
              Action.class,
              PENDING,
              TLCState.class,
              TLCState.class,
              INextStateFunctor.class,
              CostModel.class);
      pendingEnabled =
          TlcInternals.method(
              Tool.class, "enabled", PENDING, TLCState.class, TLCState.class, CostModel.class);
    }
  }

  private static boolean isComposition(OpApplNode formula) {
    return BuiltInOPs.getOpCode(formula.getOperator().getName()) == ToolGlobals.OPCODE_cdot;
  }

  @Before("tlc2.tool.impl.Tool.getNextStatesApplImpl")
  static @Nullable TLCState successors(
      Tool tool,
      Action action,
      OpApplNode formula,
      Object rest,
      Context context,
      TLCState state,
      TLCState next,
      INextStateFunctor receiver,
      CostModel cost) {
    if (!isUsed || !isComposition(formula)) {
      return null;
    }
    Steps steps = new Steps(tool, action, context, cost);
    List<TLCState> middles = steps.intermediateStates(formula, state);
    if (receiver instanceof Worker) {
      synchronized (INTERMEDIATE) {
        INTERMEDIATE.merge(receiver, (long) middles.size(), Long::sum);
      }
    }
    INextStateFunctor whole = new WholeStep(steps, state, rest, receiver);
    for (TLCState middle : middles) {
      steps.generate(formula.getArgs()[1], middle, next.copy(), whole);
    }
    return next;
  }

  /**
   * Counts the intermediate states as generated. They are kept out of the worker's own counter,
   * because the worker uses that counter to detect a deadlock.
   */
  @After("tlc2.tool.Worker.getStatesGenerated")
  static long generated(long count, Worker worker) {
    synchronized (INTERMEDIATE) {
      return count + INTERMEDIATE.getOrDefault(worker, 0L);
    }
  }

  @Before("tlc2.tool.impl.Tool.evalApplImpl")
  static @Nullable Value truth(
      Tool tool,
      OpApplNode formula,
      Context context,
      TLCState state,
      TLCState next,
      int control,
      CostModel cost) {
    if (!isUsed || !isComposition(formula)) {
      return null;
    }
    SemanticNode second = formula.getArgs()[1];
    for (TLCState middle : intermediateStates(tool, formula, context, state, cost)) {
      if (!(tool.eval(second, context, middle, next, control, cost) instanceof BoolValue truth)) {
        Assert.fail("An operand of \\cdot is not a Boolean.\n" + second);
      } else if (truth.val) {
        return truth;
      }
    }
    return BoolValue.ValFalse;
  }

  /** Returns a successor if a composition is enabled, and {@link TLCState#Empty} if it is not. */
  @Before("tlc2.tool.impl.Tool.enabledApplImpl")
  static @Nullable TLCState witness(
      Tool tool,
      OpApplNode formula,
      Object rest,
      Context context,
      TLCState state,
      TLCState next,
      CostModel cost) {
    if (!isUsed || !isComposition(formula)) {
      return null;
    }
    // The formula is queued again behind B, with a context that holds the start state. When TLC
    // reaches that entry, the remaining conjuncts continue from the start state.
    if (context.lookup(formula.getOperator()) instanceof TLCState start) {
      Object witness =
          TlcInternals.call(Objects.requireNonNull(pendingEnabled), tool, rest, start, next, cost);
      return witness == null ? TLCState.Empty : (TLCState) witness;
    }
    Context marker = Context.Empty.cons(formula.getOperator(), state);
    IActionItemList pending =
        ((IActionItemList) rest).cons(formula, marker, cost, IActionItemList.PRED);
    for (TLCState middle : intermediateStates(tool, formula, context, state, cost)) {
      TLCState witness = tool.enabled(formula.getArgs()[1], pending, context, middle, next, cost);
      if (witness != null) {
        return witness;
      }
    }
    return TLCState.Empty;
  }

  /** Replaces the marker of {@link #witness} by null, which a {@link Before} hook cannot return. */
  @After({"tlc2.tool.impl.FastTool.enabledAppl", "tlc2.tool.impl.CallStackTool.enabledAppl"})
  @SuppressWarnings("ReferenceEquality") // TLCState.Empty is a singleton.
  static @Nullable TLCState disabled(@Nullable TLCState witness, Tool tool, OpApplNode formula) {
    return isUsed && witness == TLCState.Empty && isComposition(formula) ? null : witness;
  }

  private static List<TLCState> intermediateStates(
      Tool tool, OpApplNode formula, Context context, TLCState state, CostModel cost) {
    return new Steps(tool, new Action(formula, context), context, cost)
        .intermediateStates(formula, state);
  }

  /** Generates the steps of the operands of a composition. */
  private record Steps(Tool tool, Action action, Context context, CostModel cost) {

    void generate(SemanticNode operand, TLCState from, TLCState to, INextStateFunctor receiver) {
      Object nothing = TlcInternals.get(PENDING, "Empty", null);
      TlcInternals.call(
          Objects.requireNonNull(nextStates),
          tool,
          action,
          operand,
          nothing,
          context,
          from,
          to,
          receiver,
          cost);
    }

    List<TLCState> intermediateStates(OpApplNode composition, TLCState start) {
      StateVec found = new StateVec(0);
      generate(composition.getArgs()[0], start, TLCState.Empty.createEmpty(), found);
      List<TLCState> states = new ArrayList<>();
      for (int i = 0; i < found.size(); i++) {
        TLCState state = found.elementAt(i).copy();
        for (OpDeclNode variable : state.getVars()) {
          if (state.lookup(variable.getName()) == null) {
            state.bind(variable.getName(), start.lookup(variable.getName()));
          }
        }
        states.add(state);
      }
      return states;
    }
  }

  /** Evaluates the pending conjuncts, {@code rest}, on each composed step from {@code start}. */
  private record WholeStep(Steps steps, TLCState start, Object rest, INextStateFunctor receiver)
      implements INextStateFunctor {

    @Override
    public Object addElement(TLCState middle, Action action, TLCState end) {
      // The pending conjuncts leave their assignments in the state, which TLC still needs for B.
      TlcInternals.call(
          Objects.requireNonNull(pendingStates),
          steps.tool(),
          action,
          rest,
          start,
          end.copy(),
          receiver,
          steps.cost());
      return this;
    }

    @Override
    public Object addElement(TLCState end) {
      return addElement(start, steps.action(), end);
    }
  }
}

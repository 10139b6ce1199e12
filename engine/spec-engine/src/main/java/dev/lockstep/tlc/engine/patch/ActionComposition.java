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
 * Implements the composition {@code A \cdot B} with the results of TLC 1.8. The successors of
 * {@code A} are the intermediate states, from which {@code B} takes its steps.
 *
 * <p>The result can differ from the definition in TLA+ if the composition is one of several
 * conjuncts. A variable that an earlier conjunct has assigned keeps its old value in the
 * intermediate state. The later conjuncts must hold for both steps.
 */
@Only17
final class ActionComposition {

  private static final Class<?> PENDING = TlcInternals.type("tlc2.tool.impl.ActionItemList");

  /** The number of intermediate states that each worker has generated. Guarded by itself. */
  private static final IdentityHashMap<Object, Long> INTERMEDIATE = new IdentityHashMap<>();

  private static @Nullable Method nextStates;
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
    Steps steps = new Steps(tool, action, rest, context, cost);
    List<TLCState> middles = steps.list(formula.getArgs()[0], state, unchanged(state, next));
    if (receiver instanceof Worker) {
      synchronized (INTERMEDIATE) {
        INTERMEDIATE.merge(receiver, (long) middles.size(), Long::sum);
      }
    }
    for (TLCState middle : middles) {
      steps.generate(formula.getArgs()[1], middle, next.copy(), new WholeStep(state, receiver));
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
    for (TLCState middle :
        firstSteps(tool, formula, context, state, TLCState.Empty.createEmpty(), cost)) {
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
    for (TLCState middle :
        firstSteps(tool, formula, context, state, unchanged(state, next), cost)) {
      TLCState witness =
          tool.enabled(formula.getArgs()[1], (IActionItemList) rest, context, middle, next, cost);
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

  private static List<TLCState> firstSteps(
      Tool tool,
      OpApplNode formula,
      Context context,
      TLCState state,
      TLCState assigned,
      CostModel cost) {
    Object nothing = TlcInternals.get(PENDING, "Empty", null);
    return new Steps(tool, new Action(formula, context), nothing, context, cost)
        .list(formula.getArgs()[0], state, assigned);
  }

  /** Returns the part of {@code state} that consists of the variables that {@code next} has. */
  private static TLCState unchanged(TLCState state, TLCState next) {
    TLCState part = TLCState.Empty.createEmpty();
    for (OpDeclNode variable : part.getVars()) {
      if (next.lookup(variable.getName()) != null) {
        part.bind(variable.getName(), state.lookup(variable.getName()));
      }
    }
    return part;
  }

  /** Generates the steps of an operand that also satisfy the pending conjuncts, {@code rest}. */
  private record Steps(Tool tool, Action action, Object rest, Context context, CostModel cost) {

    void generate(SemanticNode operand, TLCState from, TLCState to, INextStateFunctor receiver) {
      TlcInternals.call(
          Objects.requireNonNull(nextStates),
          tool,
          action,
          operand,
          rest,
          context,
          from,
          to,
          receiver,
          cost);
    }

    List<TLCState> list(SemanticNode operand, TLCState from, TLCState to) {
      StateVec found = new StateVec(0);
      generate(operand, from, to, found);
      List<TLCState> states = new ArrayList<>();
      for (int i = 0; i < found.size(); i++) {
        states.add(found.elementAt(i));
      }
      return states;
    }
  }

  /** Reports a step from an intermediate state as a step from the state before it. */
  private record WholeStep(TLCState start, INextStateFunctor receiver)
      implements INextStateFunctor {

    @Override
    public Object addElement(TLCState middle, Action action, TLCState end) {
      return receiver.addElement(start, action, end);
    }

    @Override
    public Object addElement(TLCState end) {
      return receiver.addElement(end);
    }
  }
}

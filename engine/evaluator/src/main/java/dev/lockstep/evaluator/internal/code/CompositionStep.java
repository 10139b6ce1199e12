package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The compiled form of {@code A \cdot B}. It lists the successors of {@code A}, which are the
 * intermediate states, and then runs {@code B} with each of them as the current state.
 *
 * <p>The surrounding conjuncts relate the first state to the last one, as in TLA+. A variable that
 * {@code A} does not assign keeps its value in the intermediate state.
 */
final class CompositionStep extends ActionStep.Branching {

  private final FirstSteps first;
  private final ActionStep second;
  private final @Nullable FinalStep last;

  /** The state in which the composed step begins. */
  private Value[] start = {};

  /**
   * Creates the step for a composition.
   *
   * @param last the step at the end of the chain {@code next}, or null under {@code ENABLED}
   */
  CompositionStep(
      Term term,
      ActionStep next,
      @Nullable FinalStep last,
      ExpressionCompiler compiler,
      ActionCompiler actions) {
    super(compiler.compileLazily(term), next);
    this.last = last;
    this.first = new FirstSteps(term, compiler);
    this.second = actions.compile(term.operand(1), new Return());
  }

  /** Returns the number of variables of the spec that contains a composition. */
  static int variables(Term composition) {
    return composition.operands().length - 2;
  }

  @Override
  boolean execute(Value[] frame, int unassigned) {
    if (unassigned == 0) {
      return runAsPredicate(frame, unassigned);
    }
    List<Value[]> middles = first.from(frame);
    Value[] outer = start;
    start = Arrays.copyOf(frame, first.variables);
    if (last != null) {
      last.countIntermediate(middles.size());
    }
    changeDepth(1);
    try {
      return runFromEach(middles, second, frame, unassigned);
    } finally {
      changeDepth(-1);
      start = outer;
    }
  }

  private void changeDepth(int change) {
    if (last != null) {
      last.compositionDepth += change;
    }
  }

  private static boolean runFromEach(
      List<Value[]> states, ActionStep step, Value[] frame, int unassigned) {
    for (Value[] state : states) {
      EvaluationException.throwIfInterrupted();
      if (runFrom(state, step, frame, unassigned)) {
        return true;
      }
    }
    return false;
  }

  private static boolean runFrom(Value[] state, ActionStep step, Value[] frame, int unassigned) {
    Value[] current = Arrays.copyOf(frame, state.length);
    System.arraycopy(state, 0, frame, 0, state.length);
    try {
      return step.run(frame, unassigned);
    } finally {
      System.arraycopy(current, 0, frame, 0, state.length);
    }
  }

  /** Returns the node that tests whether a given step satisfies a composition. */
  static ExpressionNode predicate(Term term, ExpressionCompiler compiler) {
    FirstSteps first = new FirstSteps(term, compiler);
    ExpressionNode condition = compiler.compile(term.operand(1));
    ActionStep second =
        new ActionStep() {
          @Override
          boolean execute(Value[] frame, int unassigned) {
            return condition.test(frame);
          }
        };
    return new ExpressionNode.Condition() {
      @Override
      boolean decide(Value[] frame) {
        return runFromEach(first.from(frame), second, frame, 0);
      }
    };
  }

  /** Runs the conjuncts that follow the composition, with the start state as the current state. */
  private final class Return extends ActionStep {
    @Override
    boolean execute(Value[] frame, int unassigned) {
      changeDepth(-1);
      try {
        return runFrom(start, next, frame, unassigned);
      } finally {
        changeDepth(1);
      }
    }
  }

  /** The compiled first operand of a composition. */
  private static final class FirstSteps {
    final int variables;
    private final FinalStep last;
    private final ActionStep action;

    FirstSteps(Term composition, ExpressionCompiler compiler) {
      this.variables = variables(composition);
      this.last = new FinalStep(variables);
      this.action = new ActionCompiler(compiler, last).compile(composition.operand(0), last);
    }

    /** Returns the intermediate states that follow the current state. */
    List<Value[]> from(Value[] frame) {
      return last.collect(action, frame);
    }
  }
}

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
 * <p>The surrounding conjuncts are treated as in TLC 1.8. A variable that already has a next value
 * keeps its old value in the intermediate state. The conjuncts that follow apply to both steps,
 * except under {@code ENABLED}, where they apply only to the second.
 */
final class CompositionStep extends ActionStep.Branching {

  private final int variables;
  private final int[] targets;
  private final ActionStep first;
  private final ActionStep second;
  private final FinalStep last;
  private final boolean isUnderEnabled;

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
    this.variables = variables(term);
    this.targets = new int[variables];
    Arrays.setAll(targets, i -> term.operand(2 + i).slot());
    this.isUnderEnabled = last == null;
    this.last = last == null ? new FinalStep(variables) : last;
    this.first =
        last == null
            ? new ActionCompiler(compiler, this.last).compile(term.operand(0), this.last)
            : actions.compile(term.operand(0), next);
    this.second = actions.compile(term.operand(1), next);
  }

  /** Returns the number of variables of the spec that contains a composition. */
  static int variables(Term composition) {
    return composition.operands().length - 2;
  }

  @Override
  boolean run(Value[] frame, int unassigned) {
    if (unassigned == 0) {
      return runAsPredicate(frame, unassigned);
    }
    Value[] assigned = new Value[variables];
    for (int i = 0; i < variables; i++) {
      if (frame[targets[i]] != null) {
        assigned[i] = frame[i];
      }
    }
    List<Value[]> middles = last.collect(first, frame, assigned);
    if (isUnderEnabled) {
      return runFromEach(middles, second, frame, unassigned);
    }
    last.enterComposition(middles.size());
    try {
      return runFromEach(middles, second, frame, unassigned);
    } finally {
      last.leaveComposition();
    }
  }

  private static boolean runFromEach(
      List<Value[]> states, ActionStep step, Value[] frame, int unassigned) {
    for (Value[] state : states) {
      EvaluationException.throwIfInterrupted();
      Value[] current = Arrays.copyOf(frame, state.length);
      System.arraycopy(state, 0, frame, 0, state.length);
      try {
        if (step.run(frame, unassigned)) {
          return true;
        }
      } finally {
        System.arraycopy(current, 0, frame, 0, state.length);
      }
    }
    return false;
  }

  /** Returns the node that tests whether a given step satisfies a composition. */
  static ExpressionNode predicate(Term term, ExpressionCompiler compiler) {
    int variables = variables(term);
    FinalStep last = new FinalStep(variables);
    ActionStep first = new ActionCompiler(compiler, last).compile(term.operand(0), last);
    ExpressionNode condition = compiler.compile(term.operand(1));
    ActionStep second =
        new ActionStep() {
          @Override
          boolean run(Value[] frame, int unassigned) {
            return condition.test(frame);
          }
        };
    return new ExpressionNode.Condition() {
      @Override
      boolean decide(Value[] frame) {
        return runFromEach(last.collect(first, frame, new Value[variables]), second, frame, 0);
      }
    };
  }
}

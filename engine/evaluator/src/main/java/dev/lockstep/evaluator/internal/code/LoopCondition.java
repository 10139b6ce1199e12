package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the conditions at the start of a loop's body that do not depend on the loop variable, such
 * as {@code P} in {@code \E x \in S : P /\ Q(x)}. If one of them is false, the loop need not run.
 * TLC evaluates them first in its first iteration, so testing them before a loop over a non-empty
 * collection raises the same errors.
 */
final class LoopCondition {

  private final int slot;
  private final ExpressionCompiler compiler;
  private final List<ExpressionNode> conditions = new ArrayList<>();

  private LoopCondition(int slot, ExpressionCompiler compiler) {
    this.slot = slot;
    this.compiler = compiler;
  }

  /** Returns a test that is false only if no item affects the result of a loop, or else null. */
  static @Nullable ExpressionNode of(Term loop, ExpressionCompiler compiler) {
    LoopCondition finder = new LoopCondition(loop.slot(), compiler);
    switch (loop.op()) {
      case EXISTS -> finder.add(loop.body(), Value.FALSE);
      case FOR_ALL -> finder.add(loop.body(), Value.TRUE);
      case SUM -> finder.add(loop.body(), Value.of(0));
      default -> {}
    }
    return finder.conditions.isEmpty()
        ? null
        : new JunctionNode(finder.conditions.toArray(new ExpressionNode[0]), false);
  }

  /**
   * Adds the leading conditions without which a term has the given value, and returns whether the
   * term consists only of them.
   */
  private boolean add(Term term, Value neutral) {
    if (neutral == Value.FALSE && isInvariant(term)) {
      conditions.add(compiler.compile(term));
      return true;
    } else if (neutral == Value.FALSE && term.op() == Op.AND) {
      for (Term conjunct : term.operands()) {
        if (!add(conjunct, Value.FALSE)) {
          return false;
        }
      }
      return true;
    } else if (term.op() == Op.IF && isConstant(term.operand(2), neutral)) {
      return add(term.operand(0), Value.FALSE) && add(term.operand(1), neutral);
    }
    return false;
  }

  private static boolean isConstant(Term term, Value value) {
    Value constant = term.constant();
    return constant != null && constant.is(value);
  }

  private boolean isInvariant(Term term) {
    return !term.isImpure()
        && !term.assigns()
        && Arrays.binarySearch(compiler.freeSlots.of(term), slot) < 0;
  }
}

package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * The node for a conjunction or a disjunction. Evaluation stops at the first operand that decides
 * the result. If several operands are usually evaluated before that one, a {@link GuardIndex} skips
 * those that cannot decide it.
 */
final class JunctionNode extends ExpressionNode.Condition {
  private final ExpressionNode[] operands;

  /** The value of an operand that decides the result: false for a conjunction. */
  private final boolean deciding;

  private @Nullable GuardIndex index;
  private @Nullable Trial trial;
  private @Nullable StateChanges changes;
  private long[] reads = {};

  /** Creates a node that is never indexed. */
  JunctionNode(ExpressionNode[] operands, boolean deciding) {
    this.operands = operands;
    this.deciding = deciding;
  }

  /** Creates the node for the given operands, which were compiled from {@code terms}. */
  JunctionNode(
      Term[] terms, ExpressionNode[] operands, boolean deciding, ExpressionCompiler compiler) {
    this(operands, deciding);
    if (operands.length >= compiler.thresholds.minIndexedOperands()) {
      trial = new Trial(terms, compiler);
    }
  }

  /**
   * Makes this conjunction skip the operands that read nothing that has changed. The conjunction
   * must hold in the state that the changes refer to.
   *
   * @param operandReads for each operand, the parts of the state that it reads
   */
  void skipUnchanged(StateChanges stateChanges, long[] operandReads) {
    changes = stateChanges;
    reads = operandReads;
  }

  @Override
  boolean decide(Value[] frame) {
    if (index != null || changes != null) {
      return decideSkipping(frame);
    }
    int count = 0;
    while (count < operands.length && operands[count].test(frame) != deciding) {
      count++;
    }
    if (trial != null) {
      trial.count(count);
    }
    return (count < operands.length) == deciding;
  }

  private boolean decideSkipping(Value[] frame) {
    for (int first = 0; first < operands.length; first += GuardIndex.GROUP_SIZE) {
      int open = changes == null ? -1 : affected(first, changes.mask(frame));
      if (trial != null) {
        trial.count(Integer.bitCount(open));
      } else if (index != null && (open & (open - 1)) != 0) {
        open &= (int) index.open(first, frame);
      }
      for (; open != 0; open &= open - 1) {
        if (operands[first + Integer.numberOfTrailingZeros(open)].test(frame) == deciding) {
          return deciding;
        }
      }
    }
    return !deciding;
  }

  /** Returns a bit for each operand of a group that reads one of the changed parts. */
  private int affected(int first, long changed) {
    int bits = 0;
    for (int i = Math.min(reads.length, first + GuardIndex.GROUP_SIZE) - 1; i >= first; i--) {
      bits = (bits << 1) | Math.min(1, Long.bitCount(reads[i] & changed));
    }
    return bits;
  }

  /** The first evaluations, which show whether an index would pay. */
  private final class Trial {
    private static final int MAX_EVALUATIONS = 1 << 14;

    private final Term[] terms;
    private final ExpressionCompiler compiler;
    private int evaluations;
    private long passedOperands;

    Trial(Term[] terms, ExpressionCompiler compiler) {
      this.terms = terms;
      this.compiler = compiler;
    }

    void count(int passed) {
      passedOperands += passed;
      if (++evaluations > compiler.thresholds.usesBeforeIndex()
          && passedOperands >= (long) evaluations * compiler.thresholds.minIndexedOperands()) {
        trial = null;
        index = GuardIndex.ofOperands(terms, !deciding, compiler);
      } else if (evaluations == MAX_EVALUATIONS) {
        trial = null;
      }
    }
  }
}

package dev.lockstep.evaluator.internal.term;

import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;

/** An operator that is implemented outside the evaluator. Implementations must be thread-safe. */
public interface ForeignOperator {

  /**
   * Applies this operator, and throws {@link EvaluationException} if it has no result for the
   * arguments.
   */
  Value apply(Value[] arguments);

  default Purity purity() {
    return Purity.PURE;
  }
}

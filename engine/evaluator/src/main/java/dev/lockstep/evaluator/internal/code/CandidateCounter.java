package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.value.Value;

/**
 * Counts the candidate states of a relation. A candidate arises when the last variable gets its
 * value, and the remaining conjuncts may still reject it. This class is not thread-safe.
 */
final class CandidateCounter {

  private final Runnable onCandidate;
  private boolean isTestingCandidate;

  CandidateCounter(Runnable onCandidate) {
    this.onCandidate = onCandidate;
  }

  /** Returns the step that must run between an assignment and {@code next}. */
  ActionStep before(ActionStep next) {
    return new ActionStep() {
      @Override
      boolean execute(Value[] frame, int unassigned) {
        if (unassigned > 0 || isTestingCandidate) {
          return next.run(frame, unassigned);
        }
        onCandidate.run();
        isTestingCandidate = true;
        try {
          return next.run(frame, unassigned);
        } finally {
          isTestingCandidate = false;
        }
      }
    };
  }
}

package dev.lockstep.evaluator.internal.term;

/**
 * The extent to which an evaluation does more than compute a function of its inputs. Each constant
 * permits everything that the earlier ones permit.
 */
public enum Purity {
  PURE,

  /**
   * The result may depend on the level of the state. It must not be cached, but the evaluation may
   * be repeated, skipped or reordered.
   */
  READS_LEVEL,

  /** The evaluation may have a side effect, such as printing. The result can be recomputed. */
  WRITES,

  /**
   * The result may depend on a register, a random choice or the environment. It cannot be
   * recomputed, so a replay needs a {@link ReadJournal}.
   */
  READS;

  /** Returns the purity of an evaluation that consists of one of this purity and another one. */
  public Purity and(Purity other) {
    return compareTo(other) >= 0 ? this : other;
  }

  /** Returns whether the number and the order of evaluations matter. */
  public boolean hasEffects() {
    return compareTo(WRITES) >= 0;
  }
}

package dev.lockstep.tlc.engine.internal.compilation;

import dev.lockstep.evaluator.internal.value.EvaluationException;

/**
 * Which states the variables of an expression mean, with and without a prime. An initial predicate
 * assigns as an action does, so its variables are {@link #PRIMED}.
 */
enum Mode {
  /** The state and the next state. */
  PLAIN,
  /** The next state, and no further one. */
  PRIMED,
  /** The state, and the state that an {@code ENABLED} looks for. */
  ENABLED,
  /** The next state, and the state that an {@code ENABLED} looks for. */
  ENABLED_NEXT,
  /** The state that an {@code ENABLED} looks for, and no further one. */
  WITNESS;

  boolean isInEnabled() {
    return this != PLAIN && this != PRIMED;
  }

  Mode primed() {
    if (this == PRIMED || this == WITNESS) {
      throw EvaluationException.error("a prime where there is no next state");
    }
    return this == PLAIN ? PRIMED : WITNESS;
  }

  Mode enabled() {
    if (this == WITNESS) {
      throw EvaluationException.unsupported("a primed ENABLED inside of ENABLED");
    }
    return this == PLAIN || this == ENABLED ? ENABLED : ENABLED_NEXT;
  }
}

package dev.lockstep.tlc.engine.internal.compiler;

import dev.lockstep.evaluator.internal.value.EvaluationException;

/**
 * Specifies which states the unprimed and the primed variables refer to, at a given position in an
 * expression.
 *
 * <p>{@code ENABLED} tests whether a successor state exists. That successor is called the
 * <em>witness</em> state.
 *
 * <p>An initial predicate is translated in mode {@link #PRIMED}, because it assigns unprimed
 * variables in the same way as an action assigns primed ones.
 */
enum PrimeMode {
  /** Unprimed variables refer to the current state, and primed ones to the next state. */
  PLAIN,
  /** Unprimed variables refer to the next state. A further prime is an error. */
  PRIMED,
  /** Unprimed variables refer to the current state, and primed ones to the witness state. */
  ENABLED,
  /** Like {@link #ENABLED}, for an {@code ENABLED} inside another one. */
  NESTED,
  /** Unprimed variables refer to the next state, and primed ones to the witness state. */
  ENABLED_NEXT,
  /** Unprimed variables refer to the witness state. A further prime is an error. */
  WITNESS;

  boolean isInEnabled() {
    return this != PLAIN && this != PRIMED;
  }

  /** Returns whether unprimed variables refer to a successor of the current state. */
  boolean isPrimed() {
    return this == PRIMED || this == ENABLED_NEXT || this == WITNESS;
  }

  PrimeMode primed() {
    if (this == PRIMED || this == WITNESS) {
      throw EvaluationException.error("a prime where there is no next state");
    }
    return this == PLAIN ? PRIMED : WITNESS;
  }

  PrimeMode enabled() {
    if (this == PLAIN || this == PRIMED) {
      return this == PLAIN ? ENABLED : ENABLED_NEXT;
    } else if (this == ENABLED) {
      return NESTED;
    }
    throw EvaluationException.unsupported("ENABLED inside of ENABLED, primed or more than once");
  }
}

package dev.lockstep.validation.internal;

import dev.lockstep.common.internal.result.Diagnostic;

/** The reasons why a validation is inconclusive. */
public enum ValidationReason implements Diagnostic.Code {
  /** The search has used up its time or its number of states. */
  BUDGET,
  /** The spec cannot judge a step, or the step is beyond the bounds of the model. */
  UNSUPPORTED_STEP,
  /** A definition that the log shows cannot be evaluated in a state. */
  UNDEFINED_VALUE,
  /** The log fits only with more hidden steps than were allowed. */
  HIDDEN_STEPS,
  /** Events were lost, or the log cannot be read or translated to its end. */
  INCOMPLETE_LOG,
  /** A violation may be due to a guess about an ambiguous line. */
  AMBIGUOUS_LOG,
  /** A violation may be due to the truncation of a last line without a line end. */
  UNENDED_LINE,
  /** The mapping still marks guesses. */
  GUESSED_MAPPING,
  /** Growing logs fit only in another order than their events arrived in. */
  ORDER_OF_ARRIVAL,
  /** The validation was ended before it had a verdict. */
  INTERRUPTED,
  /** A log is malformed, or the spec cannot be evaluated for it. */
  BAD_INPUT
}

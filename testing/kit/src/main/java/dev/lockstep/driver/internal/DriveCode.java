package dev.lockstep.driver.internal;

import dev.lockstep.common.internal.result.Diagnostic;

/** The reasons and warnings of a drive. Results list their warnings in this order. */
public enum DriveCode implements Diagnostic.Code {
  /** A limit was reached, or the drive was interrupted. */
  BUDGET,
  /** It is unknown whether the spec explains an answer of the code. */
  UNDECIDED,

  /** The code has shown neither a variable nor an answer that could have been wrong. */
  NOTHING_SHOWN,
  /** A call or a task of the code has failed, and nobody has read the exception. */
  UNREAD_FAILURE,
  /** No variable was observed, or no step was taken, so that <i>holds</i> means almost nothing. */
  VACUOUS,
  /** Some variables were never observed. */
  NEVER_OBSERVED,
  /** An action is both called and internal, so that its steps explain almost any answer. */
  CALLED_AND_INTERNAL,
  /** Some responses lack a variable or a part of one. */
  OMITTED_VALUE,
  /** The code used its freedom to refuse steps. */
  REFUSED_STEPS,
  /** An invariant or a property was not checked everywhere. */
  UNCHECKED_PROPERTY,
  /** The model has a warning about its files, its view or its symmetry. */
  MODEL,
  /** The adapter cannot cause some steps of the model. */
  UNSUPPORTED_ACTION,
  /** The model has no step of an action. */
  IMPOSSIBLE_ACTION,
  /** The model has steps of an action, but the code took none of them. */
  UNTAKEN_ACTION,
  /** Some steps stayed untaken, because the code is not told what an action chooses. */
  UNTOLD_CHOICE,
  /** Some calls that no state allows were not tried, or had no clear answer. */
  UNTRIED_ARGUMENTS,
  /** The answers to steps that change nothing do not show that the code follows the spec. */
  UNCONFIRMED_READ,
  /** The end of a scenario was not replayed. */
  INCOMPLETE_REPLAY,
  /** An invariant or a property is false beyond the bounds of the model. */
  FALSE_BEYOND_BOUNDS,
  /** Some random walks were ended early. */
  SHORTENED_WALK,
  /** The spec has no value for a result of the code beyond the bounds of the model. */
  BOUNDED_RESULT,
  /** An instance of a typed driver could not be closed. */
  UNCLOSED_DRIVER
}

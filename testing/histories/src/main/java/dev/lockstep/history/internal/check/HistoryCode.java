package dev.lockstep.history.internal.check;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.history.internal.LogNote;

/** The reasons and warnings of a history check, besides the kinds of {@link LogNote}. */
public enum HistoryCode implements Diagnostic.Code {
  /** The search ran out of time, configurations or memory. */
  BUDGET,
  /** The verdict depends on a guess about a damaged or ambiguous log. */
  DOUBTFUL_LOG,
  /** The history does not show enough for the rule of its workload. */
  RULE_UNDECIDED,
  /** The check was ended before it reached this history. */
  NOT_CHECKED,
  /** The history came with a warning, such as one about ignored fields or missing reads. */
  LOG_WARNING,
  /** The values of a violated history may be pairs of a key and a value. */
  PAIRED_VALUES,
  /** An operation that was logged as failed would explain the violation if it had taken effect. */
  FAILED_OPERATION,
  /** An operation that was recorded in this JVM has thrown an exception. */
  THROWN_EXCEPTION,
  /** The history cannot reveal every write cycle that the isolation level forbids. */
  HIDDEN_WRITE_CYCLES,
  /** The configuration of a spec asks for a check that a history check does not make. */
  UNCHECKED_CONFIGURATION
}

package dev.lockstep.validation.internal;

import dev.lockstep.common.internal.result.Diagnostic;

/** The kinds of warnings of a validation. */
public enum ValidationWarning implements Diagnostic.Code {
  /** The spec has a warning of its own, or the header does not fit it exactly. */
  SPEC,
  /** The order of the events of several logs is not fully known. */
  ORDER,
  /** The run fits only if a call overlaps another one that ends at the very time of its start. */
  TIED_CALLS,
  /** No event shows some of the variables. */
  UNOBSERVED_VARIABLES,
  /** Calls failed or did not end, so they may or may not have taken effect. */
  UNKNOWN_OUTCOMES,
  /** No event names its action. */
  UNNAMED_ACTIONS,
  /** Several states of the spec may fit the log. */
  UNDETERMINED_STATE,
  /** Only some of the behaviours that fit the log break an invariant. */
  POSSIBLY_BROKEN,
  /** The log has fields that do not affect the verdict. */
  UNUSED_FIELDS,
  /** The mapping names fields that no event has. */
  MISSING_FIELDS,
  /** The mapping leaves events out because the spec does not model them. */
  NOT_MODELLED,
  /** Lines were left out as text, or because the mapping does not select them. */
  SKIPPED_LINES,
  /** The reader of the log has made an assumption, or has noticed an omission. */
  READER,
  /** Events omit values, or the number of hidden steps has limited the search. */
  SEARCH,
  /** The invariants and safety properties were not checked, as the caller chose. */
  INVARIANTS_OFF,
  /** The configuration has formulas that no finite log can decide. */
  UNCHECKABLE_PROPERTIES,
  /** The run begins in a state that is not an initial state. */
  ASSUMED_START,
  /** The log was rotated while it was followed. */
  ROTATED
}

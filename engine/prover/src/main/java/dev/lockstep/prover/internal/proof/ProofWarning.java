package dev.lockstep.prover.internal.proof;

import dev.lockstep.common.internal.result.Diagnostic;

/** The kinds of warning about a proof. */
public enum ProofWarning implements Diagnostic.Code {
  /** The configuration asks for a check that no theorem covers. */
  UNPROVED_PROPERTY,
  /** A property of the configuration asks for liveness, which no proof covers. */
  UNCHECKED_LIVENESS,
  /** The configuration names another spec than the theorems do. */
  OTHER_SPEC,
  /** The configuration replaces a definition, and the proof is about the original. */
  REPLACED_DEFINITION,
  /** The configuration's constants are not known to satisfy the assumptions. */
  UNUSED_VALUES,
  /** A lemma that was asked for is proved only for the reachable states. */
  UNPROVED_LEMMA,
  /** A lemma that the proof merely uses is proved only for the reachable states. */
  UNPROVED_HELPER_LEMMA,
  /** Inference has proved the configuration's invariants instead of a theorem of the module. */
  UNPROVED_THEOREM,
  /** The proof does not cover a theorem of an extended module. */
  EXTENDED_THEOREM,
  /** An operator has one fixed value, although its users mean every value. */
  FIXED_CHOICE,
  /** The cross-check could not evaluate a claim or a step. */
  INCOMPLETE_CROSS_CHECK
}

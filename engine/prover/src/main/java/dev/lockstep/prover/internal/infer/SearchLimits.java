package dev.lockstep.prover.internal.infer;

import java.util.List;

/**
 * The limits on the work of one inference.
 *
 * @param obstacles the number of obstacles that may be worked on with each vocabulary
 * @param checks the number of times that the prover may fail
 * @param vocabularies the vocabularies to try, in order: false for the small one, true for the rich
 *     one
 * @param checksModel whether the model checker also looks for a violation
 */
record SearchLimits(int obstacles, int checks, List<Boolean> vocabularies, boolean checksModel) {

  /** The limits of {@code --infer}. */
  static final SearchLimits FULL =
      new SearchLimits(250, 12, List.of(false, true), /* checksModel= */ true);

  /** The limits of the search that follows a failed proof without being asked for. */
  static final SearchLimits SHORT =
      new SearchLimits(40, 4, List.of(false), /* checksModel= */ false);
}

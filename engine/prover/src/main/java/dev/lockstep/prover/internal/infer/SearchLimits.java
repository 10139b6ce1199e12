package dev.lockstep.prover.internal.infer;

import java.util.List;

/**
 * The limits on the work of one inference.
 *
 * @param obstacles the number of obstacles that may be worked on in each language
 * @param checks the number of times that the prover may fail
 * @param languages for each language of lemmas that is tried, whether it is the rich one
 */
record SearchLimits(int obstacles, int checks, List<Boolean> languages) {

  /** The limits of {@code --infer}. */
  static final SearchLimits FULL = new SearchLimits(250, 12, List.of(false, true));

  /** The limits of the search that follows a failed proof without being asked for. */
  static final SearchLimits SHORT = new SearchLimits(40, 4, List.of(false));
}

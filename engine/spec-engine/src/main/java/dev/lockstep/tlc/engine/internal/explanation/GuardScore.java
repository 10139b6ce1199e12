package dev.lockstep.tlc.engine.internal.explanation;

import java.util.Comparator;

/**
 * A score for how close an alternative (a disjunct) of an action comes to being true. When scores
 * are sorted, the alternative that is closest to being true comes first.
 *
 * @param misfit how far the conjuncts about the next state are from the step that was taken; 0 if
 *     there is no such step
 * @param held the number of guards that hold before the first false conjunct
 * @param falseLater the number of guards after that conjunct that are known to be false as well
 * @param trueLater the number of guards after that conjunct that are known to hold
 * @param distance how far the values in the first false conjunct are from making it true
 */
record GuardScore(long misfit, int held, int falseLater, int trueLater, long distance)
    implements Comparable<GuardScore> {

  static final GuardScore NONE = new GuardScore(0, 0, 0, 0, 0);

  private static final Comparator<GuardScore> ORDER =
      Comparator.comparingLong(GuardScore::misfit)
          .thenComparingInt(progress -> -progress.held)
          .thenComparingLong(GuardScore::remainder);

  private static final int DISTANCE_BITS = 50;
  private static final int GUARD_BITS = 6;
  private static final long MAX_GUARDS = (1 << GUARD_BITS) - 1;

  /**
   * Packs the components after {@code held} into one number, which is smaller for a closer
   * alternative.
   */
  long remainder() {
    long guards =
        (Math.min(falseLater, MAX_GUARDS) << GUARD_BITS) + Math.max(0, MAX_GUARDS - trueLater);
    return (guards << DISTANCE_BITS) + Math.clamp(distance, 0, (1L << DISTANCE_BITS) - 1);
  }

  GuardScore plusHeld(int guards) {
    return new GuardScore(misfit, held + guards, falseLater, trueLater, distance);
  }

  GuardScore plusLaterGuard(boolean truth) {
    return new GuardScore(
        misfit, held, falseLater + (truth ? 0 : 1), trueLater + (truth ? 1 : 0), distance);
  }

  GuardScore withDistance(long by) {
    return new GuardScore(misfit, held, falseLater, trueLater, by);
  }

  GuardScore plusMisfit(long by) {
    long sum = misfit + Math.min(by, 1L << DISTANCE_BITS);
    return new GuardScore(sum, held, falseLater, trueLater, distance);
  }

  @Override
  public int compareTo(GuardScore other) {
    return ORDER.compare(this, other);
  }
}

package dev.lockstep.tlc.engine.internal.exhaustive;

import java.time.Duration;
import java.util.List;

/**
 * Decides when a search of Lockstep's engine is compared with TLC, and whether TLC takes over. This
 * class reads no clock, and is not thread-safe.
 */
final class PacePolicy {

  /** The processor time that each engine has needed to expand the same state. */
  record Cost(Duration lockstep, Duration tlc) {}

  /** The time per expanded state below which a search is never given up. */
  private static final Duration SLOW_STATE = Duration.ofMillis(1);

  private static final Duration FIRST_COMPARISON = Duration.ofMillis(500);

  /** The duration after which a search is never given up, because too much work would be lost. */
  private static final Duration LAST_COMPARISON = Duration.ofSeconds(40);

  /** The factor by which TLC must be faster. */
  private static final int MIN_ADVANTAGE = 2;

  /** The fraction of the states in which TLC must be faster. */
  private static final double MIN_AGREEMENT = 0.75;

  private Duration nextComparison = FIRST_COMPARISON;

  /**
   * Returns whether the engines should be compared, given the duration of the search and the number
   * of states that it has expanded. The intervals between comparisons double.
   */
  boolean startsComparison(Duration elapsed, long expanded) {
    if (elapsed.compareTo(nextComparison) < 0 || isTooLate(elapsed)) {
      return false;
    }
    // Duration.multipliedBy would initialize BigDecimal, which a short check would notice.
    nextComparison = elapsed.plus(elapsed);
    return elapsed.toNanos() / SLOW_STATE.toNanos() >= expanded;
  }

  /** Returns whether a search has run too long to be given up. */
  static boolean isTooLate(Duration elapsed) {
    return elapsed.compareTo(LAST_COMPARISON) > 0;
  }

  /** Returns the time that TLC may need for work that has taken Lockstep's engine this long. */
  static Duration allowance(Duration lockstep) {
    return Duration.ofNanos(lockstep.toNanos() / MIN_ADVANTAGE);
  }

  /**
   * Returns whether TLC should take over. It must be faster in total and in most states, so that a
   * single state, such as one that fills a cache, cannot decide.
   */
  static boolean prefersTlc(List<Cost> costs) {
    Duration lockstep = Duration.ZERO;
    Duration tlc = Duration.ZERO;
    int wins = 0;
    for (Cost cost : costs) {
      lockstep = lockstep.plus(cost.lockstep());
      tlc = tlc.plus(cost.tlc());
      if (isTlcFaster(cost) && cost.lockstep().compareTo(SLOW_STATE) >= 0) {
        wins++;
      }
    }
    return wins > 0 && wins >= MIN_AGREEMENT * costs.size() && isTlcFaster(new Cost(lockstep, tlc));
  }

  private static boolean isTlcFaster(Cost cost) {
    return cost.tlc().compareTo(allowance(cost.lockstep())) <= 0;
  }
}

package dev.lockstep.evidence;

import java.util.List;
import java.util.Optional;

/**
 * Minimises a list that has some property, such as reproducing a failure. The algorithm removes
 * chunks of decreasing size as long as the remainder still has the property. The result is
 * 1-minimal: no single element can be removed from it.
 *
 * @see "A. Zeller, R. Hildebrandt: Simplifying and Isolating Failure-Inducing Input, 2002"
 * @hidden only kept for compatibility
 */
public final class DeltaDebugging {

  private DeltaDebugging() {}

  /**
   * Tests whether a shorter list still has the property.
   *
   * @hidden only kept for compatibility
   */
  @FunctionalInterface
  public interface Attempt<E, X extends Exception, Y extends Exception> {

    /**
     * Returns {@code list} without the elements from {@code from} (inclusive) to {@code to}
     * (exclusive), or an empty result if the shorter list lacks the property. An implementation may
     * remove further elements, but none before {@code from}.
     */
    Optional<List<E>> without(List<E> list, int from, int to) throws X, Y;
  }

  /** Returns a 1-minimal sublist of {@code list}, which must itself have the property. */
  public static <E, X extends Exception, Y extends Exception> List<E> minimal(
      List<E> list, Attempt<E, X, Y> attempt) throws X, Y {
    List<E> best = list;
    int piece = Math.max(1, best.size() / 2);
    while (true) {
      boolean shorter = false;
      for (int from = 0; from < best.size(); ) {
        Optional<List<E>> left = attempt.without(best, from, Math.min(best.size(), from + piece));
        if (left.isPresent()) {
          best = left.get();
          shorter = true;
        } else {
          from += piece;
        }
      }
      if (piece == 1 && !shorter) {
        return best;
      }
      piece = Math.max(1, piece / 2);
    }
  }
}

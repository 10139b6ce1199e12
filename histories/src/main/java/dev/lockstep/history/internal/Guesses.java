package dev.lockstep.history.internal;

import dev.lockstep.history.History;
import dev.lockstep.history.HistoryException;
import dev.lockstep.history.HistoryVerdict;
import java.util.List;
import java.util.Optional;

/** Tests whether a verdict depends on a {@link Guess}. Every checker asks before it answers. */
public final class Guesses {

  /**
   * A checker's verdict on a history, whatever was guessed.
   *
   * @param <E> what else the checker throws
   */
  @FunctionalInterface
  public interface Check<E extends Exception> {
    /** Returns the verdict. */
    HistoryVerdict of(History history) throws HistoryException, E;
  }

  private Guesses() {}

  /** Returns the reason of the first guess on which the verdict depends, if there is one. */
  public static <E extends Exception> Optional<String> behind(
      HistoryVerdict verdict, History history, Check<E> check) throws HistoryException, E {
    for (Guess guess : of(history)) {
      boolean stands =
          verdict == HistoryVerdict.INCONCLUSIVE
              || guess.unaffected().contains(verdict)
              || (guess.confirms().contains(verdict)
                  && check.of(guess.applyTo(history)) == verdict);
      if (!stands) {
        return Optional.of(guess.reason());
      }
    }
    return Optional.empty();
  }

  /** Returns the reasons of all guesses that were made in reading a history. */
  public static List<String> reasons(History history) {
    return of(history).stream().map(Guess::reason).toList();
  }

  private static List<Guess> of(History history) {
    return history.operations() instanceof GuessedOperations read ? read.guesses() : List.of();
  }
}

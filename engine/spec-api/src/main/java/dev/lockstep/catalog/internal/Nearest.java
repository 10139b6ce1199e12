package dev.lockstep.catalog.internal;

import dev.lockstep.tlc.internal.MessageText;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the name that a user probably meant. */
public final class Nearest {

  private static final int MIN_ALLOWED_DISTANCE = 2;

  /**
   * Longer strings are not treated as names, because comparing them would only waste time and
   * memory.
   */
  private static final int MAX_NAME_LENGTH = 200;

  private static final int MAX_SHOWN_LENGTH = 60;

  private static final Pattern SEPARATOR = Pattern.compile("[-_ .]");

  private Nearest() {}

  /**
   * Returns the candidate that {@code name} most likely misspells. A candidate matches if it
   * differs in at most two letters or in at most a third of the letters. If none does, a candidate
   * that contains {@code name} matches. Case and separators are ignored, because users remember
   * them least.
   */
  public static Optional<String> to(String name, Collection<String> candidates) {
    if (name.length() > MAX_NAME_LENGTH) {
      return Optional.empty();
    }
    String wanted = normalise(name);
    int allowed =
        Math.min(Math.max(MIN_ALLOWED_DISTANCE, wanted.length() / 3), wanted.length() - 1);
    return candidates.stream()
        .filter(candidate -> candidate.length() <= MAX_NAME_LENGTH)
        .filter(candidate -> distance(name, candidate) <= allowed)
        .min(
            Comparator.comparingInt((String candidate) -> distance(name, candidate))
                .thenComparing(Comparator.naturalOrder()))
        .or(() -> shortestContaining(wanted, candidates));
  }

  /**
   * Returns a hint to append to an error message: "; did you mean X?" if a candidate is close to
   * {@code name}, otherwise a list of all {@code candidates}. Returns an empty string if there are
   * no candidates.
   */
  public static String hint(String name, Collection<String> candidates) {
    return to(name, candidates)
        .map(nearest -> "; did you mean " + nearest + "?")
        .orElseGet(
            () -> candidates.isEmpty() ? "" : "; there are: " + String.join(", ", candidates));
  }

  /** Returns {@code name} for use in a message, truncated if it is unusually long. */
  public static String shortened(String name) {
    return MessageText.truncate(name, MAX_SHOWN_LENGTH);
  }

  private static Optional<String> shortestContaining(String wanted, Collection<String> candidates) {
    return candidates.stream()
        .filter(candidate -> wanted.length() > 1 && normalise(candidate).contains(wanted))
        .min(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
  }

  /**
   * Normalises a name by converting it to lower case and removing hyphens, underscores and dots.
   */
  public static String normalise(String name) {
    return SEPARATOR.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("");
  }

  /**
   * Returns the edit distance: the number of letters to insert, remove, replace or swap with a
   * neighbour. Case and separators are ignored.
   */
  public static int distance(String name, String other) {
    String a = normalise(name);
    String b = normalise(other);
    int[][] d = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      for (int j = 0; j <= b.length(); j++) {
        d[i][j] = i == 0 || j == 0 ? i + j : cheapest(d, a, b, i, j);
      }
    }
    return d[a.length()][b.length()];
  }

  private static int cheapest(int[][] d, String a, String b, int i, int j) {
    int replaced = d[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
    int best = Math.min(replaced, Math.min(d[i - 1][j], d[i][j - 1]) + 1);
    boolean swapped =
        i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
    return swapped ? Math.min(best, d[i - 2][j - 2] + 1) : best;
  }
}

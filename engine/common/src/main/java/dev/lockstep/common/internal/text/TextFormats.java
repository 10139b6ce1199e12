package dev.lockstep.common.internal.text;

import java.time.Duration;
import java.util.Locale;

/** Formats words, numbers and times in the same way in every result and every locale. */
public final class TextFormats {

  private TextFormats() {}

  /** Returns the name of an enum constant in lower case, as it appears in results. */
  public static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  /** Returns {@code number} with thousands separators, the same in every locale. */
  public static String number(long number) {
    // String.format would load the data of all locales, which a short check would notice.
    StringBuilder text = new StringBuilder().append(number);
    for (int at = text.length() - 3; at > (number < 0 ? 1 : 0); at -= 3) {
      text.insert(at, ',');
    }
    return text.toString();
  }

  /** Returns a number with a noun whose plural ends in s: {@code 1 path}, {@code 2,000 paths}. */
  public static String count(long number, String noun) {
    return number(number) + " " + noun + (number == 1 ? "" : "s");
  }

  /** Formats a duration, for example as {@code 0.4 s}, {@code 12 s} or {@code 3 min 5 s}. */
  public static String duration(Duration duration) {
    double seconds = duration.toMillis() / 1000.0;
    if (seconds < 9.95) {
      return String.format(Locale.ROOT, "%.1f s", seconds);
    }
    long whole = Math.round(seconds);
    return whole < 60 ? whole + " s" : whole / 60 + " min " + whole % 60 + " s";
  }
}

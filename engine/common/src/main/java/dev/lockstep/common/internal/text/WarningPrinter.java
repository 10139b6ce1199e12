package dev.lockstep.common.internal.text;

import java.util.List;
import java.util.Locale;

/** Prints warnings in the format that all results use. */
public final class WarningPrinter {

  private WarningPrinter() {}

  /**
   * Prints each warning on a line of its own.
   *
   * @param about a prefix that names the subject of the warnings and ends with a colon, or an empty
   *     string
   */
  public static void print(TextOutput output, String about, List<String> warnings) {
    for (String warning : warnings) {
      output.line("  " + about + output.style().unsure("warning") + ": " + escaped(warning));
    }
  }

  /**
   * Escapes control characters, so that a terminal does not interpret text from a spec as commands.
   */
  public static String escaped(String text) {
    StringBuilder plain = new StringBuilder();
    text.codePoints()
        .forEach(
            character -> {
              if (Character.isISOControl(character) && character != '\t') {
                plain.append(String.format(Locale.ROOT, "\\u%04x", character));
              } else {
                plain.appendCodePoint(character);
              }
            });
    return plain.toString();
  }
}

package dev.lockstep.tlc.internal;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Static helpers that fit values and TLC's output into a message of one line. */
public final class MessageText {
  private MessageText() {}

  /** Returns an object's text, cut off with an ellipsis after {@code maxLength} characters. */
  public static String truncate(Object shown, int maxLength) {
    String text = shown.toString();
    return text.length() > maxLength ? text.substring(0, maxLength) + "…" : text;
  }

  /**
   * Returns an object's text in about {@code maxLength} characters, which include the place at
   * which it first differs from the text of {@code other}.
   */
  public static String contrast(Object shown, Object other, int maxLength) {
    String text = shown.toString();
    int common = Arrays.mismatch(text.toCharArray(), other.toString().toCharArray());
    int start = common - maxLength / 4;
    return text.length() <= maxLength || common <= maxLength / 2
        ? truncate(text, maxLength)
        : "…" + truncate(text.substring(start), maxLength);
  }

  /** Strips a text, and replaces each run of whitespace in it with one space. */
  public static String collapseWhitespace(String text) {
    return text.strip().replaceAll("\\s+", " ");
  }

  /**
   * Returns a text of the same length in which the quoted strings are overwritten. A search in that
   * text finds TLC's own words, but not those of a string in the user's spec.
   */
  public static String maskStrings(String text) {
    return Pattern.compile("\"(?:[^\"\\\\\\n]++|\\\\.)*+\"")
        .matcher(text)
        .replaceAll(string -> "\"".repeat(string.group().length()));
  }

  /** Removes the matches of a pattern that are not inside a quoted string. */
  public static String removeOutsideStrings(Pattern pattern, String text) {
    StringBuilder rest = new StringBuilder();
    Matcher match = pattern.matcher(maskStrings(text));
    int from = 0;
    while (match.find()) {
      rest.append(text, from, match.start());
      from = match.end();
    }
    return rest.append(text, from, text.length()).toString();
  }
}

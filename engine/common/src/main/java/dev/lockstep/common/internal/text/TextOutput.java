package dev.lockstep.common.internal.text;

import java.util.function.Consumer;

/** A destination for the text of a result, such as a terminal or a string. */
@FunctionalInterface
public interface TextOutput {

  /** The width of the text, in characters, if there is no terminal. */
  int DEFAULT_COLUMNS = 80;

  /** Returns the plain text that {@code printer} prints. Each line ends with a line feed. */
  static String capture(Consumer<TextOutput> printer) {
    StringBuilder text = new StringBuilder();
    printer.accept(line -> text.append(line).append('\n'));
    return text.toString();
  }

  /** Prints a line. */
  void line(String text);

  /** Prints a table, indented by the given number of spaces. */
  default void table(int indent, TextTable table) {
    table.render(indent, style()).lines().forEach(this::line);
  }

  /** Returns the colours to use. */
  default TextStyle style() {
    return TextStyle.PLAIN;
  }

  /** Returns the width that the text should not exceed, in characters. */
  default int columns() {
    return DEFAULT_COLUMNS;
  }
}

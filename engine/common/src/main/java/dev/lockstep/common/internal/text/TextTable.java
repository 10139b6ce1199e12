package dev.lockstep.common.internal.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A small text table. Each column is as wide as its widest cell, columns are separated by two
 * spaces, and numbers are aligned to the right. Colour codes do not count towards the width. This
 * class is not thread-safe.
 */
public final class TextTable {

  private static final Pattern COLOUR = Pattern.compile("\u001B\\[[0-9;]*m");
  private static final Pattern NUMBER = Pattern.compile("[-+]?[0-9][0-9,.]*( ?(%|s|ms|min|h))?|-");

  private final List<String> header;
  private final List<List<String>> rows = new ArrayList<>();

  /** Creates a table; {@code header} names its columns. */
  public TextTable(String... header) {
    this.header = List.of(header);
  }

  /**
   * Adds a row. Each cell is converted to text; use an empty string for an empty cell.
   *
   * @throws IllegalArgumentException if the row has more or fewer cells than the header
   */
  public TextTable row(Object... cells) {
    if (cells.length != header.size()) {
      throw new IllegalArgumentException(
          "a row of " + cells.length + " cells in a table of " + header.size() + " columns");
    }
    rows.add(IntStream.range(0, cells.length).mapToObj(i -> text(cells[i])).toList());
    return this;
  }

  public boolean isEmpty() {
    return rows.isEmpty();
  }

  /**
   * Returns the table as text. Each line ends with a line feed and has no trailing spaces.
   *
   * @param indent the number of spaces at the start of each line
   * @param style the style of the header
   */
  public String render(int indent, TextStyle style) {
    int[] widths = IntStream.range(0, header.size()).map(this::width).toArray();
    boolean[] right = new boolean[header.size()];
    for (int column = 0; column < right.length; column++) {
      right[column] = isNumeric(column);
    }
    StringBuilder text = new StringBuilder();
    append(text, indent, header.stream().map(style::dim).toList(), widths, right);
    rows.forEach(row -> append(text, indent, row, widths, right));
    return text.toString();
  }

  private static void append(
      StringBuilder text, int indent, List<String> cells, int[] widths, boolean[] right) {
    StringBuilder line = new StringBuilder(" ".repeat(indent));
    for (int column = 0; column < cells.size(); column++) {
      String cell = cells.get(column);
      String pad = " ".repeat(widths[column] - visibleWidth(cell));
      line.append(column == 0 ? "" : "  ");
      line.append(right[column] ? pad + cell : cell + pad);
    }
    text.append(line.toString().stripTrailing()).append('\n');
  }

  /** Formats integers with thousands separators, and other cells with {@code toString}. */
  private static String text(Object cell) {
    return cell instanceof Long || cell instanceof Integer
        ? TextFormats.number(((Number) cell).longValue())
        : cell.toString();
  }

  private int width(int column) {
    return Math.max(
        visibleWidth(header.get(column)),
        rows.stream().mapToInt(row -> visibleWidth(row.get(column))).max().orElse(0));
  }

  private boolean isNumeric(int column) {
    List<String> cells =
        rows.stream()
            .map(row -> COLOUR.matcher(row.get(column)).replaceAll(""))
            .filter(cell -> !cell.isEmpty())
            .toList();
    return !cells.isEmpty() && cells.stream().allMatch(cell -> NUMBER.matcher(cell).matches());
  }

  private static int visibleWidth(String cell) {
    String plain = COLOUR.matcher(cell).replaceAll("");
    return plain.codePointCount(0, plain.length());
  }
}

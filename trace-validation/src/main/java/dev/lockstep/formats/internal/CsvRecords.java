package dev.lockstep.formats.internal;

import dev.lockstep.trace.internal.Origin;
import dev.lockstep.trace.internal.TraceException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of a CSV table (RFC 4180) with any of the usual separators. Spaces around a cell
 * are removed unless they are inside quotes. If a header appears again, as in concatenated files,
 * it defines the columns from there on.
 */
final class CsvRecords implements LazySource<LogRecord> {

  private static final int MAX_NAMES = 1000;
  private static final String SEPARATORS = ",;\t|";

  /** Matches the line of dashes that Markdown and database shells put below a header. */
  private static final Pattern RULE = Pattern.compile("[+|: \\t]*+--[-+|: \\t]*+");

  private final PushbackLines lines;
  private final ReadContext reading;
  private final boolean hasHeader;
  private final String nameColumn;

  /** The event names seen so far. */
  private final Set<String> names = new HashSet<>();

  private char separator;
  private @Nullable CsvSplitter splitter;
  private List<String> columns;
  private boolean isBelowHeader;

  /**
   * Creates the reader. If {@code format} gives no separator or no columns, they are taken from the
   * header.
   */
  CsvRecords(PushbackLines lines, FormatDescription.Csv format, ReadContext reading) {
    this.lines = lines;
    this.reading = reading;
    this.separator = format.separator().orElse('\0');
    this.columns = format.columns();
    this.hasHeader = columns.isEmpty();
    this.nameColumn = String.join(".", reading.name());
  }

  /**
   * Returns the separator that splits {@code line} into a header with an anchor column (see {@link
   * RecordShape}), if there is one.
   */
  static Optional<Character> separatorOfHeader(LogLine line, RecordShape shape) {
    return SEPARATORS
        .chars()
        .mapToObj(c -> (char) c)
        .filter(c -> isHeader(line, c, shape))
        .findFirst();
  }

  private static boolean isHeader(LogLine line, char separator, RecordShape shape) {
    return plainCells(line, separator).stream().anyMatch(shape::isAnchor);
  }

  /** Splits a line at each separator, even inside quotes, and removes the quotes. */
  private static List<String> plainCells(LogLine line, char separator) {
    return Arrays.stream(line.text().split(Pattern.quote(String.valueOf(separator)), -1))
        .map(cell -> cell.replace("\"", "").strip())
        .toList();
  }

  @Override
  public Optional<LogRecord> next() throws TraceException {
    for (Optional<LogLine> line = lines.nextNotBlank();
        line.isPresent();
        line = lines.nextNotBlank()) {
      Optional<LogRecord> record = read(LinePrefix.withoutColours(line.get()));
      if (record.isPresent()) {
        return record;
      }
    }
    return Optional.empty();
  }

  private Optional<LogRecord> read(LogLine line) throws TraceException {
    reading.checkLineEnds(line);
    if (columns.isEmpty() && !beginsTable(line)) {
      return Optional.empty();
    }
    if (separator == '\0') {
      separator = mostFrequentSeparator(line);
    }
    if (splitter == null) {
      splitter = new CsvSplitter(separator, reading, this::continueRow);
    }
    List<Json.Untyped> cells = splitter.cells(line);
    LogLine last = splitter.lastLine();
    List<String> texts = cells.stream().map(Json.Untyped::text).toList();
    boolean isRule = isBelowHeader && RULE.matcher(line.text()).matches();
    isBelowHeader = false;
    if (isRule || texts.stream().allMatch(String::isEmpty)) {
      return Optional.empty();
    }
    if (columns.isEmpty() || isRepeatedHeader(texts)) {
      columns = texts;
      isBelowHeader = true;
      return Optional.empty();
    }
    if (cells.size() != columns.size()) {
      if (cells.size() > 1) {
        throw reading.fail(
            new LogPosition(line.number(), 0),
            "this row has "
                + cells.size()
                + " cells, but the table has "
                + columns.size()
                + " columns; put a value that has the separator in double quotes, and remove a row"
                + " that was cut off");
      }
      reading.skipOrReject(
          line,
          new LogPosition(line.number(), 0),
          "this is not a row of the table; " + ReadContext.ONLY_EVENTS);
      reading
          .guesses()
          .reportDamageIfEvent(
              line.number(),
              "this line is the name of an event without the rest of its row",
              Optional.of(texts.getFirst()));
      return Optional.empty();
    }
    Json.Fields fields = Json.Fields.empty(line.position(0));
    for (int column = 0; column < cells.size(); column++) {
      if (!columns.get(column).isEmpty() || !texts.get(column).isEmpty()) {
        fields.add(columns.get(column), cells.get(column));
      }
    }
    if (names.size() < MAX_NAMES
        && fields.values().get(nameColumn) instanceof Json.Untyped name
        && !name.text().isEmpty()) {
      names.add(name.text());
    }
    if (!last.ended()) {
      reading.noteMissingLineEnd(
          line.number(),
          fields.values(),
          last.text().endsWith("\"") ? List.of() : List.of(columns.getLast()));
    }
    return Optional.of(line.record(fields, ""));
  }

  /** Returns whether {@code line} is the header. A title may precede the header. */
  private boolean beginsTable(LogLine line) throws TraceException {
    Optional<Character> found =
        separator == '\0'
            ? separatorOfHeader(line, reading.shape())
            : Optional.of(separator).filter(c -> isHeader(line, c, reading.shape()));
    if (found.isPresent()) {
      separator = found.get();
    } else if (!isSeparatorHint(line)) {
      reading.skipOrReject(
          line,
          new LogPosition(line.number(), 0),
          "this is not the header of a table with the column "
              + reading.shape().anchor()
              + "; name the \"columns\" of a table without a header in the mapping; "
              + ReadContext.ONLY_EVENTS);
    }
    return found.isPresent();
  }

  /** Returns whether {@code line} is Excel's separator hint, such as {@code sep=;}. */
  static boolean isSeparatorHint(LogLine line) {
    return line.text().length() == "sep=;".length() && line.text().startsWith("sep=");
  }

  private boolean isRepeatedHeader(List<String> texts) {
    return texts.equals(columns)
        || (hasHeader
            && texts.stream().anyMatch(reading.shape()::isAnchor)
            && 2 * texts.stream().filter(columns::contains).count() > columns.size());
  }

  private static char mostFrequentSeparator(LogLine line) {
    return SEPARATORS
        .chars()
        .mapToObj(c -> (char) c)
        .max(Comparator.comparingLong(c -> line.text().chars().filter(d -> d == c).count()))
        .orElseThrow();
  }

  /** Returns the next line of the row that begins with {@code first}, in which a quote is open. */
  private LogLine continueRow(LogLine first, LogPosition quote, int lengthSoFar)
      throws TraceException {
    reading.checkLength(first, lengthSoFar);
    LogLine line =
        lines
            .next()
            .orElseThrow(
                () ->
                    TraceException.inconclusive(
                        new Origin(reading.file().name(), quote.line()),
                        "this quote is never closed; the log was cut off, or a quote in a cell is"
                            + " not written twice"));
    checkNoRow(first, line);
    return line;
  }

  /**
   * Reports {@code line} if it looks like a row although it is inside a quoted cell. If a program
   * fails to escape two quotes, all rows between them are read as one cell.
   */
  private void checkNoRow(LogLine first, LogLine line) {
    List<String> cells = plainCells(line, separator);
    int name = columns.indexOf(nameColumn);
    boolean mayBeRow = name < 0 ? cells.size() == columns.size() : cells.size() >= columns.size();
    // If the quote is an ordinary character, the first line must be a complete row too.
    if (mayBeRow && cells.size() > 1 && plainCells(first, separator).size() >= columns.size()) {
      reading
          .guesses()
          .reportMergedIfEvent(
              first.number(),
              "line "
                  + line.number()
                  + " looks like a row, but is part of a cell whose quote opens here; put a cell"
                  + " that contains a quote in quotes, and write that quote twice",
              name < 0 || names.contains(cells.get(name))
                  ? Optional.empty()
                  : Optional.of(cells.get(name)));
      if (cells.size() == columns.size()) {
        reading
            .notes()
            .add(
                "looks like a row, but is part of a cell, whose quote opens on an earlier line",
                line.number());
      }
    }
  }
}

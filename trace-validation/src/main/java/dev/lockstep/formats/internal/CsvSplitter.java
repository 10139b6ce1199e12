package dev.lockstep.formats.internal;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import dev.lockstep.trace.internal.TraceException;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Splits CSV rows into cells with Jackson. This class is the parser's input, and gives it only the
 * lines of rows, because the lines between them need not be CSV. This class is not thread-safe.
 */
final class CsvSplitter extends Reader {

  /** The length of a row is limited by {@link ReadContext#checkLength} instead. */
  private static final CsvFactory FACTORY =
      CsvFactory.builder()
          .enable(CsvParser.Feature.TRIM_SPACES)
          .streamReadConstraints(
              StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build())
          .build();

  /**
   * The first of 32 noncharacters, which stand for the control characters while Jackson reads. It
   * would end a row at a carriage return, and trim the zero bytes of a damaged file like spaces.
   */
  private static final char MASKED_CONTROLS = '\uFDD0';

  /**
   * Precedes each row. The parser looks ahead at the end of a row, when the next one is not yet
   * known, and trims this character later.
   */
  private static final char FILLER = '\0';

  /** Supplies the next line of a row in which a quote is open. */
  interface Continuation {
    LogLine next(LogLine first, LogPosition quote, int lengthSoFar) throws TraceException;
  }

  private record CellStart(LogLine line, int index) {
    boolean isQuote() {
      return line.text().startsWith("\"", index);
    }

    LogPosition position() {
      return line.position(index);
    }
  }

  private final char separator;
  private final ReadContext reading;
  private final Continuation continuation;

  /** The parser is never closed: it holds no resource, and closing needs the newest Jackson. */
  private final CsvParser parser;

  /** The lines of the current row. */
  private final List<LogLine> lines = new ArrayList<>();

  private int linesBeforeRow;
  private int at;
  private int length;
  private boolean isMasked;
  private @Nullable TraceException failure;

  CsvSplitter(char separator, ReadContext reading, Continuation continuation) {
    this.separator = separator;
    this.reading = reading;
    this.continuation = continuation;
    try {
      parser = FACTORY.createParser(this);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    parser.setSchema(CsvSchema.emptySchema().withColumnSeparator(separator));
  }

  /**
   * Returns the cells of the row that begins with {@code first}. Spaces around a cell are removed
   * unless they are inside quotes. After an exception, no further row can be read.
   */
  List<Json.Untyped> cells(LogLine first) throws TraceException {
    linesBeforeRow += lines.size();
    lines.clear();
    lines.add(first);
    at = 0;
    length = 0;
    isMasked = false;
    List<Json.Untyped> cells = new ArrayList<>();
    try {
      parser.nextToken();
      while (parser.nextToken() == JsonToken.VALUE_STRING) {
        CellStart start = startOfCell();
        String text = isMasked ? unmasked(parser.getText()) : parser.getText();
        cells.add(new Json.Untyped(start.isQuote() ? text : text.strip(), start.position()));
      }
      return cells;
    } catch (JsonParseException e) {
      throw reading.fail(
          startOfCell().position(),
          "this cell continues after its closing quote; inside quotes, write a quote twice",
          e);
    } catch (IOException e) {
      if (failure == null) {
        throw new UncheckedIOException(e);
      }
      throw failure;
    }
  }

  /** Returns the last line that has been read. */
  LogLine lastLine() {
    return lines.getLast();
  }

  @Override
  public int read(char[] buffer, int offset, int capacity) throws IOException {
    if (!parser.getParsingContext().inArray()) {
      buffer[offset] = FILLER;
      return 1;
    }
    if (at > lastLine().text().length()) {
      length += at;
      at = 0;
      try {
        lines.add(continuation.next(lines.getFirst(), startOfCell().position(), length));
      } catch (TraceException e) {
        failure = e;
        throw new IOException(e);
      }
    }
    String text = lastLine().text();
    int count = Math.min(capacity, text.length() + 1 - at);
    for (int index = offset; index < offset + count; index++, at++) {
      buffer[index] = at == text.length() ? '\n' : masked(text.charAt(at));
    }
    return count;
  }

  @Override
  public void close() {}

  private CellStart startOfCell() {
    JsonLocation start = parser.currentTokenLocation();
    int line = start.getLineNr() - 1 - linesBeforeRow;
    int fillers = line == 0 ? 1 : 0;
    return new CellStart(lines.get(line), start.getColumnNr() - 1 - fillers);
  }

  private char masked(char c) {
    if (c >= ' ' || c == separator) {
      return c;
    }
    isMasked = true;
    return (char) (MASKED_CONTROLS + c);
  }

  private static String unmasked(String text) {
    char[] chars = text.toCharArray();
    for (int index = 0; index < chars.length; index++) {
      int control = chars[index] - MASKED_CONTROLS;
      chars[index] = control >= 0 && control < ' ' ? (char) control : chars[index];
    }
    return new String(chars);
  }
}

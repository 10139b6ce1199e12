package dev.lockstep.trace;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The lines of a text, one at a time, however it was saved (see {@link SavedText}). A line longer
 * than the limit is an error before it is in memory.
 */
public final class LineReader implements Closeable {

  private static final int BUFFER_BYTES = 1 << 16;
  private static final int MAX_COPY_BYTES = 1 << 22;
  private static final int MAX_PEEK_BYTES = 256;
  private static final char BAD_BYTE = '\udcff';

  private final String name;
  private final InputStream source;
  private InputStream input;
  private final int maxLineBytes;
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private int position;
  private int limit;
  private byte[] line = new byte[1024];
  private int lineBytes;
  private int lineNumber;
  private boolean begun;
  private boolean lineEnded;
  private boolean isUtf8;
  private Optional<Path> regularFile = Optional.empty();

  /** All text that was read from a stream, as long as it is short. */
  private Optional<ByteArrayOutputStream> copy = Optional.empty();

  private boolean isAtEnd;
  private boolean isRotated;
  private boolean isCutOff;
  private boolean endsInsideLine;
  private BooleanSupplier goesOn = () -> false;
  private Optional<EventsInText> events = Optional.empty();

  private LineReader(String name, InputStream input, int maxLineBytes) {
    this.name = name;
    this.source = input;
    this.input = input;
    this.maxLineBytes = maxLineBytes;
  }

  /**
   * Opens {@code file}.
   *
   * @param maxLineBytes the longest line that is read
   */
  public static LineReader open(Path file, int maxLineBytes) throws TraceException {
    String name = file.toString();
    if (Files.isDirectory(file)) {
      throw new TraceException(name, 0, 0, "this is a directory; name the log file inside", null);
    }
    try {
      LineReader reader = new LineReader(name, Files.newInputStream(file), maxLineBytes);
      reader.regularFile = Optional.of(file).filter(Files::isRegularFile);
      return reader;
    } catch (NoSuchFileException e) {
      throw new TraceException(name, 0, 0, "there is no such file; check the path", e);
    } catch (AccessDeniedException e) {
      throw new TraceException(name, 0, 0, "no permission to read this file", e);
    } catch (IOException e) {
      throw new TraceException(name, 0, 0, "cannot be opened: " + e.getMessage(), e);
    }
  }

  /** Reads from {@code input}, which messages call {@code name}. */
  public static LineReader of(String name, InputStream input, int maxLineBytes) {
    return new LineReader(name, input, maxLineBytes);
  }

  /**
   * Returns this reader, from now on without the lines that hold no JSON object. Of the others,
   * what stands in front of the object becomes white space; of several objects, {@link
   * #next(EventTest)} returns the event.
   */
  public LineReader onlyObjects() {
    events = Optional.of(new EventsInText());
    return this;
  }

  /**
   * Returns this reader, from now on for a log that is rotated. Whenever its input ends, {@code
   * nextFile} says whether the input goes on with another file, whose lines are counted from 1.
   */
  public LineReader rotated(BooleanSupplier nextFile) {
    goesOn = nextFile;
    isRotated = true;
    return this;
  }

  /**
   * Returns the first characters of a text of which nothing was read yet, without consuming them.
   */
  public String peek() throws TraceException {
    if (!begun) {
      fill();
    }
    return new String(
        buffer, position, Math.min(limit - position, MAX_PEEK_BYTES), StandardCharsets.UTF_8);
  }

  /** Returns the longest line that is read. */
  public int maxLineBytes() {
    return maxLineBytes;
  }

  /** Says whether lines without a JSON object are left out. */
  public boolean leavesOutText() {
    return events.isPresent();
  }

  /** Returns how many lines were left out so far. */
  public long leftOut() {
    return events.map(EventsInText::leftOut).orElse(0L);
  }

  /** Counts the line that was read last as left out. */
  public void leaveOut() {
    events.orElseThrow().leaveOut();
  }

  /** Returns the name of the file, as the user gave it. */
  public String name() {
    return name;
  }

  /** Returns the number of the line returned last, counted from 1; 0 before the first. */
  public int lineNumber() {
    return lineNumber;
  }

  /** Says whether the line returned last had an end. */
  boolean lineEnded() {
    return lineEnded;
  }

  /**
   * Returns whether the text was read to its end, which is neither a line end nor the end of a JSON
   * object.
   */
  public boolean endsInsideLine() {
    return endsInsideLine;
  }

  /** Keeps up to 4 MiB of a stream, of which nothing was read yet, for {@link #reopen}. */
  public void keepCopy() {
    if (regularFile.isEmpty() && !isRotated && !begun) {
      copy = Optional.of(new ByteArrayOutputStream());
    }
  }

  /**
   * Returns a new reader of the same text, if it is a regular file or a whole copy of it was kept.
   */
  public Optional<LineReader> reopen() throws TraceException {
    Optional<LineReader> again =
        regularFile.isPresent()
            ? Optional.of(open(regularFile.get(), maxLineBytes))
            : copy.filter(text -> isAtEnd)
                .map(text -> of(name, new ByteArrayInputStream(text.toByteArray()), maxLineBytes));
    return events.isPresent() ? again.map(LineReader::onlyObjects) : again;
  }

  /** Returns the next line that is not blank, without its end. */
  public Optional<String> next() throws TraceException {
    return next(object -> true);
  }

  /**
   * Returns the next line that is not blank, without its end.
   *
   * @param test tells events from other objects, where a line with text has several
   */
  public Optional<String> next(EventTest test) throws TraceException {
    while (readLine()) {
      lineNumber++;
      String text = decode();
      if (text.isBlank()) {
        continue;
      }
      List<String> found = events.isPresent() ? events.get().events(text, test) : List.of(text);
      if (found.size() > 1) {
        throw new TraceException(
            name,
            lineNumber,
            0,
            "several events stand on this line; each must be on a line of its own: `jq -c '.[]'"
                + " FILE` prints the elements of an array so",
            null);
      }
      if (found.isEmpty()) {
        continue;
      }
      if (!lineEnded && lineNumber > 1 && EventsInText.endsInsideObject(found.getFirst())) {
        throw TraceException.inconclusive(
            new Origin(name, lineNumber),
            "the line ends inside a JSON object, so the log was cut off");
      }
      int bad = isUtf8 ? -1 : firstBadByte(found.getFirst());
      if (bad < 0) {
        return Optional.of(found.getFirst());
      }
      if (events.isEmpty() || EventsInText.isEvent(found.getFirst(), test)) {
        throw new TraceException(
            name,
            lineNumber,
            bad + 1,
            "the bytes here are not UTF-8; a log must be UTF-8 text, one JSON object a line",
            null);
      }
      leaveOut();
    }
    return Optional.empty();
  }

  /**
   * Returns the next line whatever it holds, with its end if it has one. A byte that is not UTF-8
   * becomes an unpaired surrogate, which no text has.
   */
  public Optional<String> nextAsWritten() throws TraceException {
    if (!readLine()) {
      return Optional.empty();
    }
    lineNumber++;
    String text = decode();
    endsInsideLine =
        !lineEnded && (!text.stripTrailing().endsWith("}") || EventsInText.endsInsideObject(text));
    return Optional.of(lineEnded ? text + "\n" : text);
  }

  private static int firstBadByte(String text) {
    for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
      if (text.codePointAt(at) == BAD_BYTE) {
        return at;
      }
    }
    return -1;
  }

  /**
   * Says whether there is text that {@link #next} would read, as far as that can be said without
   * waiting. What is blank is skipped.
   */
  public boolean isReady() throws TraceException {
    while (position < limit || hasInput()) {
      if (position == limit && !fill()) {
        return false;
      }
      if (!Character.isWhitespace(buffer[position])) {
        return true;
      }
      if (buffer[position++] == '\n') {
        lineNumber++;
      }
    }
    return false;
  }

  private boolean hasInput() {
    try {
      return input.available() > 0;
    } catch (IOException e) {
      // It is closed: nothing comes any more.
      return false;
    }
  }

  private boolean readLine() throws TraceException {
    lineBytes = 0;
    lineEnded = false;
    boolean any = false;
    while (true) {
      while (position == limit && !fill()) {
        if (!goesOn.getAsBoolean()) {
          return any;
        }
        input = source;
        begun = false;
        lineNumber = 0;
      }
      any = true;
      int end = position;
      while (end < limit && buffer[end] != '\n') {
        end++;
      }
      append(end);
      position = end;
      if (end < limit) {
        position++;
        lineEnded = true;
        return true;
      }
    }
  }

  private void append(int end) throws TraceException {
    int count = end - position;
    if (count > maxLineBytes - lineBytes) {
      throw new TraceException(
          name,
          lineNumber + 1,
          0,
          "this line is longer than the limit of "
              + maxLineBytes
              + " bytes; an event is one line. Log deltas instead of whole values, or raise the"
              + " limit with --max-line-bytes",
          null);
    }
    if (lineBytes + count > line.length) {
      int wanted = Math.max(lineBytes + count, (int) Math.min(2L * line.length, maxLineBytes));
      line = Arrays.copyOf(line, wanted);
    }
    System.arraycopy(buffer, position, line, lineBytes, count);
    lineBytes += count;
  }

  private boolean fill() throws TraceException {
    if (isCutOff) {
      return false;
    }
    try {
      position = 0;
      limit = Math.max(0, input.read(buffer));
      if (!begun) {
        begin();
      }
      isAtEnd = limit == 0;
      copy = copy.filter(text -> text.size() + limit <= MAX_COPY_BYTES);
      copy.ifPresent(text -> text.write(buffer, 0, limit));
      return limit > 0;
    } catch (SavedText.PackedException e) {
      throw new TraceException(name, 0, 0, String.valueOf(e.getMessage()), e);
    } catch (EOFException e) {
      isCutOff = true;
      limit = 0;
      throw TraceException.inconclusive(
          new Origin(name, lineNumber + 1),
          "the compressed file ends here too early; it was not written to its end");
    } catch (IOException e) {
      throw new TraceException(
          name, lineNumber + 1, 0, "reading failed here: " + e.getMessage(), e);
    }
  }

  private void begin() throws IOException {
    begun = true;
    while (true) {
      // A line of JSON has two bytes at least; whoever writes one may not go on before the answer.
      int telling = limit > 0 && isTelling(buffer[0]) ? SavedText.TELLING : 2;
      while (limit > 0 && limit < telling) {
        int more = input.read(buffer, limit, telling - limit);
        if (more < 0) {
          break;
        }
        limit += more;
      }
      Optional<InputStream> plain = SavedText.plain(buffer, limit, input);
      if (plain.isEmpty()) {
        return;
      }
      input = plain.get();
      limit = Math.max(0, input.read(buffer));
    }
  }

  /** Says whether a text that starts with this byte may be in another form than lines of JSON. */
  private static boolean isTelling(byte first) {
    return first != '{' && first != '[' && !Character.isWhitespace(first);
  }

  private String decode() {
    int start = 0;
    // Logs that were put together have the marks of all of them, each in front of a line.
    while (isMarked(start)) {
      start += 3;
    }
    String text = new String(line, start, lineBytes - start, StandardCharsets.UTF_8);
    isUtf8 = text.indexOf('\ufffd') < 0;
    if (isUtf8) {
      return text;
    }
    CharBuffer characters = CharBuffer.allocate(lineBytes - start);
    StandardCharsets.UTF_8
        .newDecoder()
        .onMalformedInput(CodingErrorAction.REPLACE)
        .replaceWith(String.valueOf(BAD_BYTE))
        .decode(ByteBuffer.wrap(line, start, lineBytes - start), characters, true);
    return characters.flip().toString();
  }

  private boolean isMarked(int start) {
    return lineBytes >= start + 3
        && line[start] == (byte) 0xEF
        && line[start + 1] == (byte) 0xBB
        && line[start + 2] == (byte) 0xBF;
  }

  @Override
  public void close() throws IOException {
    input.close();
  }
}

package dev.lockstep.formats.internal;

import dev.lockstep.trace.LineReader;
import dev.lockstep.trace.TraceException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the stages that read one log share.
 *
 * @param name the path of an event's name, which has to reach every record; empty for none
 */
record Reading(LineReader file, Shape shape, List<String> name, Notes notes, Guesses guesses) {

  /** A word in UTF-16 or UTF-32, read byte by byte. */
  private static final Pattern WIDE = Pattern.compile("(?:[ -~]\\x00{1,3}+){6}");

  static final String ONLY_EVENTS =
      "if the log is mixed with other text, --only-events leaves that out";

  /** Returns the lines of the file as they stand there. */
  Source<Line> lines() {
    return () -> {
      Optional<String> text = file.nextAsWritten();
      return text.isEmpty()
          ? Optional.empty()
          : Optional.of(withoutZeros(Line.of(file.lineNumber(), text.get(), 0, Map.of())));
    };
  }

  /** Zero bytes hide a record from every format, which would then be left out as text. */
  private Line withoutZeros(Line line) throws TraceException {
    String text = line.text();
    if (text.indexOf('\0') < 0) {
      return line;
    }
    Matcher wide = WIDE.matcher(text);
    if (wide.find()) {
      throw fail(
          line.position(wide.start()),
          "this text is UTF-32, or UTF-16 in a file that begins in another encoding; convert it to"
              + " UTF-8");
    }
    int start = 0;
    while (text.startsWith("\0", start)) {
      start++;
    }
    if (start == 0) {
      return line;
    }
    String cause = "zero bytes stand here, as after a crash or a truncation, so lines may be lost";
    guesses.damaged(line.number(), cause);
    return line.part(start, text.length(), Map.of());
  }

  /** Says whether lines that hold no record are left out. */
  boolean isMixed() {
    return file.leavesOutText();
  }

  /** Leaves out a line that is no record, or refuses it if the log should have no such lines. */
  void text(Line line, Position position, String problem) throws TraceException {
    if (!isMixed()) {
      throw fail(position, problem);
    }
    file.leaveOut();
    if (!line.ended()
        && line.text().stripLeading().startsWith("{")
        && Quoted.openBrackets(line.text()) > 0) {
      guesses.damaged(line.number(), "the line ends inside a JSON object, so the log was cut off");
    } else if (!line.ended()) {
      notes.add(
          "left out, but has no line end, so it may be an event that was cut off", line.number());
    }
  }

  TraceException fail(Position position, String problem) {
    return position.fail(file.name(), problem);
  }

  /** Refuses a record that has grown beyond the limit of a line. */
  void checkLength(Line first, int length) throws TraceException {
    if (length > file.maxLineBytes()) {
      throw fail(
          new Position(first.number(), 0),
          "the record that begins on this line does not end within "
              + file.maxLineBytes()
              + " bytes; if it is that long, raise the limit with --max-line-bytes");
    }
  }

  /**
   * Notes a record without a line end. Unlike JSON, other formats do not show whether it is whole.
   *
   * @param line the line on which the record begins
   * @param last the names of the fields whose values reach the end of the line
   */
  void unended(int line, Map<String, Json> fields, Collection<String> last) {
    guesses.unended(line, fields, last.stream().filter(shape::asksFor).toList());
  }

  /** Refuses a file of which all would be taken for one line. */
  void checkLineEnds(Line line) throws TraceException {
    if (!line.ended() && line.text().indexOf('\r') >= 0) {
      throw fail(
          line.position(line.text().indexOf('\r')),
          "lines end with a carriage return alone here; convert the file: tr '\\r' '\\n'");
    }
  }
}

package dev.lockstep.formats.internal;

import dev.lockstep.trace.LineReader;
import dev.lockstep.trace.TraceException;
import java.util.Map;

/** What the stages that read one log share. */
record Reading(LineReader file, Shape shape, Notes notes) {

  static final String ONLY_EVENTS =
      "if the log is mixed with other text, --only-events leaves that out";

  /** Returns the lines of the file as they stand there. */
  Source<Line> lines() {
    return () -> file.nextAsWritten().map(text -> Line.of(file.lineNumber(), text, 0, Map.of()));
  }

  /** Says whether lines that hold no record are left out. */
  boolean isMixed() {
    return file.leavesOutText();
  }

  /** Leaves out a line that is no record, or refuses it if the log should have no such lines. */
  void text(Position position, String problem) throws TraceException {
    if (!isMixed()) {
      throw fail(position, problem);
    }
    file.leaveOut();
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

  /** Unlike JSON, other formats do not show whether a line is whole. */
  void checkEnded(Line line) {
    if (!line.ended()) {
      notes.add("no line end, so the last value may have been cut off", line.number());
    }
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

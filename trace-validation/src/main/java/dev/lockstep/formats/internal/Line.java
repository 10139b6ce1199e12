package dev.lockstep.formats.internal;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A line as the program wrote it, without what wraps it in the file.
 *
 * @param number the line of the file on which it begins
 * @param offset how many characters stand before it there; negative if it is not there as it is
 * @param around the fields of what wrapped it
 * @param ended whether it had a line end; one without may have been cut off
 */
record Line(int number, String text, int offset, Map<String, Json> around, boolean ended) {

  /** Returns the line that is {@code written}, with or without its end. */
  static Line of(int number, String written, int offset, Map<String, Json> around) {
    boolean ended = written.endsWith("\n");
    int end = written.length() - (ended ? 1 : 0);
    while (end > 0 && written.charAt(end - 1) == '\r') {
      end--;
    }
    return new Line(number, written.substring(0, end), offset, around, ended);
  }

  /** Returns the text of a field as a line; its line breaks are none of the file. */
  static Line inside(String text, Position position) {
    return new Line(position.line(), text.strip().replace('\n', ' '), -1, Map.of(), true);
  }

  Position position(int index) {
    return new Position(number, offset < 0 ? 0 : offset + index + 1);
  }

  /** Returns a part of this line, around which there are also {@code fields}. */
  Line part(int from, int to, Map<String, Json> fields) {
    Map<String, Json> all = new LinkedHashMap<>(around);
    all.putAll(fields);
    return new Line(number, text.substring(from, to), offset < 0 ? -1 : offset + from, all, ended);
  }

  /** Returns the same place with another text. */
  Line with(String other, int otherOffset) {
    return new Line(number, other, otherOffset, around, ended);
  }

  /** Returns the record with the line's own {@code fields}, and those around it that it lacks. */
  LogRecord record(Json.Fields fields, String json) {
    around.forEach(fields.values()::putIfAbsent);
    return new LogRecord(number, fields, json);
  }
}

package dev.lockstep.history;

/**
 * The location of an event in its log: a line number and an index among all events. The index is
 * needed because JSON libraries often write a whole array on one line. Instances are immutable and
 * thread-safe.
 *
 * @hidden only kept for compatibility
 */
public final class Place {

  private final int line;
  private final int index;
  private final boolean sharesLine;

  /**
   * Creates a location.
   *
   * @param line the line number, counted from 1
   * @param index the index among all events of the log, counted from 0
   * @param otherLine the line of any other event, or 0; used to detect that events share a line
   */
  Place(int line, int index, int otherLine) {
    this.line = line;
    this.index = index;
    sharesLine = line > 0 && (index >= line || otherLine == line);
  }

  /** Returns the location of the operation's invocation. */
  public static Place ofInvocation(Operation operation) {
    return new Place(operation.invokedLine(), operation.invoked(), operation.returnedLine());
  }

  /** Returns the location of the operation's response. The operation must not be pending. */
  public static Place ofAnswer(Operation operation) {
    return new Place(operation.returnedLine(), operation.returned(), operation.invokedLine());
  }

  int line() {
    return line;
  }

  int index() {
    return index;
  }

  /** Returns whether the log is known to have several events on one line. */
  public boolean sharesLine() {
    return sharesLine;
  }

  /**
   * Returns an exception for a problem at this location. If events share a line, the message
   * includes the index.
   */
  public HistoryException problem(String file, String problem, String hint) {
    return new HistoryException(
        file, line, sharesLine ? "at index " + index + ", " + problem : problem, hint);
  }

  /** Returns a text such as {@code line 3} or {@code line 1 at index 6}. */
  @Override
  public String toString() {
    return "line " + line + (sharesLine ? " at index " + index : "");
  }
}

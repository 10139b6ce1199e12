package dev.lockstep.formats.internal;

import dev.lockstep.trace.TraceException;

/**
 * Where something stands in a log.
 *
 * @param line the line of the file, counted from 1
 * @param column the column, counted from 1; 0 if the text does not stand in the file as it is read
 */
public record Position(int line, int column) {

  /** Returns an error at this position of {@code file}. */
  public TraceException fail(String file, String problem) {
    return new TraceException(file, line, column, problem, null);
  }
}

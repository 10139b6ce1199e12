package dev.lockstep.history;

import dev.lockstep.history.internal.input.Place;

/**
 * One call by a client, from its invocation to its response.
 *
 * <p>A position is the index of an event in the log, counted from 0. An operation precedes another
 * one in real time if it returned before the other was invoked. If neither precedes the other, they
 * are concurrent. Instances are immutable and thread-safe.
 *
 * @param number the index in invocation order, counted from 0
 * @param process the client that invoked the operation; a process has at most one open operation
 * @param function the name of the operation, such as {@code read} or {@code enqueue}
 * @param key the key of the accessed object, or {@link Value.Nil} if there is only one object
 * @param argument the value of the invocation
 * @param result the value of the response, or {@link Value.Nil} if there was none
 * @param outcome whether the operation took effect
 * @param invoked the position of the invocation
 * @param returned the position of the response, or {@link #NEVER} if the operation is pending
 * @param invokedLine the line of the invocation, counted from 1
 * @param returnedLine the line of the response, or 0 if there was none
 */
public record Operation(
    int number,
    Value process,
    String function,
    Value key,
    Value argument,
    Value result,
    Outcome outcome,
    int invoked,
    int returned,
    int invokedLine,
    int returnedLine) {

  /** The value of {@link #returned} for a pending operation. */
  public static final int NEVER = Integer.MAX_VALUE;

  @Override
  public int hashCode() {
    return number;
  }

  /**
   * Returns whether both stand for the same call. The key, the outcome and the times are not
   * compared, because a check may change them in its copy of an operation.
   */
  @Override
  public boolean equals(Object other) {
    return other instanceof Operation operation
        && operation.number == number
        && operation.invokedLine == invokedLine
        && operation.process.equals(process)
        && operation.function.equals(function)
        && operation.argument.equals(argument)
        && operation.result.equals(result);
  }

  /** Returns whether the operation completed successfully, and therefore took effect. */
  public boolean isOk() {
    return outcome == Outcome.OK;
  }

  /** Returns whether the operation is indeterminate: it may or may not have taken effect. */
  public boolean isPending() {
    return outcome == Outcome.PENDING;
  }

  /** Returns whether this operation returned before {@code other} was invoked. */
  public boolean isBefore(Operation other) {
    return returned < other.invoked;
  }

  /**
   * Returns the location of this operation in the log, such as {@code line 3} or {@code lines 3 and
   * 8}. If the log has several events on one line, the positions are appended: {@code line 1 at
   * indexes 6 and 7}.
   */
  public String lines() {
    String lines =
        returnedLine == 0 || returnedLine == invokedLine
            ? "line " + invokedLine
            : "lines " + invokedLine + " and " + returnedLine;
    if (!Place.ofInvocation(this).sharesLine()) {
      return lines;
    }
    return returned == NEVER
        ? lines + " at index " + invoked
        : lines + " at indexes " + invoked + " and " + returned;
  }
}

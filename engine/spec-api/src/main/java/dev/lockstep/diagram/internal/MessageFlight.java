package dev.lockstep.diagram.internal;

import dev.lockstep.value.TlaValue;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One transmission of a message in a sequence diagram, which has a row for each step and a lane for
 * each node. The transmission runs from the row in which the message is sent to the row in which it
 * is received or lost. A repeated delivery is a separate instance. An unknown row is {@code -1},
 * and an unknown lane is {@code null}.
 */
public final class MessageFlight {

  /** The outcome of a transmission. */
  public enum Fate {
    RECEIVED,
    LOST,
    UNDER_WAY,
    /** The spec records only that the message was sent. The arrow ends in the same row. */
    SENT,
    /** The message has left the network, but is not known to be received or lost. */
    REMOVED
  }

  final String label;
  final Optional<TlaValue> message;
  final @Nullable String from;
  final int sentRow;
  @Nullable String to;
  int endRow = -1;
  Fate fate = Fate.UNDER_WAY;
  boolean isDuplicate;
  boolean isOvertaken;
  int resentRow = -1;

  MessageFlight(
      String label,
      Optional<TlaValue> message,
      @Nullable String from,
      @Nullable String to,
      int sent) {
    this.label = label;
    this.message = message;
    this.from = from;
    this.to = to;
    this.sentRow = sent;
  }

  /** Returns the message, if it is a value in the spec's network. */
  public Optional<TlaValue> message() {
    return message;
  }

  /** Returns the lane of the sender. */
  public @Nullable String from() {
    return from;
  }

  /** Returns the lane of the receiver. */
  public @Nullable String to() {
    return to;
  }

  /** Returns the row in which the message is sent. */
  public int sentRow() {
    return sentRow;
  }

  /** Returns the row in which the message is received or lost. */
  public int endRow() {
    return endRow;
  }

  /** Returns the outcome of this transmission. */
  public Fate fate() {
    return fate;
  }

  /** Returns whether this repeats a transmission that ended earlier. */
  public boolean isDuplicate() {
    return isDuplicate;
  }

  /** Returns whether a later message on the same channel was received before this one. */
  public boolean isOvertaken() {
    return isOvertaken;
  }

  /** Returns the row in which a retransmission takes the place of this copy, if there is one. */
  public int resentRow() {
    return resentRow;
  }

  /** Returns the type of the message, or the log's name for it. */
  public String label() {
    return label;
  }
}

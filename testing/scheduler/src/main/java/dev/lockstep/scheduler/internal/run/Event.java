package dev.lockstep.scheduler.internal.run;

import java.io.Serializable;

/**
 * Something that happened on a simulated host.
 *
 * @param nanos the virtual time since the start of the run
 * @param host the name of the host, or the empty string if the event concerns no single host
 */
public record Event(long nanos, String host, Kind kind, String text) implements Serializable {
  /** The kinds of events. */
  public enum Kind {
    /** A process has started. */
    START,
    /** A process has ended by itself. */
    EXIT,
    /** A thread of a process has ended with an exception that no handler took. */
    EXCEPTION,
    /** A process has written a line to its standard output or error. */
    OUTPUT,
    /** A fault has begun or ended. */
    FAULT,
    /** A power failure has undone a change of a file or a folder. */
    LOST_WRITE,
    /** A process has loaded native code, which can go around the simulation. */
    NATIVE_LIBRARY,
    /** A process has asked for something that is not simulated. */
    REFUSAL,
    /** A process works without a pause, and is slowed down. This is repeated each second. */
    BUSY,
    /** A client has begun or ended an operation. */
    CALL,
    /** A process has written a line to its log for a spec. */
    TRACE,
    /** The task or the simulation has added a remark. */
    NOTE
  }
}

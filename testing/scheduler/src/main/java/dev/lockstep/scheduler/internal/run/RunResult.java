package dev.lockstep.scheduler.internal.run;

import java.io.Serializable;
import java.util.List;
import java.util.Optional;

/**
 * The result of one run.
 *
 * @param message the explanation of any ending but {@code COMPLETED}
 * @param serializedOutput the value that the task has returned, if the run has completed
 * @param printed the end of what the run wrote to {@code System.out} and {@code System.err}
 * @param fingerprint a hash of all steps, with their threads and times
 * @param steps the number of steps of all threads
 * @param nanos the virtual time at the end of the run
 * @param reachedNewCode whether the run reached a point that no run with the same classes had
 *     reached
 * @param fastForwarded whether the clock sped up because the threads seemed to be busy-waiting
 * @param doubt the first way in which the run departed from a real JVM, with its stack, or the
 *     empty string. A failure of such a run may be the scheduler's
 * @param remarks lines on the thread that was late and on stale reads, if the run was traced
 * @param survey the conflicts, which are empty unless the options asked for them
 * @param races the data races. The first line of each is the same in all runs
 * @param unread the exceptions that nobody has read, if a fine-grained run has completed
 * @param trace the steps, which are empty unless the options asked for them
 * @param events what happened on the simulated hosts, in its true order
 */
@SuppressWarnings("ArrayRecordComponent") // Results are compared by their fingerprints.
public record RunResult(
    Ending ending,
    String message,
    byte[] serializedOutput,
    String printed,
    long fingerprint,
    long steps,
    long nanos,
    boolean reachedNewCode,
    boolean fastForwarded,
    String doubt,
    String remarks,
    Survey survey,
    List<String> races,
    List<UnreadException.Summary> unread,
    Trace trace,
    List<Event> events)
    implements Serializable {

  /** The reason why a run has ended. */
  public enum Ending {
    /** The task has returned. */
    COMPLETED,
    /** The task, or any thread of a fine-grained run, has thrown an exception. */
    THREW,
    /**
     * Threads wait, and nothing can wake them, or a thread waits for a write that it never sees.
     */
    DEADLOCK,
    /** Two threads were free to use an object that is not thread-safe, and one changed it. */
    DATA_RACE,
    /** The run was cut off before its threads had finished. */
    STEP_LIMIT,
    /** The program did something that the scheduler does not control. */
    ESCAPED
  }

  /** Returns the result of a run that the scheduler could not bring to an end. */
  public static RunResult escaped(String message) {
    return new RunResult(
        Ending.ESCAPED,
        message,
        new byte[0],
        "",
        0,
        0,
        0,
        false,
        false,
        "",
        "",
        Survey.EMPTY,
        List.of(),
        List.of(),
        Trace.EMPTY,
        List.of());
  }

  /**
   * Returns the value that the task of a completed run has returned, with classes from the given
   * loader.
   */
  public Serializable output(ClassLoader loader) {
    if (ending != Ending.COMPLETED) {
      throw new IllegalStateException("The run has no output. " + message);
    }
    return Serialization.read(serializedOutput, loader);
  }

  /**
   * Describes the first difference between the steps of two traced runs. Their outputs are not
   * compared.
   */
  public Optional<String> firstDifference(RunResult replay) {
    boolean isComparable = trace.isComplete() && replay.trace.isComplete();
    for (int i = 0; isComparable && i < Math.max(trace.size(), replay.trace.size()); i++) {
      if (!trace.describe(i).equals(replay.trace.describe(i))) {
        return Optional.of(
            "step "
                + (i + 1)
                + " was \""
                + trace.describe(i)
                + "\", but in the replay it was \""
                + replay.trace.describe(i)
                + "\"");
      }
    }
    if (ending != replay.ending) {
      return Optional.of("the run and its replay ended differently");
    }
    return fingerprint == replay.fingerprint
        ? Optional.empty()
        : Optional.of("the run and its replay took their steps at different times");
  }
}

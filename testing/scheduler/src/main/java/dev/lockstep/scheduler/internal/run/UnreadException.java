package dev.lockstep.scheduler.internal.run;

import java.io.InterruptedIOException;
import java.io.Serializable;
import java.net.SocketTimeoutException;
import java.nio.channels.ClosedByInterruptException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;

/**
 * An exception that has ended a thread or a task, and that no code of the program has received.
 *
 * @param thread the name of the thread that threw it
 * @param group the name of that thread's node, or "main"
 * @param nanos the time at which it was thrown
 */
public record UnreadException(
    Throwable thrown, Victim victim, String thread, String group, long nanos) {
  private static final int MAX_CAUSES = 16;

  /** The things that an exception can end. */
  public enum Victim {
    THREAD("a thread ended with an uncaught %s"),
    PERIODIC_TASK("a periodic task ended with an unread %s"),
    FUTURE("a future failed with an unread %s");

    private final String sentence;

    Victim(String sentence) {
      this.sentence = sentence;
    }
  }

  /**
   * The facts about an exception that outlast its run.
   *
   * @param type the name of the exception's class
   * @param origin the result of {@link StackTraces#origin}
   * @param text one line that is the same for all such exceptions, followed by the stack
   */
  public record Summary(
      String type, String origin, Victim victim, boolean isAssertion, long nanos, String text)
      implements Serializable {
    /** Returns whether two exceptions of the same class have ended the same kind of thing. */
    public boolean isLike(Summary other) {
      return type.equals(other.type) && victim == other.victim && isAssertion == other.isAssertion;
    }
  }

  /** Returns an exception, followed by its causes. */
  public static List<Throwable> chain(Throwable thrown) {
    List<Throwable> chain = new ArrayList<>();
    for (Throwable at = thrown; at != null && chain.size() < MAX_CAUSES; at = at.getCause()) {
      chain.add(at);
    }
    return chain;
  }

  /** Returns whether an exception stems from an interrupt or a cancellation. */
  public static boolean isCancellation(Throwable thrown) {
    for (Throwable cause : chain(thrown)) {
      if (cause instanceof InterruptedException
          || cause instanceof CancellationException
          || cause instanceof ClosedByInterruptException
          || (cause instanceof InterruptedIOException
              && !(cause instanceof SocketTimeoutException))) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether a failed assertion is the exception or one of its causes. */
  public boolean isAssertion() {
    return chain(thrown).stream().anyMatch(AssertionError.class::isInstance);
  }

  /** Describes the first exception of each kind, which may run code of the program. */
  public static List<Summary> summarize(List<UnreadException> exceptions) {
    List<Summary> summaries = new ArrayList<>();
    for (UnreadException exception : exceptions) {
      Summary summary = exception.summary();
      if (summaries.stream().noneMatch(summary::isLike)) {
        summaries.add(summary);
      }
    }
    return summaries;
  }

  private Summary summary() {
    String type = thrown.getClass().getName();
    return new Summary(
        type,
        StackTraces.origin(thrown),
        victim,
        isAssertion(),
        nanos,
        victim.sentence.replace("%s", type)
            + "\n  "
            + thread
            + " threw "
            + StackTraces.format(thrown));
  }
}

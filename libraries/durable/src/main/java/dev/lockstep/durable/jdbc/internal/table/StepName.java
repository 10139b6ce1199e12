package dev.lockstep.durable.jdbc.internal.table;

import dev.lockstep.durable.execution.ProgramStep;
import java.util.Locale;

/**
 * The kind and the name of a step. Two steps with the same name but different kinds are different
 * steps.
 */
public record StepName(Kind kind, String name) {

  /** The last step of every program, which holds the program's result. */
  public static final StepName RETURN = new StepName(Kind.RETURN, "return");

  /** A step whose row the database has lost. No program can ask for a step with an empty name. */
  public static final StepName MISSING = new StepName(Kind.RUN, "");

  /** The kinds of steps. Their names are stored in the database. */
  public enum Kind {
    /** An action that the worker runs. */
    RUN,
    /** A call, which is settled from outside the program. */
    CALL,
    /** A sleep, which is settled when its time is over. */
    SLEEP,
    /** The end of the program. */
    RETURN;

    public boolean isLocal() {
      return this == RUN || this == RETURN;
    }
  }

  /** Parses the result of {@link #text}. */
  public static StepName parse(String text) {
    int space = text.indexOf(' ');
    return new StepName(
        Kind.valueOf(text.substring(0, space).toUpperCase(Locale.ROOT)), text.substring(space + 1));
  }

  /** Returns whether a step of a journal is {@link #MISSING}. */
  public static boolean isMissing(ProgramStep step) {
    return step.name().equals(MISSING.text());
  }

  /** Returns the name by which the core knows the step. */
  public String text() {
    return kind.name().toLowerCase(Locale.ROOT) + " " + name;
  }

  /** Returns a description for messages, such as {@code call "ship"}. */
  @Override
  public String toString() {
    return kind == Kind.RETURN
        ? "the end of the program"
        : kind.name().toLowerCase(Locale.ROOT) + " \"" + name + "\"";
  }
}

package dev.lockstep.durable.jdbc;

import dev.lockstep.durable.Promise;
import dev.lockstep.durable.PromiseState;
import dev.lockstep.durable.TaskState;
import dev.lockstep.durable.execution.ProgramStep;
import dev.lockstep.durable.jdbc.internal.table.StepName;
import dev.lockstep.durable.jdbc.internal.table.StoredExecution;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes the problem of an execution, for {@link Status} and {@link Summary}. */
final class ExecutionProblem {

  private static final int MAX_FAILURE_LENGTH = 2000;

  private ExecutionProblem() {}

  /** Returns the problem of an execution whose journal is loaded, or null if it has none. */
  static @Nullable String of(StoredExecution row) {
    List<ProgramStep> steps = row.execution().steps();
    String failure = null;
    if (!steps.isEmpty() && steps.getLast().name().equals(StepName.RETURN.text())) {
      Promise result = steps.getLast().promise();
      failure = result.state() == PromiseState.REJECTED ? result.value().name() : null;
    }
    return of(row.execution().state(), row.care().problem(), failure);
  }

  /**
   * Returns the problem of an execution, or null if it has none.
   *
   * @param problem the content of the column {@code problem}
   * @param failure the stored failure with which the program has ended, or null if there is none
   */
  static @Nullable String of(TaskState state, @Nullable String problem, @Nullable String failure) {
    boolean hasEnded = state == TaskState.FULFILLED;
    FailedAttempt attempt = FailedAttempt.read(state, problem);
    if (attempt != null) {
      return attempt.describe(hasEnded);
    }
    if (problem != null || failure == null) {
      return problem;
    }
    return "the program failed: "
        + summarize(Failure.read(failure))
        + (hasEnded
            ? ""
            : "; the execution ends when its open calls and children have ended. To end it"
                + " sooner, settle the calls or cancel it");
  }

  /** Returns the messages of a failure and its causes, cut off if they are very long. */
  static String summarize(Failure failure) {
    String text = failure.toString();
    return NameValidator.sanitize(
        text.length() <= MAX_FAILURE_LENGTH ? text : text.substring(0, MAX_FAILURE_LENGTH) + "…");
  }
}

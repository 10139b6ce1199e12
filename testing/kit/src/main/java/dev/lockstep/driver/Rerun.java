package dev.lockstep.driver;

import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.driver.internal.run.DriveRequest;
import dev.lockstep.driver.internal.run.ReplayResult;
import dev.lockstep.paths.BoundedModel;
import dev.lockstep.tlc.ActionCall;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.trace.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Replays the steps of a {@link Scenario} against an implementation, one at a time.
 *
 * @hidden only kept for compatibility
 */
public final class Rerun {

  /**
   * A step that was replayed.
   *
   * @param number the number of the step, counted from 1
   * @param of the total number of steps
   * @param action the step
   * @param allowed whether the spec allows the step in this state
   * @param outcome a description of what the code did
   * @param changes the changes of the spec's variables, one per line
   * @hidden only kept for compatibility
   */
  public record Shown(
      int number,
      int of,
      ActionCall action,
      boolean allowed,
      String outcome,
      List<String> changes) {
    /** Copies the changes. */
    public Shown {
      changes = List.copyOf(changes);
    }
  }

  /**
   * A listener that is notified of each step. It may block to delay the next step.
   *
   * @hidden only kept for compatibility
   */
  public interface Audience {
    /** Called after a step on which code and spec agree. */
    void show(Shown step);
  }

  /**
   * The result of a replay.
   *
   * @param finding the difference between code and spec, if there is one
   * @param warnings if there is no difference, one sentence for each thing that was not checked or
   *     that makes the result almost meaningless
   * @hidden only kept for compatibility
   */
  public record Result(Optional<Finding> finding, List<String> warnings) {
    /** Copies the warnings. */
    public Result {
      warnings = List.copyOf(warnings);
    }
  }

  private Rerun() {}

  /**
   * Replays a scenario.
   *
   * @return the difference between code and spec, if there is one
   */
  public static Optional<Finding> run(
      BoundedModel model,
      Implementation code,
      Scenario scenario,
      TrialOptions options,
      Audience audience)
      throws DriverException, SpecException {
    return replay(model, code, scenario, options, audience).finding();
  }

  /** Replays a scenario, and returns the result with the warnings that weaken it. */
  public static Result replay(
      BoundedModel model,
      Implementation code,
      Scenario scenario,
      TrialOptions options,
      Audience audience)
      throws DriverException, SpecException {
    ReplayResult result = DriveRequest.of(options).replay(model, code.code, scenario, audience);
    Assessment assessment = result.assessment();
    // The released result has no place for a reason, which is therefore its last warning.
    return new Result(
        result.finding(),
        Diagnostic.texts(
            Stream.concat(assessment.warnings().stream(), assessment.reason().stream()).toList()));
  }
}

package dev.lockstep.prover.internal.infer;

import dev.lockstep.tlc.Configuration;
import dev.lockstep.tlc.ModelChecker;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.value.TlaValue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks the goal in the model that the user's configuration describes. The model checker finds
 * violations that are too deep or too rare for the samples of reachable states.
 */
final class ConfiguredModel {

  /** A limit on the number of states is not enough, because the states may grow without end. */
  private static final ModelChecker.Options LIMITS =
      ModelChecker.Options.deterministic()
          .withFingerprintBytes(1 << 25)
          .withMaxStates(2_000_000)
          .withBudget(Duration.ofSeconds(20));

  private ConfiguredModel() {}

  /**
   * Returns the states of a run that violates the goal in the model. The caller must confirm the
   * run, because the configuration may replace definitions of the spec.
   */
  static Optional<List<Map<String, TlaValue>>> violation(SpecSource spec, InferenceGoal goal)
      throws InterruptedException {
    try {
      Configuration config =
          Configuration.of(spec)
              .checking(goal.invariants(), goal.properties(), /* deadlock= */ false);
      if (config.names("SPECIFICATION").isEmpty() && config.names("NEXT").isEmpty()) {
        return Optional.empty();
      }
      SpecSource model =
          new SpecSource(spec.module(), spec.directories(), spec.configName(), config.text());
      List<Map<String, TlaValue>> run =
          ModelChecker.check(model, LIMITS).trace().stream()
              .map(ModelChecker.TraceStep::state)
              .toList();
      return run.isEmpty() ? Optional.empty() : Optional.of(run);
    } catch (SpecException cannotBeChecked) {
      // A proof needs neither values for all constants nor a spec that TLC can evaluate.
      return Optional.empty();
    }
  }
}

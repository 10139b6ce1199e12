package dev.lockstep.prover.internal.infer;

import dev.lockstep.prover.internal.run.ProverThreadPool;
import dev.lockstep.tlc.Configuration;
import dev.lockstep.tlc.ModelChecker;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.value.TlaValue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;

/**
 * Checks the goal in the model that the user's configuration describes. The model checker finds
 * violations that are too deep or too rare for the samples of reachable states. It runs on a thread
 * of its own, beside the search for lemmas. Only one thread may use this class.
 */
final class ConfiguredModel implements AutoCloseable {

  /** A limit on the number of states is not enough, because the states may grow without end. */
  private static final ModelChecker.Options LIMITS =
      ModelChecker.Options.deterministic()
          .withFingerprintBytes(1 << 25)
          .withMaxStates(2_000_000)
          .withBudget(Duration.ofSeconds(20));

  /** Many proofs succeed within this time, and a check would only slow them down. */
  private static final Duration START_DELAY = Duration.ofSeconds(2);

  private final long createdNanos = System.nanoTime();
  private final ProverThreadPool worker = new ProverThreadPool(1);
  private final FutureTask<Optional<List<Map<String, TlaValue>>>> check;
  private boolean isStarted;

  ConfiguredModel(SpecSource spec, InferenceGoal goal) {
    this.check = new FutureTask<>(() -> search(spec, goal));
  }

  /** Starts the check if it is due, and returns whether it has ended. */
  boolean poll() {
    if (System.nanoTime() - createdNanos >= START_DELAY.toNanos()) {
      start();
    }
    return check.isDone();
  }

  /**
   * Waits for the check, and returns the states of a run that violates the goal in the model. The
   * caller must confirm the run, because the configuration may replace definitions of the spec.
   */
  Optional<List<Map<String, TlaValue>>> violation() throws SpecException, InterruptedException {
    start();
    return ProverThreadPool.await(check);
  }

  private void start() {
    if (!isStarted) {
      isStarted = true;
      worker.execute(check);
    }
  }

  @Override
  public void close() {
    worker.close();
  }

  private static Optional<List<Map<String, TlaValue>>> search(SpecSource spec, InferenceGoal goal)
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

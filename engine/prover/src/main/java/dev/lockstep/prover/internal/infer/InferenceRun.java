package dev.lockstep.prover.internal.infer;

import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.prover.internal.run.ObligationRunner;
import dev.lockstep.prover.internal.run.ProofReason;
import dev.lockstep.prover.internal.run.ProofRun;
import dev.lockstep.prover.internal.run.ProofSource;
import dev.lockstep.prover.internal.run.ProverThreadPool;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.spec.TemporaryDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A single run of {@code prove --infer}, on a thread of its own. Any thread may stop it. */
public final class InferenceRun {

  private final ProofSource source;
  private final SearchLimits limits;
  private final Optional<Path> destination;
  private final ObligationRunner solving;
  private final ProofRun.Listener listener;
  private final InferenceReport report = new InferenceReport();
  private final TemporaryDirectory scratch = TemporaryDirectory.create("lockstep-inference");
  private final FutureTask<Boolean> task = new FutureTask<>(this::infer);
  private volatile String activity = "starting";

  /**
   * Creates a run.
   *
   * @param source the spec, with the invariants to prove. Without them, the goal is the invariants
   *     of the configuration, or else the safety properties in the spec's theorems
   * @param destination the folder in which the caller will save the proof module. The module gets a
   *     name that replaces no other file there
   */
  public InferenceRun(
      ProofSource source, Path destination, ObligationRunner solving, ProofRun.Listener listener) {
    this(source, SearchLimits.FULL, Optional.of(destination), solving, listener);
  }

  private InferenceRun(
      ProofSource source,
      SearchLimits limits,
      Optional<Path> destination,
      ObligationRunner solving,
      ProofRun.Listener listener) {
    this.source = source;
    this.limits = limits;
    this.destination = destination;
    this.solving = solving;
    this.listener =
        (what, done, all) -> {
          activity = what;
          listener.onProgress(what, done, all);
        };
  }

  /** Returns a run that searches only briefly, and whose proof module will not be saved. */
  public static InferenceRun brief(
      ProofSource source, ObligationRunner solving, ProofRun.Listener listener) {
    return new InferenceRun(source, SearchLimits.SHORT, Optional.empty(), solving, listener);
  }

  /**
   * Returns the source of a protocol's spec, without its proof.
   *
   * @param invariants the invariants to prove, or none for the module's theorems
   */
  public static ProofSource sourceOf(SpecFiles files, List<String> invariants) {
    String module = files.protocol().spec();
    // In an extension of a protocol, the name Spec stands for the protocol that it extends.
    String config = invariants.isEmpty() ? "" : "SPECIFICATION " + files.protocol().specification();
    SpecSource spec = new SpecSource(module, List.of(files.directory()), module + ".cfg", config);
    return ProofSource.of(files, spec, ProofSource.Part.MAIN).withInvariants(invariants);
  }

  /** Makes {@link #result} return immediately with the results so far. */
  public void stop() {
    task.cancel(/* mayInterruptIfRunning= */ true);
  }

  /**
   * Infers a proof and checks it, for at most the given time. This method must be called exactly
   * once. It throws {@code TranslationException} if the spec cannot be translated, and {@code
   * SolverException} if the solver fails.
   */
  public InferenceResult result(Duration budget) throws SpecException {
    long start = System.nanoTime();
    try (scratch;
        ProverThreadPool worker = new ProverThreadPool(1)) {
      worker.execute(task);
      Optional<ProofReason> stop = Optional.empty();
      try {
        if (!finishesWithin(budget)) {
          report.note("The time budget ran out. Raise --budget-seconds, or try another --seed.");
          report.note("The prover stopped at: " + activity + ".");
          stop = Optional.of(ProofReason.TIME_BUDGET);
        }
      } catch (CancellationException | InterruptedException e) {
        report.note("The prover was interrupted at: " + activity + ".");
        stop = Optional.of(ProofReason.INTERRUPTED);
      }
      InferenceResult result = report.result(Duration.ofNanos(System.nanoTime() - start), stop);
      stop();
      return result;
    }
  }

  private boolean finishesWithin(Duration budget) throws SpecException, InterruptedException {
    try {
      return task.get(budget.toSeconds(), TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      return ProverThreadPool.await(task);
    }
  }

  private boolean infer() throws SpecException, InterruptedException {
    listener.onProgress("translating", 0, 0);
    ModuleChecker checker =
        new ModuleChecker(source, scratch.path(), destination, solving, listener);
    new Inference(source, limits, checker, solving, report, listener).run(task::isCancelled);
    return true;
  }
}

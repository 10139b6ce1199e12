package dev.lockstep.cli.internal.prove;

import dev.lockstep.cli.internal.shutdown.GracefulStop;
import dev.lockstep.prover.internal.infer.InferenceResult;
import dev.lockstep.prover.internal.infer.InferenceRun;
import dev.lockstep.prover.internal.run.ObligationRunner;
import dev.lockstep.prover.internal.run.ProofResult;
import dev.lockstep.prover.internal.run.ProofRun;
import dev.lockstep.prover.internal.run.ProofSource;
import dev.lockstep.prover.internal.symbolic.TranslationException;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.Verdict;
import java.time.Duration;
import java.util.Optional;

/**
 * A proof of invariants that are not inductive by themselves, with lemmas from a brief search.
 *
 * @param proof the prover's result for the invariants together with the lemmas
 * @param elapsed the time of the failed proof and of the search
 */
record ProofCompletion(InferenceResult inference, ProofResult proof, Duration elapsed) {

  /** The search ends by its own limits, which are counts. */
  private static final Duration UNLIMITED = Duration.ofSeconds(Long.MAX_VALUE);

  /** Returns whether the user named invariants, and one of them is known not to be inductive. */
  static boolean isWorthTrying(ProofSource source, ProofResult result) {
    return !source.invariants().isEmpty()
        && result.verdict() == Verdict.INCONCLUSIVE
        && result.open().stream().anyMatch(open -> open.counterexample().isPresent());
  }

  /** Searches for the lemmas that a failed proof lacks. */
  static Optional<ProofCompletion> search(
      ProofSource source,
      ProofResult failed,
      ObligationRunner solving,
      ProofRun.Listener listener,
      GracefulStop interruption) {
    InferenceRun run = InferenceRun.brief(source, solving, listener);
    interruption.onStopRequested(run::stop);
    try {
      InferenceResult found = run.result(UNLIMITED);
      // A disagreement with the model checker is a bug, which must not be hidden.
      return found
          .checked()
          .map(InferenceResult.Checked::result)
          .filter(proof -> proof.verdict() == Verdict.HOLDS || proof.disagreement().isPresent())
          .map(proof -> new ProofCompletion(found, proof, failed.elapsed().plus(found.elapsed())));
    } catch (SpecException | TranslationException beyondInference) {
      return Optional.empty();
    }
  }
}

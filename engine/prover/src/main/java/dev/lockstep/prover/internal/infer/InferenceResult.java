package dev.lockstep.prover.internal.infer;

import dev.lockstep.prover.internal.finite.ProofCounterexample;
import dev.lockstep.prover.internal.run.ProofFindings;
import dev.lockstep.prover.internal.run.ProofReason;
import dev.lockstep.tlc.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The result of an inference.
 *
 * @param reason the reason for an inconclusive verdict
 * @param goals the names of the properties that were asked for
 * @param lemmas the type invariant and the lemmas. Unless the verdict is that they hold, they were
 *     only tested
 * @param checked the module that the prover checked last, unless the search went on after that
 * @param violation a run that breaks a goal, which TLC has confirmed
 * @param open a step that the lemmas do not exclude. Its claim is a sentence such as "Acquire keeps
 *     Mutex"
 */
public record InferenceResult(
    Verdict verdict,
    Optional<ProofReason> reason,
    List<String> goals,
    List<InferredLemma> lemmas,
    Optional<Checked> checked,
    Optional<ProofCounterexample> violation,
    Optional<ProofCounterexample> open,
    List<String> notes,
    Duration elapsed) {

  /** A proof module, with the prover's result for exactly this text. */
  public record Checked(String module, String text, ProofFindings result) {}
}

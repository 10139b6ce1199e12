package dev.lockstep.prover.internal.infer;

import dev.lockstep.prover.internal.finite.ProofCounterexample;
import dev.lockstep.prover.internal.run.ProofReason;
import dev.lockstep.tlc.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The results of an inference so far. A stopped run is reported while it may still be writing. */
final class InferenceReport {

  private List<String> goals = List.of();
  private List<InferredLemma> lemmas = List.of();
  private Optional<InferenceResult.Checked> checked = Optional.empty();
  private Optional<ProofCounterexample> violation = Optional.empty();
  private Optional<ProofCounterexample> open = Optional.empty();
  private List<String> hints = List.of();
  private final List<String> notes = new ArrayList<>();
  private final List<String> notesIfInconclusive = new ArrayList<>();

  synchronized void setGoals(List<String> names) {
    goals = names;
  }

  /** Records the current lemmas, and the step that they do not exclude, if one is known. */
  synchronized void setLemmas(ProofModule module, Optional<ProofCounterexample> step) {
    lemmas = module.definitions();
    open = step;
    checked = Optional.empty();
  }

  synchronized void setChecked(InferenceResult.Checked module) {
    checked = Optional.of(module);
  }

  synchronized void setViolation(ProofCounterexample run) {
    violation = Optional.of(run);
  }

  /**
   * Forgets the lemmas and the advice, which would mislead once it is clear that no proof exists.
   */
  synchronized void discardProof() {
    hints = List.of();
    lemmas = List.of();
    open = Optional.empty();
    checked = Optional.empty();
  }

  /** Records the advice about the latest check, in place of any earlier advice. */
  synchronized void setHints(List<String> sentences) {
    hints = sentences;
  }

  synchronized void note(String sentence) {
    notes.add(sentence);
  }

  /** Adds a note that a later proof or violation makes irrelevant. */
  synchronized void noteIfInconclusive(String sentence) {
    notesIfInconclusive.add(sentence);
  }

  /** Returns the result. Only the prover's verdict on the written module can make it hold. */
  synchronized InferenceResult result(Duration elapsed, Optional<ProofReason> stop) {
    boolean proved = checked.filter(one -> one.result().verdict() == Verdict.HOLDS).isPresent();
    Verdict verdict =
        violation.isPresent() ? Verdict.VIOLATED : proved ? Verdict.HOLDS : Verdict.INCONCLUSIVE;
    List<String> doubts = verdict == Verdict.INCONCLUSIVE ? notesIfInconclusive : List.of();
    Optional<ProofReason> ofCheck = checked.flatMap(one -> one.result().reason());
    ProofReason reason =
        ofCheck
            .filter(ProofReason::isPartlyProved)
            .or(() -> stop)
            .or(() -> ofCheck)
            .orElse(ProofReason.NO_INFERRED_PROOF);
    return new InferenceResult(
        verdict,
        verdict == Verdict.INCONCLUSIVE ? Optional.of(reason) : Optional.empty(),
        goals,
        lemmas,
        checked,
        violation,
        open,
        Stream.of(doubts, notes, hints).flatMap(List::stream).toList(),
        elapsed);
  }
}

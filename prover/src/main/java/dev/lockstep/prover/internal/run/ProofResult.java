package dev.lockstep.prover.internal.run;

import dev.lockstep.catalog.ProofSummary;
import dev.lockstep.prover.internal.finite.Counterexample;
import dev.lockstep.prover.internal.proof.Obligation;
import dev.lockstep.prover.internal.tactic.Outcome;
import dev.lockstep.tlc.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What became of a proof.
 *
 * @param theorems what is claimed, whatever the verdict
 * @param obligations how many there are
 * @param outcomes of those that were tried, in order
 * @param violation a run from an initial state that breaks a theorem
 * @param notes sentences about what could not be done
 */
public record ProofResult(
    Verdict verdict,
    List<ProofSummary.Statement> theorems,
    List<String> assumptions,
    int obligations,
    List<Outcome> outcomes,
    List<Open> open,
    Optional<Counterexample> violation,
    List<String> notes,
    Duration elapsed) {

  /** An obligation that is not proved, with states that refute it but need not be reachable. */
  public record Open(Obligation obligation, Optional<Counterexample> counterexample) {}

  /** Returns how many obligations are proved. */
  public int proved() {
    return outcomes.size() - open.size();
  }
}

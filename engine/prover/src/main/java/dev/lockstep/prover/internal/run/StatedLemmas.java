package dev.lockstep.prover.internal.run;

import dev.lockstep.prover.internal.proof.Proof;
import dev.lockstep.prover.internal.proof.ProofObligations;
import dev.lockstep.prover.internal.proof.SideLemma;
import dev.lockstep.prover.internal.symbolic.TranslationException;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.term.ModuleTree;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The result of proving the lemmas that a proof uses from their own premises alone. The proof
 * itself also assumes the type invariants, and so shows these lemmas only for the reachable states.
 *
 * @param unproved the lemmas that could not be proved as they are stated
 * @param guesses the assumptions about variables to which a lemma gives no type
 */
record StatedLemmas(List<ModuleTree.Statement> unproved, List<String> guesses) {

  static StatedLemmas check(ProofRequest request, ObligationRunner solving)
      throws SpecException, InterruptedException {
    Proof proof = request.plain().proof().ofUsedLemmas();
    List<SideLemma> lemmas = proof.sideLemmas();
    if (lemmas.isEmpty()) {
      return new StatedLemmas(List.of(), List.of());
    }
    ProofObligations obligations;
    try {
      obligations = request.translate(proof).obligations();
    } catch (TranslationException refusal) {
      return new StatedLemmas(lemmas.stream().map(SideLemma::statement).toList(), List.of());
    }
    Set<String> subjects = lemmas.stream().map(SideLemma::subject).collect(Collectors.toSet());
    Set<String> open = ConcurrentHashMap.newKeySet();
    solving.run(
        obligations.all().stream().filter(one -> subjects.contains(one.subject())).toList(),
        Collections.synchronizedMap(new IdentityHashMap<>()),
        obligation -> open.contains(obligation.subject()),
        outcome -> {
          if (!outcome.proved()) {
            open.add(outcome.obligation().subject());
          }
          return true;
        });
    return new StatedLemmas(
        lemmas.stream()
            .filter(lemma -> open.contains(lemma.subject()))
            .map(SideLemma::statement)
            .toList(),
        obligations.lemmaGuesses());
  }
}

package dev.lockstep.prover.internal.run;

import dev.lockstep.prover.internal.proof.LivenessObligations;
import dev.lockstep.prover.internal.proof.Obligation;
import dev.lockstep.prover.internal.solver.SmtSolver;
import dev.lockstep.prover.internal.tactic.AttemptPortfolio;
import dev.lockstep.prover.internal.tactic.ObligationOutcome;
import dev.lockstep.tlc.SpecException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The solver and the settings that are used to prove obligations.
 *
 * @param jobs the number of obligations that are attempted concurrently
 * @param maxOpen the maximum number of failed obligations. Once this many could not be proved, the
 *     obligations that have not been attempted yet are skipped
 */
public record ObligationRunner(SmtSolver solver, int effort, int seed, int jobs, int maxOpen) {

  /**
   * Returns the attempts for obligations that may well be false, cheapest first.
   *
   * @param known the outcomes of the proved obligations, which the attempts use and add to
   */
  List<LivenessObligations.Attempt> briefAttempts(Map<Obligation, ObligationOutcome> known) {
    AttemptPortfolio portfolio = new AttemptPortfolio(solver, effort, seed);
    return Stream.of(false, true)
        .<LivenessObligations.Attempt>map(
            thorough ->
                obligation -> {
                  if (!known.containsKey(obligation)) {
                    ObligationOutcome outcome = portfolio.proveBriefly(obligation, thorough);
                    if (outcome.proved()) {
                      known.put(obligation, outcome);
                    }
                  }
                  return known.containsKey(obligation);
                })
        .toList();
  }

  /** Reports outcomes in list order, and attempts only the obligations that are not yet known. */
  void run(
      List<Obligation> obligations,
      Map<Obligation, ObligationOutcome> known,
      Consumer<ObligationOutcome> outcomes)
      throws SpecException, InterruptedException {
    AtomicInteger open = new AtomicInteger();
    run(
        obligations,
        known,
        obligation -> false,
        outcome -> {
          outcomes.accept(outcome);
          return outcome.proved() || open.incrementAndGet() < maxOpen;
        });
  }

  /**
   * Reports outcomes in list order until {@code proceeds} returns false.
   *
   * @param known a thread-safe map of earlier outcomes, to which the new ones are added
   * @param isSkipped a thread-safe test. Once it is true for an obligation, it must stay true
   */
  void run(
      List<Obligation> obligations,
      Map<Obligation, ObligationOutcome> known,
      Predicate<Obligation> isSkipped,
      Predicate<ObligationOutcome> proceeds)
      throws SpecException, InterruptedException {
    AttemptPortfolio portfolio = new AttemptPortfolio(solver, effort, seed);
    try (ProverThreadPool workers = new ProverThreadPool(jobs)) {
      List<Future<Optional<ObligationOutcome>>> tasks = new ArrayList<>();
      for (Obligation one : obligations) {
        tasks.add(
            workers.start(
                () ->
                    known.containsKey(one) || isSkipped.test(one)
                        ? Optional.ofNullable(known.get(one))
                        : Optional.of(portfolio.prove(one))));
      }
      for (int i = 0; i < tasks.size(); i++) {
        if (!isSkipped.test(obligations.get(i))) {
          ObligationOutcome outcome = ProverThreadPool.await(tasks.get(i)).orElseThrow();
          known.put(obligations.get(i), outcome);
          if (!proceeds.test(outcome)) {
            return;
          }
        }
      }
    }
  }
}

package dev.lockstep.prover.internal.tactic;

import dev.lockstep.prover.internal.proof.Obligation;
import java.util.List;

/**
 * The result of an attempt to prove an obligation.
 *
 * @param scripts the solver's input scripts. If the obligation is proved, every script is
 *     unsatisfiable, and these results together imply the obligation. Otherwise the list holds the
 *     script for the part of the obligation that could not be proved
 */
public record ObligationOutcome(Obligation obligation, boolean proved, List<String> scripts) {}

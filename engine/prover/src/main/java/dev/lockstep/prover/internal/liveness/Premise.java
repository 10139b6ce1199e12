package dev.lockstep.prover.internal.liveness;

import dev.lockstep.tlc.internal.term.Term;

/**
 * A premise of the rule for liveness. It has no free names, and must follow from the invariants.
 *
 * @param title a sentence, or for a premise about steps the words after "Action keeps"
 * @param isAboutSteps whether the formula is an action, and not a state predicate
 */
public record Premise(String title, Term formula, boolean isAboutSteps, Term.Place place) {}

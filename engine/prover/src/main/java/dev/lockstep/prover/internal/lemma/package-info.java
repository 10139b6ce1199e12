/**
 * The language of lemmas, and the search for a lemma that holds in all known reachable states and
 * excludes a given state. A lemma has the form {@code \A x \in S, y \in T : ~(a /\ b /\ c)}. Each
 * quantifier is a <em>slot</em>, its set is a <em>range</em>, and each of {@code a}, {@code b} and
 * {@code c} is a <em>literal</em>: an atom or its negation.
 */
@NullMarked
package dev.lockstep.prover.internal.lemma;

import org.jspecify.annotations.NullMarked;

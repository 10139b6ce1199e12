package dev.lockstep.prover.internal.translation;

import dev.lockstep.prover.internal.symbolic.Value;
import dev.lockstep.tlc.internal.term.Term;
import java.util.Optional;

/**
 * Ends a translation in which a constant was guessed to be a set, and the module asks whether it is
 * a string or a model value. The next translation lets the constant be either.
 */
final class ComparedWithName extends RuntimeException {

  private final Value constant;
  private final Optional<Term> isName;

  ComparedWithName(Value constant, Optional<Term> isName) {
    this.constant = constant;
    this.isName = isName;
  }

  Value constant() {
    return constant;
  }

  /**
   * Returns the comparison, in the form that is true if the constant is the name, unless it has
   * bound names.
   */
  Optional<Term> isName() {
    return isName;
  }
}

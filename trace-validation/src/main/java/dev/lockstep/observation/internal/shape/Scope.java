package dev.lockstep.observation.internal.shape;

import dev.lockstep.tlc.internal.term.Term;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The meanings of the parameters and bound names around a term. An argument is kept as a term,
 * because it may be an action, or a variable that the definition primes.
 */
record Scope(Map<Term.Parameter, Argument> arguments, Map<Term.Parameter, Shape> values) {

  static final Scope EMPTY = new Scope(Map.of(), Map.of());

  /** A term with the scope in which it is written. */
  static final class Argument {
    final Term term;
    final Scope scope;

    /** The shape of the term, once it is known. */
    @Nullable Shape shape;

    Argument(Term term, Scope scope) {
      this.term = term;
      this.scope = scope;
    }
  }

  Scope with(Term.Parameter name, Shape shape) {
    Map<Term.Parameter, Shape> more = new HashMap<>(values);
    more.put(name, shape);
    return new Scope(arguments, more);
  }

  /**
   * Returns this scope with the arguments of a call that is written in the scope {@code caller}.
   */
  Scope with(List<Term.Parameter> names, List<Term> terms, Scope caller) {
    Map<Term.Parameter, Argument> more = new HashMap<>(arguments);
    for (int index = 0; index < names.size(); index++) {
      more.put(names.get(index), new Argument(terms.get(index), caller));
    }
    return new Scope(more, values);
  }
}

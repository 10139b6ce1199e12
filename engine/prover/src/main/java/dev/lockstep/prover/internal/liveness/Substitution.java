package dev.lockstep.prover.internal.liveness;

import dev.lockstep.prover.internal.translation.TermBuilders;
import dev.lockstep.prover.internal.translation.TermSyntax;
import dev.lockstep.tlc.internal.term.Definition;
import dev.lockstep.tlc.internal.term.Term;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Replaces free names with terms. No name is captured, provided that the free names of these terms
 * are bound nowhere in the module.
 */
final class Substitution {
  private final Map<Term.Parameter, Term> values;
  private final Map<Definition, Definition> copies = new HashMap<>();

  private Substitution(Map<Term.Parameter, Term> values) {
    this.values = values;
  }

  static Term apply(Term term, List<Term.Parameter> names, List<Term> values) {
    Map<Term.Parameter, Term> byName = new HashMap<>();
    for (int i = 0; i < names.size(); i++) {
      byName.put(names.get(i), values.get(i));
    }
    return byName.isEmpty() ? term : new Substitution(byName).apply(term);
  }

  /** Returns the body of a called definition, with the arguments in place of its parameters. */
  static Term inline(Term.Call call) {
    return apply(call.definition().body(), call.definition().parameters(), call.arguments());
  }

  private Term apply(Term term) {
    // An argument may contain another use of the definition or quantifier that is being replaced.
    List<Term.Parameter> bound = term instanceof Term.Call ? List.of() : TermSyntax.binds(term);
    Substitution inner = without(bound);
    int sets = term instanceof Term.Binder binder ? binder.bounds().size() : 0;
    Term copy = TermBuilders.map(term, (i, part) -> (i < sets ? this : inner).apply(part));
    if (copy instanceof Term.Call call) {
      return new Term.Call(copy(call.definition()), call.arguments(), call.place());
    }
    if (!(copy instanceof Term.Local local) || !values.containsKey(local.parameter())) {
      return copy;
    }
    Term value = values.get(local.parameter());
    return value instanceof Term.Lambda lambda && !local.arguments().isEmpty()
        ? new Term.Call(
            new Definition("LAMBDA", lambda.parameters(), lambda.body()),
            local.arguments(),
            local.place())
        : value;
  }

  /** Copies a definition if it uses a replaced name, as one in a {@code LET} may. */
  private Definition copy(Definition definition) {
    Definition copy = copies.get(definition);
    if (copy == null) {
      Substitution inner = without(definition.parameters());
      Term body = definition.body();
      Term changed = inner.values.isEmpty() ? body : inner.apply(body);
      copy =
          changed.equals(body)
              ? definition
              : new Definition(definition.name(), definition.parameters(), changed);
      copies.put(definition, copy);
    }
    return copy;
  }

  private Substitution without(List<Term.Parameter> names) {
    if (names.stream().noneMatch(values::containsKey)) {
      return this;
    }
    Map<Term.Parameter, Term> fewer = new HashMap<>(values);
    names.forEach(fewer::remove);
    return new Substitution(fewer);
  }
}

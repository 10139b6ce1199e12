package dev.lockstep.prover.internal.finite;

import com.google.common.collect.Sets;
import dev.lockstep.prover.internal.translation.TermBuilders;
import dev.lockstep.tlc.internal.term.Definition;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Rewrites each {@code SUBSET S} as a list of all subsets, if the elements of S are known. */
public final class PowerSetExpander {
  private final Function<Term, Optional<List<Term>>> elements;
  private final Map<Definition, Definition> rewritten = new HashMap<>();

  public PowerSetExpander(Function<Term, Optional<List<Term>>> elements) {
    this.elements = elements;
  }

  /** Returns an equivalent term. The definitions that it uses are rewritten too. */
  public Term rewrite(Term term) {
    if (term instanceof Term.Operation power && power.operator() == Operator.POWER_SET) {
      return elements
          .apply(power.operands().getFirst())
          .map(all -> subsets(all, term.place()))
          .orElse(term);
    }
    Term copy = TermBuilders.map(term, (index, part) -> rewrite(part));
    return copy instanceof Term.Call call
        ? new Term.Call(rewrite(call.definition()), call.arguments(), call.place())
        : copy;
  }

  private Definition rewrite(Definition old) {
    Definition result = rewritten.get(old);
    if (result == null) {
      Term body = rewrite(old.body());
      result = body.equals(old.body()) ? old : new Definition(old.name(), old.parameters(), body);
      rewritten.put(old, result);
    }
    return result;
  }

  private static Term subsets(List<Term> all, Term.Place place) {
    List<Term> subsets =
        Sets.powerSet(new LinkedHashSet<>(all)).stream()
            .<Term>map(some -> new Term.Operation(Operator.SET, List.copyOf(some), place))
            .toList();
    return new Term.Operation(Operator.SET, subsets, place);
  }
}

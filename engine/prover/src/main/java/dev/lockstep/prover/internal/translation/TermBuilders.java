package dev.lockstep.prover.internal.translation;

import dev.lockstep.tlc.internal.term.Definition;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import dev.lockstep.tlc.internal.term.Term.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/** Static methods that build terms, mostly as modified copies of other terms. */
public final class TermBuilders {
  private TermBuilders() {}

  /**
   * Returns a copy of a term with different subterms, given in the order of {@link
   * TermSyntax#parts}.
   */
  public static Term withParts(Term term, List<Term> parts) {
    int count = parts.size();
    return switch (term) {
      case Term.Operation operation ->
          new Term.Operation(operation.operator(), parts, term.place());
      case Term.Call call -> new Term.Call(call.definition(), parts, term.place());
      case Term.Local local -> new Term.Local(local.parameter(), parts, term.place());
      case Term.Lambda lambda ->
          new Term.Lambda(lambda.parameters(), parts.getFirst(), term.place());
      case Term.Except except ->
          new Term.Except(
              parts.get(count - 2),
              parts.subList(0, count - 2),
              except.old(),
              parts.getLast(),
              term.place());
      case Term.Binder binder -> {
        List<Term.Bound> bounds = new ArrayList<>();
        for (Term.Bound bound : binder.bounds()) {
          bounds.add(new Term.Bound(bound.names(), bound.tuple(), parts.get(bounds.size())));
        }
        yield new Term.Binder(binder.kind(), bounds, parts.getLast(), term.place());
      }
      default -> term;
    };
  }

  /**
   * Returns a copy of a term in which each direct subterm is replaced by {@code change(index,
   * subterm)}.
   */
  public static Term map(Term term, BiFunction<Integer, Term, Term> change) {
    List<Term> parts = TermSyntax.parts(term);
    return withParts(
        term,
        IntStream.range(0, parts.size()).mapToObj(i -> change.apply(i, parts.get(i))).toList());
  }

  /** Returns a call with the same arguments, of a copy of the definition that has another body. */
  public static Term withBody(Term.Call call, Term body) {
    Definition old = call.definition();
    return new Term.Call(
        new Definition(old.name(), old.parameters(), body), call.arguments(), call.place());
  }

  public static Term operation(Operator operator, Term... operands) {
    return new Term.Operation(operator, List.of(operands), operands[0].place());
  }

  /** Returns the term for a constant of the module. */
  public static Term constant(String name) {
    return new Term.Constant(name, new Place(name, 1, 1));
  }
}

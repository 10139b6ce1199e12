package dev.lockstep.prover.internal.liveness;

import static dev.lockstep.prover.internal.liveness.Connectives.bind;
import static dev.lockstep.prover.internal.translation.TermBuilders.operation;

import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The universal quantifiers and the conditions in front of a temporal formula, outermost first.
 * They depend only on constants, so they commute with the temporal operators.
 */
record Prefix(List<Entry> entries) {
  static final Prefix NONE = new Prefix(List.of());

  sealed interface Entry {}

  record Range(Term.Parameter name, Term set) implements Entry {
    Term element() {
      return new Term.Local(name, List.of(), set.place());
    }
  }

  record Condition(Term formula) implements Entry {}

  Prefix with(Entry entry) {
    return new Prefix(Stream.concat(entries.stream(), Stream.of(entry)).toList());
  }

  List<Range> ranges() {
    return entries.stream().filter(Range.class::isInstance).map(Range.class::cast).toList();
  }

  Term forAll(Term formula) {
    Term result = formula;
    for (Entry entry : entries.reversed()) {
      result =
          switch (entry) {
            case Range(var name, Term set) -> bind(Term.Binder.Kind.FORALL, name, set, result);
            case Condition(Term condition) -> Connectives.implies(condition, result);
          };
    }
    return result;
  }

  /** Returns a set that contains the value of a term for all values of the bound names. */
  Term valuesOf(Term term) {
    Term result = operation(Operator.SET, term);
    for (Range range : ranges().reversed()) {
      result =
          operation(Operator.UNION, bind(Term.Binder.Kind.MAP, range.name(), range.set(), result));
    }
    return result;
  }

  /** Returns the formula that all ranges are finite. */
  Term isFinite() {
    List<Term> conjuncts = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      if (entries.get(i) instanceof Range range) {
        conjuncts.add(
            new Prefix(entries.subList(0, i))
                .forAll(operation(Operator.IS_FINITE_SET, range.set())));
      }
    }
    return Connectives.and(conjuncts);
  }
}

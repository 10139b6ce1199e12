package dev.lockstep.prover.internal.lemma;

import dev.lockstep.prover.internal.concrete.Symbols;
import dev.lockstep.prover.internal.formula.Formula;
import dev.lockstep.prover.internal.formula.Formulas;
import dev.lockstep.prover.internal.typing.ValueType;
import dev.lockstep.tlc.internal.term.Operator;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Derives the ranges of lemmas from the types of the variables. */
final class RangeFinder {

  /** The number of bound names up to which they can replace one name for a record or a tuple. */
  private static final int MAX_PARTS = 3;

  private final Symbols symbols;
  private final Map<Formula, Range> constant = new LinkedHashMap<>();
  private final List<Range> varying = new ArrayList<>();

  private RangeFinder(Symbols symbols) {
    this.symbols = symbols;
  }

  /** Returns the constant sets in the types, and then the collections that these do not cover. */
  static List<Range> of(List<TypedTerm> variables, Symbols symbols) {
    RangeFinder finder = new RangeFinder(symbols);
    for (TypedTerm variable : variables) {
      finder.addConstantSets(variable.type());
      finder.addCollections(variable, List.of(), List.of());
    }
    return Stream.concat(finder.constant.values().stream(), finder.varying.stream()).toList();
  }

  private void addConstantSets(ValueType type) {
    for (ValueType.Alternative alternative : type.alternatives()) {
      constantSet(alternative)
          .filter(set -> !constant.containsKey(set))
          .ifPresent(
              set -> {
                Formula.Local local = new Formula.Local(0, Formulas.hintFor(set));
                constant.put(
                    set,
                    new Range(
                        List.of(new Range.Bound(local, set, List.of())),
                        List.of(TypedTerm.closed(local, ValueType.of(alternative))),
                        symbols));
              });
      alternative.parts().forEach(this::addConstantSets);
    }
  }

  private static Optional<Formula> constantSet(ValueType.Alternative alternative) {
    return switch (alternative) {
      case ValueType.Within within ->
          Optional.of(within.set())
              .filter(
                  set ->
                      !List.of(ValueType.BOOLEANS, ValueType.NATURALS, ValueType.INTEGERS)
                          .contains(within));
      case ValueType.SetOf set -> set.family();
      default -> Optional.empty();
    };
  }

  /**
   * Returns whether each value of a type can be written with a few names that range over constant
   * sets.
   */
  private static boolean isSpelled(ValueType type) {
    return type.alternatives().stream()
        .allMatch(
            one ->
                one instanceof ValueType.Fields(var keys, List<ValueType> types)
                    ? types.stream().allMatch(RangeFinder::isSpelled)
                        && types.stream().filter(part -> !part.isListed()).count() <= MAX_PARTS
                    : one instanceof ValueType.Exactly || constantSet(one).isPresent());
  }

  private void addCollections(TypedTerm term, List<Range.Bound> outer, List<TypedTerm> names) {
    if (term.type().alternatives().size() != 1 || outer.size() == Range.MAX_BOUNDS) {
      return;
    }
    Formula whole = term.formula();
    Formula domain = Formulas.of(Operator.DOMAIN, whole);
    switch (term.type().alternatives().getFirst()) {
      case ValueType.SetOf set when !isSpelled(set.element()) ->
          bind(whole, set.element(), Optional.empty(), outer, names);
      case ValueType.Sequence sequence ->
          bind(
              domain, ValueType.of(ValueType.NATURALS), item(whole, sequence.item()), outer, names);
      case ValueType.Partial one -> bind(domain, one.key(), item(whole, one.value()), outer, names);
      case ValueType.Total total when total.key().isListed() ->
          total.key().literals().forEach(key -> addPart(whole, key, total.value(), outer, names));
      case ValueType.Total total -> {
        Formula.Local key = new Formula.Local(outer.size(), Formulas.hintFor(total.domain()));
        addPart(
            whole,
            key,
            total.value(),
            append(outer, new Range.Bound(key, total.domain(), List.of())),
            append(names, TypedTerm.closed(key, total.key())));
      }
      case ValueType.Fields(List<Formula> keys, List<ValueType> types) ->
          IntStream.range(0, keys.size())
              .forEach(i -> addPart(whole, keys.get(i), types.get(i), outer, names));
      default -> {}
    }
  }

  private static Optional<TypedTerm> item(Formula function, ValueType type) {
    return Optional.of(TypedTerm.closed(function, type));
  }

  private void addPart(
      Formula whole, Formula key, ValueType type, List<Range.Bound> outer, List<TypedTerm> names) {
    addCollections(TypedTerm.closed(Formulas.apply(whole, key), type), outer, names);
  }

  /**
   * Adds a range for each form of the elements of a set.
   *
   * @param function if the set is a domain, its function with the type of the items
   */
  private void bind(
      Formula set,
      ValueType type,
      Optional<TypedTerm> function,
      List<Range.Bound> outer,
      List<TypedTerm> names) {
    Formula.Local local = new Formula.Local(outer.size(), Formulas.hintFor(set));
    TypedTerm any = TypedTerm.closed(local, type);
    List<TypedTerm> forms =
        type.isScalar()
            ? List.of(any)
            : type.alternatives().stream()
                .flatMap(one -> any.narrowed(one::equals).stream())
                .toList();
    for (TypedTerm form : forms) {
      List<Range.Bound> bounds = append(outer, new Range.Bound(local, set, form.guards()));
      List<TypedTerm> terms = append(names, TypedTerm.closed(local, form.type()));
      if (function.isPresent()) {
        Formula item = Formulas.apply(function.get().formula(), local);
        terms = append(terms, TypedTerm.closed(item, function.get().type()));
      }
      varying.add(new Range(bounds, terms, symbols));
      addCollections(terms.getLast(), bounds, terms);
    }
  }

  private static <T> List<T> append(List<T> list, T last) {
    return Stream.concat(list.stream(), Stream.of(last)).toList();
  }
}

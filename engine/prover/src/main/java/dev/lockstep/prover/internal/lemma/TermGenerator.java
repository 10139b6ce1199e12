package dev.lockstep.prover.internal.lemma;

import com.google.common.collect.Lists;
import dev.lockstep.prover.internal.formula.Formula;
import dev.lockstep.prover.internal.formula.Formulas;
import dev.lockstep.prover.internal.typing.TypeOverlap;
import dev.lockstep.prover.internal.typing.ValueType;
import dev.lockstep.tlc.internal.term.Operator;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Lists the expressions over the state and some bound names that their types allow. */
final class TermGenerator {

  /** The number of ways beyond which a record, a tuple or a pattern is not filled in further. */
  private static final int MAX_COMBINATIONS = 64;

  private static final int MAX_TERMS = 400;

  private final TypeOverlap overlap;
  private final Map<Formula, TypedTerm> terms = new LinkedHashMap<>();
  private List<TypedTerm> keys = List.of();

  /**
   * Generates the terms.
   *
   * @param roots the bound names, the variables and the constants
   * @param nested whether the result of one application may be the argument of another
   */
  TermGenerator(
      List<TypedTerm> roots,
      List<SpecPatterns.Pattern> patterns,
      TypeOverlap overlap,
      boolean nested) {
    this.overlap = overlap;
    roots.forEach(root -> terms.putIfAbsent(root.formula(), root));
    roots.forEach(this::addWithParts);
    for (int round = nested ? 2 : 1; round > 0; round--) {
      keys = terms.values().stream().filter(TermGenerator::isKey).toList();
      roots.forEach(this::addWithParts);
      if (round == (nested ? 2 : 1)) {
        patterns.stream()
            .filter(pattern -> !pattern.type().isBoolean())
            .flatMap(pattern -> instances(pattern).stream())
            .forEach(this::addWithParts);
      }
    }
  }

  private static boolean isKey(TypedTerm term) {
    return term.formula() instanceof Formula.Local
        || (term.type().isScalar() && !term.type().isBoolean());
  }

  List<TypedTerm> terms() {
    return List.copyOf(terms.values());
  }

  private void addWithParts(TypedTerm term) {
    boolean isTag = term.type().isListed() && term.type().alternatives().size() <= 1;
    if (isTag || terms.size() >= MAX_TERMS) {
      return;
    }
    // A range's own term for an item needs no guard, and is therefore kept.
    TypedTerm known = Objects.requireNonNullElse(terms.putIfAbsent(term.formula(), term), term);
    for (ValueType.Alternative alternative : known.type().alternatives()) {
      if (!alternative.parts().isEmpty()) {
        known.narrowed(alternative::equals).ifPresent(whole -> addParts(whole, alternative));
      }
    }
  }

  private void addParts(TypedTerm whole, ValueType.Alternative alternative) {
    Formula domain = Formulas.of(Operator.DOMAIN, whole.formula());
    ValueType naturals = ValueType.of(ValueType.NATURALS);
    switch (alternative) {
      case ValueType.Fields(List<Formula> names, List<ValueType> types) -> {
        for (int i = 0; i < names.size(); i++) {
          Formula field = Formulas.apply(whole.formula(), names.get(i));
          addWithParts(TypedTerm.of(field, types.get(i), 0, List.of(whole)));
        }
      }
      case ValueType.Total total -> {
        for (TypedTerm key : spellings(total.key())) {
          boolean inside = total.key().alternatives().containsAll(key.type().alternatives());
          addItem(whole, key, total.value(), inside ? List.of() : List.of(total.domain()));
        }
      }
      case ValueType.Partial partial -> {
        addDomain(whole, partial.key());
        spellings(partial.key())
            .forEach(key -> addItem(whole, key, partial.value(), List.of(domain)));
      }
      case ValueType.Sequence sequence -> {
        addWithParts(
            TypedTerm.of(Formulas.of(Operator.LEN, whole.formula()), naturals, 1, List.of(whole)));
        addDomain(whole, naturals);
        spellings(naturals).forEach(key -> addItem(whole, key, sequence.item(), List.of(domain)));
      }
      default -> {}
    }
  }

  private void addDomain(TypedTerm function, ValueType key) {
    ValueType type = ValueType.of(new ValueType.SetOf(key, Optional.empty()));
    addWithParts(
        TypedTerm.of(Formulas.of(Operator.DOMAIN, function.formula()), type, 1, List.of(function)));
  }

  private void addItem(TypedTerm function, TypedTerm key, ValueType type, List<Formula> domains) {
    Formula item = Formulas.apply(function.formula(), key.formula());
    addWithParts(
        TypedTerm.of(item, type, 1 + key.cost() + domains.size(), List.of(function, key))
            .guarded(domains.stream().map(set -> Formulas.in(key.formula(), set)).toList()));
  }

  /** Returns simple expressions for values of a type: keys, literals, and records of these. */
  List<TypedTerm> spellings(ValueType type) {
    List<TypedTerm> found = new ArrayList<>(fitting(type));
    for (ValueType.Alternative alternative : type.alternatives()) {
      if (alternative instanceof ValueType.Exactly(Formula literal)) {
        found.add(TypedTerm.closed(literal, ValueType.of(alternative)));
      } else if (alternative instanceof ValueType.Fields(List<Formula> names, var types)) {
        for (List<TypedTerm> parts : combinations(types.stream().map(this::spellings).toList())) {
          found.add(
              TypedTerm.of(
                  Formulas.structure(names, parts.stream().map(TypedTerm::formula).toList()),
                  ValueType.of(
                      new ValueType.Fields(names, parts.stream().map(TypedTerm::type).toList())),
                  2 * (int) parts.stream().filter(TermGenerator::isComputed).count(),
                  parts));
        }
      }
    }
    return found;
  }

  /** Returns whether a part of a record is more than a bound name or a literal. */
  private static boolean isComputed(TypedTerm part) {
    return !(part.formula() instanceof Formula.Local) && !part.formula().isConstant();
  }

  private List<TypedTerm> fitting(ValueType type) {
    return keys.stream()
        .filter(key -> overlap.test(key.type(), type))
        .sorted(Comparator.comparingInt(key -> key.cost() + (key.slots() == 0 ? 1 : 0)))
        .toList();
  }

  /** Returns the formulas that result from filling the holes of a pattern. */
  List<TypedTerm> instances(SpecPatterns.Pattern pattern) {
    List<TypedTerm> found = new ArrayList<>();
    for (List<TypedTerm> parts :
        combinations(pattern.holes().stream().map(hole -> fitting(hole.type())).toList())) {
      Map<Formula.Local, Formula> values = new HashMap<>();
      for (int i = 0; i < parts.size(); i++) {
        values.put((Formula.Local) pattern.holes().get(i).formula(), parts.get(i).formula());
      }
      int cost = pattern.cost() + parts.stream().mapToInt(TypedTerm::cost).sum();
      found.add(TypedTerm.of(pattern.formula().with(values), pattern.type(), cost, parts));
    }
    return found;
  }

  /** Returns the product of the choices, after dropping the last ones until it is small enough. */
  private static List<List<TypedTerm>> combinations(List<List<TypedTerm>> choices) {
    List<List<TypedTerm>> kept = new ArrayList<>(choices);
    while (kept.stream().mapToDouble(List::size).reduce(1, (a, b) -> a * b) > MAX_COMBINATIONS) {
      List<TypedTerm> longest = Collections.max(kept, Comparator.comparingInt(List::size));
      kept.set(kept.indexOf(longest), longest.subList(0, longest.size() - 1));
    }
    return Lists.cartesianProduct(kept);
  }
}

package dev.lockstep.prover.internal.infer;

import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.prover.internal.concrete.ConcreteSpec;
import dev.lockstep.prover.internal.concrete.Instance;
import dev.lockstep.prover.internal.finite.SmallInstances;
import dev.lockstep.prover.internal.formula.Formula;
import dev.lockstep.prover.internal.formula.Formulas;
import dev.lockstep.prover.internal.symbolic.TranslationException;
import dev.lockstep.tlc.internal.term.ModuleTree;
import dev.lockstep.tlc.internal.term.Term;
import dev.lockstep.value.TlaValue;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Chooses the small instances in which lemmas are tested. They differ in size and in their other
 * constants, so that a lemma does not hold by a coincidence such as two equal numbers.
 */
final class InstanceChoice {

  /** The shares of the work that go to the instances of each size, from size 1 on. */
  private static final List<Integer> WEIGHTS = List.of(1, 4, 12, 3);

  private static final int VARIATIONS = 3;
  private static final int ATTEMPTS = 30;
  private static final int MAX_FACTOR = 3;
  private static final int MAX_MAJORITY_BASE = 6;

  private final ConcreteSpec spec;
  private final SplittableRandom random;
  private final List<Term> assumptions;

  InstanceChoice(
      ConcreteSpec spec, List<ModuleTree.Statement> assumptions, SplittableRandom random) {
    this.spec = spec;
    this.random = random;
    this.assumptions = assumptions.stream().map(ModuleTree.Statement::formula).toList();
  }

  /** Returns the instances, smallest first, each with its share of the work. */
  Map<Instance, Integer> choose(SmallInstances small) throws InterruptedException {
    Map<Instance, Integer> chosen = new LinkedHashMap<>();
    for (int size = 1; size <= WEIGHTS.size(); size++) {
      Optional<Map<String, TlaValue>> found = small.ofSize(size);
      if (found.isPresent()) {
        Map<String, TlaValue> values = size > 2 ? withMajorities(found.get()) : found.get();
        Set<Map<String, TlaValue>> all = new LinkedHashSet<>(List.of(values));
        // More numbers and Booleans can be combined in more ways, and fewer of these are allowed.
        long factor =
            Math.clamp(
                count(values, TlaValue.Int.class) + count(values, TlaValue.Bool.class) - 1,
                1,
                MAX_FACTOR);
        long attempts = size == 2 || size == 3 ? factor * factor * ATTEMPTS : 0;
        for (int i = 0; i < attempts && all.size() <= factor * VARIATIONS; i++) {
          Optional.of(varied(values, size)).filter(this::meetsAssumptions).ifPresent(all::add);
        }
        int weight = (WEIGHTS.get(size - 1) + all.size() - 1) / all.size();
        all.forEach(one -> chosen.merge(spec.instance(one), weight, Integer::sum));
      }
    }
    return chosen;
  }

  /** Returns whether the assumptions can be evaluated, and hold. */
  boolean meetsAssumptions(Map<String, TlaValue> values) {
    try {
      Formula all = Formulas.and(assumptions.stream().map(spec::read).toList());
      return spec.compile(all).valueIn(new Instance(0, values)).filter(Value.TRUE::is).isPresent();
    } catch (TranslationException unsupported) {
      return false;
    }
  }

  private Map<String, TlaValue> varied(Map<String, TlaValue> values, int size) {
    // The range is wide enough for the numbers to differ from each other.
    int largest = size + Math.clamp(count(values, TlaValue.Int.class) - 1, 0, MAX_FACTOR);
    Map<String, TlaValue> varied = new LinkedHashMap<>(values);
    varied.replaceAll(
        (name, value) ->
            switch (value) {
              case TlaValue.Bool bool -> TlaValue.of(random.nextBoolean());
              case TlaValue.Int number -> TlaValue.of(random.nextInt(largest + 1));
              case TlaValue.SetOf set when isOfNumbers(set) -> someNumbers(set.elements().size());
              default ->
                  baseOf(value, values)
                      .filter(base -> size > 2)
                      .map(this::someSubsets)
                      .orElse(value);
            });
    return varied;
  }

  private static long count(Map<String, TlaValue> values, Class<? extends TlaValue> kind) {
    return values.values().stream().filter(kind::isInstance).count();
  }

  private static boolean isOfNumbers(TlaValue.SetOf set) {
    return !set.elements().isEmpty()
        && set.elements().stream().allMatch(TlaValue.Int.class::isInstance);
  }

  /** Returns numbers with gaps, so that a counter does not stay among them by coincidence. */
  private TlaValue someNumbers(int count) {
    return TlaValue.set(
        random.ints(0, 2 * count + 1).distinct().limit(count).mapToObj(TlaValue::of).toList());
  }

  /** Replaces each set of sets by the majorities of its base, if the assumptions allow that. */
  private Map<String, TlaValue> withMajorities(Map<String, TlaValue> values) {
    Map<String, TlaValue> result = values;
    for (Map.Entry<String, TlaValue> family : values.entrySet()) {
      Map<String, TlaValue> changed = new LinkedHashMap<>(result);
      baseOf(family.getValue(), values)
          .ifPresent(base -> changed.put(family.getKey(), majorities(base)));
      result = meetsAssumptions(changed) ? changed : result;
    }
    return result;
  }

  /** Returns the constant set whose subsets are the elements of a value. */
  private static Optional<Set<TlaValue>> baseOf(TlaValue family, Map<String, TlaValue> values) {
    return values.values().stream()
        .<Set<TlaValue>>flatMap(
            one -> one instanceof TlaValue.SetOf set ? Stream.of(set.elements()) : Stream.empty())
        .filter(base -> base.size() <= MAX_MAJORITY_BASE && isFamilyOf(family, base))
        .findFirst();
  }

  private TlaValue someSubsets(Set<TlaValue> base) {
    return TlaValue.set(
        Stream.generate(() -> base.stream().filter(member -> random.nextInt(5) < 3).toList())
            .limit(random.nextInt(2, 5))
            .map(TlaValue::set)
            .toList());
  }

  private static boolean isFamilyOf(TlaValue value, Set<TlaValue> base) {
    return value instanceof TlaValue.SetOf family
        && !family.elements().isEmpty()
        && family.elements().stream()
            .allMatch(one -> one instanceof TlaValue.SetOf set && base.containsAll(set.elements()));
  }

  private static TlaValue majorities(Set<TlaValue> base) {
    return TlaValue.set(
        com.google.common.collect.Sets.powerSet(base).stream()
            .filter(subset -> 2 * subset.size() > base.size())
            .map(TlaValue::set)
            .toList());
  }
}

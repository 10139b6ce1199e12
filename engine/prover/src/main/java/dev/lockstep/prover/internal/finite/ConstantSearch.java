package dev.lockstep.prover.internal.finite;

import static dev.lockstep.prover.internal.smt.Arithmetic.number;
import static dev.lockstep.prover.internal.smt.Logic.TRUE;
import static dev.lockstep.prover.internal.smt.Logic.and;
import static dev.lockstep.prover.internal.smt.Logic.eq;
import static dev.lockstep.prover.internal.smt.Logic.or;

import dev.lockstep.prover.internal.proof.TransitionSystem;
import dev.lockstep.prover.internal.smt.Expr;
import dev.lockstep.prover.internal.smt.Sort;
import dev.lockstep.prover.internal.solver.SmtSolver;
import dev.lockstep.prover.internal.symbolic.Cardinalities;
import dev.lockstep.prover.internal.symbolic.EvaluationScope;
import dev.lockstep.prover.internal.symbolic.SetValue;
import dev.lockstep.prover.internal.symbolic.Shape;
import dev.lockstep.prover.internal.symbolic.ShapeInference;
import dev.lockstep.prover.internal.symbolic.SymbolicValue;
import dev.lockstep.prover.internal.symbolic.SymbolicValues;
import dev.lockstep.prover.internal.symbolic.TranslationException;
import dev.lockstep.prover.internal.translation.KindGuess;
import dev.lockstep.prover.internal.translation.SymbolicEvaluator;
import dev.lockstep.prover.internal.translation.SymbolicTransition;
import dev.lockstep.prover.internal.translation.TermBuilders;
import dev.lockstep.prover.internal.translation.TermSyntax;
import dev.lockstep.tlc.internal.term.ModuleTree;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds values for the constants that a configuration leaves open. It prefers the values that a
 * user would write, such as {@code {client1, client2}}, as far as the assumptions allow them.
 */
final class ConstantSearch {
  private final SymbolicEvaluator general;
  private final List<KindGuess> guesses;
  private final SmtSolver solver;

  /**
   * Creates a search. {@code general} is the evaluator of the proof's obligations, which supplies
   * the shapes of the constants.
   */
  ConstantSearch(SymbolicEvaluator general, List<KindGuess> guesses, SmtSolver solver) {
    this.general = general;
    this.guesses = guesses;
    this.solver = solver;
  }

  /**
   * Returns the configuration with a value for every constant, if values can be found. Sets have
   * {@code size} elements where possible.
   */
  Optional<SmallModelConfig> complete(SmallModelConfig config, List<Term> premises, int size)
      throws InterruptedException {
    ModuleTree module = config.proof().module();
    List<String> open =
        module.constants().stream()
            .filter(name -> !config.names().contains(name))
            .sorted(Comparator.comparing(name -> isDeclared(module, name)))
            .toList();
    if (open.isEmpty()) {
      return Optional.of(config);
    }
    EvaluationScope scope = new EvaluationScope();
    BoundedUniverse universe = new BoundedUniverse(size + 3);
    BoundedValues values = new BoundedValues(scope, universe, size);
    BoundedTerms terms = new BoundedTerms(config.exact(), scope, universe, values);
    Map<String, BoundedValues.Unknown> unknowns = new LinkedHashMap<>();
    List<Expr> preferences = new ArrayList<>();
    for (String name : open) {
      Shape shape = ShapeInference.of(general.scope(), general.value(TermBuilders.constant(name)));
      BoundedValues.Unknown unknown = values.of(shape);
      unknowns.put(name, unknown);
      terms.define(name, unknown.value());
      TlaValue usual =
          shape instanceof Shape.ScalarOf scalar && scalar.sort().equals(Sort.ATOM)
              ? new TlaValue.ModelValue(name)
              : defaultValue(
                  preferredShape(name, shape), name.toLowerCase(Locale.ROOT), size, size);
      preferences.add(SymbolicValues.equal(scope, unknown.value(), values.symbolic(usual)));
    }
    for (BoundedValues.Unknown unknown : unknowns.values()) {
      if (unknown.value() instanceof SetValue set) {
        preferences.add(set.exists(element -> TRUE));
        preferences.add(eq(Cardinalities.size(scope, set), number(size)));
      }
    }
    Stream.of(size, 10, 1000).map(values::numbersWithin).forEach(preferences::add);
    try {
      Expr required =
          and(
              terms.all(
                  terms.evaluator(),
                  module.assumptions().stream().map(ModuleTree.Statement::formula).toList()),
              terms.all(terms.evaluator(), List.copyOf(config.choiceConditions().values())),
              terms.all(terms.evaluator(), premises));
      // If a constant may be either a set or a name, prefer the name at odd sizes, so that both
      // cases are tried.
      if (size % 2 == 1) {
        guesses.stream()
            .flatMap(guess -> guess.isName().stream())
            .forEach(isName -> preferences.addFirst(terms.all(terms.evaluator(), List.of(isName))));
      }
      preferences.addFirst(
          or(
              TransitionSystem.starts(terms.specifications(), terms.evaluator()).stream()
                  .map(SymbolicTransition::guard)
                  .toList()));
      return solveWithPreferences(
              new BoundedQuery(solver, universe, values.scalars()), required, preferences)
          .map(
              solution -> {
                Map<String, TlaValue> found = new LinkedHashMap<>();
                unknowns.forEach((name, unknown) -> found.put(name, unknown.in(solution)));
                return config.with(found);
              });
    } catch (TranslationException | BoundedUniverse.TooLargeException beyondReach) {
      return Optional.empty();
    }
  }

  /**
   * Returns the shape of a constant's preferred value. For a constant that was guessed to be a set,
   * this is the set shape, because an arbitrary name would not be a useful value.
   */
  private Shape preferredShape(String name, Shape shape) {
    return shape instanceof Shape.OneOf several
            && guesses.stream().anyMatch(guess -> guess.name().equals(name))
        ? several.cases().getOrDefault(SymbolicValue.Kind.SET, shape)
        : shape;
  }

  /**
   * Returns a solution of {@code required} that also satisfies each preference that is consistent
   * with the earlier ones.
   */
  private static Optional<Map<Expr, TlaValue>> solveWithPreferences(
      BoundedQuery query, Expr required, List<Expr> preferences) throws InterruptedException {
    Optional<Map<Expr, TlaValue>> best = query.solve(and(required, and(preferences)));
    if (best.isPresent()) {
      return best;
    }
    Expr granted = required;
    best = query.solve(required);
    for (int i = 0; best.isPresent() && i < preferences.size(); i++) {
      Optional<Map<Expr, TlaValue>> better = query.solve(and(granted, preferences.get(i)));
      if (better.isPresent()) {
        granted = and(granted, preferences.get(i));
        best = better;
      }
    }
    return best;
  }

  /**
   * Returns whether an assumption declares a constant with {@code \in}, {@code \subseteq} or {@code
   * =}. Such a constant depends on others, which should get their values first.
   */
  private static boolean isDeclared(ModuleTree module, String name) {
    return module.assumptions().stream()
        .anyMatch(
            assumption ->
                TermSyntax.mentions(
                    assumption.formula(),
                    part ->
                        Stream.of(Operator.IN, Operator.SUBSETEQ, Operator.EQUAL)
                                .anyMatch(operator -> TermSyntax.is(part, operator))
                            && TermSyntax.operand(part, 0) instanceof Term.Constant constant
                            && constant.name().equals(name)));
  }

  /**
   * Returns the default value with the given index among {@code size} values of a shape, such as
   * {@code client2}.
   */
  private static TlaValue defaultValue(Shape shape, String name, int index, int size) {
    List<Integer> indices = IntStream.rangeClosed(1, size).boxed().toList();
    return switch (shape) {
      case Shape.ScalarOf scalar when scalar.sort().equals(Sort.ATOM) ->
          new TlaValue.ModelValue(name + index);
      case Shape.ScalarOf scalar ->
          scalar.sort().equals(Sort.INT) ? TlaValue.of(index) : TlaValue.of(index % 2 == 1);
      case Shape.OneOf several ->
          several.cases().values().stream()
              .findFirst()
              .map(one -> defaultValue(one, name, index, size))
              .orElse(TlaValue.of(false));
      case Shape.SetOf set ->
          TlaValue.set(
              indices.stream().map(i -> defaultValue(set.element(), name, i, size)).toList());
      case Shape.SequenceOf sequence ->
          TlaValue.sequence(
              indices.stream().map(i -> defaultValue(sequence.item(), name, i, size)).toList());
      case Shape.TupleOf tuple ->
          TlaValue.sequence(
              tuple.items().stream().map(item -> defaultValue(item, name, index, size)).toList());
      case Shape.RecordOf record ->
          TlaValue.record(
              record.fields().entrySet().stream()
                  .collect(
                      Collectors.toMap(
                          Map.Entry::getKey,
                          field -> defaultValue(field.getValue(), name, index, size))));
      case Shape.FunctionOf function ->
          TlaValue.function(
              indices.stream()
                  .collect(
                      Collectors.toMap(
                          i -> defaultValue(function.domain().element(), "n", i, size),
                          i -> defaultValue(function.value(), name, i, size),
                          (first, second) -> first)));
    };
  }
}

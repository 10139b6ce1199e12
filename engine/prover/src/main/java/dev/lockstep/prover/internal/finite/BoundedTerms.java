package dev.lockstep.prover.internal.finite;

import static dev.lockstep.prover.internal.smt.Logic.and;

import dev.lockstep.prover.internal.proof.Proof;
import dev.lockstep.prover.internal.proof.Specification;
import dev.lockstep.prover.internal.proof.Theorem;
import dev.lockstep.prover.internal.smt.Expr;
import dev.lockstep.prover.internal.symbolic.EvaluationScope;
import dev.lockstep.prover.internal.symbolic.SetValue;
import dev.lockstep.prover.internal.symbolic.SymbolicSets;
import dev.lockstep.prover.internal.symbolic.SymbolicValue;
import dev.lockstep.prover.internal.symbolic.SymbolicValues;
import dev.lockstep.prover.internal.symbolic.TranslationException;
import dev.lockstep.prover.internal.symbolic.TypeSets;
import dev.lockstep.prover.internal.translation.SymbolicEvaluator;
import dev.lockstep.prover.internal.translation.TermBuilders;
import dev.lockstep.tlc.internal.term.Definition;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import dev.lockstep.tlc.internal.term.Term.Place;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Rewrites terms for a {@link BoundedQuery}. There are two kinds of rewrite. The first applies the
 * overrides of the configuration. The second replaces a set with an explicit list of its elements,
 * if the usual translation of that set would need axiom schemas. Both rewrites work by defining
 * additional constants, which the symbolic evaluator looks up when it evaluates the term.
 */
final class BoundedTerms {
  private static final String LISTED = "the listed set";
  private static final String SUBSETS = "the listed subsets";

  private final SmallModelConfig config;
  private final Map<String, SymbolicValue> constants = new HashMap<>();
  private final Map<Definition, Definition> copies = new HashMap<>();
  private final SymbolicEvaluator evaluator;

  BoundedTerms(
      SmallModelConfig config,
      EvaluationScope scope,
      BoundedUniverse universe,
      BoundedValues values) {
    this.config = config;
    this.evaluator = new SymbolicEvaluator(scope, this::constant);
    config.values().forEach((name, value) -> constants.put(name, values.symbolic(value)));
    SetValue unused = SymbolicSets.of(scope, List.of());
    constants.put(
        LISTED,
        new SymbolicValue.Mapping(
            unused, set -> GuardedSet.of(scope, universe, SymbolicValues.set(scope, set))));
    constants.put(
        SUBSETS,
        new SymbolicValue.Mapping(
            unused, set -> new Subsets(scope, universe, SymbolicValues.set(scope, set))));
  }

  private record Subsets(EvaluationScope scope, BoundedUniverse universe, SetValue base)
      implements SetValue {
    @Override
    public Expr exists(Function<SymbolicValue, Expr> test) {
      return GuardedSet.of(scope, universe, base).subsets().exists(test);
    }

    @Override
    public Expr contains(SymbolicValue value) {
      return TypeSets.subsets(scope, base).contains(value);
    }

    @Override
    public Expr finite() {
      return base.finite();
    }
  }

  /** Defines the value of a constant that the configuration leaves open. */
  void define(String constant, SymbolicValue value) {
    constants.put(constant, value);
  }

  SymbolicEvaluator evaluator() {
    return evaluator;
  }

  /**
   * Returns a copy of the proof that contains only the rewritten specifications, for use with
   * {@link TransitionSystem}.
   */
  Proof specifications() {
    Proof proof = config.proof();
    List<Specification> parts =
        proof.specifications().stream()
            .map(
                part ->
                    new Specification(
                        part.name(),
                        part.init().stream().map(this::of).toList(),
                        of(part.next()),
                        part.subscript()))
            .toList();
    return new Proof(
        proof.module(),
        List.of(
            new Theorem(
                proof.theorems().getFirst().statement(), parts, List.of(), List.of(), List.of())),
        List.of());
  }

  Expr all(SymbolicEvaluator where, List<Term> formulas) {
    return and(formulas.stream().map(this::of).map(where::formula).toList());
  }

  private SymbolicValue constant(String name) {
    SymbolicValue value = constants.get(name);
    return value != null
        ? value
        : evaluator.value(
            of(
                replacement(name)
                    .orElseThrow(
                        () ->
                            new TranslationException(
                                new Place(config.source().module(), 1, 1),
                                "the configuration replaces "
                                    + name
                                    + " by something that is not defined."))
                    .body()));
  }

  private Optional<Definition> replacement(String name) {
    return Optional.ofNullable(config.replacements().get(name)).flatMap(config::definition);
  }

  private Term of(Term original) {
    Term term = TermBuilders.map(original, (i, part) -> of(part));
    return switch (term) {
      case Term.Call call -> call(call);
      case Term.Operation set when set.operator() == Operator.POWER_SET -> applied(SUBSETS, set);
      case Term.Operation size when size.operator() == Operator.CARDINALITY ->
          TermBuilders.withParts(size, List.of(applied(LISTED, size)));
      case Term.Operation fold
          when fold.operator() == Operator.FOLD_LEFT || fold.operator() == Operator.FOLD_RIGHT ->
          TermBuilders.map(
              fold, (i, part) -> i == fold.operands().size() - 1 ? applied(LISTED, fold) : part);
      default -> term;
    };
  }

  private Term call(Term.Call call) {
    Definition old = call.definition();
    if (config.definition(old.name()).equals(Optional.of(old))) {
      if (config.values().containsKey(old.name())) {
        return TermBuilders.constant(old.name());
      }
      old = replacement(old.name()).orElse(old);
    }
    Definition copy = copies.get(old);
    if (copy == null) {
      copy = new Definition(old.name(), old.parameters(), of(old.body()));
      copies.put(old, copy);
    }
    return new Term.Call(copy, call.arguments(), call.place());
  }

  private static Term applied(String function, Term.Operation operation) {
    return TermBuilders.operation(
        Operator.APPLY,
        new Term.Constant(function, operation.place()),
        operation.operands().getLast());
  }
}

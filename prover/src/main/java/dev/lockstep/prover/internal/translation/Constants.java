package dev.lockstep.prover.internal.translation;

import static dev.lockstep.prover.internal.smt.Logic.TRUE;
import static dev.lockstep.prover.internal.smt.Logic.and;

import dev.lockstep.prover.internal.smt.Expr;
import dev.lockstep.prover.internal.smt.Sort;
import dev.lockstep.prover.internal.symbolic.Cardinalities;
import dev.lockstep.prover.internal.symbolic.Refusal;
import dev.lockstep.prover.internal.symbolic.Scope;
import dev.lockstep.prover.internal.symbolic.Shape;
import dev.lockstep.prover.internal.symbolic.Shapes;
import dev.lockstep.prover.internal.symbolic.Unknowns;
import dev.lockstep.prover.internal.symbolic.Value;
import dev.lockstep.prover.internal.symbolic.Value.Kind;
import dev.lockstep.prover.internal.symbolic.Value.Scalar;
import dev.lockstep.tlc.internal.term.ModuleTree;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The constants of a module as unknowns. An assumption {@code C \in S}, {@code C \subseteq S} or
 * {@code C = e} gives one its shape, and {@code C \notin S} makes it a model value. Any other
 * constant is opaque, or a set of opaque values if it is used as a set.
 */
public final class Constants {
  private static final Shape.SetOf ANY_SET = new Shape.SetOf(Shape.OPAQUE, false);

  private final ModuleTree module;
  private final Set<String> sets;
  private final Scope scope = new Scope();
  private final Evaluator evaluator = new Evaluator(scope, this::value);
  private final List<Closure> assumed;
  private final Map<String, Value> values = new HashMap<>();
  private final Set<String> declaring = new HashSet<>();
  private final List<Closure> declarations = new ArrayList<>();
  private final Set<String> modelValues = new TreeSet<>();

  private Constants(ModuleTree module, Set<String> sets) {
    this.module = module;
    this.sets = sets;
    this.assumed =
        module.assumptions().stream()
            .flatMap(statement -> Closure.of(statement.formula()).flatten(Operator.AND).stream())
            .flatMap(Constants::eachMember)
            .toList();
  }

  /** Runs a translation, and again whenever it turns out that a constant is a set. */
  public static <T> T translate(ModuleTree module, Function<Constants, T> translation) {
    Set<String> sets = new HashSet<>();
    while (true) {
      Constants constants = new Constants(module, sets);
      try {
        constants.declare();
        return translation.apply(constants);
      } catch (Refusal.OpaqueValue use) {
        String name =
            module.constants().stream()
                .filter(c -> new Scalar(use.term(), true).equals(constants.values.get(c)))
                .findFirst()
                .orElseThrow(() -> use);
        if (use.kind() != Kind.SET || !sets.add(name)) {
          throw undeclared(name, use);
        }
      }
    }
  }

  /** Reads {@code {A, B} \subseteq S} as one declaration for each. */
  private static Stream<Closure> eachMember(Closure conjunct) {
    if (!conjunct.is(Operator.SUBSETEQ) || !conjunct.operand(0).is(Operator.SET)) {
      return Stream.of(conjunct);
    }
    return Terms.parts(conjunct.operand(0).term()).stream()
        .map(
            member ->
                conjunct.with(
                    new Term.Operation(
                        Operator.IN, List.of(member, conjunct.operand(1).term()), member.place())));
  }

  private static Refusal undeclared(String name, Refusal.OpaqueValue use) {
    String example =
        switch (use.kind()) {
          case NUMBER -> "Nat";
          case BOOLEAN -> "BOOLEAN";
          case SEQUENCE -> "Seq(Nat)";
          case SET -> "SUBSET Nat";
          default -> "[DOMAIN " + name + " -> Nat]";
        };
    return new Refusal(
        use.place(),
        "the constant %s is used as, or compared with, %s. Say what it is, as in ASSUME %s \\in %s; for a model value, write \\notin."
            .formatted(name, use.kind().noun(), name, example));
  }

  private void declare() {
    assumed.stream()
        .filter(conjunct -> conjunct.is(Operator.IS_FINITE_SET))
        .forEach(conjunct -> scope.assumeFinite(evaluator.set(conjunct.operand(0))));
    module.constants().forEach(this::value);
  }

  /** Returns the evaluator of constant terms. */
  public Evaluator evaluator() {
    return evaluator;
  }

  /** Returns the constants that are taken to be model values or strings. */
  public List<String> modelValues() {
    return Stream.concat(modelValues.stream(), evaluator.modelValues().stream()).toList();
  }

  /**
   * Returns what the assumptions say; each has to be defined given the declarations and the earlier
   * ones.
   */
  public Expr assumptions() {
    Expr all = TRUE;
    for (Closure conjunct :
        Stream.concat(declarations.stream(), assumed.stream()).distinct().toList()) {
      all =
          scope.andThen(
              all,
              () -> and(evaluator.formula(conjunct), scope.unchecked(() -> consequence(conjunct))));
      if (all.isFalse()) {
        throw new Refusal(
            conjunct.term().place(),
            "this assumption is false, or contradicts another ASSUME of the proof or the spec"
                + (modelValues.isEmpty()
                    ? "."
                    : ", if "
                        + String.join(", ", modelValues)
                        + " is a model value. For a number, write ASSUME N \\in Nat."));
      }
    }
    return all;
  }

  private Expr consequence(Closure conjunct) {
    return conjunct.is(Operator.EQUAL) && conjunct.operand(1).unfold().is(Operator.RANGE)
        ? Cardinalities.pigeonhole(
            scope, evaluator.value(conjunct.operand(0)), evaluator.value(conjunct.operand(1)))
        : TRUE;
  }

  private Value value(String name) {
    if (!values.containsKey(name)) {
      // Where declarations go in a circle, the innermost use decides, and knows nothing.
      Shape shape =
          declaring.add(name) ? scope.unchecked(() -> declaredShape(name)) : undeclaredShape(name);
      values.putIfAbsent(name, Unknowns.of(scope, shape, name, true));
    }
    return Objects.requireNonNull(values.get(name));
  }

  private Shape undeclaredShape(String name) {
    return sets.contains(name) ? ANY_SET : Shape.OPAQUE;
  }

  private Shape declaredShape(String name) {
    Predicate<Term> isIt =
        term -> term instanceof Term.Constant constant && constant.name().equals(name);
    List<Closure> about =
        assumed.stream()
            .filter(
                one ->
                    one.operands().size() == 2
                        && one.term() instanceof Term.Operation
                        && isIt.test(one.operand(0).unfold().term()))
            .toList();
    for (Closure conjunct : about) {
      if (conjunct.is(Operator.IN)
          || conjunct.is(Operator.SUBSETEQ)
          || conjunct.is(Operator.EQUAL)) {
        Shape shape = shapeBy(conjunct, isIt);
        // Only now, after those that it builds on: an undefined one must not hide behind another.
        declarations.add(conjunct);
        return shape;
      }
    }
    if (about.stream().anyMatch(conjunct -> conjunct.is(Operator.NOT_IN))) {
      modelValues.add(name);
      return new Shape.ScalarOf(Sort.ATOM, false, Optional.empty());
    }
    return undeclaredShape(name);
  }

  private Shape shapeBy(Closure conjunct, Predicate<Term> isIt) {
    Closure right = conjunct.operand(1).unfold();
    if (!conjunct.is(Operator.IN)) {
      return Shapes.of(
          scope, conjunct.is(Operator.EQUAL) ? evaluator.value(right) : evaluator.set(right));
    }
    return right.is(Operator.FUNCTION_SET) && Terms.mentions(right.operand(0).term(), isIt)
        ? new Shape.FunctionOf(
            ANY_SET, Optional.empty(), Shapes.ofElements(scope, evaluator.set(right.operand(1))))
        : Shapes.ofElements(scope, evaluator.set(right));
  }
}

package dev.lockstep.prover.internal.tactic;

import static dev.lockstep.prover.internal.smt.Arithmetic.ONE;
import static dev.lockstep.prover.internal.smt.Arithmetic.ZERO;
import static dev.lockstep.prover.internal.smt.Logic.and;
import static dev.lockstep.prover.internal.smt.Logic.implies;

import dev.lockstep.prover.internal.smt.Expr;
import dev.lockstep.prover.internal.smt.Expr.Op;
import dev.lockstep.prover.internal.smt.Quantifiers;
import dev.lockstep.prover.internal.smt.Sort;
import dev.lockstep.prover.internal.smt.Symbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Creates triggers for quantified variables that have none. A trigger is a pattern that selects the
 * terms with which the solver instantiates a quantifier. For example, the ballot {@code b} has no
 * trigger in {@code \A b : \E j : voted(j, b)}. This class is thread-safe.
 *
 * <p>Each new trigger is a <em>marker</em>: a predicate that is always true, so that adding it does
 * not change the meaning of a formula. In the example, the quantifier gets the premise {@code
 * marker(b)}, which serves as its trigger. In addition, {@code marker(t)} is asserted for every
 * term {@code t} that occurs as the second argument of {@code voted}.
 */
final class TriggerMarkers {

  /** A subset of the argument positions of a function. */
  private record Projection(Symbol function, List<Integer> positions) {}

  private final Map<Object, Symbol> markers = new ConcurrentHashMap<>();
  private final boolean everywhere;

  /**
   * Creates an instance. If {@code everywhere} is true, variables with a trigger get markers too.
   */
  TriggerMarkers(boolean everywhere) {
    this.everywhere = everywhere;
  }

  /** Returns a formula with markers added to its quantifiers and for its ground terms. */
  Expr addTo(Expr formula) {
    return and(
        and(projections(formula, formula.free())),
        QuantifierRewriter.rewrite(formula, this::atQuantifier));
  }

  /**
   * Returns markers for the integer terms in the given formulas. They trigger the variables that
   * are not an argument of any function.
   */
  Expr ofNumbers(List<Expr> formulas) {
    return and(
        Stream.concat(
                Stream.of(ZERO, ONE),
                formulas.stream().flatMap(formula -> formula.subterms().stream()))
            .filter(
                term -> term.sort().equals(Sort.INT) && term.op() != Op.TIMES && term.height() == 0)
            .map(this::anyNumber)
            .toList());
  }

  private Expr atQuantifier(Op op, List<Expr> variables, Expr body, UnaryOperator<Expr> nested) {
    List<Expr> covering =
        TriggerStrategy.candidates(body, variables).stream()
            .filter(term -> !TriggerStrategy.isType(term))
            .toList();
    List<Expr> lacking =
        variables.stream()
            .filter(v -> covering.stream().noneMatch(term -> term.free().contains(v)))
            .toList();
    List<Expr> marks =
        new ArrayList<>(projections(body, (everywhere || op == Op.EXISTS) ? variables : lacking));
    for (Expr variable : lacking) {
      if (variable.sort().equals(Sort.INT)
          && marks.stream().noneMatch(mark -> mark.operands().contains(variable))) {
        marks.add(anyNumber(variable));
      }
    }
    return op == Op.EXISTS
        ? Quantifiers.exists(variables, and(and(marks), nested.apply(body)))
        : Quantifiers.forall(variables, implies(and(marks), nested.apply(body)));
  }

  /**
   * Returns markers for the function applications that contain both one of {@code variables} and a
   * variable of a nested quantifier.
   */
  private List<Expr> projections(Expr body, List<Expr> variables) {
    List<Expr> marks = new ArrayList<>();
    for (Expr term : body.subterms()) {
      if (term.label() instanceof Symbol function && !Quantifiers.isGround(term)) {
        List<Integer> positions =
            IntStream.range(0, term.operands().size())
                .filter(i -> Quantifiers.isGround(term.operand(i)))
                .boxed()
                .toList();
        List<Expr> arguments = positions.stream().map(term::operand).toList();
        if (arguments.stream()
            .anyMatch(argument -> !Collections.disjoint(argument.free(), variables))) {
          marks.add(
              markers
                  .computeIfAbsent(
                      new Projection(function, positions), key -> marker(function, positions))
                  .of(arguments));
        }
      }
    }
    return marks;
  }

  private static Symbol marker(Symbol function, List<Integer> positions) {
    List<Expr> all = Expr.variables(function.parameters());
    List<Expr> some = positions.stream().map(all::get).toList();
    return new Symbol(
        "marker." + function,
        Expr.sorts(some),
        Sort.BOOL,
        false,
        self ->
            and(alwaysTrue(self), Quantifiers.forallWithTrigger(function.of(all), self.of(some))));
  }

  private Expr anyNumber(Expr number) {
    return markers
        .computeIfAbsent(
            Sort.INT,
            key ->
                new Symbol(
                    "marker", List.of(Sort.INT), Sort.BOOL, false, TriggerMarkers::alwaysTrue))
        .of(number);
  }

  private static Expr alwaysTrue(Symbol marker) {
    Expr any = marker.of(Expr.variables(marker.parameters()));
    return Quantifiers.forallWithTrigger(any, any);
  }
}

package dev.lockstep.prover.internal.tactic;

import static dev.lockstep.prover.internal.smt.Arithmetic.minus;
import static dev.lockstep.prover.internal.smt.Logic.and;
import static dev.lockstep.prover.internal.smt.Logic.or;

import dev.lockstep.prover.internal.smt.Expr;
import dev.lockstep.prover.internal.smt.Expr.Op;
import dev.lockstep.prover.internal.smt.Quantifiers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Transforms a formula into equivalent forms that are easier for a solver that uses triggers to
 * instantiate quantifiers.
 */
final class NormalForms {
  private static final int MAX_SHIFTS = 3;

  private NormalForms() {}

  /**
   * Splits a formula into clauses whose conjunction is equivalent to it. Each clause has its
   * universal quantifiers in front.
   */
  static List<Expr> clauses(Expr formula) {
    List<Expr> variables = new ArrayList<>();
    return matrices(formula, variables).stream()
        .map(
            matrix ->
                Quantifiers.forall(
                    matrix.free().stream().filter(variables::contains).toList(), matrix))
        .filter(clause -> !clause.isTrue())
        .distinct()
        .toList();
  }

  private static List<Expr> matrices(Expr formula, List<Expr> variables) {
    if (formula.op() == Op.FORALL && formula.body().op() != Op.TRIGGERED) {
      return matrices(open(formula, variables), variables);
    }

    if (formula.op() == Op.AND) {
      return formula.operands().stream()
          .flatMap(part -> matrices(part, variables).stream())
          .toList();
    }
    if (formula.op() != Op.OR) {
      return List.of(formula);
    }
    // Distribute only over the last disjunct, which is the conclusion if the formula is an
    // implication.
    List<Expr> last = matrices(formula.body(), variables);
    Expr others =
        or(
            formula.bound().stream()
                .map(part -> part.height() == 0 ? part : and(clauses(part)))
                .toList());
    return last.stream().map(conclusion -> or(others, conclusion)).toList();
  }

  /**
   * Merges each quantifier with those of the same kind that its body allows to be moved outwards. A
   * variable that an inner equation determines then disappears. For example, {@code \A b : P(b) =>
   * \A m : m.bal # b} becomes {@code \A m : ~P(m.bal)}, which needs no trigger for {@code b}.
   */
  static Expr merged(Expr formula) {
    return QuantifierRewriter.rewrite(formula, NormalForms::merged);
  }

  private static Expr merged(Op op, List<Expr> outer, Expr body, UnaryOperator<Expr> nested) {
    List<Expr> variables = new ArrayList<>(outer);
    List<Expr> parts = new ArrayList<>();
    for (Expr part : nested.apply(body).split(op == Op.FORALL ? Op.OR : Op.AND)) {
      parts.add(part.op() == op && part.body().op() != Op.TRIGGERED ? open(part, variables) : part);
    }
    return op == Op.FORALL
        ? Quantifiers.forall(variables, or(parts))
        : Quantifiers.exists(variables, and(parts));
  }

  /**
   * Skolemizes a formula by replacing its outermost existential variables with constants, except in
   * the subformulas in {@code kept}. The result is satisfiable if the original is.
   */
  static Expr withWitnesses(Expr formula, Set<Expr> kept) {
    return switch (formula.op()) {
      case EXISTS ->
          kept.contains(formula) ? formula : withWitnesses(open(formula, new ArrayList<>()), kept);
      case AND, OR -> formula.map(part -> withWitnesses(part, kept));
      default -> formula;
    };
  }

  /**
   * Adds to each formula {@code \A k : P(f(k + c))} a copy in which {@code k} is replaced by {@code
   * k - c}. A trigger cannot match a sum, so a term {@code f(x)} would otherwise never cause an
   * instantiation.
   */
  static Expr withShifts(Expr formula) {
    return QuantifierRewriter.rewrite(
        formula, (op, variables, body, nested) -> withShifts(op, variables, nested.apply(body)));
  }

  private static Expr withShifts(Op op, List<Expr> variables, Expr body) {
    if (op == Op.EXISTS) {
      return Quantifiers.exists(variables, body);
    }
    Stream<Expr> shifted =
        body.subterms().stream()
            .filter(term -> term.op() == Op.APPLY)
            .flatMap(term -> term.operands().stream())
            .filter(sum -> sum.op() == Op.SUM && body.free().containsAll(sum.free()))
            .distinct()
            .flatMap(
                sum ->
                    variables.stream()
                        .filter(
                            k -> sum.operands().contains(k) && !minus(sum, k).free().contains(k))
                        .limit(1)
                        .map(k -> Quantifiers.substitute(body, Map.of(k, minus(k, minus(sum, k))))))
            .limit(MAX_SHIFTS);
    return and(
        Stream.concat(Stream.of(body), shifted)
            .map(variant -> Quantifiers.forall(variables, variant))
            .toList());
  }

  private static Expr open(Expr quantifier, List<Expr> variables) {
    List<Expr> fresh = Expr.variables(Expr.sorts(quantifier.bound()));
    variables.addAll(fresh);
    return Quantifiers.instantiate(quantifier, fresh);
  }
}

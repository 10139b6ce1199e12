package dev.lockstep.prover.internal.tactic;

import dev.lockstep.prover.internal.smt.Expr;
import dev.lockstep.prover.internal.smt.Expr.Op;
import dev.lockstep.prover.internal.smt.Quantifiers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Rewrites the quantifiers of a formula that have no trigger yet. A subformula that occurs several
 * times is rewritten only once, so the cost depends on the number of distinct subformulas and not
 * on the length of the formula's text.
 */
final class QuantifierRewriter {

  /** The replacement of one quantifier. */
  interface Rule {
    /**
     * Returns a formula in which none of the variables is free.
     *
     * @param op {@link Op#FORALL} or {@link Op#EXISTS}
     * @param body the body of the quantifier, in which {@code variables} are free
     * @param nested the function that rewrites the quantifiers inside the body
     */
    Expr apply(Op op, List<Expr> variables, Expr body, UnaryOperator<Expr> nested);
  }

  private final Rule rule;
  private final Map<Expr, Expr> done = new HashMap<>();
  private final Map<Expr, Expr> substitutes = new HashMap<>();

  private QuantifierRewriter(Rule rule) {
    this.rule = rule;
  }

  /** Applies the rule to the outermost quantifiers among the conjuncts and disjuncts. */
  static Expr rewrite(Expr formula, Rule rule) {
    return new QuantifierRewriter(rule).rewrite(formula);
  }

  private Expr rewrite(Expr formula) {
    boolean isJunction = formula.op() == Op.AND || formula.op() == Op.OR;
    if (!isJunction && (!formula.isBinder() || formula.body().op() == Op.TRIGGERED)) {
      return formula;
    }
    Expr result = done.get(formula);
    if (result == null) {
      result = isJunction ? formula.map(this::rewrite) : rewriteQuantifier(formula);
      done.put(formula, result);
    }
    return result;
  }

  private Expr rewriteQuantifier(Expr quantifier) {
    List<Expr> variables = new ArrayList<>();
    for (Expr bound : quantifier.bound()) {
      // A bound name always gets the same substitute, so that equal subformulas of different
      // quantifiers stay equal. If that substitute is in use, its own substitute is taken.
      Expr variable = bound;
      do {
        variable = substitutes.computeIfAbsent(variable, key -> Expr.variable(key.sort()));
      } while (quantifier.free().contains(variable));
      variables.add(variable);
    }
    return rule.apply(
        quantifier.op(), variables, Quantifiers.instantiate(quantifier, variables), this::rewrite);
  }
}

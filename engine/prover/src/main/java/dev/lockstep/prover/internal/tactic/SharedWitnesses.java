package dev.lockstep.prover.internal.tactic;

import static dev.lockstep.prover.internal.smt.Logic.implies;

import dev.lockstep.prover.internal.proof.Obligation.Hypotheses;
import dev.lockstep.prover.internal.smt.Expr;
import dev.lockstep.prover.internal.smt.Expr.Op;
import dev.lockstep.prover.internal.smt.Quantifiers;
import dev.lockstep.prover.internal.smt.Sort;
import dev.lockstep.prover.internal.smt.Symbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Replaces the existential subformulas of hypotheses by new predicates. In {@code \A m : \E q :
 * Safe(q, m.val)}, the solver creates a witness for each message. After the replacement by {@code
 * \A m : P(m.val)} and {@code \A v : P(v) => \E q : Safe(q, v)}, it creates one for each value, so
 * that instantiation ends much sooner.
 *
 * <p>Only subformulas below conjunctions, disjunctions and quantifiers are replaced. A model of the
 * old hypotheses therefore becomes a model of the new ones if each predicate is given the meaning
 * of its subformula. This class is not thread-safe.
 */
final class SharedWitnesses {
  private static final String NAME = "witnessed!";

  private final Map<Expr, Symbol> predicates = new HashMap<>();
  private final List<Expr> result = new ArrayList<>();

  private SharedWitnesses() {}

  /** Rewrites the {@code near} hypotheses, and adds the implications of the new predicates. */
  static Hypotheses of(Hypotheses given) {
    SharedWitnesses shared = new SharedWitnesses();
    for (Expr hypothesis : given.near()) {
      shared.result.add(shared.rewrite(hypothesis));
    }
    return new Hypotheses(
        given.assumptions(),
        given.guard(),
        List.copyOf(shared.result),
        given.hinted(),
        given.others(),
        given.instances(),
        given.lemmas());
  }

  /** Returns whether a term applies one of the new predicates. */
  static boolean isPredicate(Expr term) {
    return term.label() instanceof Symbol symbol && symbol.toString().equals(NAME);
  }

  private Expr rewrite(Expr formula) {
    return QuantifierRewriter.rewrite(formula, this::rewrite);
  }

  private Expr rewrite(Op op, List<Expr> variables, Expr body, UnaryOperator<Expr> nested) {
    return op == Op.FORALL
        ? Quantifiers.forall(variables, nested.apply(body))
        : name(Quantifiers.exists(variables, body));
  }

  private Expr name(Expr formula) {
    if (formula.op() != Op.EXISTS) {
      return formula;
    }
    Map<Expr, Expr> parameters = new LinkedHashMap<>();
    Expr general = withParameters(formula, parameters, new HashMap<>());
    List<Expr> variables = List.copyOf(parameters.values());
    if (variables.isEmpty() || general.op() != Op.EXISTS) {
      return formula;
    }
    Expr key = Quantifiers.lambda(variables, general);
    Symbol predicate = predicates.get(key);
    if (predicate == null) {
      predicate = new Symbol(NAME, Expr.sorts(variables), Sort.BOOL, false);
      predicates.put(key, predicate);
      List<Expr> witnesses = Expr.variables(Expr.sorts(general.bound()));
      Expr inner = rewrite(Quantifiers.instantiate(general, witnesses));
      result.add(
          Quantifiers.forall(
              variables, implies(predicate.of(variables), Quantifiers.exists(witnesses, inner))));
    }
    return predicate.of(List.copyOf(parameters.keySet()));
  }

  /** Replaces each largest term whose variables are all bound further out by a new parameter. */
  private static Expr withParameters(Expr term, Map<Expr, Expr> parameters, Map<Expr, Expr> done) {
    if (term.free().isEmpty()) {
      return term;
    }
    boolean isValue =
        term.op() == Op.VARIABLE
            || (term.isApplication() && !term.sort().equals(Sort.BOOL) && term.height() == 0);
    if (isValue && Quantifiers.isGround(term)) {
      return parameters.computeIfAbsent(term, key -> Expr.variable(key.sort()));
    }
    Expr result = term.op() == Op.VARIABLE ? term : done.get(term);
    if (result == null) {
      result = term.map(operand -> withParameters(operand, parameters, done));
      done.put(term, result);
    }
    return result;
  }
}

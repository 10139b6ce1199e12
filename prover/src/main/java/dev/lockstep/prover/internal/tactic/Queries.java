package dev.lockstep.prover.internal.tactic;

import static dev.lockstep.prover.internal.smt.Logic.and;
import static dev.lockstep.prover.internal.smt.Logic.not;

import dev.lockstep.prover.internal.proof.Obligation;
import dev.lockstep.prover.internal.smt.Expr;
import dev.lockstep.prover.internal.smt.Expr.Op;
import dev.lockstep.prover.internal.smt.Schemas;
import dev.lockstep.prover.internal.smt.Script;
import dev.lockstep.prover.internal.smt.Sort;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Turns obligations into scripts. Thread-safe; it remembers the normal forms of hypotheses. */
final class Queries {
  private final Map<Expr, List<Expr>> clauses = new ConcurrentHashMap<>();
  private final Map<Expr, Expr> shifted = new ConcurrentHashMap<>();
  private final Map<List<Object>, List<List<Expr>>> triggers = new ConcurrentHashMap<>();

  /** Returns the parts of the goal that are not among the hypotheses. */
  List<Expr> goals(Obligation obligation) {
    Set<Expr> known =
        obligation.hypotheses().all().stream()
            .flatMap(one -> clauses(one).stream())
            .collect(Collectors.toSet());
    return NormalForms.clauses(obligation.goal()).stream()
        .filter(goal -> !known.contains(goal))
        .toList();
  }

  /** Returns a script that is unsatisfiable only if the goal follows. */
  String script(Obligation.Hypotheses given, Expr goal, Attempt attempt) {
    List<Expr> invariants = new ArrayList<>(given.near());
    if (attempt.reach() != Attempt.Reach.NEAR) {
      invariants.addAll(given.hinted());
    }
    if (attempt.reach() == Attempt.Reach.ALL
        || (attempt.reach() == Attempt.Reach.HINTED && given.hinted().isEmpty())) {
      invariants.addAll(given.others());
    }
    Set<Expr> formulas = new LinkedHashSet<>();
    clauses(given.assumptions()).stream()
        .filter(
            one -> attempt.schemas().compareTo(Schemas.Strength.SIZES) >= 0 || !isOntoNumbers(one))
        .forEach(formulas::add);
    invariants.forEach(invariant -> formulas.addAll(clauses(invariant)));
    formulas.addAll(NormalForms.clauses(NormalForms.withWitnesses(and(given.guard(), not(goal)))));
    List<Expr> all = Script.withDefinitions(List.copyOf(formulas));
    if (attempt.depth() > 0) {
      all.replaceAll(formula -> shifted.computeIfAbsent(formula, NormalForms::withShifts));
    }
    return new Script(
            quantifier ->
                triggers.computeIfAbsent(
                    List.of(attempt.triggers(), quantifier),
                    key -> attempt.triggers().of(quantifier)))
        .assume(all)
        .query(attempt.schemas());
  }

  /**
   * Whether it has an element for each number, as "each rank has a server". That yields instances
   * without end.
   */
  private static boolean isOntoNumbers(Expr clause) {
    return clause.op() == Op.FORALL
        && Expr.sorts(clause.bound()).contains(Sort.INT)
        && clause.subterms().stream().anyMatch(term -> term.op() == Op.EXISTS);
  }

  private List<Expr> clauses(Expr formula) {
    return clauses.computeIfAbsent(formula, NormalForms::clauses);
  }
}

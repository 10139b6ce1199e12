package dev.lockstep.prover.internal.tactic;

import static dev.lockstep.prover.internal.smt.Logic.and;
import static dev.lockstep.prover.internal.smt.Logic.not;

import dev.lockstep.prover.internal.proof.Obligation;
import dev.lockstep.prover.internal.smt.Expr;
import dev.lockstep.prover.internal.smt.Expr.Op;
import dev.lockstep.prover.internal.smt.Quantifiers;
import dev.lockstep.prover.internal.smt.SchemaInstance;
import dev.lockstep.prover.internal.smt.SmtScript;
import dev.lockstep.prover.internal.smt.Sort;
import dev.lockstep.prover.internal.smt.Symbol;
import dev.lockstep.prover.internal.tactic.SolverAttempt.HypothesisSelection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Converts obligations into SMT-LIB scripts, and caches the normal forms of hypotheses. This class
 * is thread-safe.
 */
final class QueryBuilder {
  private final TriggerMarkers fewMarkers = new TriggerMarkers(/* everywhere= */ false);
  private final TriggerMarkers allMarkers = new TriggerMarkers(/* everywhere= */ true);
  private final Map<Expr, List<Expr>> clauses = new ConcurrentHashMap<>();
  private final Map<Expr, Set<Object>> symbols = new ConcurrentHashMap<>();
  private final Map<Expr, Set<Expr>> disjuncts = new ConcurrentHashMap<>();
  private final Map<List<Sort>, List<Expr>> variables = new ConcurrentHashMap<>();
  private final Map<List<Object>, Expr> matchable = new ConcurrentHashMap<>();
  private final Map<List<Object>, List<List<Expr>>> triggers = new ConcurrentHashMap<>();

  /** Returns the clauses of an obligation's goal that do not follow trivially from a hypothesis. */
  List<Expr> goals(Obligation obligation) {
    Set<Expr> known = Set.copyOf(clauses(obligation.hypotheses().all()));
    List<Expr> near = clauses(obligation.hypotheses().near());
    List<Expr> goals =
        NormalForms.clauses(obligation.goal()).stream()
            .filter(
                goal ->
                    !known.contains(goal)
                        && near.stream()
                            .noneMatch(one -> disjuncts(goal).containsAll(disjuncts(one))))
            .toList();
    // A definition has to be well defined wherever it is used, so the same condition can recur in
    // hundreds of contexts. One lemma that states the condition settles all of them.
    return obligation.kind() == Obligation.Kind.DEFINED
            && goals.stream()
                .allMatch(goal -> followsFromInstance(goal, obligation.hypotheses().guard(), known))
        ? List.of()
        : goals;
  }

  /**
   * Returns whether a goal follows from the guard and from one hypothesis {@code \A x : P(x)},
   * without any reasoning beyond the choice of a variable for {@code x}.
   */
  private boolean followsFromInstance(Expr goal, Expr guard, Set<Expr> hypotheses) {
    Set<Expr> cases = new HashSet<>(disjuncts(goal));
    List<Expr> candidates = cases.stream().flatMap(one -> one.free().stream()).distinct().toList();
    cases.addAll(not(guard).split(Op.OR));
    Set<Object> relevant = symbols(goal);
    for (Expr clause : hypotheses) {
      if (clause.op() == Op.FORALL
          && clause.bound().size() == 1
          && relevant.containsAll(symbols.computeIfAbsent(clause, QueryBuilder::symbols))) {
        for (Expr variable : candidates) {
          if (variable.sort().equals(clause.operand(0).sort())
              && cases.containsAll(
                  Quantifiers.instantiate(clause, List.of(variable)).split(Op.OR))) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /**
   * Returns the disjuncts of a clause, with its bound variables replaced by shared variables that
   * occur in no obligation. A clause implies any clause that has a superset of its disjuncts.
   */
  private Set<Expr> disjuncts(Expr clause) {
    return disjuncts.computeIfAbsent(
        clause,
        key ->
            Set.copyOf(
                (clause.op() == Op.FORALL
                        ? Quantifiers.instantiate(
                            clause,
                            variables.computeIfAbsent(Expr.sorts(clause.bound()), Expr::variables))
                        : clause)
                    .split(Op.OR)));
  }

  /**
   * Returns a function that builds the script for an attempt. The script is unsatisfiable only if
   * the goal follows from the hypotheses.
   */
  Function<SolverAttempt, String> scripts(Obligation.Hypotheses given, Expr goal) {
    Expr failure = and(given.guard(), not(goal));
    // A hint may refer to the next state, in which case it shares terms with the goal.
    List<Expr> ofStep = given.hinted().stream().filter(hint -> !hint.free().isEmpty()).toList();
    List<Expr> focus =
        Abbreviations.of(and(failure, and(ofStep))).stream()
            .flatMap(part -> NormalForms.clauses(part).stream())
            .toList();
    Set<Object> relevant = symbols(failure);
    return attempt -> {
      Set<Expr> formulas = new LinkedHashSet<>(clauses(List.of(given.assumptions())));
      formulas.removeIf(
          one -> attempt.hypotheses() != HypothesisSelection.ALL && isOntoNumbers(one));
      formulas.addAll(clauses(given.near()));
      if (attempt.hypotheses() != HypothesisSelection.NEAR) {
        formulas.addAll(
            clauses(given.hinted().stream().filter(hint -> !ofStep.contains(hint)).toList()));
      }
      if (attempt.hypotheses() == HypothesisSelection.ALL
          || (attempt.hypotheses() != HypothesisSelection.NEAR && given.hinted().isEmpty())) {
        List<Expr> others = new ArrayList<>(given.others());
        if (attempt.hypotheses() == HypothesisSelection.INDUCTIVE) {
          others.removeAll(given.lemmas());
        }
        clauses(others).stream()
            .filter(
                one ->
                    attempt.hypotheses() != HypothesisSelection.RELATED || isRelated(one, relevant))
            .forEach(formulas::add);
      }
      formulas.addAll(focus);
      if (attempt.schemas().usesInstances()) {
        formulas.addAll(
            SchemaInstance.relevant(
                given.instances(), SmtScript.withDefinitions(List.copyOf(formulas))));
      }
      return script(SmtScript.withDefinitions(List.copyOf(formulas)), focus, attempt);
    };
  }

  private String script(List<Expr> formulas, List<Expr> focus, SolverAttempt attempt) {
    if (attempt.depth() == 0) {
      return new SmtScript().assume(formulas).query(attempt.schemas());
    }
    TriggerMarkers markers =
        attempt.triggers() == TriggerStrategy.MARKERS ? allMarkers : fewMarkers;
    List<Expr> all = new ArrayList<>(List.of(markers.ofNumbers(focus)));
    formulas.forEach(
        formula ->
            all.add(
                matchable.computeIfAbsent(
                    List.of(markers, formula),
                    key -> markers.addTo(NormalForms.withShifts(formula)))));
    Set<Expr> defined = Set.copyOf(formulas);
    List<Expr> ofMarkers =
        SmtScript.withDefinitions(all).stream()
            .skip(all.size())
            .filter(one -> !defined.contains(one))
            .toList();
    SmtScript script =
        new SmtScript(
            quantifier ->
                triggers.computeIfAbsent(
                    List.of(attempt.triggers(), quantifier),
                    key -> attempt.triggers().of(quantifier)));
    Set<Expr> ofGoal = Set.copyOf(focus);
    script.assume(all.subList(0, 1));
    for (int i = 0; i < formulas.size(); i++) {
      script.assume(
          List.of(all.get(i + 1)), ofGoal.contains(formulas.get(i)) ? 0 : attempt.witnessCost());
    }
    return script.assume(ofMarkers).query(attempt.schemas());
  }

  /**
   * Returns whether a hypothesis is relevant to the goal and the guard. A cheap clause must share a
   * symbol with them. A clause with nested quantifiers must use only their symbols.
   */
  private boolean isRelated(Expr clause, Set<Object> relevant) {
    Set<Object> own = symbols.computeIfAbsent(clause, QueryBuilder::symbols);
    return clause.height() > 1 ? relevant.containsAll(own) : !Collections.disjoint(relevant, own);
  }

  private static Set<Object> symbols(Expr formula) {
    return formula.subterms().stream()
        .map(Expr::label)
        .filter(label -> label instanceof Symbol symbol && !symbol.isRigid())
        .collect(Collectors.toSet());
  }

  /**
   * Returns whether a clause asserts that something exists for every number, as in "each rank has a
   * server". Such a clause causes endless instantiations.
   */
  private static boolean isOntoNumbers(Expr clause) {
    return clause.op() == Op.FORALL
        && Expr.sorts(clause.bound()).contains(Sort.INT)
        && clause.subterms().stream().anyMatch(term -> term.op() == Op.EXISTS);
  }

  private List<Expr> clauses(List<Expr> formulas) {
    return formulas.stream()
        .flatMap(formula -> clauses.computeIfAbsent(formula, NormalForms::clauses).stream())
        .toList();
  }
}

package dev.lockstep.prover.internal.tactic;

import com.google.common.collect.Sets;
import dev.lockstep.prover.internal.proof.Obligation.Hypotheses;
import dev.lockstep.prover.internal.smt.Expr;
import dev.lockstep.prover.internal.smt.Expr.Op;
import dev.lockstep.prover.internal.smt.Symbol;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selections from the hypotheses of a goal, each with few clauses that say that something exists.
 * Every instance of such a clause creates terms that match the others, so the solver can rarely use
 * many of them together. Most goals need no more than two. All formulas have their nested
 * quantifiers {@linkplain NormalForms#merged merged}.
 */
final class HypothesisSubsets {
  private static final int MAX_EXISTENTIAL_CLAUSES = 10;

  private final Hypotheses given;
  private final Expr guard;
  private final List<Expr> clauses;

  HypothesisSubsets(Hypotheses given) {
    this.given = given;
    this.guard = NormalForms.merged(given.guard());
    this.clauses =
        Stream.of(given.near(), given.hinted().isEmpty() ? given.others() : given.hinted())
            .flatMap(List::stream)
            .flatMap(formula -> NormalForms.clauses(NormalForms.merged(formula)).stream())
            .distinct()
            .toList();
  }

  /**
   * Returns the selections for a goal. They have all existential clauses, then none, then one, and
   * then two. Clauses that resemble the goal come first.
   */
  List<Hypotheses> forGoal(Expr goal) {
    Set<Object> wanted = symbols(goal);
    Map<Expr, Double> distances =
        clauses.stream()
            .filter(HypothesisSubsets::isExistential)
            .collect(Collectors.toMap(one -> one, one -> distance(symbols(one), wanted)));
    List<Expr> ranked =
        clauses.stream()
            .filter(distances::containsKey)
            .sorted(Comparator.comparing(distances::get))
            .toList();
    List<List<Expr>> choices = new ArrayList<>(List.of(ranked, List.of()));
    int count = Math.min(ranked.size(), MAX_EXISTENTIAL_CLAUSES);
    ranked.stream().limit(count).map(List::of).forEach(choices::add);
    for (int second = 1; second < count; second++) {
      for (int first = 0; first < second; first++) {
        choices.add(List.of(ranked.get(first), ranked.get(second)));
      }
    }
    return choices.stream()
        .map(chosen -> select(one -> !distances.containsKey(one) || chosen.contains(one)))
        .toList();
  }

  private Hypotheses select(Predicate<Expr> isKept) {
    return new Hypotheses(
        given.assumptions(),
        guard,
        clauses.stream().filter(isKept).toList(),
        List.of(),
        List.of(),
        given.instances(),
        Set.of());
  }

  private static boolean isExistential(Expr clause) {
    return clause.subterms().stream().anyMatch(term -> term.op() == Op.EXISTS);
  }

  private static Set<Object> symbols(Expr formula) {
    return formula.subterms().stream()
        .map(Expr::label)
        .filter(Symbol.class::isInstance)
        .collect(Collectors.toSet());
  }

  /** Returns the Jaccard distance of two sets. */
  private static double distance(Set<Object> some, Set<Object> others) {
    return Sets.symmetricDifference(some, others).size() / (1.0 + Sets.union(some, others).size());
  }
}

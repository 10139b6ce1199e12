package dev.lockstep.prover.internal.tactic;

import dev.lockstep.prover.internal.smt.Expr;
import dev.lockstep.prover.internal.smt.Expr.Op;
import dev.lockstep.prover.internal.smt.Logic;
import dev.lockstep.prover.internal.smt.Sort;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Strategies for choosing triggers, the terms for which a solver instantiates a quantifier.
 * Triggers affect only which proofs the solver finds, and not the meaning of a formula.
 */
enum TriggerStrategy {
  /** Lets the solver choose the triggers. */
  SOLVER,
  /**
   * Uses the membership tests that guard the formula, such as {@code m \in msgs}, and other terms
   * for the remaining variables.
   */
  GUARDS,
  /** Uses any terms that read the state. */
  STATE,
  /** Uses terms that read the state, and also membership tests in constant sets. */
  ANY,
  /**
   * Like {@link #GUARDS}, but membership in one of a constant family of sets, such as a quorum,
   * counts as a guard. Every variable gets {@link TriggerMarkers markers}, even if it already has a
   * trigger.
   */
  MARKERS;

  private static final int MAX_ALTERNATIVES = 12;

  /**
   * Returns the alternative triggers for a quantifier. Each is a list of terms that together
   * contain all its variables.
   */
  List<List<Expr>> of(Expr quantifier) {
    if (this == SOLVER) {
      return List.of();
    }
    List<Expr> variables = quantifier.bound();
    List<Expr> candidates = candidates(quantifier.body(), variables);
    List<Expr> guards =
        quantifier.body().split(Op.OR).stream()
            .map(Logic::not)
            .filter(candidates::contains)
            .toList();
    Set<Set<Expr>> covers = new LinkedHashSet<>();
    Function<Expr, Integer> rank = term -> rank(term, guards.contains(term));
    for (Expr variable : variables) {
      for (Expr first :
          best(candidates.stream().filter(term -> term.free().contains(variable)).toList(), rank)) {
        cover(List.of(first), variables, candidates, rank, covers);
      }
    }
    return covers.stream()
        .filter(
            cover ->
                covers.stream()
                    .noneMatch(other -> other.size() < cover.size() && cover.containsAll(other)))
        .sorted(Comparator.comparingInt(Set::size))
        .limit(MAX_ALTERNATIVES)
        .map(List::copyOf)
        .toList();
  }

  /** Returns the rank of a term as a trigger. Terms with a lower rank are preferred. */
  private int rank(Expr term, boolean isGuard) {
    return switch (this) {
      case ANY, SOLVER -> 0;
      case STATE -> isType(term) ? 2 : 1;
      case GUARDS -> isType(term) ? 2 : isGuard ? 0 : 1;
      case MARKERS -> (isType(term) && term.operands().size() == 1) ? 2 : isGuard ? 0 : 1;
    };
  }

  /**
   * Extends the chosen terms until they contain all variables. Terms that contain more of the
   * missing variables are preferred.
   */
  private static void cover(
      List<Expr> chosen,
      List<Expr> variables,
      List<Expr> candidates,
      Function<Expr, Integer> rank,
      Set<Set<Expr>> covers) {
    List<Expr> missing =
        variables.stream()
            .filter(variable -> chosen.stream().noneMatch(term -> term.free().contains(variable)))
            .toList();
    if (missing.isEmpty()) {
      covers.add(new LinkedHashSet<>(chosen));
      return;
    }
    List<Expr> useful =
        best(
            candidates.stream().filter(term -> term.free().contains(missing.getFirst())).toList(),
            rank);
    best(useful, term -> -(int) missing.stream().filter(term.free()::contains).count()).stream()
        .limit(chosen.size() == 1 ? 3 : 1)
        .forEach(
            next ->
                cover(
                    Stream.concat(chosen.stream(), Stream.of(next)).toList(),
                    variables,
                    candidates,
                    rank,
                    covers));
  }

  private static List<Expr> best(List<Expr> terms, Function<Expr, Integer> rank) {
    int least = terms.stream().mapToInt(rank::apply).min().orElse(0);
    return terms.stream().filter(term -> rank.apply(term) == least).toList();
  }

  /** Returns the terms in the body of a quantifier that can be part of a trigger. */
  static List<Expr> candidates(Expr body, List<Expr> variables) {
    return body.subterms().stream()
        .filter(
            term ->
                term.isApplication()
                    && !Collections.disjoint(term.operands(), variables)
                    && body.free().containsAll(term.free())
                    && isMatchable(term, variables))
        // As a conclusion, such a predicate would wait for an instance that only it can create.
        .filter(
            term ->
                !SharedWitnesses.isPredicate(term) || body.split(Op.OR).contains(Logic.not(term)))
        .toList();
  }

  static boolean isType(Expr term) {
    return term.op() == Op.APPLY && term.sort().equals(Sort.BOOL) && term.isRigid();
  }

  private static boolean isMatchable(Expr term, List<Expr> variables) {
    boolean arithmetic = term.op() == Op.SUM || term.op() == Op.TIMES;
    return (term.operands().isEmpty()
            || term.isApplication()
            || term.op() == Op.DIV
            || (arithmetic && Collections.disjoint(term.free(), variables)))
        && term.operands().stream().allMatch(operand -> isMatchable(operand, variables));
  }
}

package dev.lockstep.prover.internal.tactic;

import static dev.lockstep.prover.internal.smt.AxiomSchemas.Strength.BASIC;
import static dev.lockstep.prover.internal.smt.AxiomSchemas.Strength.QUORUMS;
import static dev.lockstep.prover.internal.smt.AxiomSchemas.Strength.SIZES;
import static dev.lockstep.prover.internal.smt.Logic.and;
import static dev.lockstep.prover.internal.smt.Logic.or;
import static dev.lockstep.prover.internal.tactic.SolverAttempt.HypothesisSelection.ALL;
import static dev.lockstep.prover.internal.tactic.SolverAttempt.HypothesisSelection.HINTED;
import static dev.lockstep.prover.internal.tactic.SolverAttempt.HypothesisSelection.INDUCTIVE;
import static dev.lockstep.prover.internal.tactic.SolverAttempt.HypothesisSelection.NEAR;
import static dev.lockstep.prover.internal.tactic.SolverAttempt.HypothesisSelection.RELATED;

import com.google.common.collect.Lists;
import dev.lockstep.prover.internal.proof.Obligation;
import dev.lockstep.prover.internal.smt.AxiomSchemas;
import dev.lockstep.prover.internal.smt.Expr;
import dev.lockstep.prover.internal.smt.Expr.Op;
import dev.lockstep.prover.internal.smt.Quantifiers;
import dev.lockstep.prover.internal.smt.SmtScript;
import dev.lockstep.prover.internal.solver.SmtSolver;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Tries to prove an obligation with a fixed series of {@link SolverAttempt}s, cheapest first. The
 * goal is attempted as a whole, and then conjunct by conjunct. Many short attempts prove more than
 * a single long one. This class is thread-safe.
 */
public final class AttemptPortfolio {
  private static final List<SolverAttempt> WHOLE =
      List.of(
          new SolverAttempt(NEAR, TriggerStrategy.STATE, 5, BASIC, 80),
          new SolverAttempt(RELATED, TriggerStrategy.STATE, 3, BASIC, 200));

  private static final List<SolverAttempt> PARTS =
      List.of(
          new SolverAttempt(RELATED, TriggerStrategy.STATE, 3, BASIC, 200),
          new SolverAttempt(RELATED, TriggerStrategy.GUARDS, 8, QUORUMS, 400),
          new SolverAttempt(HINTED, TriggerStrategy.STATE, 4, QUORUMS, 600),
          new SolverAttempt(RELATED, TriggerStrategy.ANY, 6, QUORUMS, 600),
          new SolverAttempt(RELATED, TriggerStrategy.SOLVER, 0, QUORUMS, 400),
          new SolverAttempt(HINTED, TriggerStrategy.STATE, 10, SIZES, 800),
          new SolverAttempt(ALL, TriggerStrategy.SOLVER, 6, AxiomSchemas.Strength.ALL, 600));

  private static final List<SolverAttempt> BRIEF =
      List.of(new SolverAttempt(HINTED, TriggerStrategy.SOLVER, 4, BASIC, 60), WHOLE.getFirst());

  /** The attempt that includes all hypotheses. */
  static final SolverAttempt LAST = PARTS.getLast();

  /** The attempts that follow {@link #PARTS} if the script counts the elements of sets. */
  private static final List<SolverAttempt> COUNTING =
      List.of(
          new SolverAttempt(RELATED, TriggerStrategy.ANY, 8, AxiomSchemas.Strength.PAIRS, 600),
          new SolverAttempt(RELATED, TriggerStrategy.ANY, 8, AxiomSchemas.Strength.TRIPLES, 1000),
          new SolverAttempt(HINTED, TriggerStrategy.STATE, 8, AxiomSchemas.Strength.TRIPLES, 1000),
          new SolverAttempt(RELATED, TriggerStrategy.ANY, 8, AxiomSchemas.Strength.UNIONS, 1000));

  /**
   * The attempts for hypotheses which say that something exists, such as a quorum for each ballot.
   * They are costly, so they run only in every other round.
   */
  private static final List<SolverAttempt> WITNESSES =
      List.of(
          new SolverAttempt(HINTED, TriggerStrategy.ANY, 7, QUORUMS, 800, 5),
          new SolverAttempt(INDUCTIVE, TriggerStrategy.MARKERS, 11, QUORUMS, 1000, 1),
          new SolverAttempt(INDUCTIVE, TriggerStrategy.MARKERS, 26, QUORUMS, 3000, 4));

  private static final List<SolverAttempt> SERIES =
      Stream.of(PARTS, COUNTING, WITNESSES).flatMap(List::stream).toList();

  /** The attempts that are made with each of the {@link HypothesisSubsets}. */
  private static final List<SolverAttempt> WITH_SUBSETS =
      List.of(
          new SolverAttempt(NEAR, TriggerStrategy.ANY, 8, QUORUMS, 500, 2),
          new SolverAttempt(NEAR, TriggerStrategy.STATE, 8, QUORUMS, 500));

  /** The last attempt with each subset. {@link SharedWitnesses} allow it a greater depth. */
  private static final SolverAttempt WITH_SHARED_WITNESSES =
      new SolverAttempt(NEAR, TriggerStrategy.MARKERS, 16, QUORUMS, 800);

  /** The resource units that one of these attempts may use for all subsets, per unit of effort. */
  private static final long SUBSETS_BUDGET = 2_000_000;

  private final SmtSolver solver;
  private final int effort;
  private final int seed;
  private final QueryBuilder queries = new QueryBuilder();

  /**
   * Creates a portfolio that runs the series {@code effort} times. Each round uses a new seed and
   * doubles the limits.
   */
  public AttemptPortfolio(SmtSolver solver, int effort, int seed) {
    this.solver = solver;
    this.effort = effort;
    this.seed = seed;
  }

  /** Tries to prove an obligation. The outcome does not depend on other calls. */
  public ObligationOutcome prove(Obligation obligation) throws InterruptedException {
    Search search = new Search(obligation.hypotheses());
    List<Expr> goals = queries.goals(obligation);
    if (!goals.isEmpty()
        && !(obligation.kind() == Obligation.Kind.DEFINED && search.provesInSmallContext(goals))
        && !search.proves(and(goals), WHOLE, 1)) {
      for (Expr goal : goals) {
        if (!search.provesClause(goal)) {
          return new ObligationOutcome(
              obligation,
              false,
              List.of(queries.scripts(obligation.hypotheses(), goal).apply(LAST)));
        }
      }
    }
    return new ObligationOutcome(obligation, true, search.proofs);
  }

  /**
   * Tries an obligation that may well be false, with only the cheap attempts.
   *
   * @param thorough whether to include the cheap attempts that rarely end before their limit
   */
  public ObligationOutcome proveBriefly(Obligation obligation, boolean thorough)
      throws InterruptedException {
    Search search = new Search(obligation.hypotheses());
    List<Expr> goals = queries.goals(obligation);
    boolean proved = true;
    if (!thorough) {
      proved = goals.isEmpty() || search.proves(obligation.goal(), BRIEF, 1);
    }
    for (int i = 0; thorough && proved && i < goals.size(); i++) {
      proved = search.proves(goals.get(i), PARTS.subList(1, 6), 1);
    }
    return new ObligationOutcome(obligation, proved, search.proofs);
  }

  private static boolean applies(SolverAttempt attempt, String script, int round) {
    if (WITNESSES.contains(attempt)) {
      return round % 2 == 0 && SmtScript.hasWitnessCosts(script);
    }
    return !COUNTING.contains(attempt) || AxiomSchemas.countsIn(script);
  }

  /** Returns a clause that implies the given one, because it lacks some of its disjuncts. */
  private static Expr withoutQuantifiedPremises(Expr clause) {
    if (clause.op() == Op.FORALL) {
      List<Expr> variables = Expr.variables(Expr.sorts(clause.bound()));
      return Quantifiers.forall(
          variables, withoutQuantifiedPremises(Quantifiers.instantiate(clause, variables)));
    }
    List<Expr> disjuncts = clause.split(Op.OR);
    return or(
        disjuncts.stream()
            .filter(one -> one.height() == 0 || one.equals(disjuncts.getLast()))
            .toList());
  }

  private final class Search {
    private final Obligation.Hypotheses hypotheses;
    private final List<String> proofs = new ArrayList<>();
    private final Set<List<Object>> failed = new HashSet<>();
    private long resources;

    Search(Obligation.Hypotheses hypotheses) {
      this.hypotheses = hypotheses;
    }

    /**
     * Tries the goals without hints, and without the quantified parts of the guard and of their own
     * premises. An expression is usually well defined without these, and they can be very large.
     */
    boolean provesInSmallContext(List<Expr> goals) throws InterruptedException {
      Obligation.Hypotheses fewer =
          new Obligation.Hypotheses(
              hypotheses.assumptions(),
              and(
                  hypotheses.guard().split(Op.AND).stream()
                      .filter(one -> one.height() == 0)
                      .toList()),
              hypotheses.near(),
              List.of(),
              List.of());
      Expr goal = and(goals.stream().map(AttemptPortfolio::withoutQuantifiedPremises).toList());
      return proves(queries.scripts(fewer, goal), WHOLE.subList(0, 1), 1);
    }

    /** Tries all tactics on one clause of the goal. */
    boolean provesClause(Expr goal) throws InterruptedException {
      // A hint is already a selection, so higher limits are more likely to help than a subset.
      int firstRounds = hypotheses.hinted().isEmpty() ? 1 : effort;
      return proves(goal, SERIES, firstRounds)
          || provesFromSubset(NormalForms.merged(goal))
          || (firstRounds < effort && proves(goal, SERIES, effort));
    }

    private boolean provesFromSubset(Expr goal) throws InterruptedException {
      List<Obligation.Hypotheses> subsets = new HypothesisSubsets(hypotheses).forGoal(goal);
      for (SolverAttempt attempt : WITH_SUBSETS) {
        if (provesFromAny(subsets, goal, attempt)) {
          return true;
        }
      }
      return provesFromAny(
          Lists.transform(subsets, SharedWitnesses::of), goal, WITH_SHARED_WITNESSES);
    }

    private boolean provesFromAny(
        List<Obligation.Hypotheses> subsets, Expr goal, SolverAttempt attempt)
        throws InterruptedException {
      long end = resources + SUBSETS_BUDGET * effort;
      for (int i = 0; i < subsets.size() && resources < end; i++) {
        if (succeeds(attempt, queries.scripts(subsets.get(i), goal).apply(attempt), 0)) {
          return true;
        }
      }
      return false;
    }

    boolean proves(Expr goal, List<SolverAttempt> attempts, int rounds)
        throws InterruptedException {
      return proves(queries.scripts(hypotheses, goal), attempts, rounds);
    }

    private boolean proves(
        Function<SolverAttempt, String> scripts, List<SolverAttempt> attempts, int rounds)
        throws InterruptedException {
      for (int round = 0; round < rounds; round++) {
        for (SolverAttempt attempt : attempts) {
          String script = scripts.apply(attempt);
          if (applies(attempt, script, round) && succeeds(attempt, script, round)) {
            return true;
          }
        }
      }
      return false;
    }

    /** Runs the solver on a script, unless the same run has failed before. */
    private boolean succeeds(SolverAttempt attempt, String script, int round)
        throws InterruptedException {
      Map<String, String> options = attempt.options(seed + round);
      long limit = (attempt.limit() * 1000L) << round;
      if (failed.contains(List.of(script, options, limit))) {
        return false;
      }
      SmtSolver.Answer answer = solver.check(script, limit, options);
      resources += answer.resources();
      if (answer.status() == SmtSolver.Status.UNSAT) {
        return proofs.add(script);
      }
      failed.add(List.of(script, options, limit));
      return false;
    }
  }
}

package dev.lockstep.prover.internal.finite;

import static dev.lockstep.prover.internal.smt.Arithmetic.ONE;
import static dev.lockstep.prover.internal.smt.Arithmetic.ZERO;
import static dev.lockstep.prover.internal.smt.Arithmetic.atMost;
import static dev.lockstep.prover.internal.smt.Arithmetic.number;
import static dev.lockstep.prover.internal.smt.Logic.and;
import static dev.lockstep.prover.internal.smt.Logic.ite;
import static dev.lockstep.prover.internal.smt.Logic.not;
import static dev.lockstep.prover.internal.smt.Logic.or;

import dev.lockstep.prover.internal.proof.Claim;
import dev.lockstep.prover.internal.proof.LivenessObligations.Explanations;
import dev.lockstep.prover.internal.proof.Obligation;
import dev.lockstep.prover.internal.proof.Proof;
import dev.lockstep.prover.internal.proof.Theorem;
import dev.lockstep.prover.internal.proof.TransitionSystem;
import dev.lockstep.prover.internal.smt.Arithmetic;
import dev.lockstep.prover.internal.smt.Expr;
import dev.lockstep.prover.internal.solver.SmtSolver;
import dev.lockstep.prover.internal.symbolic.EvaluationScope;
import dev.lockstep.prover.internal.symbolic.SymbolicValue;
import dev.lockstep.prover.internal.translation.SymbolicEvaluator;
import dev.lockstep.prover.internal.translation.SymbolicTransition;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import dev.lockstep.tlc.internal.term.Definition;
import dev.lockstep.tlc.internal.term.Term;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Searches for a counterexample to induction, with fixed values of the constants. The solver
 * proposes a state. TLC then confirms it by evaluating the hypotheses in that state, taking the
 * step, and evaluating the claim.
 */
final class InductionSearch {
  private static final int LARGE_NUMBER = 1_000_000;

  /**
   * An obligation in the form of TLA+ terms. The last claim of the group is the conclusion, and the
   * other claims are the hypotheses.
   */
  record Goal(Obligation obligation, TheoremGroup group) {

    /**
     * Returns all goals that match an open obligation. There can be several, because different
     * theorems may have a claim of the same name.
     */
    static List<Goal> of(Proof proof, Obligation open) {
      List<Goal> goals = new ArrayList<>();
      for (Theorem theorem : proof.theorems()) {
        List<Claim> usable = proof.usableIn(theorem).stream().map(Proof.Invariant::claim).toList();
        BiConsumer<Stream<Claim>, Claim> add =
            (hypotheses, claim) ->
                goals.add(
                    new Goal(
                        open,
                        TheoremGroup.of(proof, List.of(theorem))
                            .withClaims(Stream.concat(hypotheses, Stream.of(claim)).toList())));
        for (Proof.Invariant invariant : proof.invariants()) {
          Claim claim = invariant.claim();
          if (invariant.theorem().equals(theorem)
              && open.kind()
                  == (invariant.premises().isPresent()
                      ? Obligation.Kind.LEMMA
                      : Obligation.Kind.STEP)
              && claim.name().equals(open.subject())) {
            add.accept(
                invariant
                    .premises()
                    .map(
                        premises ->
                            Stream.concat(
                                usable.stream()
                                    .takeWhile(one -> !one.equals(claim))
                                    .filter(Claim::isType),
                                premises.stream()))
                    .orElseGet(usable::stream),
                claim);
          }
        }
        theorem.claims().stream()
            .filter(
                claim ->
                    open.kind() == Obligation.Kind.STEP
                        && claim.kind() == Claim.Kind.IN_EACH_STEP
                        && claim.name().equals(open.subject()))
            .forEach(claim -> add.accept(usable.stream(), claim));
      }
      return goals;
    }

    /** Returns the goals that may explain an open obligation of a liveness theorem. */
    static List<Goal> of(Proof proof, Obligation open, Explanations explanations) {
      Theorem theorem = explanations.theorem();
      List<Claim> usable = proof.usableIn(theorem).stream().map(Proof.Invariant::claim).toList();
      TheoremGroup group = TheoremGroup.of(proof, List.of(theorem));
      return explanations.claims().stream()
          .map(claim -> Stream.concat(usable.stream(), Stream.of(claim)).toList())
          .map(claims -> new Goal(open, group.withClaims(claims)))
          .toList();
    }

    Claim claim() {
      return group.claims().getLast();
    }

    List<Term> hypotheses() {
      return group.claims().stream().limit(group.claims().size() - 1L).map(Claim::formula).toList();
    }

    boolean isAboutOneState() {
      return obligation.kind() != Obligation.Kind.STEP && claim().kind() == Claim.Kind.ALWAYS;
    }

    boolean isAbout(String action) {
      return obligation.detail().isEmpty() || obligation.detail().equals(action);
    }
  }

  private final SmallModelConfig config;
  private final Goal goal;
  private final int size;
  private final BoundedUniverse universe;
  private final BoundedValues values;
  private final BoundedTerms terms;
  private final Map<String, BoundedValues.Unknown> state = new LinkedHashMap<>();

  /**
   * Creates a search over the states whose sets and sequences have at most {@code size} elements.
   */
  InductionSearch(SmallModelConfig config, Goal goal, int size) {
    EvaluationScope scope = new EvaluationScope();
    this.config = config;
    this.goal = goal;
    this.size = size;
    this.universe = new BoundedUniverse(size + 3);
    this.values = new BoundedValues(scope, universe, size);
    this.terms = new BoundedTerms(config, scope, universe, values);
  }

  Optional<ProofCounterexample> find(SmtSolver solver) throws SpecException, InterruptedException {
    Expr failure = failure();
    BoundedQuery query = new BoundedQuery(solver, universe, values.scalars());
    // If a hypothesis quantifies over all numbers, TLC can check it only for small ones.
    boolean onlySmall =
        goal.hypotheses().stream()
            .anyMatch(new InfiniteSetNarrowing(config.proof().module(), Set.of())::isUnbounded);
    for (Expr bound :
        Stream.of(size + 1, onlySmall ? size + 1 : LARGE_NUMBER)
            .map(values::numbersWithin)
            .distinct()
            .toList()) {
      List<Map<Expr, TlaValue>> solutions = smallestFirst(query, and(failure, bound));
      Optional<ProofCounterexample> found =
          solutions.isEmpty() ? Optional.empty() : firstConfirmed(solutions);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /**
   * Returns a formula that is true if the hypotheses hold in a bounded state and the claim fails.
   */
  private Expr failure() {
    Proof spec = terms.specifications();
    Map<String, SymbolicValue> symbolic = new LinkedHashMap<>();
    TransitionSystem.of(spec, terms.evaluator())
        .shapes()
        .forEach((variable, shape) -> state.put(variable, values.of(shape)));
    state.forEach((variable, unknown) -> symbolic.put(variable, unknown.value()));
    SymbolicEvaluator now = terms.evaluator().inState(symbolic);
    List<Term> claim = List.of(goal.claim().formula());
    List<Term> constraints =
        config.constraints().stream()
            .flatMap(name -> config.definition(name).stream())
            .map(Definition::body)
            .toList();
    List<Expr> cases = new ArrayList<>();
    if (goal.isAboutOneState()) {
      cases.add(not(terms.all(now, claim)));
    } else {
      for (SymbolicTransition step : TransitionSystem.steps(spec, now)) {
        if (goal.isAbout(step.action())) {
          SymbolicEvaluator both = now.inStepTo(step.state());
          SymbolicEvaluator after = now.inState(step.state());
          cases.add(
              and(
                  step.guard(),
                  terms.all(both, goal.group().restrictions()),
                  terms.all(after, constraints),
                  not(terms.all(goal.claim().kind() == Claim.Kind.ALWAYS ? after : both, claim))));
        }
      }
    }
    return and(or(cases), terms.all(now, constraints), terms.all(now, goal.hypotheses()));
  }

  /**
   * Returns solutions of a formula, smallest first. The number of elements in the state is
   * minimized by binary search.
   */
  private List<Map<Expr, TlaValue>> smallestFirst(BoundedQuery query, Expr formula)
      throws InterruptedException {
    List<Map<Expr, TlaValue>> solutions = new ArrayList<>(query.solve(formula).stream().toList());
    Expr count =
        values.presences().stream()
            .map(present -> ite(present, ONE, ZERO))
            .reduce(ZERO, Arithmetic::plus);
    long least = 0;
    while (!solutions.isEmpty() && least < elements(solutions.getFirst())) {
      long middle = (least + elements(solutions.getFirst())) / 2;
      Optional<Map<Expr, TlaValue>> smaller =
          query.solve(and(formula, atMost(count, number(middle))));
      if (smaller.isPresent()) {
        solutions.addFirst(smaller.get());
      } else {
        least = middle + 1;
      }
    }
    return solutions;
  }

  private long elements(Map<Expr, TlaValue> solution) {
    return values.presences().stream()
        .filter(present -> TlaValue.of(true).equals(solution.get(present)))
        .count();
  }

  private Optional<ProofCounterexample> firstConfirmed(List<Map<Expr, TlaValue>> solutions)
      throws SpecException {
    try (TlcModel model = new TlcModel(config, goal.group())) {
      for (Map<Expr, TlaValue> solution : solutions) {
        Map<String, TlaValue> variables = new HashMap<>();
        state.forEach((variable, unknown) -> variables.put(variable, unknown.in(solution)));
        Optional<ProofCounterexample> found = confirmed(model, model.state(variables));
        if (found.isPresent()) {
          return found;
        }
      }
      return Optional.empty();
    }
  }

  private Optional<ProofCounterexample> confirmed(TlcModel model, SpecState from)
      throws SpecException {
    Claim claim = goal.claim();
    if (!model.meetsPremises() || !model.allHold(goal.hypotheses(), from, from)) {
      return Optional.empty();
    }
    if (goal.isAboutOneState()) {
      return model.holds(claim.formula(), from, from)
          ? Optional.empty()
          : Optional.of(model.counterexample(claim, from, List.of()));
    }
    // TLC may name a step after a different definition on the path to it, so try all actions if no
    // name matches.
    List<String> named =
        model.actions().stream()
            .filter(action -> goal.isAbout(TlcModel.originalName(action)))
            .toList();
    for (String action : named.isEmpty() ? model.actions() : named) {
      for (SpecStep step : model.steps(from, action)) {
        if (model.allows(from, step.target())
            && !model.holds(claim.formula(), from, step.target())) {
          return Optional.of(model.counterexample(claim, from, List.of(step)));
        }
      }
    }
    return Optional.empty();
  }
}

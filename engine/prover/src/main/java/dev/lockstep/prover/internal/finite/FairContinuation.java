package dev.lockstep.prover.internal.finite;

import dev.lockstep.prover.internal.proof.Specification;
import dev.lockstep.prover.internal.symbolic.TranslationException;
import dev.lockstep.prover.internal.translation.FairnessAnalysis;
import dev.lockstep.prover.internal.translation.TermBuilders;
import dev.lockstep.prover.internal.translation.TermSyntax;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Tests whether a violating run can be extended to a behaviour that satisfies the spec's fairness.
 * A <em>fair step</em> is an {@code <<A>>_v} step of any fairness condition. A step is
 * <em>allowed</em> if it satisfies the next-state relation and the theorem's restrictions.
 *
 * <p>The answer is positive only if the search has found such a behaviour. A search that reaches
 * one of its limits confirms nothing.
 */
final class FairContinuation {
  private static final int WALKS = 3;
  private static final int WALK_LENGTH = 200;
  private static final int MAX_CLOSURE_STEPS = 10_000;

  private final TlcModel model;
  private final List<Term> allowed;
  private final StateLimit limit;
  private final Random random = new Random(0);

  private FairContinuation(TlcModel model, List<Term> allowed, StateLimit limit) {
    this.model = model;
    this.allowed = allowed;
    this.limit = limit;
  }

  /**
   * Returns whether the group's {@link TheoremGroup#otherConjuncts} are all fairness conditions.
   */
  private static boolean canBeTested(TheoremGroup group) {
    return group.otherConjuncts().stream()
        .allMatch(one -> isFairness(one) && FairnessAnalysis.hasConstantRanges(one));
  }

  private static boolean isFairness(Term formula) {
    return switch (formula) {
      case Term.Call call -> isFairness(call.definition().body());
      case Term.Binder all -> all.kind() == Term.Binder.Kind.FORALL && isFairness(all.body());
      case Term.Operation and when and.operator() == Operator.AND ->
          and.operands().stream().allMatch(FairContinuation::isFairness);
      default ->
          TermSyntax.is(formula, Operator.WEAK_FAIRNESS)
              || TermSyntax.is(formula, Operator.STRONG_FAIRNESS);
    };
  }

  /** Returns the note for a violating run for which {@link #canExtendFairly} is false. */
  static String unconfirmedNote(ProofCounterexample run) {
    return ("A run that violates %s was found, but Lockstep could not confirm that it extends to a"
            + " behaviour that satisfies the liveness conditions of the specification. To see"
            + " the run, leave them out.")
        .formatted(run.claim());
  }

  /** Returns whether a run certainly extends to a fair behaviour. */
  static boolean canExtendFairly(
      ProofCounterexample run, SmallModelConfig config, TheoremGroup group)
      throws InterruptedException {
    if (group.otherConjuncts().isEmpty()) {
      return true;
    }
    if (!canBeTested(group)) {
      return false;
    }
    Term fairness = new Term.Operation(Operator.AND, group.otherConjuncts(), group.place());
    boolean onlyWeak =
        !TermSyntax.mentions(fairness, part -> TermSyntax.is(part, Operator.STRONG_FAIRNESS));
    Specification spec = config.proof().specifications().getFirst();
    Term next =
        new InfiniteSetNarrowing(config.proof().module(), config.overriddenNames())
            .stronger(spec.next());
    List<Term> allowed = new ArrayList<>(group.restrictions());
    allowed.add(TermBuilders.operation(Operator.STEP_OR_STUTTER, next, spec.subscript()));
    TheoremGroup restricted =
        new TheoremGroup(group.place(), group.premises(), allowed, List.of(), List.of(), List.of());
    try (TlcModel model = TlcModel.ofAction(config, restricted, fairSteps(fairness))) {
      FairContinuation search = new FairContinuation(model, allowed, StateLimit.of(config.proof()));
      SpecState last = model.state(run.states().getLast().values());
      boolean found = onlyWeak && search.canUndoAllFairSteps(last);
      for (int i = 0; i < WALKS && !found; i++) {
        found = search.allFairStepsSatisfySpec(search.walk(last));
      }
      return found;
    } catch (SpecException | TranslationException beyondTlc) {
      return false;
    }
  }

  /**
   * Returns whether every fair step from a state is allowed in both directions. A behaviour can
   * then take these steps in turn forever. It is weakly fair, because each action is either taken
   * or disabled infinitely often.
   */
  private boolean canUndoAllFairSteps(SpecState from) throws SpecException, InterruptedException {
    for (SpecState to : fairSuccessors(from)) {
      if (!allows(from, to) || !allows(to, from)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether fair steps reach only finitely many states, and are all allowed. A fair
   * behaviour then enters a strongly connected component that no fair step leaves. It repeats all
   * steps of that component forever, or stutters if there are none.
   */
  private boolean allFairStepsSatisfySpec(SpecState start)
      throws SpecException, InterruptedException {
    Set<SpecState> seen = new HashSet<>(Set.of(start));
    Deque<SpecState> queue = new ArrayDeque<>(seen);
    int steps = 0;
    while (!queue.isEmpty()) {
      SpecState from = queue.remove();
      for (SpecState to : fairSuccessors(from)) {
        if (++steps > MAX_CLOSURE_STEPS || !allows(from, to)) {
          return false;
        }
        if (seen.add(to)) {
          queue.add(to);
        }
      }
    }
    return true;
  }

  /** Returns the end of a random walk of allowed fair steps, from which fewer states remain. */
  private SpecState walk(SpecState start) throws SpecException, InterruptedException {
    SpecState state = start;
    for (int i = 0; i < WALK_LENGTH; i++) {
      List<SpecState> targets = new ArrayList<>(fairSuccessors(state));
      Collections.shuffle(targets, random);
      while (!targets.isEmpty() && !allows(state, targets.getLast())) {
        targets.removeLast();
      }
      if (targets.isEmpty()) {
        break;
      }
      state = targets.getLast();
    }
    return state;
  }

  private List<SpecState> fairSuccessors(SpecState from)
      throws SpecException, InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    return model.successors(from);
  }

  private boolean allows(SpecState from, SpecState to) throws SpecException {
    return limit.admits(to) && model.allHold(allowed, from, to);
  }

  /** Returns the disjunction of {@code <<A>>_v} over all fairness conditions in a formula. */
  private static Term fairSteps(Term fairness) {
    return switch (fairness) {
      case Term.Call call -> TermBuilders.withBody(call, fairSteps(call.definition().body()));
      case Term.Binder all ->
          new Term.Binder(
              Term.Binder.Kind.EXISTS, all.bounds(), fairSteps(all.body()), all.place());
      case Term.Operation and when and.operator() == Operator.AND ->
          new Term.Operation(
              Operator.OR,
              and.operands().stream().map(FairContinuation::fairSteps).toList(),
              and.place());
      default ->
          TermBuilders.operation(
              Operator.STEP_AND_CHANGE,
              TermSyntax.operand(fairness, 1),
              TermSyntax.operand(fairness, 0));
    };
  }
}

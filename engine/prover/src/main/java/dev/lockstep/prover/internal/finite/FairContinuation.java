package dev.lockstep.prover.internal.finite;

import dev.lockstep.prover.internal.proof.Claim;
import dev.lockstep.prover.internal.proof.Specification;
import dev.lockstep.prover.internal.symbolic.TranslationException;
import dev.lockstep.prover.internal.translation.TermSyntax;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecState;
import dev.lockstep.tlc.internal.term.Definition;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import java.util.List;

/**
 * Tests whether a violating run can be continued to a behaviour that satisfies the spec's fairness.
 * It can if, from its last state on, the spec allows every step of a fair action. The text of a
 * spec often does not show that. For example, {@code Next} may allow {@code Receive(m.to, m)} only
 * because each message that is ever sent is addressed to a node.
 */
final class FairContinuation {

  /** The number of steps of the breadth-first search, and also that of the random walks. */
  private static final int STEPS = 500;

  private FairContinuation() {}

  /**
   * Returns whether the group's {@link TheoremGroup#otherConjuncts} are all fairness conditions.
   */
  static boolean canBeTested(TheoremGroup group) {
    return group.otherConjuncts().stream().allMatch(FairContinuation::isFairness);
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

  /**
   * Returns whether a bounded search from the end of a run finds only fair steps that the spec
   * allows. The group must be one that {@link #canBeTested}.
   */
  static boolean follows(ProofCounterexample run, SmallModelConfig config, TheoremGroup group)
      throws InterruptedException {
    Specification spec = config.proof().specifications().getFirst();
    Term allowed = TermBuilders.operation(Operator.STEP_OR_STUTTER, spec.next(), spec.subscript());
    List<Claim> claims =
        group.otherConjuncts().stream()
            .map(one -> new Claim("fairness", Claim.Kind.ALWAYS, hasOnly(allowed, one), false))
            .toList();
    if (claims.isEmpty()) {
      return true;
    }
    try (TlcModel model = new TlcModel(config, group.withClaims(claims))) {
      SpecState last = model.state(run.states().getLast().values());
      RunSearch runs = new RunSearch(model, claims, /* seed= */ 0, List.of(last));
      return runs.violatedClaims(STEPS).isEmpty() && runs.errors().isEmpty();
    } catch (SpecException | TranslationException beyondTlc) {
      return false;
    }
  }

  /** Returns the state predicate which says that all steps of the fair actions are allowed. */
  private static Term hasOnly(Term allowed, Term fairness) {
    return switch (fairness) {
      case Term.Call call -> {
        Definition old = call.definition();
        Term body = hasOnly(allowed, old.body());
        yield new Term.Call(
            new Definition(old.name(), old.parameters(), body), call.arguments(), call.place());
      }
      case Term.Binder all ->
          new Term.Binder(all.kind(), all.bounds(), hasOnly(allowed, all.body()), all.place());
      case Term.Operation and when and.operator() == Operator.AND ->
          TermBuilders.map(and, (index, part) -> hasOnly(allowed, part));
      default -> {
        Term forbidden =
            TermBuilders.operation(
                Operator.AND,
                TermSyntax.operand(fairness, 1),
                TermBuilders.operation(Operator.NOT, allowed));
        yield TermBuilders.operation(
            Operator.NOT, TermBuilders.operation(Operator.ENABLED, forbidden));
      }
    };
  }
}

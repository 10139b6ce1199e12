package dev.lockstep.prover.internal.proof;

import dev.lockstep.prover.internal.symbolic.TranslationException;
import dev.lockstep.prover.internal.translation.TermSyntax;
import dev.lockstep.tlc.internal.term.ModuleTree;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A lemma that is proved from its own premises, and that no other obligation assumes. It is either
 * about a step, as in {@code Inv /\ [Next]_vars => Inv'}, or about a state that need not satisfy
 * any invariant.
 *
 * @param premises the premises about the current state
 * @param action the premises about the step, or empty for a lemma about one state
 */
public record SideLemma(
    ModuleTree.Statement statement, List<Term> premises, List<Term> action, Term conclusion) {

  /** Reads an implication, which may be universally quantified. */
  static SideLemma of(ModuleTree.Statement statement) {
    List<Term> premises = new ArrayList<>();
    List<Term> action = new ArrayList<>();
    Term rest = statement.formula();
    while (TermSyntax.is(rest, Operator.IMPLIES)) {
      for (Term given : conjuncts(TermSyntax.operand(rest, 0))) {
        (TermSyntax.isAction(given) ? action : premises).add(given);
      }
      rest = TermSyntax.operand(rest, 1);
      if (!action.stream().allMatch(SideLemma::isPrimed)) {
        return new SideLemma(statement, premises, conjuncts(Terms.and(action)), rest);
      }
    }
    if (action.isEmpty() && !TermSyntax.isAction(rest)) {
      return new SideLemma(statement, premises, List.of(), rest);
    }
    List<Term.Parameter> names = new ArrayList<>();
    Term goal = conclusionOf(rest, names, statement);
    // A conclusion that uses a bound name cannot leave its quantifier. The lemma then says that no
    // step satisfies the premises together with the negated conclusion.
    boolean bound =
        TermSyntax.mentions(
            goal, part -> part instanceof Term.Local local && names.contains(local.parameter()));
    action.addFirst(step(rest, bound));
    return new SideLemma(
        statement,
        premises,
        action,
        bound ? new Term.Operation(Operator.FALSE, List.of(), goal.place()) : goal);
  }

  /** Returns the name of this lemma in the titles of its obligations. */
  public String subject() {
    return statement.name().isEmpty()
        ? "the conclusion at " + statement.place()
        : "the conclusion of " + statement.name();
  }

  /**
   * Returns the conjuncts of a premise in an order in which they can be evaluated: a primed
   * predicate comes after the action that gives the variables their values.
   */
  private static List<Term> conjuncts(Term premise) {
    return TermSyntax.conjuncts(premise).stream()
        .map(SideLemma::withoutBrackets)
        .sorted(Comparator.comparing(SideLemma::isPrimed))
        .toList();
  }

  private static boolean isPrimed(Term formula) {
    return TermSyntax.is(formula, Operator.PRIME);
  }

  /** Replaces {@code [A]_v} and {@code <<A>>_v} by their definitions. */
  private static Term withoutBrackets(Term formula) {
    boolean stutters = TermSyntax.is(formula, Operator.STEP_OR_STUTTER);
    if (!stutters && !TermSyntax.is(formula, Operator.STEP_AND_CHANGE)) {
      return formula;
    }
    Term action = TermSyntax.operand(formula, 0);
    Term unchanged = Terms.apply(Operator.UNCHANGED, TermSyntax.operand(formula, 1));
    return stutters
        ? Terms.apply(Operator.OR, action, unchanged)
        : Terms.apply(Operator.AND, action, Terms.apply(Operator.NOT, unchanged));
  }

  private static TranslationException lacksAction(ModuleTree.Statement statement) {
    return new TranslationException(
        statement.place(),
        "a lemma about a step needs an action among its premises, as in Inv /\\ [Next]_vars =>"
            + " Inv'.");
  }

  /** Returns the formula after the first premise about a step, and collects the bound names. */
  private static Term conclusionOf(
      Term formula, List<Term.Parameter> names, ModuleTree.Statement statement) {
    if (TermSyntax.unfold(formula) instanceof Term.Binder all
        && all.kind() == Term.Binder.Kind.FORALL) {
      all.bounds().forEach(bound -> names.addAll(bound.names()));
      return conclusionOf(all.body(), names, statement);
    }
    if (!TermSyntax.is(formula, Operator.IMPLIES)) {
      throw lacksAction(statement);
    }
    Term rest = TermSyntax.operand(formula, 1);
    return TermSyntax.isAction(TermSyntax.operand(formula, 0))
        ? rest
        : conclusionOf(rest, names, statement);
  }

  /** Returns the action that holds if the premises hold for some values of the bound names. */
  private static Term step(Term formula, boolean negatesConclusion) {
    if (TermSyntax.unfold(formula) instanceof Term.Binder all) {
      return new Term.Binder(
          Term.Binder.Kind.EXISTS, all.bounds(), step(all.body(), negatesConclusion), all.place());
    }
    Term premise = TermSyntax.operand(formula, 0);
    Term rest = TermSyntax.operand(formula, 1);
    List<Term> parts = new ArrayList<>(conjuncts(premise));
    if (!TermSyntax.isAction(premise)) {
      parts.add(step(rest, negatesConclusion));
    } else if (negatesConclusion) {
      parts.add(Terms.apply(Operator.NOT, rest));
    }
    return Terms.and(parts);
  }
}

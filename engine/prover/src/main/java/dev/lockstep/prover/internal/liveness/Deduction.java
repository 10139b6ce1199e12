package dev.lockstep.prover.internal.liveness;

import static dev.lockstep.prover.internal.liveness.Connectives.FALSE;
import static dev.lockstep.prover.internal.liveness.Connectives.and;
import static dev.lockstep.prover.internal.liveness.Connectives.enabled;
import static dev.lockstep.prover.internal.liveness.Connectives.implies;
import static dev.lockstep.prover.internal.liveness.Connectives.not;
import static dev.lockstep.prover.internal.liveness.Connectives.primed;

import dev.lockstep.prover.internal.translation.TermSyntax;
import dev.lockstep.tlc.internal.term.Term;
import java.util.List;

/**
 * A way to derive a further fact about a {@link Suffix} from a temporal formula that is known to
 * hold. The formula is the body of the clause, for all values of its prefix.
 *
 * @param fact the fact, for one value of the prefix
 * @param requirements the conditions under which the fact holds in all of the suffix, or in a
 *     suffix of it if one of them is {@link Finite}
 */
record Deduction(TemporalClause clause, Term fact, List<Requirement> requirements) {

  sealed interface Requirement {}

  /**
   * The prefix has finitely many values. If something holds from some point on for each of them, it
   * then holds from some point on for all of them.
   */
  record Finite() implements Requirement {}

  /** No state or step of the suffix satisfies the formula. */
  record Never(Term formula) implements Requirement {}

  /** No step of the suffix makes the state predicate false. */
  record Stable(Term predicate) implements Requirement {}

  /** Returns the deductions from a clause, cheapest first. All of them have the same fact. */
  static List<Deduction> from(TemporalClause clause) {
    if (clause.form() == TemporalClause.Form.OTHER) {
      return List.of();
    }
    Term last = clause.lastOperand();
    Never never = new Never(last);
    Term enabled = enabled(last);
    return switch (clause.form()) {
      case ALWAYS -> List.of(of(clause, last));
      case FINALLY_ALWAYS -> List.of(of(clause, last, new Finite()));
      // An action that is enabled once would stay enabled, and would have to be taken.
      case WEAKLY_FAIR -> List.of(of(clause, not(enabled), never, new Stable(enabled)));
      case STRONGLY_FAIR ->
          List.of(
              of(clause, not(enabled), new Finite(), never),
              of(clause, not(enabled), never, new Stable(enabled)));
      // For an action, the fact is false. It mentions the action so that this is shown to be
      // defined.
      case INFINITELY_OFTEN ->
          TermSyntax.isAction(last)
              ? List.of(of(clause, and(enabled, FALSE), never))
              : List.of(of(clause, last, never), of(clause, last, new Stable(not(last))));
      case EVENTUALLY -> List.of(of(clause, last, never));
      case LEADS_TO -> {
        Term served = implies(not(last), not(clause.operands().getFirst()));
        yield List.of(
            of(clause, served, never),
            of(clause, served, new Stable(not(last))),
            of(clause, served, new Stable(not(served))));
      }
      case OTHER -> List.of();
    };
  }

  private static Deduction of(TemporalClause clause, Term fact, Requirement... requirements) {
    return new Deduction(clause, fact, List.of(requirements));
  }

  int quantifiers() {
    return clause.prefix().ranges().size();
  }

  /** Returns the fact for all values of the prefix. */
  Term conclusion() {
    return clause.prefix().forAll(fact);
  }

  /** Returns the premises that establish the requirements. */
  List<Premise> premises(Suffix suffix, LivenessGoal goal) {
    return requirements.stream().map(requirement -> premise(requirement, suffix, goal)).toList();
  }

  private Premise premise(Requirement requirement, Suffix suffix, LivenessGoal goal) {
    String property = goal.name();
    Prefix prefix = clause.prefix();
    Term.Place place = clause.body().place();
    String source = "the formula at " + place;
    return switch (requirement) {
      case Finite() ->
          new Premise(
              source + " has finitely many instances",
              suffix.prefix().forAll(prefix.isFinite()),
              false,
              place);
      case Stable(Term predicate) ->
          new Premise(
              "%s waiting, unless %s makes progress".formatted(source, property),
              suffix.inEachStep(prefix.forAll(implies(predicate, primed(predicate)))),
              true,
              place);
      case Never(Term formula) -> {
        // ENABLED examines the cases of this action alone, but it has to assign what the facts
        // read.
        Term possible =
            TermSyntax.isAction(formula)
                ? enabled(and(formula, goal.historyOf(formula), suffix.continues()))
                : formula;
        Term inState = suffix.inEachState(prefix.forAll(not(possible)));
        yield goal.translator.canTranslate(inState)
            ? new Premise(source + " brings progress to " + property, inState, false, place)
            : new Premise(
                "%s waiting, or brings progress to %s".formatted(source, property),
                suffix.inEachStep(prefix.forAll(not(formula))),
                true,
                place);
      }
    };
  }
}

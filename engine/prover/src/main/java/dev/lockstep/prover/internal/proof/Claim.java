package dev.lockstep.prover.internal.proof;

import dev.lockstep.prover.internal.translation.TermSyntax;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import java.util.List;

/**
 * One conjunct of the conclusion of a theorem or a lemma.
 *
 * @param formula a state predicate, or {@code [A]_v} for a claim about steps
 * @param isType whether this is a type invariant, which every proof obligation may assume. A claim
 *     is a type invariant if {@code Type} occurs in its name, or in the name of the group of
 *     conjuncts to which it belongs
 */
public record Claim(String name, Kind kind, Term formula, boolean isType) {

  /** The part of a behaviour in which the formula must hold. */
  public enum Kind {
    INITIALLY,
    ALWAYS,
    IN_EACH_STEP
  }

  /**
   * Splits a predicate into invariants. A conjunction of names is treated as a group of separate
   * invariants.
   */
  static List<Claim> invariants(Term predicate) {
    return invariants(predicate, false);
  }

  private static List<Claim> invariants(Term predicate, boolean inTypes) {
    boolean isType = inTypes || (isName(predicate) && nameOf(predicate).contains("Type"));
    List<Term> parts =
        TermSyntax.is(predicate, Operator.AND)
            ? TermSyntax.conjuncts(TermSyntax.unfold(predicate))
            : List.of();
    if (!parts.isEmpty() && (!isName(predicate) || parts.stream().allMatch(Claim::isName))) {
      return parts.stream().flatMap(part -> invariants(part, isType).stream()).toList();
    }
    return List.of(new Claim(nameOf(predicate), Kind.ALWAYS, predicate, isType));
  }

  static boolean isName(Term term) {
    return term instanceof Term.Call call && call.arguments().isEmpty();
  }

  static String nameOf(Term term) {
    return switch (term) {
      case Term.Call call when isName(call) -> call.definition().name();
      case Term.Constant constant -> constant.name();
      default -> "the formula at " + term.place();
    };
  }

  /** Returns a key that is equal for all uses of the same name. */
  static Object identity(Term term) {
    return term instanceof Term.Constant constant ? constant.name() : TermSyntax.unfold(term);
  }

  /** Returns whether both claims have the same formula, possibly under different names. */
  public boolean is(Claim other) {
    return identity(formula).equals(identity(other.formula));
  }
}

package dev.lockstep.prover.internal.finite;

import dev.lockstep.prover.internal.proof.Proof;
import dev.lockstep.prover.internal.translation.TermSyntax;
import dev.lockstep.tlc.internal.term.Definition;
import dev.lockstep.tlc.internal.term.ModuleTree;
import dev.lockstep.tlc.internal.term.Term;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tests whether a bounded set occurs only positively in a spec. An occurrence is positive if a
 * smaller set can only make the enclosing formula stronger, or the enclosing set smaller.
 */
final class BoundPolarity {
  private static final int POSITIVE = 1;
  private static final int NEGATIVE = -1;
  private static final int MIXED = 0;

  private final Predicate<Term> isBoundedSet;

  private BoundPolarity(Predicate<Term> isBoundedSet) {
    this.isBoundedSet = isBoundedSet;
  }

  /**
   * Returns whether a bound certainly adds no behaviour.
   *
   * @param all the configuration's replacements, whose substitutes may also use the bounded set
   */
  static boolean onlyRemovesBehaviours(Replacement bound, List<Replacement> all, Proof proof) {
    BoundPolarity polarity = new BoundPolarity(bound::appliesTo);
    return Stream.of(
            proof.specifications().stream()
                .flatMap(spec -> Stream.concat(spec.init().stream(), Stream.of(spec.next()))),
            TheoremGroup.of(proof).stream()
                .flatMap(
                    group ->
                        Stream.concat(group.premises().stream(), group.restrictions().stream())),
            proof.module().assumptions().stream().map(ModuleTree.Statement::formula),
            all.stream().flatMap(one -> one.substitute().stream()).map(Definition::body))
        .flatMap(terms -> terms)
        .allMatch(term -> polarity.occursOnlyPositively(term, POSITIVE));
  }

  /** Returns whether a bound can only weaken the properties that the theorems claim. */
  static boolean onlyWeakensClaims(Replacement bound, Proof proof) {
    BoundPolarity polarity = new BoundPolarity(bound::appliesTo);
    return proof.theorems().stream()
        .filter(theorem -> !theorem.properties().isEmpty())
        .flatMap(theorem -> theorem.claims().stream())
        .allMatch(claim -> polarity.occursOnlyPositively(claim.formula(), NEGATIVE));
  }

  private boolean occursOnlyPositively(Term term, int sign) {
    if (!TermSyntax.mentions(term, isBoundedSet)) {
      return true;
    }
    if (isBoundedSet.test(term) && sign != POSITIVE) {
      return false;
    }
    // The configuration gives an unbounded CHOOSE a value that does not depend on the bound.
    if (term instanceof Term.Call call
        && !SmallModelConfig.isModelValue(call.definition())
        && !occursOnlyPositively(call.definition().body(), sign)) {
      return false;
    }
    List<Term> parts = TermSyntax.parts(term);
    return IntStream.range(0, parts.size())
        .allMatch(i -> occursOnlyPositively(parts.get(i), sign * signOfPart(term, i)));
  }

  private static int signOfPart(Term term, int index) {
    return switch (term) {
      case Term.Binder binder ->
          switch (binder.kind()) {
            case EXISTS, FILTER -> POSITIVE;
            case FORALL -> index < binder.bounds().size() ? NEGATIVE : POSITIVE;
            case MAP -> index < binder.bounds().size() ? POSITIVE : MIXED;
            case CHOOSE, FUNCTION -> MIXED;
          };
      case Term.Operation operation ->
          switch (operation.operator()) {
            case AND, OR, CUP, CAP, PRODUCT, POWER_SET, UNION, RECORD_SET, SEQ, PRIME, ENABLED ->
                POSITIVE;
            case NOT, IMPLIES, SUBSETEQ -> index == 0 ? NEGATIVE : POSITIVE;
            case IN, IF, FUNCTION_SET -> index == 0 ? MIXED : POSITIVE;
            case CASE ->
                (index % 2 == 1 || index == operation.operands().size() - 1) ? POSITIVE : MIXED;
            case NOT_IN -> index == 0 ? MIXED : NEGATIVE;
            case SET_MINUS -> index == 0 ? POSITIVE : NEGATIVE;
            case STEP_OR_STUTTER, STEP_AND_CHANGE -> index == 0 ? POSITIVE : MIXED;
            default -> MIXED;
          };
      default -> MIXED;
    };
  }
}

package dev.lockstep.prover.internal.finite;

import dev.lockstep.prover.internal.translation.TermBuilders;
import dev.lockstep.prover.internal.translation.TermSyntax;
import dev.lockstep.tlc.internal.term.Definition;
import dev.lockstep.tlc.internal.term.ModuleTree;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import dev.lockstep.tlc.internal.term.Term.Place;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Replaces infinite sets with finite subsets, so that TLC can enumerate them. A set is replaced
 * only where the change is known to strengthen the spec or to weaken a claim about the spec. Every
 * run of the stronger spec is also a run of the original spec. Every violation of the weaker claim
 * also violates the original claim. A counterexample that is found after the replacement is
 * therefore also a counterexample for the original spec and claim.
 */
final class InfiniteSetNarrowing {
  /** The suffix of the name of a narrowed copy of a definition. */
  static final String SUFFIX = "_narrowed";

  private static final int MAX_NUMBER = 5;

  private static final Map<Operator, String> STANDARD_SETS =
      Map.of(Operator.NAT, "Nat", Operator.INT, "Int", Operator.SEQ, "Seq");

  private final ModuleTree module;
  private final Set<String> overridden;

  /** Creates an instance that does not change the definitions that the configuration overrides. */
  InfiniteSetNarrowing(ModuleTree module, Set<String> overridden) {
    this.module = module;
    this.overridden = overridden;
  }

  /** Returns a narrowed formula that is implied by the given formula. */
  Term weaker(Term formula) {
    return formula(formula, false, left -> false);
  }

  /** Returns a narrowed formula that implies the given one, for evaluation on known states. */
  Term stronger(Term formula) {
    return formula(formula, true, left -> false);
  }

  /** Returns a narrowed initial condition that implies the given one. */
  Term strongerInit(Term formula) {
    return formula(formula, true, Term.Variable.class::isInstance);
  }

  /**
   * Returns the conjuncts of an initial condition that give a variable a constant value, but only
   * after a choice from an infinite set. TLC should evaluate them first. For {@code TypeOK /\
   * Init}, it would otherwise enumerate all states that have the narrowed types.
   */
  List<Term> lateAssignments(List<Term> init) {
    return init.stream()
        .flatMap(this::conjuncts)
        .dropWhile(one -> strongerInit(one).equals(one))
        .filter(InfiniteSetNarrowing::assignsConstant)
        .toList();
  }

  private Stream<Term> conjuncts(Term formula) {
    if (isOverridden(formula)) {
      return Stream.empty();
    }
    Term body = TermSyntax.unfold(formula);
    return TermSyntax.is(body, Operator.AND)
        ? TermSyntax.parts(body).stream().flatMap(this::conjuncts)
        : Stream.of(body);
  }

  private static boolean assignsConstant(Term formula) {
    return TermSyntax.is(formula, Operator.EQUAL)
        && TermSyntax.unfold(TermSyntax.operand(formula, 0)) instanceof Term.Variable
        && TermSyntax.isConstant(TermSyntax.operand(formula, 1));
  }

  /** Returns a narrowed action that implies the given one. */
  Term strongerAction(Term formula) {
    return formula(formula, true, left -> TermSyntax.is(left, Operator.PRIME));
  }

  /** Returns whether a bound variable in a term ranges over an infinite set. */
  boolean isUnbounded(Term term) {
    return TermSyntax.mentions(
        term,
        part ->
            part instanceof Term.Binder binder
                && binder.bounds().stream().map(Term.Bound::set).anyMatch(this::isInfinite));
  }

  /** Returns whether a term is a set that is built from an infinite set. */
  boolean isInfinite(Term set) {
    return !subset(set).equals(set);
  }

  /** Returns whether unfolding a name would lose one of the configuration's overrides. */
  boolean isOverridden(Term term) {
    return term instanceof Term.Call call
        && (overridden.contains(call.definition().name())
            || isOverridden(call.definition().body()));
  }

  private Term formula(Term term, boolean stronger, Predicate<Term> assigned) {
    UnaryOperator<Term> same = part -> formula(part, stronger, assigned);
    return switch (term) {
      case Term.Call call -> inBody(call, same);
      case Term.Binder binder
          when binder.kind() == Term.Binder.Kind.EXISTS
              || binder.kind() == Term.Binder.Kind.FORALL -> {
        boolean narrows = stronger == (binder.kind() == Term.Binder.Kind.EXISTS);
        yield TermBuilders.map(
            term,
            (i, part) ->
                i == binder.bounds().size() ? same.apply(part) : narrows ? subset(part) : part);
      }
      case Term.Operation operation ->
          TermBuilders.map(
              term,
              (i, part) ->
                  switch (operation.operator()) {
                    case AND, OR -> same.apply(part);
                    case NOT, IMPLIES ->
                        i == 0 ? formula(part, !stronger, assigned) : same.apply(part);
                    case IF -> i == 0 ? part : same.apply(part);
                    case STEP_OR_STUTTER -> i == 0 ? same.apply(part) : part;
                    case IN, SUBSETEQ ->
                        i == 1 && stronger && assigned.test(operation.operands().getFirst())
                            ? subset(part)
                            : part;
                    default -> part;
                  });
      default -> term;
    };
  }

  private Term subset(Term set) {
    return switch (set) {
      case Term.Call call -> inBody(call, this::subset);
      case Term.Binder binder
          when binder.kind() == Term.Binder.Kind.FILTER || binder.kind() == Term.Binder.Kind.MAP ->
          TermBuilders.map(set, (i, part) -> i < binder.bounds().size() ? subset(part) : part);
      case Term.Operation standard
          when overridden.contains(STANDARD_SETS.getOrDefault(standard.operator(), "")) ->
          set;
      case Term.Operation(Operator operator, List<Term> operands, Place place) ->
          switch (operator) {
            case NAT -> upTo(numeral(0, place), MAX_NUMBER);
            case INT ->
                upTo(
                    TermBuilders.operation(Operator.NEGATE, numeral(MAX_NUMBER, place)),
                    MAX_NUMBER);
            case STRING ->
                TermBuilders.operation(
                    Operator.SET, new Term.Text("a", place), new Term.Text("b", place));
            case SEQ ->
                IntStream.rangeClosed(0, 2)
                    .mapToObj(
                        length ->
                            TermBuilders.operation(
                                Operator.FUNCTION_SET,
                                upTo(numeral(1, place), length),
                                subset(operands.getFirst())))
                    .reduce((a, b) -> TermBuilders.operation(Operator.CUP, a, b))
                    .orElseThrow();
            case CUP, PRODUCT, RECORD_SET, POWER_SET ->
                TermBuilders.map(set, (i, part) -> subset(part));
            case SET_MINUS -> TermBuilders.map(set, (i, part) -> i == 0 ? subset(part) : part);
            case FUNCTION_SET -> TermBuilders.map(set, (i, part) -> i == 1 ? subset(part) : part);
            default -> set;
          };
      default -> set;
    };
  }

  private Term inBody(Term.Call call, UnaryOperator<Term> change) {
    Definition old = call.definition();
    Term body = overridden.contains(old.name()) ? old.body() : change.apply(old.body());
    if (body.equals(old.body())) {
      return call;
    }
    String name =
        old.equals(module.definitions().get(old.name())) ? old.name() + SUFFIX : old.name();
    return new Term.Call(
        new Definition(name, old.parameters(), body), call.arguments(), call.place());
  }

  private static Term upTo(Term low, int high) {
    return TermBuilders.operation(Operator.RANGE, low, numeral(high, low.place()));
  }

  private static Term numeral(int value, Place place) {
    return new Term.Numeral(BigInteger.valueOf(value), place);
  }
}

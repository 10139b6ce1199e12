package dev.lockstep.prover.internal.finite;

import dev.lockstep.prover.internal.proof.Claim;
import dev.lockstep.prover.internal.proof.Proof;
import dev.lockstep.prover.internal.proof.Specification;
import dev.lockstep.prover.internal.proof.Theorem;
import dev.lockstep.prover.internal.translation.FairnessAnalysis;
import dev.lockstep.prover.internal.translation.TermSyntax;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import dev.lockstep.tlc.internal.term.Term.Place;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A group of theorems that have the same premises, and so can be checked along the same runs.
 *
 * @param premises the premises that involve only constants
 * @param restrictions the formulas that every state or step must satisfy in addition to the
 *     next-state relations
 * @param otherConjuncts the further temporal conditions that the theorems put on behaviours, or an
 *     empty list if together they evidently exclude no finite run
 * @param claims the claims of the theorems, including the conclusions of lemmas
 * @param conclusions the conclusions of the theorems, as they are written
 */
record TheoremGroup(
    Place place,
    List<Term> premises,
    List<Term> restrictions,
    List<Term> otherConjuncts,
    List<Claim> claims,
    List<Term> conclusions) {

  static List<TheoremGroup> of(Proof proof) {
    return proof.theorems().stream()
        .collect(
            Collectors.groupingBy(
                theorem -> behaviours(proof, theorem), LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(theorems -> of(proof, theorems))
        .toList();
  }

  /**
   * Returns a key that is equal for theorems about the same behaviours. The specs of two theorems
   * may differ in the conjuncts that the proof ignores.
   */
  private static List<Object> behaviours(Proof proof, Theorem theorem) {
    TheoremGroup alone = of(proof, List.of(theorem));
    return List.of(
        theorem.conditions().stream().map(TermSyntax::unfold).toList(),
        Set.copyOf(alone.restrictions()),
        Set.copyOf(alone.otherConjuncts()));
  }

  static TheoremGroup of(Proof proof, List<Theorem> theorems) {
    Theorem first = theorems.getFirst();
    List<Term> relations = proof.specifications().stream().map(Specification::next).toList();
    List<Term> restrictions = new ArrayList<>();
    List<Term> otherConjuncts = new ArrayList<>();
    // A proof may ignore additional conjuncts of the spec, but a counterexample must satisfy them.
    for (Term conjunct : temporalConjuncts(TermSyntax.operand(first.statement().formula(), 0))) {
      Term inner =
          TermSyntax.is(conjunct, Operator.ALWAYS) ? TermSyntax.operand(conjunct, 0) : conjunct;
      if (TermSyntax.isTemporal(inner)) {
        otherConjuncts.add(conjunct);
      } else if (!TermSyntax.is(inner, Operator.STEP_OR_STUTTER)
          || relations.stream()
              .map(TermSyntax::unfold)
              .noneMatch(TermSyntax.unfold(TermSyntax.operand(inner, 0))::equals)) {
        restrictions.add(inner);
      }
    }
    // Even the fairness of an action of Next can force a step that another conjunct forbids.
    if (restrictions.isEmpty()
        && otherConjuncts.stream().noneMatch(one -> usesHistory(one, proof))
        && otherConjuncts.stream()
            .allMatch(
                one -> FairnessAnalysis.isFairnessOf(one, relations.getFirst(), proof.module()))) {
      otherConjuncts.clear();
    }
    Map<Object, Claim> claims = new LinkedHashMap<>();
    Stream.concat(
            theorems.stream().flatMap(theorem -> theorem.claims().stream()),
            proof.invariants().stream()
                .filter(one -> theorems.contains(one.theorem()))
                .map(Proof.Invariant::claim))
        .forEach(
            claim ->
                claims.putIfAbsent(
                    List.of(claim.kind(), TermSyntax.unfold(claim.formula())), claim));
    return new TheoremGroup(
        first.statement().place(),
        first.conditions().stream().filter(one -> !TermSyntax.isTemporal(one)).toList(),
        restrictions,
        otherConjuncts,
        List.copyOf(claims.values()),
        theorems.stream().map(one -> TermSyntax.operand(one.statement().formula(), 1)).toList());
  }

  /** Returns the temporal premises of a theorem that are neither relations nor restrictions. */
  static List<Term> fairness(Theorem theorem) {
    return temporalConjuncts(TermSyntax.operand(theorem.statement().formula(), 0)).stream()
        .filter(
            one ->
                TermSyntax.isTemporal(
                    TermSyntax.is(one, Operator.ALWAYS) ? TermSyntax.operand(one, 0) : one))
        .toList();
  }

  private static boolean usesHistory(Term formula, Proof proof) {
    List<String> own = TermSyntax.variablesIn(proof.specifications().getFirst().subscript());
    return TermSyntax.mentions(
        formula, part -> part instanceof Term.Variable variable && !own.contains(variable.name()));
  }

  TheoremGroup withClaims(List<Claim> others) {
    return new TheoremGroup(place, premises, restrictions, otherConjuncts, others, conclusions);
  }

  /**
   * Returns a copy that also claims the replaced state predicates in the conclusions. A group of
   * invariants is otherwise checked only by its members, which its replacement does not affect.
   */
  TheoremGroup withReplaced(List<String> names) {
    List<Claim> all = new ArrayList<>(claims);
    conclusions.stream()
        .flatMap(conclusion -> replacedIn(conclusion, Claim.Kind.INITIALLY, names))
        .filter(
            one ->
                claims.stream()
                    .noneMatch(old -> old.kind() == one.kind() && old.name().equals(one.name())))
        .forEach(all::add);
    return withClaims(all);
  }

  private static Stream<Claim> replacedIn(Term formula, Claim.Kind kind, List<String> names) {
    return switch (formula) {
      case Term.Call call when call.arguments().isEmpty() ->
          names.contains(call.definition().name())
                  && !TermSyntax.isTemporal(call)
                  && !TermSyntax.isAction(call)
              ? Stream.of(new Claim(call.definition().name(), kind, call, false))
              : replacedIn(call.definition().body(), kind, names);
      case Term.Operation and when and.operator() == Operator.AND ->
          and.operands().stream().flatMap(part -> replacedIn(part, kind, names));
      case Term.Operation always when always.operator() == Operator.ALWAYS ->
          replacedIn(always.operands().getFirst(), Claim.Kind.ALWAYS, names);
      default -> Stream.empty();
    };
  }

  private static List<Term> temporalConjuncts(Term formula) {
    return TermSyntax.is(formula, Operator.AND)
        ? TermSyntax.parts(TermSyntax.unfold(formula)).stream()
            .filter(TermSyntax::isTemporal)
            .flatMap(part -> temporalConjuncts(part).stream())
            .toList()
        : List.of(formula);
  }
}

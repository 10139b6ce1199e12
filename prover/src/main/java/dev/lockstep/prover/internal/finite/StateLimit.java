package dev.lockstep.prover.internal.finite;

import dev.lockstep.prover.internal.proof.Proof;
import dev.lockstep.prover.internal.translation.Terms;
import dev.lockstep.tlc.SpecState;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import dev.lockstep.value.TlaValue;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps runs among states in which a step is cheap to evaluate.
 *
 * @param exponential the variables over whose subsets, or functions on which, a formula ranges
 */
record StateLimit(Set<String> exponential) {
  private static final int MOST_ELEMENTS = 200;
  private static final int MOST_IN_EXPONENT = 9;

  static StateLimit of(Proof proof) {
    return new StateLimit(
        proof.variables().stream()
            .filter(
                variable ->
                    proof.theorems().stream()
                        .anyMatch(
                            theorem ->
                                Terms.mentions(
                                    theorem.statement().formula(),
                                    term -> isExponential(term, variable))))
            .collect(Collectors.toSet()));
  }

  boolean admits(SpecState state) {
    return state.values().entrySet().stream()
        .allMatch(
            variable ->
                fit(
                    List.of(variable.getValue()),
                    exponential.contains(variable.getKey()) ? MOST_IN_EXPONENT : MOST_ELEMENTS));
  }

  private static boolean isExponential(Term term, String variable) {
    Stream<Term> enumerated =
        switch (term) {
          case Term.Binder binder -> binder.bounds().stream().map(Term.Bound::set);
          case Term.Operation in
              when in.operator() == Operator.IN
                  && Terms.is(in.operands().getFirst(), Operator.PRIME) ->
              Stream.of(in.operands().getLast());
          default -> Stream.empty();
        };
    return enumerated.anyMatch(
        set ->
            Terms.mentions(
                set,
                part ->
                    (Terms.is(part, Operator.POWER_SET) || Terms.is(part, Operator.FUNCTION_SET))
                        && Terms.mentions(
                            Terms.operand(part, 0),
                            used -> used instanceof Term.Variable v && v.name().equals(variable))));
  }

  private static boolean fit(Collection<TlaValue> values, int elements) {
    return values.stream()
        .allMatch(
            value ->
                switch (value) {
                  case TlaValue.SetOf set ->
                      set.elements().size() <= elements && fit(set.elements(), elements);
                  case TlaValue.SequenceOf sequence ->
                      sequence.elements().size() <= elements && fit(sequence.elements(), elements);
                  case TlaValue.RecordOf record -> fit(record.fields().values(), elements);
                  case TlaValue.FunctionOf function -> fit(function.mappings().values(), elements);
                  default -> true;
                });
  }
}

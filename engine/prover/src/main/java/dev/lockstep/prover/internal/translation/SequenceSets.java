package dev.lockstep.prover.internal.translation;

import dev.lockstep.tlc.internal.term.Definition;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import java.math.BigInteger;

/** Recognizes the usual definitions of a bounded set of sequences. */
public final class SequenceSets {
  private SequenceSets() {}

  /** Returns whether a definition {@code Op(S)} equals the standard {@code Seq(S)}. */
  public static boolean isSeq(Definition definition) {
    TermClosure body = TermClosure.of(definition.body()).unfold();
    return definition.parameters().size() == 1
        && body.is(Operator.SEQ)
        && isParameter(body.operand(0), definition.parameters().getFirst());
  }

  /**
   * Returns whether the text of a definition {@code Op(S)} shows that it is a subset of {@code
   * Seq(S)} for every {@code S}.
   */
  public static boolean isSubsetOfSeq(Definition definition) {
    return definition.parameters().size() == 1
        && hasOnlySequences(TermClosure.of(definition.body()), definition.parameters().getFirst());
  }

  private static boolean hasOnlySequences(TermClosure written, Term.Parameter elements) {
    TermClosure set = written.unfold();
    if (!(set.term() instanceof Term.Operation operation)) {
      return set.term() instanceof Term.Binder filter
          && filter.kind() == Term.Binder.Kind.FILTER
          && hasOnlySequences(set.operand(0), elements);
    }
    return switch (operation.operator()) {
      case SEQ, PRODUCT -> set.operands().stream().allMatch(one -> isParameter(one, elements));
      case FUNCTION_SET ->
          isRangeFromOne(set.operand(0).unfold()) && isParameter(set.operand(1), elements);
      case SET ->
          set.operands().stream()
              .allMatch(one -> one.is(Operator.TUPLE) && one.operands().isEmpty());
      case CUP -> set.operands().stream().allMatch(one -> hasOnlySequences(one, elements));
      case UNION -> {
        TermClosure sets = set.operand(0).unfold();
        yield sets.term() instanceof Term.Binder map
            && map.kind() == Term.Binder.Kind.MAP
            && hasOnlySequences(sets.with(map.body()), elements);
      }
      default -> false;
    };
  }

  private static boolean isParameter(TermClosure term, Term.Parameter parameter) {
    return term.unfold().term() instanceof Term.Local local && local.parameter().equals(parameter);
  }

  private static boolean isRangeFromOne(TermClosure set) {
    return set.is(Operator.RANGE)
        && set.operand(0).unfold().term() instanceof Term.Numeral first
        && first.value().equals(BigInteger.ONE);
  }
}

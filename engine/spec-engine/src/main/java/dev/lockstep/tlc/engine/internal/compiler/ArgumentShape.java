package dev.lockstep.tlc.engine.internal.compiler;

import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.IntervalValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetOfFcnsValue;
import tlc2.value.impl.SetOfRcdsValue;
import tlc2.value.impl.SetOfTuplesValue;
import tlc2.value.impl.SubsetValue;
import tlc2.value.impl.TupleValue;

/**
 * The way in which an argument of an impure operator is built from the values that the evaluator
 * passes. With it, the operator receives the same lazy sets as in TLC. {@code RandomSubset} can
 * then draw from a set that is too large to list, and {@code Print} shows a range as a range.
 *
 * @param op the constructor of the set, or null for a value that is passed as it is
 */
record ArgumentShape(@Nullable Op op, List<ArgumentShape> parts) {

  /** Returns the shape of a term, and appends the terms of its plain parts to {@code leaves}. */
  static ArgumentShape of(Term term, List<Term> leaves, TermCompiler translator) {
    Term[] parts =
        switch (term.op()) {
          case RANGE, POWER_SET, FUNCTION_SET -> term.operands();
          case PRODUCT -> partsOfProduct(term.operand(0), translator);
          default -> new Term[0];
        };
    if (parts.length == 0) {
      leaves.add(term);
      return new ArgumentShape(null, List.of());
    }
    return new ArgumentShape(
        term.op(), Stream.of(parts).map(part -> of(part, leaves, translator)).toList());
  }

  /** Returns a tuple or a record with the keys of a product, followed by the factors. */
  private static Term[] partsOfProduct(Term factors, TermCompiler translator) {
    Value known = factors.constant();
    Value keys = known == null ? (Value) factors.detail() : known.domain();
    Stream<Term> sets =
        known == null
            ? Stream.of(factors.operands())
            : Stream.of(known.items()).map(translator.terms::constant);
    Term template = translator.terms.constant(Value.function(keys, keys.items()));
    return Stream.concat(Stream.of(template), sets).toArray(Term[]::new);
  }

  /** Builds the argument from the next values of {@code leaves}. */
  tlc2.value.impl.Value build(Iterator<Value> leaves, ValueConverter values) {
    if (op == null) {
      return values.toTlc(leaves.next());
    }
    var built = new tlc2.value.impl.Value[parts.size()];
    for (int i = 0; i < built.length; i++) {
      built[i] = parts.get(i).build(leaves, values);
    }
    return switch (op) {
      case RANGE -> new IntervalValue(((IntValue) built[0]).val, ((IntValue) built[1]).val);
      case POWER_SET -> new SubsetValue(built[0]);
      case FUNCTION_SET -> new SetOfFcnsValue(built[0], built[1]);
      default -> {
        var sets = Arrays.copyOfRange(built, 1, built.length);
        yield built[0] instanceof TupleValue
            ? new SetOfTuplesValue(sets)
            : new SetOfRcdsValue(((RecordValue) built[0]).names, sets, /* isNorm= */ false);
      }
    };
  }
}

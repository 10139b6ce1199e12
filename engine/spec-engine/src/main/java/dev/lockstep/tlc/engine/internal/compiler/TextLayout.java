package dev.lockstep.tlc.engine.internal.compiler;

import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Functions;
import dev.lockstep.evaluator.internal.value.Sets;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.evaluator.internal.value.ValueOrder;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import tlc2.value.impl.IntervalValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.TupleValue;
import util.UniqueString;

/**
 * The known facts about TLC's representation of a value, which determines the value's text. For
 * example, TLC prints {@code 1..2} differently from {@code {1, 2}}.
 */
sealed interface TextLayout {

  /** The size up to which TLC prints the elements of a set, even if the set is lazy. */
  int MAX_PRINTED_SET = 64;

  Pattern FIELD_NAME = Pattern.compile("(?![WS]F_)[a-zA-Z]\\w*");

  /**
   * Returns a value in TLC's representation.
   *
   * @throws EvaluationException if the text of the value is not certain
   */
  tlc2.value.impl.Value represent(Value value, ValueConverter values);

  /** The result of {@code a..b}. */
  record Range() implements TextLayout {
    @Override
    public tlc2.value.impl.Value represent(Value value, ValueConverter values) {
      Value[] items = value.items();
      return items.length == 0
          ? values.toTlc(value)
          : new IntervalValue(items[0].asInteger(), items[items.length - 1].asInteger());
    }
  }

  /** A tuple that has just been built. */
  record Tuple(List<TextLayout> parts) implements TextLayout {
    @Override
    public tlc2.value.impl.Value represent(Value value, ValueConverter values) {
      var components = new tlc2.value.impl.Value[parts.size()];
      Arrays.setAll(components, i -> parts.get(i).represent(value.items()[i], values));
      return new TupleValue(components);
    }
  }

  /** A record that has just been built. Its fields are still in the order of the spec's text. */
  record Fields(List<String> names, List<TextLayout> parts) implements TextLayout {
    @Override
    public tlc2.value.impl.Value represent(Value value, ValueConverter values) {
      var fields = new tlc2.value.impl.Value[parts.size()];
      Arrays.setAll(
          fields,
          i -> parts.get(i).represent(Functions.apply(value, values.string(names.get(i))), values));
      UniqueString[] keys =
          names.stream().map(UniqueString::uniqueStringOf).toArray(UniqueString[]::new);
      return new RecordValue(keys, fields, /* isNorm= */ false);
    }
  }

  /**
   * Any other value.
   *
   * @param isListed whether the value is a set that TLC lists
   * @param isSorted whether TLC has sorted the keys of all functions in the value
   */
  record Other(boolean isListed, boolean isSorted) implements TextLayout {
    @Override
    public tlc2.value.impl.Value represent(Value value, ValueConverter values) {
      if (!(isListed ? areCertain(value.items()) : isCertain(value))) {
        throw EvaluationException.unsupported(
            "ToString of a value whose text depends on how it was built");
      }
      return values.toTlc(value);
    }

    private boolean isCertain(Value value) {
      int size = value.items().length;
      if (value.kind() == Value.SET) {
        return size <= MAX_PRINTED_SET && !Sets.isRange(value) && areCertain(value.items());
      } else if (value.isAtom() || value.isSequence()) {
        // The bundled TLC prints an empty function as << >>, and an empty tuple as <<>>.
        return (value.isAtom() || size > 0) && areCertain(value.items());
      }
      for (Value key : value.domain().items()) {
        if (key.kind() == Value.STRING
            ? !ValueOrder.isRecord(value) || !FIELD_NAME.matcher(key.text()).matches()
            : !isCertain(key)) {
          return false;
        }
      }
      return (isSorted || size == 1) && areCertain(value.items());
    }

    private boolean areCertain(Value[] values) {
      for (Value value : values) {
        if (!isCertain(value)) {
          return false;
        }
      }
      return true;
    }
  }
}

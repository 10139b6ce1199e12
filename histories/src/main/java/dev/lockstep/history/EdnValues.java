package dev.lockstep.history;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import us.bpsm.edn.Keyword;
import us.bpsm.edn.TaggedValue;

/** Values of what the parser of EDN makes; of each keyword there is one. */
final class EdnValues {

  private final Map<Object, Value> words = new HashMap<>();

  /** Returns the value of an object that the parser made. */
  Value of(@Nullable Object object) {
    return switch (object) {
      case null -> Value.Nil.NIL;
      case String string -> new Value.Text(string);
      case Long number -> new Value.Int(number);
      case Keyword word ->
          words.computeIfAbsent(word, known -> new Value.Word(String.valueOf(known)));
      case Boolean bool -> new Value.Bool(bool);
      case BigInteger number -> Value.number(new BigDecimal(number));
      case BigDecimal number -> Value.number(number);
      case Double number when Double.isFinite(number) -> Value.number(BigDecimal.valueOf(number));
      case TaggedValue tagged when tagged.getTag().equals(ClojureText.WORD) ->
          new Value.Word(String.valueOf(tagged.getValue()));
      case TaggedValue tagged -> of(tagged.getValue());
      case Collection<?> elements -> {
        List<Value> values = new ArrayList<>(elements.size());
        for (Object element : elements) {
          values.add(of(element));
        }
        if (object instanceof Set) {
          // Two sets are equal in whatever order they are written.
          values.sort(Comparator.comparing(Value::toString));
        }
        yield new Value.Sequence(values);
      }
      // A map is one word, in the form that PrintedMap reads.
      case Map<?, ?> map -> {
        List<String> members = new ArrayList<>();
        map.forEach((name, member) -> members.add(of(name) + " " + of(member)));
        members.sort(null);
        yield new Value.Word("{" + String.join(", ", members) + "}");
      }
      default -> new Value.Word(object.toString());
    };
  }
}

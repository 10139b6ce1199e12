package dev.lockstep.sequential.internal;

import static java.util.Objects.requireNonNull;

import dev.lockstep.history.Value;
import dev.lockstep.trace.internal.values.ValueParts;
import dev.lockstep.value.TlaValue;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Converts the values of a history to TLA+ values. Instances are immutable and thread-safe. */
record LoggedValues(Set<String> modelValues) {

  static final TlaValue NIL = new TlaValue.ModelValue("Nil");

  /**
   * Converts a value.
   *
   * @throws IllegalArgumentException if TLA+ has no corresponding value
   */
  TlaValue of(Value value) {
    return switch (value) {
      case Value.Nil nil -> NIL;
      case Value.Bool bool -> TlaValue.of(bool.value());
      case Value.Int number when number.value() == (int) number.value() ->
          TlaValue.of((int) number.value());
      case Value.Sequence list ->
          TlaValue.sequence(list.elements().stream().map(this::of).toList());
      case Value.Text text -> named(text.value());
      case Value.Word word -> ofWord(word);
      default ->
          throw new IllegalArgumentException(
              value
                  + " is not a 32-bit integer, and a spec has no other numbers; log it as a"
                  + " string");
    };
  }

  /** Converts the elements of a list, or a single value. Null stands for no value. */
  List<TlaValue> listOf(Value value) {
    if (value instanceof Value.Sequence(List<Value> elements)) {
      return elements.stream().map(this::of).toList();
    }
    return value.isNil() ? List.of() : List.of(of(value));
  }

  private TlaValue ofWord(Value.Word word) {
    String text = word.name();
    if (!text.endsWith("}") && !text.endsWith("]")) {
      return named(word.plain());
    }
    if (text.startsWith("#")) {
      throw new IllegalArgumentException(
          word + " has a tag, and a spec has none; log it as a member of a map");
    }
    return function(
        word.members()
            .orElseThrow(
                () -> new IllegalArgumentException(word + " has two equal keys; rename one")));
  }

  private TlaValue named(String name) {
    return modelValues.contains(name) && !name.equals(NIL.toString())
        ? new TlaValue.ModelValue(name)
        : TlaValue.of(name);
  }

  private TlaValue function(Map<Value, Value> members) {
    Map<TlaValue, TlaValue> mappings = new HashMap<>();
    members.forEach(
        (key, value) -> {
          if (mappings.put(of(key), of(value)) != null) {
            throw new IllegalArgumentException(
                "two keys of a map are both " + of(key) + " in a spec; rename one");
          }
        });
    return TlaValue.function(mappings);
  }

  /**
   * Returns whether a logged response matches the spec's result. A list matches a set, and a string
   * matches any key, because logs have no sets and JSON has only string keys. A logged string
   * matches a TLA+ string even if a model value has the same name.
   */
  static boolean matches(TlaValue answer, TlaValue result) {
    return matches(answer, result, /* ignoresOrder= */ false);
  }

  /** Works like {@link #matches(TlaValue, TlaValue)}, and may compare a sequence as a bag. */
  static boolean matches(TlaValue answer, TlaValue result, boolean ignoresOrder) {
    if (answer.equals(result) || asText(answer).equals(result)) {
      return true;
    }
    if (result instanceof TlaValue.SetOf
        || (ignoresOrder && result instanceof TlaValue.SequenceOf)) {
      Collection<TlaValue> set = ValueParts.elements(result);
      return answer instanceof TlaValue.SequenceOf(List<TlaValue> list)
          && list.size() == set.size()
          && BipartiteMatching.isPerfect(byName(list), byName(set), LoggedValues::matches);
    }
    Map<TlaValue, TlaValue> shown = ValueParts.entries(answer);
    Map<TlaValue, TlaValue> expected = ValueParts.entries(result);
    return !expected.isEmpty()
        && shown.size() == expected.size()
        && BipartiteMatching.isPerfect(
            byName(shown.keySet()),
            byName(expected.keySet()),
            (logged, key) ->
                (asText(logged).equals(TlaValue.of(name(key)))
                        || (key instanceof TlaValue.Bool
                            && logged.equals(TlaValue.of(key.toString())))
                        || matches(logged, key))
                    && matches(
                        requireNonNull(shown.get(logged)), requireNonNull(expected.get(key))));
  }

  /** Sorts values by name, so that matching values usually have the same index. */
  private static List<TlaValue> byName(Collection<TlaValue> values) {
    return values.stream().sorted(Comparator.comparing(LoggedValues::name)).toList();
  }

  /** Returns the text that a value has as the key of a JSON object. */
  private static String name(TlaValue value) {
    return switch (value) {
      case TlaValue.Str text -> text.value();
      case TlaValue.Bool bool -> Boolean.toString(bool.value());
      default -> value.equals(NIL) ? "null" : value.toString();
    };
  }

  private static TlaValue asText(TlaValue logged) {
    return logged instanceof TlaValue.ModelValue && !logged.equals(NIL)
        ? TlaValue.of(logged.toString())
        : logged;
  }
}

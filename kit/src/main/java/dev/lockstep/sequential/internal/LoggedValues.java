package dev.lockstep.sequential.internal;

import dev.lockstep.history.Value;
import dev.lockstep.value.TlaValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;

/** Values of a history as values of TLA+. Immutable. */
record LoggedValues(Set<String> modelValues) {

  static final TlaValue NIL = new TlaValue.ModelValue("Nil");

  /**
   * Translates a value.
   *
   * @throws IllegalArgumentException if TLA+ has none like it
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
      case Value.Word word ->
          word.members().map(this::function).orElseGet(() -> named(word.plain()));
      default ->
          throw new IllegalArgumentException(
              value
                  + " is no integer of 32 bits, and a spec has no other numbers; log it as a text");
    };
  }

  private TlaValue named(String name) {
    return modelValues.contains(name) && !name.equals(NIL.toString())
        ? new TlaValue.ModelValue(name)
        : TlaValue.of(name);
  }

  private TlaValue function(Map<Value, Value> members) {
    Map<TlaValue, TlaValue> mappings = new HashMap<>();
    members.forEach((key, value) -> mappings.put(of(key), of(value)));
    return TlaValue.function(mappings);
  }

  /**
   * Says whether an answer shows a result. Logs have lists for sets, and JSON has texts as keys. A
   * text shows a string also if a model value has the same name.
   */
  static boolean shows(TlaValue answer, TlaValue result) {
    if (answer.equals(result) || asText(answer).equals(result)) {
      return true;
    }
    if (result instanceof TlaValue.SetOf(SortedSet<TlaValue> set)) {
      return answer instanceof TlaValue.SequenceOf(List<TlaValue> list)
          && list.size() == set.size()
          && (TlaValue.set(list).equals(result)
              || (list.stream()
                      .allMatch(shown -> set.stream().anyMatch(element -> shows(shown, element)))
                  && set.stream()
                      .allMatch(
                          element -> list.stream().anyMatch(shown -> shows(shown, element)))));
    }
    Map<TlaValue, TlaValue> shown = new HashMap<>();
    mappings(answer).forEach((key, value) -> shown.put(asText(key), value));
    Map<TlaValue, TlaValue> expected = mappings(result);
    for (Map.Entry<TlaValue, TlaValue> entry : expected.entrySet()) {
      TlaValue key = entry.getKey();
      TlaValue value = shown.remove(shown.containsKey(key) ? key : TlaValue.of(key.toString()));
      if (value == null || !shows(value, entry.getValue())) {
        return false;
      }
    }
    return !expected.isEmpty() && shown.isEmpty();
  }

  private static TlaValue asText(TlaValue logged) {
    return logged instanceof TlaValue.ModelValue && !logged.equals(NIL)
        ? TlaValue.of(logged.toString())
        : logged;
  }

  private static Map<TlaValue, TlaValue> mappings(TlaValue value) {
    Map<TlaValue, TlaValue> mappings = new HashMap<>();
    switch (value) {
      case TlaValue.SequenceOf list ->
          list.elements()
              .forEach(element -> mappings.put(TlaValue.of(mappings.size() + 1), element));
      case TlaValue.RecordOf record ->
          record.fields().forEach((name, field) -> mappings.put(TlaValue.of(name), field));
      case TlaValue.FunctionOf function -> mappings.putAll(function.mappings());
      default -> {}
    }
    return mappings;
  }
}

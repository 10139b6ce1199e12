package dev.lockstep.driver.internal.judge;

import dev.lockstep.driver.internal.ActionRules;
import dev.lockstep.driver.internal.Wildcard;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Compares the values that a step returned with the arguments that the spec allows for them. */
final class ReturnedValues {
  private static final int MAX_SHOWN = 8;

  private ReturnedValues() {}

  /**
   * Returns the step that the code has taken: the one that was asked for, with the code's outputs.
   */
  static ActionCall complete(
      ActionCall asked,
      ActionRules rules,
      List<LoggedValue> returned,
      Set<ActionCall> allowed,
      Spec spec,
      Wildcard wildcard) {
    List<Integer> outputs = rules.outputs();
    for (ActionCall call : allowed) {
      if (rules.haveSameInputs(asked, call)
          && IntStream.range(0, outputs.size())
              .allMatch(
                  i -> wildcard.matches(returned.get(i), call.arguments().get(outputs.get(i))))) {
        return call;
      }
    }
    List<TlaValue> arguments = new ArrayList<>(asked.arguments());
    for (int i = 0; i < outputs.size(); i++) {
      arguments.set(outputs.get(i), guess(returned.get(i), spec));
    }
    return new ActionCall(asked.name(), arguments);
  }

  /** Returns a sentence about the outputs of a forbidden step, or nothing if it has none. */
  static String explain(ActionCall call, ActionRules rules, Set<ActionCall> allowed) {
    if (rules.outputs().isEmpty()) {
      return "";
    }
    List<String> right =
        allowed.stream()
            .filter(other -> rules.haveSameInputs(call, other))
            .map(other -> outputs(other, rules))
            .toList();
    return "It returned "
        + outputs(call, rules)
        + ", but the spec allows "
        + (right.isEmpty()
            ? "no result here. To refuse the step, change nothing, and return null or call"
                + " Drive.assume(false). Null does not refuse if the method's annotation sets"
                + " absent."
            : right.stream()
                .limit(MAX_SHOWN)
                .collect(
                    Collectors.joining(
                        " or ", "", right.size() > MAX_SHOWN ? " or others." : ".")));
  }

  private static String outputs(ActionCall call, ActionRules rules) {
    return rules.outputs().stream()
        .map(i -> call.arguments().get(i).toString())
        .collect(Collectors.joining(", "));
  }

  /** Returns one of the TLA+ values that a returned value can stand for. */
  private static TlaValue guess(LoggedValue value, Spec spec) {
    return switch (value) {
      case LoggedValue.Whole whole -> TlaValue.of(whole.value());
      case LoggedValue.Truth truth -> TlaValue.of(truth.value());
      case LoggedValue.Text text ->
          spec.modelValues().contains(text.value())
              ? new TlaValue.ModelValue(text.value())
              : TlaValue.of(text.value());
      case LoggedValue.Items items ->
          TlaValue.sequence(items.values().stream().map(item -> guess(item, spec)).toList());
      case LoggedValue.Fields fields ->
          TlaValue.record(
              fields.values().entrySet().stream()
                  .collect(
                      Collectors.toMap(Map.Entry::getKey, field -> guess(field.getValue(), spec))));
      case LoggedValue.Nothing ignored -> TlaValue.of("(Java's null)");
    };
  }
}

package dev.lockstep.logcheck.internal;

import dev.lockstep.diagram.StepNames;
import dev.lockstep.tlc.ActionCall;
import dev.lockstep.trace.LoggedCall;
import dev.lockstep.trace.LoggedValue;
import dev.lockstep.trace.Steps;
import dev.lockstep.value.TlaValue;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Abbreviates the names of the steps in a logged event if they do not fit on a line. The rules are
 * the same as for abbreviating the steps of the spec.
 */
public final class LoggedStepNames {

  private LoggedStepNames() {}

  /**
   * Returns the text for the steps of an event.
   *
   * @param room the available width, in columns
   * @param names the short names of the spec's steps
   */
  public static String name(Steps logged, int room, StepNames names) {
    String whole = logged.toString();
    if (whole.length() <= room || logged.calls().isEmpty()) {
      return whole;
    }
    return logged.calls().stream()
        .map(call -> hasRecord(call) ? names.of(valueOf(call), 0) : call.toString())
        .collect(Collectors.joining(", then "));
  }

  private static boolean hasRecord(LoggedCall call) {
    return call.arguments().stream()
        .flatMap(Collection::stream)
        .anyMatch(LoggedValue.Fields.class::isInstance);
  }

  private static ActionCall valueOf(LoggedCall call) {
    return new ActionCall(
        call.action(),
        call.arguments().orElse(List.of()).stream().map(LoggedStepNames::valueOf).toList());
  }

  /**
   * Returns the TLA+ value that a logged value most likely stands for. The guess is used only for
   * display.
   */
  private static TlaValue valueOf(LoggedValue logged) {
    return switch (logged) {
      case LoggedValue.Text text -> TlaValue.of(text.value());
      case LoggedValue.Whole whole -> TlaValue.of(whole.value());
      case LoggedValue.Truth truth -> TlaValue.of(truth.value());
      case LoggedValue.Nothing ignored -> new TlaValue.ModelValue("?");
      case LoggedValue.Items items ->
          TlaValue.sequence(items.values().stream().map(LoggedStepNames::valueOf).toList());
      case LoggedValue.Fields fields -> {
        SortedMap<String, TlaValue> values = new TreeMap<>();
        fields.values().forEach((name, value) -> values.put(name, valueOf(value)));
        yield TlaValue.record(values);
      }
    };
  }
}

package dev.lockstep.validation;

import dev.lockstep.formats.internal.Notes;
import dev.lockstep.tlc.Spec;
import dev.lockstep.trace.LoggedCall;
import dev.lockstep.trace.LoggedValue;
import dev.lockstep.trace.Steps;
import dev.lockstep.trace.TraceEvent;
import java.util.List;
import java.util.stream.Stream;

/** Counts the events of a log without a mapping that leave out their action or its arguments. */
final class OmittedParts {

  private final Spec spec;
  private final Notes arguments = new Notes();
  private final Notes names = new Notes();
  private boolean anyName;

  OmittedParts(Spec spec) {
    this.spec = spec;
  }

  void add(TraceEvent event) {
    Steps steps = event.steps();
    anyName |= !steps.calls().isEmpty();
    if (steps.calls().isEmpty() && steps.stuttering() != Steps.Stuttering.ALWAYS) {
      names.add("no action is named, so any step that fits is accepted", event.line());
    }
    for (LoggedCall call : steps.calls()) {
      if (lacksArgument(call) && !spec.actions().getOrDefault(call.action(), List.of()).isEmpty()) {
        arguments.add(
            "an argument of " + call.action() + " is missing, so any value is accepted",
            event.line());
      }
    }
  }

  private static boolean lacksArgument(LoggedCall call) {
    List<LoggedValue> values = call.arguments().orElse(List.of());
    for (int index = 0; index < values.size(); index++) {
      if (values.get(index) instanceof LoggedValue.Nothing && !call.like().containsKey(index)) {
        return true;
      }
    }
    return call.arguments().isEmpty();
  }

  /**
   * Returns a sentence for each kind of omission. A log without any name has a warning of its own.
   */
  List<String> warnings() {
    return Stream.concat(
            arguments.warnings().stream(), anyName ? names.warnings().stream() : Stream.empty())
        .toList();
  }
}

package dev.lockstep.cli.internal.tlc;

import dev.lockstep.tlc.internal.settings.TraceDescription;
import dev.lockstep.tlc.internal.settings.TraceDescription.Binding;
import dev.lockstep.tlc.internal.settings.TraceDescription.State;
import dev.lockstep.tlc.internal.settings.TraceDescription.Step;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/** Prints the states of a counterexample in TLC's format. */
final class TracePrinter {

  private final Messages messages;
  private final TlcOptions options;

  TracePrinter(Messages messages, TlcOptions options) {
    this.messages = messages;
    this.options = options;
  }

  /** Prints a finite counterexample with its heading, unless it has no states. */
  void printBehaviour(TraceDescription trace) {
    if (!trace.states().isEmpty()) {
      messages.error(Code.BEHAVIOUR, "The behavior up to this point is:");
      print(trace, OptionalInt.empty());
    }
  }

  /** Prints the states, and then the step back to the state with the index {@code loop}. */
  void print(TraceDescription trace, OptionalInt loop) {
    List<State> states = trace.states();
    for (int i = 0; i < states.size(); i++) {
      State state = states.get(i);
      List<Binding> unchanged =
          i > 0 && options.differencesOnly ? states.get(i - 1).bindings() : List.of();
      String label =
          i == 0 && state.action().isEmpty() ? "<Initial predicate>" : label(state.action());
      messages.state(Code.STATE, (i + 1) + ": " + label + "\n" + text(state, unchanged));
    }
    if (loop.isEmpty()) {
      return;
    }
    int target = loop.getAsInt() + 1;
    if (target == states.size()) {
      messages.state(Code.STUTTERING, (target + 1) + ": Stuttering");
    } else if (messages.isForTool()) {
      messages.state(
          Code.BACK_TO_STATE, target + ": Back to state: " + label(trace.loopAction()) + "\n");
    } else {
      messages.information(
          Code.BACK_TO_STATE, "Back to state " + target + ": " + label(trace.loopAction()) + "\n");
    }
  }

  /** Returns the lines of a state, without the variables that have a value in {@code unchanged}. */
  static String text(State state, List<Binding> unchanged) {
    if (state.view().isPresent()) {
      return state.view().get() + "\n";
    }
    StringBuilder text = new StringBuilder();
    for (Binding binding : state.bindings()) {
      if (unchanged.stream()
          .noneMatch(
              old -> old.name().equals(binding.name()) && old.value().equals(binding.value()))) {
        text.append(state.bindings().size() > 1 ? "/\\ " : "")
            .append(binding.name())
            .append(" = ")
            .append(binding.formatted())
            .append('\n');
      }
    }
    return text.toString();
  }

  /** Returns the text that names an action with its arguments and its location. */
  static String label(Optional<Step> action) {
    if (action.isEmpty()) {
      return "<Unknown action>";
    }
    Step step = action.get();
    String arguments =
        step.arguments().isEmpty()
            ? ""
            : step.arguments().stream()
                .map(Binding::line)
                .collect(Collectors.joining(",", "(", ")"));
    return "<" + step.name() + arguments + " " + step.location() + ">";
  }
}

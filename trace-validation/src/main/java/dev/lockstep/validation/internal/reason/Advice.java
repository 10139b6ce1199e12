package dev.lockstep.validation.internal.reason;

import dev.lockstep.observation.internal.Difference;
import java.util.regex.Pattern;

/** Suggests what the user can do about a rejected run. */
public final class Advice {

  private static final String TYPES =
      "For a number in quotes, write \"types\": {\"FIELD\": \"integer\"} in the mapping's layout;"
          + " \"string\" and \"boolean\" are types, too.";

  private static final Pattern QUOTED = Pattern.compile("\"(?:-?\\d+|true|false)\"");

  private Advice() {}

  /** Returns the advice for a run that is rejected for {@code reason}. */
  public static String of(Reason reason) {
    return switch (reason) {
      case Reason.UnknownAction unknown when unknown.isUnused() ->
          "add the action to the next-state relation, or name a relation that has it in the"
              + " configuration, or map its events to null with --mapping.";
      case Reason.UnknownAction ignored ->
          "log the spec's name of the action, or translate it with --mapping.";
      case Reason.UnknownArgument unknown when QUOTED.matcher(unknown.call()).find() ->
          "log the values of the spec's constants, or translate them with --mapping. " + TYPES;
      case Reason.UnknownArgument ignored ->
          "log the values of the spec's constants, or translate them with --mapping, or add the"
              + " value to the constant in the configuration.";
      case Reason.WrongRefusal _ ->
          "look at why the implementation refused the call. If it may do so for a reason that the"
              + " spec leaves out, such as a timeout, end the call with gaveUp(), or log"
              + " \"refused\":true.";
      case Reason.NotEnabled step when step.wording().isPresent() ->
          "look at what the implementation did at these lines, and whether the log has all events"
              + " of all nodes from the start, in their order.";
      case Reason.NotEnabled step when step.conjuncts().isEmpty() ->
          "either the implementation took this step too early or with a wrong argument, or an event"
              + " before it is missing from the log, or a constant in the configuration is too"
              + " small.";
      case Reason.NotEnabled ignored ->
          "either the implementation took this step too early, or an event before it is missing"
              + " from the log, or the spec asks for more than the design does.";
      case Reason.ValuesDiffer values
          when values.differences().stream().anyMatch(Difference::isOtherKind) ->
          "log these values with the type that the spec has. A file for --mapping can translate"
              + " texts, numbers and booleans, and its \"nil\" says what null stands for: [] if it"
              + " is an empty list. "
              + TYPES;
      case Reason.ValuesDiffer values
          when values.differences().stream().anyMatch(Difference::isBefore) ->
          "compare how the implementation and the spec computed these values in earlier steps, and"
              + " whether an event before this one is missing from the log.";
      case Reason.ValuesDiffer ignored ->
          "compare how the implementation and the spec compute these values, and whether the log"
              + " shows them as they are after the step. For an event that shows those before the"
              + " step, write \"state\": \"before\" in the mapping; for one that shows neither,"
              + " \"state\": false.";
      case Reason.InitialStateImpossible ignored ->
          "compare the header's values with Init, and check that its constants are the intended"
              + " ones.";
      case Reason.OrderImpossible ignored ->
          "either one of these steps was taken too early, or the log of some node lacks an event,"
              + " or the clocks put the events in the wrong order.";
      case Reason.InvariantBroken ignored ->
          "the run follows the spec into a state that breaks the invariant: `lockstep check` finds"
              + " the shortest path there. If the invariant only states the bounds of a model,"
              + " remove it from the configuration, or use --no-invariants.";
    };
  }
}

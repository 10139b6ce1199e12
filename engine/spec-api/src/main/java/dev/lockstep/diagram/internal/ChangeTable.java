package dev.lockstep.diagram.internal;

import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.TraceStep;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Formats a run as a text table that has the number, the action and the state changes of each step.
 */
public final class ChangeTable {

  private static final int GAP = 2;
  private static final int MAX_ACTION_WIDTH = 32;
  private static final int MIN_CHANGE_WIDTH = 24;
  private static final int PLACE_COLUMN = 40;

  private ChangeTable() {}

  /** Returns the table of a run whose spec is not known. */
  public static List<String> lines(List<TraceStep> steps, OptionalInt loopsBackTo, int width) {
    return lines(steps, loopsBackTo, width, StepNames.WITHOUT_SPEC);
  }

  /**
   * Returns the table as lines without line terminators. The first row shows the whole initial
   * state.
   *
   * @param loopsBackTo the index of the step that follows the last one, if the run is infinite
   * @param width the width of the table in characters; longer text is wrapped
   * @param naming shortens the names of steps that do not fit
   */
  public static List<String> lines(
      List<TraceStep> steps, OptionalInt loopsBackTo, int width, StepNames naming) {
    return lines(steps, loopsBackTo, width, naming, Map.of(), Map.of());
  }

  /**
   * Returns the table of a run in which some steps were attempted but refused, as lines without
   * line terminators.
   *
   * @param loopsBackTo the index of the step that follows the last one, if the run is infinite
   * @param width the width of the table in characters; longer text is wrapped
   * @param naming shortens the names of steps that do not fit
   * @param refused the text that each refused step has instead of changes, by its index
   * @param places the place of each step's action in the spec, by the index of the step
   */
  public static List<String> lines(
      List<TraceStep> steps,
      OptionalInt loopsBackTo,
      int width,
      StepNames naming,
      Map<Integer, String> refused,
      Map<Integer, ?> places) {
    int numberWidth = Math.max("step".length(), Integer.toString(steps.size()).length());
    int widest = Math.min(MAX_ACTION_WIDTH, width / 3);
    List<String> names = names(steps, width - numberWidth - GAP, naming);
    int actionWidth = "action".length();
    for (String name : names) {
      // A longer name gets a line of its own and does not widen the column.
      actionWidth = name.length() > widest ? actionWidth : Math.max(actionWidth, name.length());
    }
    int indent = numberWidth + GAP + actionWidth + GAP;
    int availableWidth = Math.max(MIN_CHANGE_WIDTH, width - indent);

    List<String> lines = new ArrayList<>();
    lines.add(row("step", numberWidth, "action", actionWidth, "what changed"));
    for (int i = 0; i < steps.size(); i++) {
      TraceStep step = steps.get(i);
      String place = places.containsKey(i) ? " ".repeat(GAP) + places.get(i) : "";
      int firstWidth = Math.max(MIN_CHANGE_WIDTH, availableWidth - place.length());
      List<String> changes = new ArrayList<>();
      for (String change :
          i == 0 ? formatState(step) : Changes.between(steps.get(i - 1).state(), step.state())) {
        changes.addAll(LineWrapper.wrap(change, changes.isEmpty() ? firstWidth : availableWidth));
      }
      String number = Integer.toString(i + 1);
      String name = names.get(i);
      if (name.length() > actionWidth) {
        List<String> pieces =
            LineWrapper.wrap(name, Math.max(MIN_CHANGE_WIDTH, width - numberWidth - GAP));
        lines.add(row(number, numberWidth, pieces.getFirst(), actionWidth, "").stripTrailing());
        pieces.stream().skip(1).forEach(piece -> lines.add(" ".repeat(numberWidth + GAP) + piece));
        number = "";
        name = "";
      }
      String first = refused.getOrDefault(i, changes.isEmpty() ? "(nothing)" : changes.getFirst());
      int gap = place.isEmpty() ? 0 : Math.min(firstWidth, PLACE_COLUMN) - first.length();
      first += " ".repeat(Math.max(0, gap)) + place;
      lines.add(row(number, numberWidth, name, actionWidth, first));
      changes.stream().skip(1).forEach(change -> lines.add(" ".repeat(indent) + change));
    }
    if (loopsBackTo.isPresent()) {
      lines.add(" ".repeat(numberWidth + GAP) + describeLoop(loopsBackTo.getAsInt(), steps.size()));
    }
    return List.copyOf(lines);
  }

  /** Returns the last line for an infinite run, which either stutters or loops back to a step. */
  static String describeLoop(int loopsBackTo, int steps) {
    return loopsBackTo == steps - 1
        ? "… and so it stays for ever: nothing more happens"
        : "↺ back to step " + (loopsBackTo + 1) + ", and so on for ever";
  }

  private static List<String> names(List<TraceStep> steps, int availableWidth, StepNames naming) {
    List<ActionCall> actions = steps.stream().flatMap(step -> step.action().stream()).toList();
    Iterator<String> names = naming.of(actions, availableWidth).iterator();
    return IntStream.range(0, steps.size())
        .mapToObj(
            i ->
                steps.get(i).action().isPresent() ? names.next() : i == 0 ? "(start)" : "(unnamed)")
        .toList();
  }

  private static List<String> formatState(TraceStep step) {
    return step.state().entrySet().stream()
        .map(variable -> variable.getKey() + " = " + variable.getValue())
        .toList();
  }

  private static String row(
      String number, int numberWidth, String action, int actionWidth, String change) {
    return " ".repeat(numberWidth - number.length())
        + number
        + " ".repeat(GAP)
        + action
        + " ".repeat(Math.max(0, actionWidth - action.length()) + GAP)
        + change;
  }
}

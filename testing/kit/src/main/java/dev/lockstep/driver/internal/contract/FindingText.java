package dev.lockstep.driver.internal.contract;

import dev.lockstep.diagram.internal.ChangeTable;
import dev.lockstep.diagram.internal.StepNames;
import dev.lockstep.kit.internal.Texts;
import dev.lockstep.observation.internal.Difference;
import dev.lockstep.observation.internal.Observations;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/** Formats a {@link Finding} as text. */
public final class FindingText {

  private static final int MAX_ALLOWED_STEPS = 12;
  private static final int MAX_OUTCOMES = 8;
  private static final String NEAREST = ", in the nearest of the outcomes below";

  private final Finding finding;
  private final int width;
  private final StepNames names;
  private final List<String> lines = new ArrayList<>();

  private FindingText(Finding finding, int width, StepNames names) {
    this.finding = finding;
    this.width = width;
    this.names = names.withAliases(finding.aliases());
  }

  /**
   * Returns the finding as lines without line terminators.
   *
   * @param width the line width in columns
   * @param names shortens the names of steps that do not fit
   */
  public static List<String> lines(Finding finding, int width, StepNames names) {
    FindingText text = new FindingText(finding, width, names);
    text.addDifference();
    text.addRun();
    return List.copyOf(text.lines);
  }

  private String withAllArguments(ActionCall action, int room) {
    String name = names.of(action, room);
    return name.contains("…") ? names.of(action, Integer.MAX_VALUE) : name;
  }

  private void addDifference() {
    String sentence = finding.kind().sentence();
    String link = finding.kind() == Finding.Kind.STALLED ? ", after " : ": ";
    lines.add(
        Texts.capitalize(sentence)
            + finding
                .action()
                .map(
                    action ->
                        link + withAllArguments(action, width - sentence.length() - link.length()))
                .orElse(""));
    if (!finding.message().isEmpty()) {
      lines.add("  " + finding.message());
    }
    String indent = finding.message().isEmpty() ? "  " : "    ";
    finding.details().forEach(detail -> lines.add(indent + detail));
    finding.falseConjunct().map(Texts::falseGuard).ifPresent(lines::addAll);
    if (finding.kind() == Finding.Kind.CODE_FAILED && finding.falseConjunct().isPresent()) {
      lines.add("  The spec forbids this step here. If the code refuses it by failing, let the");
      lines.add("  adapter catch that, and answer that the step was refused.");
    }
    boolean several = finding.outcomes().size() > 1;
    for (Difference difference : finding.differences()) {
      String others = several ? alternativeValues(difference) : "";
      lines.add("  " + difference.place() + ":");
      lines.add("    expected " + difference.spec() + others);
      lines.add("    observed " + difference.logged());
      difference.notes().forEach(note -> lines.add("    " + note));
    }
  }

  /** Lists the other values that the spec allows, if the outcomes differ only in this variable. */
  private String alternativeValues(Difference difference) {
    List<Map<String, TlaValue>> rest = new ArrayList<>();
    for (Map<String, TlaValue> outcome : finding.outcomes()) {
      Map<String, TlaValue> without = new HashMap<>(outcome);
      if (without.remove(difference.place()) == null) {
        return NEAREST;
      }
      rest.add(without);
    }
    if (rest.stream().distinct().count() > 1) {
      return NEAREST;
    }
    return finding.outcomes().stream()
            .skip(1)
            .limit(MAX_OUTCOMES)
            .map(
                outcome ->
                    " or "
                        + Observations.cut(Objects.requireNonNull(outcome.get(difference.place()))))
            .collect(Collectors.joining())
        + (finding.outcomes().size() > MAX_OUTCOMES + 1 ? " or …" : "");
  }

  private void addRun() {
    lines.add("");
    lines.add(
        finding.run().size() == 1
            ? "How to get there: it is the initial state."
            : "How to get there" + (finding.shortest() ? ", by the shortest way:" : ":"));
    var refused = finding.refusals().stream().collect(Collectors.toMap(i -> i, _ -> "(refused)"));
    lines.addAll(
        ChangeTable.lines(finding.run(), OptionalInt.empty(), width, names, refused, Map.of()));
    Map<String, TlaValue> last = finding.run().getLast().state();
    if (finding.action().isPresent() && finding.expected().isPresent()) {
      addOutcomes(last);
    }
    addObserved(last);
    if (!finding.allowed().isEmpty()) {
      String before = "The spec allows there: ";
      lines.add(before + formatAllowedSteps(width - before.length()));
    }
  }

  private void addOutcomes(Map<String, TlaValue> last) {
    List<Map<String, TlaValue>> outcomes = finding.outcomes();
    if (outcomes.size() < 2) {
      lines.add("Then the spec:");
      Texts.changes(last, finding.expected().orElseThrow())
          .forEach(change -> lines.add("  " + change));
      return;
    }
    lines.add("Then the spec allows " + outcomes.size() + " outcomes:");
    for (int i = 0; i < Math.min(outcomes.size(), MAX_OUTCOMES); i++) {
      List<String> changes = Texts.changes(last, outcomes.get(i));
      String number = (i + 1) + ") ";
      lines.add("  " + number + changes.getFirst());
      changes.stream()
          .skip(1)
          .forEach(change -> lines.add("  " + " ".repeat(number.length()) + change));
    }
    if (outcomes.size() > MAX_OUTCOMES) {
      lines.add("  … and " + (outcomes.size() - MAX_OUTCOMES) + " more");
    }
  }

  /** Adds the observed values that the step has changed. */
  private void addObserved(Map<String, TlaValue> last) {
    List<String> changed = new ArrayList<>();
    finding
        .observed()
        .forEach(
            (place, value) -> {
              TlaValue before = last.get(place.variable());
              if (before == null || !place.path().isEmpty() || !value.matches(before)) {
                changed.add("  " + place + " = " + Observations.cut(value));
              }
            });
    if (!changed.isEmpty()) {
      lines.add("Then the code shows:");
      lines.addAll(changed);
    }
  }

  private String formatAllowedSteps(int columns) {
    List<ActionCall> some = finding.allowed().stream().limit(MAX_ALLOWED_STEPS).toList();
    return names.list(some, columns) + (finding.allowed().size() > MAX_ALLOWED_STEPS ? ", …" : "");
  }
}

package dev.lockstep.driver.internal.summary;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.driver.internal.DriveCode;
import dev.lockstep.kit.internal.Texts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Completes the warnings of a drive with those that follow from its figures. */
public final class DriveWarnings {

  private DriveWarnings() {}

  /** Returns the warnings of a drive that covers a graph. */
  public static List<Diagnostic> ofCover(DriveSummary summary) {
    if (summary.finding().isPresent()) {
      return List.of();
    }
    List<Diagnostic> warnings = common(summary);
    if (summary.exhausted.isEmpty()) {
      warnings.addAll(ofVacuity(summary));
    }
    if (summary.notSupported > 0) {
      warnings.add(
          DriveCode.UNSUPPORTED_ACTION.with(
              "the adapter does not support %s, so %s of the model went unchecked"
                  .formatted(
                      String.join(", ", summary.unsupported.keySet()),
                      Texts.count(summary.notSupported, "step"))));
    }
    List<String> impossible =
        summary.actions.entrySet().stream()
            .filter(action -> action.getValue().all() == 0)
            .map(Map.Entry::getKey)
            .filter(action -> !summary.unsupported.containsKey(action))
            .filter(action -> !summary.declared.uncalled().contains(action))
            .toList();
    if (!impossible.isEmpty() && !summary.cut) {
      warnings.add(
          DriveCode.IMPOSSIBLE_ACTION.with(
              ("the model has no step of %s, so that code was not tested. Use a larger model, or"
                      + " declare such an action as unsupported")
                  .formatted(String.join(", ", impossible))));
    }
    return inOrder(warnings);
  }

  /** Returns the warnings of random walks or of a replay. */
  public static List<Diagnostic> ofWalks(DriveSummary summary) {
    if (summary.finding().isPresent()) {
      return List.of();
    }
    List<Diagnostic> warnings = common(summary);
    warnings.addAll(ofVacuity(summary));
    return inOrder(warnings);
  }

  private static List<Diagnostic> common(DriveSummary summary) {
    List<Diagnostic> warnings = new ArrayList<>(summary.warnings);
    // If nothing is observed at all, another warning already says so.
    if (!summary.neverObserved.isEmpty() && !summary.observed.isEmpty()) {
      warnings.add(
          DriveCode.NEVER_OBSERVED.with(
              "never observed, so anything goes for: " + String.join(", ", summary.neverObserved)));
    }
    summary.refusals.forEach(
        (action, times) ->
            warnings.add(
                DriveCode.REFUSED_STEPS.with(
                    "%s was refused %s where the spec allows it, so these steps were not checked"
                        .formatted(action, Texts.count(times, "time")))));
    return warnings;
  }

  private static List<Diagnostic> ofVacuity(DriveSummary summary) {
    List<Diagnostic> warnings = new ArrayList<>();
    if (summary.observed.isEmpty()) {
      warnings.add(
          (summary.hasTellingAnswer ? DriveCode.VACUOUS : DriveCode.NOTHING_SHOWN)
              .with(
                  "the adapter shows no variable of the spec, so no state of the code was compared"
                      + " with it; let it show some"));
    }
    if (summary.edges == 0 && !summary.hasTakenSteps) {
      warnings.add(
          (summary.steps == 0 ? DriveCode.NOTHING_SHOWN : DriveCode.VACUOUS)
              .with("the code was not seen to take any step of the spec"));
    }
    return warnings;
  }

  private static List<Diagnostic> inOrder(List<Diagnostic> warnings) {
    return warnings.stream()
        .sorted(Comparator.comparing(warning -> (DriveCode) warning.code()))
        .toList();
  }
}

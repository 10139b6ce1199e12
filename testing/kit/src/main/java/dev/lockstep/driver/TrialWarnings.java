package dev.lockstep.driver;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.driver.internal.DriveCode;
import dev.lockstep.kit.internal.Texts;
import dev.lockstep.tlc.Verdict;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Computes the warnings of a {@link TrialReport} from its components, so that equal reports have
 * equal warnings. The record is released and cannot grow. A warning that does not follow from the
 * other components is therefore an entry of {@link TrialReport#leftOpen}, with the count 0 and the
 * key {@code #NUMBER CODE TEXT}, which no action can have as its name.
 */
final class TrialWarnings {

  private static final Pattern ENTRY = Pattern.compile("#\\d+ (\\w+) (.*)", Pattern.DOTALL);

  private TrialWarnings() {}

  /** Returns the component {@code leftOpen} of a report. */
  static SortedMap<String, Long> leftOpen(Map<String, Long> refusals, List<Diagnostic> warnings) {
    SortedMap<String, Long> entries = new TreeMap<>(refusals);
    for (int i = 0; i < warnings.size(); i++) {
      Diagnostic warning = warnings.get(i);
      entries.put(Texts.format("#%04d %s %s", i, warning.code().name(), warning.text()), 0L);
    }
    return entries;
  }

  /** Returns the warnings of a report. */
  static List<Diagnostic> of(TrialReport report) {
    if (report.finding().isPresent()) {
      return List.of();
    }
    List<Diagnostic> warnings =
        ofWalks(report.observed(), report.neverObserved(), report.leftOpen());
    if (report.verdict() == Verdict.HOLDS) {
      warnings.addAll(ofVacuity(report.edges(), report.observed()));
    }
    if (report.notSupported() > 0) {
      warnings.add(
          DriveCode.UNSUPPORTED_ACTION.with(
              "the adapter does not support %s, so %s of the model went unchecked"
                  .formatted(
                      String.join(", ", report.unsupported().keySet()),
                      Texts.count(report.notSupported(), "step"))));
    }
    List<String> impossible =
        report.actions().entrySet().stream()
            .filter(action -> action.getValue().all() == 0)
            .map(Map.Entry::getKey)
            .filter(action -> !report.unsupported().containsKey(action))
            .toList();
    if (!impossible.isEmpty() && !report.cut()) {
      warnings.add(
          DriveCode.IMPOSSIBLE_ACTION.with(
              ("the model has no step of %s, so that code was not tested. Use a larger model, or"
                      + " declare such an action as unsupported")
                  .formatted(String.join(", ", impossible))));
    }
    return inOrder(warnings);
  }

  /** Returns the warnings of a replay in which the code took this number of steps. */
  static List<Diagnostic> ofReplay(TrialContext context, long taken) {
    List<Diagnostic> warnings =
        ofWalks(
            context.observed(),
            context.neverObserved(),
            leftOpen(context.leftOut(), context.warnings()));
    warnings.addAll(ofVacuity(taken, context.observed()));
    return inOrder(warnings);
  }

  private static List<Diagnostic> ofWalks(
      Collection<String> observed, List<String> neverObserved, Map<String, Long> leftOpen) {
    List<Diagnostic> warnings = new ArrayList<>();
    // If nothing is observed at all, another warning already says so.
    if (!neverObserved.isEmpty() && !observed.isEmpty()) {
      warnings.add(
          DriveCode.NEVER_OBSERVED.with(
              "never observed, so anything goes for: " + String.join(", ", neverObserved)));
    }
    leftOpen.forEach(
        (key, times) -> {
          Matcher entry = ENTRY.matcher(key);
          warnings.add(
              entry.matches()
                  ? DriveCode.valueOf(entry.group(1)).with(entry.group(2))
                  : DriveCode.REFUSED_STEPS.with(
                      "%s was refused %s where the spec allows it, so these steps were not checked"
                          .formatted(key, Texts.count(times, "time"))));
        });
    return warnings;
  }

  private static List<Diagnostic> ofVacuity(long taken, Collection<String> observed) {
    List<Diagnostic> warnings = new ArrayList<>();
    if (observed.isEmpty()) {
      warnings.add(
          DriveCode.VACUOUS.with(
              "the adapter shows no variable of the spec, so no state of the code was compared with"
                  + " it; let it show some"));
    }
    if (taken == 0) {
      warnings.add(DriveCode.VACUOUS.with("the code was not seen to take any step of the spec"));
    }
    return warnings;
  }

  private static List<Diagnostic> inOrder(List<Diagnostic> warnings) {
    return warnings.stream()
        .sorted(Comparator.comparing(warning -> (DriveCode) warning.code()))
        .toList();
  }
}

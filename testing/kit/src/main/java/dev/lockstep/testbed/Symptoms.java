package dev.lockstep.testbed;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.history.linearizability.internal.Failure;
import dev.lockstep.scheduler.internal.run.UnreadException.Summary;
import dev.lockstep.validation.internal.reason.Reason;
import dev.lockstep.validation.internal.reason.Stop;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Names violations by their symptoms, and groups the runs of a search by them. A symptom is the
 * name of a check, followed by ever finer details, each after a colon. It contains nothing that
 * varies between runs, such as a key, a node or the message of an exception.
 */
final class Symptoms {

  /** Matches a symptom, or its first parts. */
  static final String SYNTAX = "(history|messages|recovery|exception)(:[^:,]+)*";

  private final Set<String> known;

  /** The folders of the runs with each symptom. */
  private final Map<String, List<Path>> runs = new LinkedHashMap<>();

  private int passedRuns;

  Symptoms(Set<String> known) {
    this.known = known;
  }

  static String of(Failure failure) {
    return "history:" + failure.stuck().function();
  }

  static String of(Stop stop) {
    String subject =
        stop.reason() instanceof Reason.InvariantBroken broken
            ? ":" + broken.invariant()
            : stop.event().steps().calls().stream()
                .map(call -> ":" + call.action())
                .collect(Collectors.joining());
    return "messages:" + stop.reason().kind() + subject;
  }

  static String of(Summary exception) {
    return "exception:" + exception.origin();
  }

  static List<String> of(RecoveryReport report) {
    return report.origins().isEmpty()
        ? List.of("recovery:no-exception")
        : report.origins().stream().map(origin -> "recovery:" + origin).toList();
  }

  boolean hasKnown() {
    return !known.isEmpty();
  }

  /** Returns whether a run is violated, and the user knows each of its symptoms. */
  boolean isKnown(CheckedRun run) {
    return !run.symptoms().isEmpty() && run.symptoms().stream().allMatch(this::isKnown);
  }

  private boolean isKnown(String symptom) {
    return known.stream().anyMatch(prefix -> covers(prefix, symptom));
  }

  private static boolean covers(String prefix, String symptom) {
    return (symptom + ":").startsWith(prefix + ":");
  }

  /** Returns whether a run has a symptom that no added run has had. */
  boolean isFirst(CheckedRun run) {
    return !runs.keySet().containsAll(run.symptoms());
  }

  void add(CheckedRun run) {
    passedRuns += isKnown(run) ? 1 : 0;
    for (String symptom : run.symptoms()) {
      runs.computeIfAbsent(symptom, _ -> new ArrayList<>()).add(run.folder());
    }
  }

  /** Returns the number of runs with each symptom, in the order of their first appearance. */
  Map<String, Integer> counts() {
    Map<String, Integer> counts = new LinkedHashMap<>();
    runs.forEach((symptom, folders) -> counts.put(symptom, folders.size()));
    return counts;
  }

  /** Returns a warning if the search has passed over a violated run. */
  Optional<Diagnostic> warning() {
    return Optional.of(
            ResultCode.KNOWN_VIOLATION.with(
                "the search has passed over "
                    + TextFormats.count(passedRuns, "violated run")
                    + " with known symptoms"))
        .filter(_ -> passedRuns > 0);
  }

  /** Returns the lines of the report that list the symptoms, or nothing if there is none. */
  String table() {
    StringBuilder text = new StringBuilder();
    runs.forEach(
        (symptom, folders) ->
            text.append(
                "  %s: %s%s, the first in %s\n"
                    .formatted(
                        symptom,
                        isKnown(symptom) ? "known, " : "",
                        TextFormats.count(folders.size(), "run"),
                        folders.getFirst().getFileName())));
    for (String prefix : known) {
      if (runs.keySet().stream().noneMatch(symptom -> covers(prefix, symptom))) {
        text.append("  " + prefix + ": known, but in no run\n");
      }
    }
    return text.isEmpty() ? "" : "symptoms of all runs:\n" + text;
  }
}

package dev.lockstep.race.internal;

import dev.lockstep.calls.internal.CallHistory;
import dev.lockstep.calls.internal.CallHistory.Entry;
import dev.lockstep.calls.internal.Outcome;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.scheduler.internal.run.RunResult;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Collects what the runs of a race have tested, and the warnings that weaken its verdict. */
final class RaceCoverage {
  /** The warnings of the runs, by their first lines. */
  private final Map<String, Diagnostic> ofRuns = new LinkedHashMap<>();

  private final Set<String> raced = new HashSet<>();
  private boolean hasOverlap;
  private boolean hasComparison;

  void add(RunResult result) {
    result.races().forEach(text -> add(ResultCode.DATA_RACE, text));
    result.unread().forEach(exception -> add(ResultCode.UNREAD_EXCEPTION, exception.text()));
  }

  private void add(ResultCode code, String text) {
    ofRuns.computeIfAbsent(text.lines().findFirst().orElse(""), _ -> code.with(text));
  }

  void add(CallHistory history) {
    hasComparison |= !history.variables().isEmpty();
    long openUntil = -1;
    for (Entry entry : history.entries()) {
      hasOverlap |= entry.invoked() < openUntil;
      openUntil = Math.max(openUntil, entry.hasEnded() ? entry.returned() : Long.MAX_VALUE);
      hasComparison |= !entry.outcome().equals(Outcome.DONE);
      if (entry.thread() > 0) {
        raced.add(entry.call().name());
      }
    }
  }

  boolean hasOverlap() {
    return hasOverlap;
  }

  /** Returns the warnings of a race that should have made calls of the given actions in threads. */
  List<Diagnostic> warnings(Set<String> actions) {
    List<Diagnostic> warnings = new ArrayList<>();
    if (!hasOverlap) {
      warnings.add(
          ResultCode.NOTHING_OBSERVED.with(
              raced.isEmpty()
                  ? "the spec has no two calls that threads may make at the same time. Look at"
                      + " onlyIfAllowed, oneThread and the bounds of the model"
                  : "no two calls have overlapped, because the scheduler found no place to preempt"
                        + " the code. It does not preempt the classes of the JDK, so race a class"
                        + " of your own or of a library"));
    } else if (!hasComparison) {
      warnings.add(
          ResultCode.NOTHING_OBSERVED.with(
              "no call has returned a value or refused its step, and the driver shows no variable,"
                  + " so nothing was compared; add a query or a variable"));
    }
    Set<String> missing = new TreeSet<>(actions);
    missing.removeAll(raced);
    if (!missing.isEmpty() && !raced.isEmpty()) {
      warnings.add(
          ResultCode.UNTAKEN_ACTION.with(
              "no scenario had %s in one of its threads; run more schedules, or use a larger model"
                  .formatted(String.join(", ", missing))));
    }
    warnings.addAll(ofRuns.values());
    return warnings;
  }
}

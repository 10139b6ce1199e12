package dev.lockstep.harness.internal;

import dev.lockstep.conformance.ComparisonReport.LatitudeUse;
import dev.lockstep.conformance.Latitude;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The counters of a comparison. This class is not thread-safe. */
final class ComparisonCounters {

  private final SortedMap<String, Latitude> latitude = new TreeMap<>();
  private final SortedMap<String, Long> leftOut = new TreeMap<>();
  private final Map<String, long[]> actions = new HashMap<>();
  private long edges;
  private long members;

  ComparisonCounters(List<Latitude> declared) {
    declared.forEach(freedom -> latitude.put(freedom.action(), freedom));
  }

  /** Restores the counters from a checkpoint. */
  void resume(Checkpoint checkpoint) {
    edges = checkpoint.edges();
    members = checkpoint.members();
    checkpoint.actions().forEach((action, count) -> actions.put(action, new long[] {count}));
    leftOut.putAll(checkpoint.leftOut());
  }

  /** Returns whether the code may omit steps of {@code action}. */
  boolean mayLeaveOut(String action) {
    return latitude.containsKey(action);
  }

  /** Counts a step of the spec that the code omitted, as its latitude allows. */
  void leftOut(String action) {
    leftOut.merge(action, 1L, Long::sum);
  }

  /** Counts the steps of an expansion, of which the code omitted {@code missing}. */
  void count(WorldExpansion<?> expansion, int missing) {
    edges += expansion.actions().length - missing;
    for (String name : expansion.actions()) {
      actions.computeIfAbsent(name, action -> new long[1])[0]++;
    }
  }

  /** Counts a further member of a known symmetry class that was compared. */
  void countMember() {
    members++;
  }

  long edges() {
    return edges;
  }

  long members() {
    return members;
  }

  SortedMap<String, Long> actions() {
    SortedMap<String, Long> counts = new TreeMap<>();
    actions.forEach((action, count) -> counts.put(action, count[0]));
    return counts;
  }

  SortedMap<String, Long> leftOut() {
    return leftOut;
  }

  List<LatitudeUse> latitude() {
    return latitude.values().stream()
        .map(freedom -> new LatitudeUse(freedom, leftOut.getOrDefault(freedom.action(), 0L)))
        .toList();
  }
}

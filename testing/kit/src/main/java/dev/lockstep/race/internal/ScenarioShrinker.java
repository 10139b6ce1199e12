package dev.lockstep.race.internal;

import dev.lockstep.common.internal.DeltaDebugging;
import dev.lockstep.race.internal.Scenario.Placed;
import dev.lockstep.race.internal.ScheduleSearch.Suspect;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Removes calls from a failing scenario, and moves calls out of its threads, as long as some
 * schedule still fails. This class is not thread-safe.
 */
final class ScenarioShrinker {
  /** The limit on the schedules of all attempts together. */
  private static final int MAX_SCHEDULES = 10_000;

  private final Race<?> race;
  private final Set<Scenario> tried = new HashSet<>();
  private Suspect best;
  private int schedules;

  ScenarioShrinker(Race<?> race, Suspect suspect) {
    this.race = race;
    this.best = suspect;
  }

  Suspect shrink() {
    do {
      // Two calls may go only together, such as an insertion and the removal of its element.
      var _ =
          new DeltaDebugging(2, this::isOver)
              .<Placed, RuntimeException, RuntimeException>minimal(
                  best.runs().scenario().calls(),
                  (fewer, _) -> fails(fewer) ? Optional.of(fewer) : Optional.empty());
    } while (moveOut());
    return best;
  }

  /** Moves the first call of a thread before all threads, or its last call after them. */
  private boolean moveOut() {
    List<Placed> calls = best.runs().scenario().calls();
    for (int i = 0; i < calls.size(); i++) {
      int thread = calls.get(i).thread();
      boolean isFirst = i == 0 || calls.get(i - 1).thread() != thread;
      boolean isLast = i == calls.size() - 1 || calls.get(i + 1).thread() != thread;
      if (thread > 0
          && ((isFirst && fails(moved(calls, i, Scenario.BEFORE)))
              || (isLast && fails(moved(calls, i, Scenario.AFTER))))) {
        return true;
      }
    }
    return false;
  }

  private static List<Placed> moved(List<Placed> calls, int index, int thread) {
    List<Placed> changed = new ArrayList<>(calls);
    changed.set(index, new Placed(thread, calls.get(index).call()));
    return changed;
  }

  private boolean fails(List<Placed> calls) {
    Scenario scenario = Scenario.of(best.runs().scenario().start(), calls);
    if (isOver() || !tried.add(scenario) || !race.orders(scenario).problem().isEmpty()) {
      return false;
    }
    ScheduleSearch search = race.search(scenario, best.options().staleReads());
    // A failure that was hard to find may be as hard to find again.
    Optional<Suspect> found =
        search.run(
            (conflicts, others) -> Math.max(conflicts + 2 * others + 8, 2 * best.position()));
    schedules += search.schedules();
    found = found.filter(other -> other.result().ending() == best.result().ending());
    best = found.orElse(best);
    return found.isPresent();
  }

  private boolean isOver() {
    return schedules > MAX_SCHEDULES || !race.hasTimeLeft();
  }
}

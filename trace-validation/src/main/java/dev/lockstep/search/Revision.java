package dev.lockstep.search;

import dev.lockstep.search.Entries.Entry;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Looks for the few entries of a {@link Draft} that have to be different, so that a position gets
 * one. Few and near changes are tried first, as by {@link Detours}. The other entries are repeated
 * where they can be; where not, a blank or else any step is taken, which counts as no change.
 */
final class Revision {

  /** One change more counts as much as going back this many times as far. */
  private static final double DEARER = 2;

  /**
   * New entries.
   *
   * @param since the position of the first; the draft keeps those before it
   */
  record Result(int since, List<Entry> entries) {}

  /** The new entries up to one, which is the last. */
  private record Trail(Entry entry, @Nullable Trail before) {}

  /**
   * A position at which other entries are to be tried.
   *
   * @param since the position of the first change
   * @param trail the entries from there up to this position; null if this is the first change
   */
  private record Turn(int position, int since, @Nullable Trail trail, int changes, long number) {}

  private record Spot(int position, SpecState state) {}

  private final Entries entries;
  private final List<Entry> draft;
  private final int stuckAt;
  private final int firstOpen;
  private final long room;
  private final Set<Spot> visited = new HashSet<>();
  private final PriorityQueue<Turn> turns =
      new PriorityQueue<>(Comparator.comparingDouble(this::cost).thenComparingLong(Turn::number));
  private long turnsAdded;

  /**
   * Creates the search.
   *
   * @param stuckAt the position after the draft's last, or one whose blank is to be replaced
   * @param firstOpen the first position that may have a blank
   * @param room how many states it tries before it gives up
   */
  Revision(Entries entries, List<Entry> draft, int stuckAt, int firstOpen, long room) {
    this.room = room;
    this.entries = entries;
    this.draft = draft;
    this.stuckAt = stuckAt;
    this.firstOpen = firstOpen;
  }

  /** Returns entries up to the draft's end at least; nothing if there are none within its room. */
  Optional<Result> find() throws SpecException, OutOfBudgetException {
    add(stuckAt, stuckAt, null, 0);
    while (!turns.isEmpty() && visited.size() < room) {
      Turn turn = turns.remove();
      if (turn.trail() == null && turn.position() > 0) {
        add(turn.position() - 1, turn.position() - 1, null, 0);
      }
      SpecState from =
          turn.trail() == null
              ? draft.get(Math.max(0, turn.position() - 1)).state()
              : turn.trail().entry().state();
      List<Entry> others = new ArrayList<>();
      blank(turn.position(), from).ifPresent(others::add);
      others.addAll(entries.steps(turn.position(), from));
      for (Entry other : others) {
        Optional<Result> result = follow(turn, other);
        if (result.isPresent()) {
          return result;
        }
      }
    }
    return Optional.empty();
  }

  /** Takes an entry at a turn, and then the usual ones, as far as that goes. */
  private Optional<Result> follow(Turn turn, Entry first)
      throws SpecException, OutOfBudgetException {
    Trail trail = new Trail(first, turn.trail());
    int position = turn.position();
    while (visited.size() < room && visited.add(new Spot(position, trail.entry().state()))) {
      position++;
      if (position > stuckAt && position >= draft.size()) {
        return Optional.of(result(turn.since(), trail));
      }
      // At the position after the last, any step will do, so that there is nothing to turn to.
      if (position < draft.size()) {
        add(position, turn.since(), trail, turn.changes() + 1);
      }
      Optional<Entry> next = usual(position, trail.entry().state());
      if (next.isEmpty()) {
        break;
      }
      trail = new Trail(next.get(), trail);
    }
    return Optional.empty();
  }

  private Optional<Entry> usual(int position, SpecState from)
      throws SpecException, OutOfBudgetException {
    Optional<Entry> entry =
        position < draft.size() && !draft.get(position).blank()
            ? entries.like(draft.get(position), position, from)
            : Optional.empty();
    if (entry.isEmpty()) {
      entry = blank(position, from);
    }
    return entry.isPresent() ? entry : entries.steps(position, from).stream().findFirst();
  }

  private Optional<Entry> blank(int position, SpecState from) throws OutOfBudgetException {
    return position < firstOpen ? Optional.empty() : entries.blank(position, from);
  }

  private void add(int position, int since, @Nullable Trail trail, int changes) {
    turns.add(new Turn(position, since, trail, changes, turnsAdded++));
  }

  private double cost(Turn turn) {
    return (Math.max(stuckAt, turn.position()) - turn.since() + 1)
        * Math.pow(DEARER, turn.changes());
  }

  private static Result result(int since, Trail last) {
    Deque<Entry> found = new ArrayDeque<>();
    for (Trail trail = last; trail != null; trail = trail.before()) {
      found.addFirst(trail.entry());
    }
    return new Result(since, List.copyOf(found));
  }
}

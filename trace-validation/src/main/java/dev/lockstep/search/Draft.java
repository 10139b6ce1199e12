package dev.lockstep.search;

import dev.lockstep.search.Entries.Entry;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecState;
import dev.lockstep.trace.TraceException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds one behaviour for a log in which many events have no name and show no change. A {@link
 * Dive} has to guess their steps as they come. A draft leaves them blank, and puts a step in when a
 * later event needs it. A blank that nothing has needed gets a step after which the events so far
 * are still possible.
 *
 * <p>It tries one order of the events, and gives up early, so that finding nothing says nothing.
 */
final class Draft {

  /** For how many events a blank stays open. */
  private static final int OPEN = 32;

  private final Entries entries;
  private final long room;
  private final List<Entry> draft = new ArrayList<>();

  /** The first position that may have a blank; the steps before it can still be revised. */
  private int firstOpen = 1;

  /**
   * Creates an empty draft.
   *
   * @param room how many states it tries for one event before it gives up
   */
  Draft(Entries entries, long room) {
    this.entries = entries;
    this.room = room;
  }

  /** Returns the end of a behaviour that agrees with all events, as {@code expander} takes them. */
  Optional<Outcome.Reached> run(Expander expander) throws SpecException, OutOfBudgetException {
    try {
      if (!entries.anyWithoutName() || !write()) {
        return Optional.empty();
      }
    } catch (SpecException | TraceException e) {
      // Blanks lead to states and events that the log may not let the spec get to, so that only a
      // sweep or a dive may report this. To go on could cost the diagnosis of an error per state.
      return Optional.empty();
    }
    return confirm(expander);
  }

  private boolean write() throws TraceException, SpecException, OutOfBudgetException {
    if (entries.starts().isEmpty()) {
      return false;
    }
    SpecState start = entries.starts().getFirst().searched();
    draft.add(new Entry(start, start, null, false));
    while (entries.has(firstOpen)) {
      boolean goesOn = draft.size() - firstOpen < OPEN && entries.has(draft.size());
      if (!(goesOn ? extend() : fill())) {
        return false;
      }
    }
    return true;
  }

  /** Takes one event more. */
  private boolean extend() throws SpecException, OutOfBudgetException {
    Optional<Entry> blank = entries.blank(draft.size(), draft.getLast().state());
    if (blank.isPresent()) {
      return draft.add(blank.get());
    }
    Optional<Revision.Result> revised = revise(draft.size());
    if (revised.isPresent()) {
      for (int position = Math.max(firstOpen, revised.get().since());
          position < draft.size() - 1;
          position++) {
        moveEarlier(position);
      }
    }
    return revised.isPresent();
  }

  /** Forbids a blank at the oldest position that may have one, and then replaces it, if it has. */
  private boolean fill() throws SpecException, OutOfBudgetException {
    int position = firstOpen++;
    return !draft.get(position).blank() || revise(position).isPresent();
  }

  private Optional<Revision.Result> revise(int stuckAt) throws SpecException, OutOfBudgetException {
    Optional<Revision.Result> revised =
        new Revision(entries, draft, stuckAt, firstOpen, room).find();
    revised.ifPresent(
        result -> {
          draft.subList(result.since(), draft.size()).clear();
          draft.addAll(result.entries());
        });
    return revised;
  }

  /**
   * Exchanges a step with the earliest blank where that comes to the same. A later blank can serve
   * more needs, since less has to have happened by then.
   */
  private void moveEarlier(int position) throws SpecException, OutOfBudgetException {
    Entry step = draft.get(position);
    if (step.blank() || entries.blank(position, step.from()).isEmpty()) {
      return;
    }
    for (int earlier = firstOpen; earlier < position; earlier++) {
      if (draft.get(earlier).blank() && exchange(earlier, position)) {
        return;
      }
    }
  }

  private boolean exchange(int first, int last) throws SpecException, OutOfBudgetException {
    List<Entry> exchanged = new ArrayList<>();
    SpecState state = draft.get(first).from();
    for (int position = first; position <= last; position++) {
      int source = position == first ? last : position == last ? first : position;
      Optional<Entry> entry = entries.like(draft.get(source), position, state);
      if (entry.isEmpty()) {
        return false;
      }
      exchanged.add(entry.get());
      state = entry.get().state();
    }
    if (!state.equals(draft.get(last).state())) {
      return false;
    }
    for (int position = first; position <= last; position++) {
      draft.set(position, exchanged.get(position - first));
    }
    return true;
  }

  /** Takes the events as a sweep does, so that no verdict rests on how the draft came about. */
  private Optional<Outcome.Reached> confirm(Expander expander)
      throws SpecException, OutOfBudgetException {
    List<Node> nodes = among(entries.starts(), 0);
    for (int position = 1; position < draft.size(); position++) {
      Schedule.Next next = entries.event(position);
      List<Node> targets = new ArrayList<>();
      expander.expand(nodes, next.event(), next.after().level(), targets::add);
      nodes = among(targets, position);
    }
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(new Outcome.Reached(entries.after(draft.size() - 1), nodes));
  }

  private List<Node> among(List<Node> nodes, int position) {
    SpecState drafted = draft.get(position).state();
    return nodes.stream()
        .filter(node -> node.isSound() && node.searched().equals(drafted))
        .limit(1)
        .toList();
  }
}

package dev.lockstep.search.internal;

import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.trace.internal.TraceEvent;
import dev.lockstep.trace.internal.TraceException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Computes the candidate entries for each position in the draft of a {@link RepairSearch}. The
 * draft is a behaviour in which some steps are still undecided. Position 0 holds the starting
 * state. Each further position corresponds to one event of the log. The events are arranged in the
 * order in which they most likely happened.
 */
final class DraftEntries {

  /**
   * The entry of a draft at one position.
   *
   * @param from the state before the entry
   * @param state the state after the entry
   * @param call the action; null for the starting state, a blank, or an event that is not a step
   * @param blank whether the step has yet to be chosen; until then the state is unchanged
   */
  record Entry(SpecState from, SpecState state, @Nullable ActionCall call, boolean blank) {}

  private final Schedule schedule;
  private final NodeExpander expander;
  private final List<String> variables;
  private final Cut start;
  private final List<Node> starts;
  private final List<Schedule.Next> events = new ArrayList<>();

  /**
   * Creates the entries for the events after the first cut of {@code level}.
   *
   * @param expander an expander that keeps paths, because only then does a node record its action
   */
  DraftEntries(
      Schedule schedule, NodeExpander expander, List<String> variables, SearchLevel level) {
    this.schedule = schedule;
    this.expander = expander;
    this.variables = variables;
    Map.Entry<Cut, NodeFrontier> first = level.frontiers().iterator().next();
    this.start = first.getKey();
    this.starts = first.getValue().nodes().stream().filter(Node::isSound).toList();
  }

  /** Returns the nodes that may be at position 0. */
  List<Node> starts() {
    return starts;
  }

  /** Returns whether the position exists. Positions must first be queried in ascending order. */
  boolean hasPosition(int position) throws TraceException {
    if (position > events.size()) {
      schedule.next(after(position - 1)).stream().findFirst().ifPresent(events::add);
    }
    return position <= events.size();
  }

  /** Returns whether some event may be a step but does not name its action. */
  boolean hasUnnamedStep() throws TraceException {
    for (int position = 1; hasPosition(position); position++) {
      if (isStepWithoutName(event(position).event())) {
        return true;
      }
    }
    return false;
  }

  private static boolean isStepWithoutName(TraceEvent event) {
    return event.action().isEmpty() && !event.steps().isNoStep();
  }

  /** Returns the cut after a position. */
  Cut after(int position) {
    return position == 0 ? start : event(position).after();
  }

  Schedule.Next event(int position) {
    return events.get(position - 1);
  }

  /** Returns all entries other than a blank that can follow {@code from} at a position. */
  List<Entry> steps(int position, SpecState from) throws SpecException, OutOfBudgetException {
    if (position == 0) {
      return starts.stream().map(node -> new Entry(from, node.searchState(), null, false)).toList();
    }
    Schedule.Next next = event(position);
    List<Entry> found = new ArrayList<>();
    expander.expand(
        List.of(Node.initial(from, PathStatus.SOUND)),
        next.event(),
        next.after().level(),
        into(found, from));
    return found;
  }

  /** Returns a blank if the event names no action and its values already hold in {@code from}. */
  Optional<Entry> blank(int position, SpecState from) throws OutOfBudgetException {
    if (position == 0) {
      return Optional.empty();
    }
    Schedule.Next next = event(position);
    return isStepWithoutName(next.event())
            && expander.showsNoChange(from, next.event(), next.after().level())
        ? Optional.of(new Entry(from, from, null, true))
        : Optional.empty();
  }

  /**
   * Repeats the entry {@code usual} in the state {@code from}. The result has the same action, or
   * is a blank if {@code usual} is.
   */
  Optional<Entry> repeat(Entry usual, int position, SpecState from)
      throws SpecException, OutOfBudgetException {
    if (usual.blank()) {
      return blank(position, from);
    }
    Schedule.Next next = event(position);
    List<Entry> found = new ArrayList<>();
    expander.expandAs(
        usual.call(),
        Node.initial(from, PathStatus.SOUND),
        next.event(),
        next.after().level(),
        into(found, from));
    found.removeIf(entry -> !Objects.equals(entry.call(), usual.call()));
    if (found.size() > 1) {
      // The action makes a choice that its arguments do not show, so prefer a step that touches the
      // same names.
      Set<String> names = names(usual);
      for (Entry entry : found) {
        if (names(entry).equals(names)) {
          return Optional.of(entry);
        }
      }
    }
    return found.stream().findFirst();
  }

  private Set<String> names(Entry entry) {
    TouchedNames touched = new TouchedNames();
    for (String variable : variables) {
      if (!entry.from().agreesOn(variable, entry.state())) {
        touched.addChange(entry.from().get(variable), entry.state().get(variable));
      }
    }
    return touched.names();
  }

  private static NodeExpander.Sink into(List<Entry> found, SpecState from) {
    return node -> {
      if (node.isSound()) {
        found.add(new Entry(from, node.searchState(), node.callOrNull(), false));
      }
    };
  }
}

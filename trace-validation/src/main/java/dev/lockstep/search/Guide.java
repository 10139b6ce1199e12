package dev.lockstep.search;

import dev.lockstep.tlc.SpecState;
import dev.lockstep.trace.TraceEvent;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Says what a dive tries first. It only sorts and leaves nothing out, so no verdict rests on it.
 */
final class Guide {

  /**
   * A step, and what speaks against it, the weightiest first.
   *
   * @param habit -1 if the best way chose the same at this event, 1 if this way set out to avoid it
   * @param unreported how many variables it changes that such events report, and this one does not
   * @param strange whether it changes something, but nothing that the event is about
   * @param idle whether it changes nothing: a log seldom has an event for nothing
   * @param due when the log next speaks of what it changes: who is served first is heard of first
   * @param othersDue the same without the names of the event, which all its steps may share
   * @param unmentioned how many variables it changes that the event does not mention
   */
  private record Guess(
      Move move,
      int habit,
      int unreported,
      boolean strange,
      boolean idle,
      long due,
      long othersDue,
      int unmentioned) {}

  private static final Comparator<Guess> LIKELY_FIRST =
      Comparator.comparingInt(Guess::habit)
          .thenComparingInt(Guess::unreported)
          .thenComparing(Guess::strange)
          .thenComparing(Guess::idle)
          .thenComparingLong(Guess::due)
          .thenComparingLong(Guess::othersDue)
          .thenComparingInt(Guess::unmentioned);

  private final List<String> variables;
  private final Hints hints;

  /** How the best way took each event; two lines of a log can be equal and are yet two events. */
  private final IdentityHashMap<TraceEvent, Move> taken = new IdentityHashMap<>();

  Guide(List<String> variables, Hints hints) {
    this.variables = variables;
    this.hints = hints;
  }

  /** Notes a move of the way that has come furthest: other ways repeat it where they can. */
  void remember(Move move) {
    if (move.event() != null) {
      taken.put(move.event(), move);
    }
  }

  /** Sorts events that may come next: as the best way had them, but {@code avoided} last. */
  @SuppressWarnings("ReferenceEquality") // as in taken
  List<Schedule.Next> events(List<Schedule.Next> events, @Nullable Move avoided) {
    if (events.size() < 2) {
      return events;
    }
    List<Schedule.Next> sorted = new ArrayList<>(events);
    sorted.sort(
        Comparator.comparing(
                (Schedule.Next next) -> avoided != null && avoided.event() == next.event())
            .thenComparingLong(
                next -> {
                  Move before = taken.get(next.event());
                  return before == null ? Long.MAX_VALUE : before.after().level();
                }));
    return sorted;
  }

  /** Returns the moves to {@code targets}, the nodes that an event leads to from a state. */
  List<Move> moves(SpecState from, Schedule.Next next, List<Node> targets, @Nullable Move avoided) {
    TraceEvent event = next.event();
    if (targets.size() < 2) {
      return targets.stream().map(only -> new Move(only, next.after(), event, null)).toList();
    }
    hints.lookFrom(next.after().level());
    Set<String> mentioned = Hints.variablesOf(event);
    Map<Move.Choice, Integer> alike = new HashMap<>();
    List<Guess> guesses = new ArrayList<>();
    for (Node target : targets) {
      Move.Choice kind = kind(from, target.searched());
      int number = alike.merge(kind, 1, Integer::sum) - 1;
      Move.Choice choice = new Move.Choice(kind.variables(), kind.names(), number);
      Move move = new Move(target, next.after(), event, choice);
      guesses.add(guess(move, event, choice, mentioned, avoided));
    }
    guesses.sort(LIKELY_FIRST);
    return guesses.stream().map(Guess::move).toList();
  }

  private Move.Choice kind(SpecState from, SpecState target) {
    BitSet changed = new BitSet();
    Touched touched = new Touched();
    for (int index = 0; index < variables.size(); index++) {
      String variable = variables.get(index);
      if (!from.agreesOn(variable, target)) {
        changed.set(index);
        if (hints.hasNames()) {
          touched.change(from.get(variable), target.get(variable));
        }
      }
    }
    return new Move.Choice(changed, touched.names(), 0);
  }

  private Guess guess(
      Move move,
      TraceEvent event,
      Move.Choice choice,
      Set<String> mentioned,
      @Nullable Move avoided) {
    Move before = taken.get(event);
    int habit = 0;
    if (avoided != null && choice.equals(avoided.choice())) {
      habit = 1;
    } else if (before != null && choice.equals(before.choice())) {
      habit = -1;
    }
    Set<String> reported = hints.reportedBy(event);
    BitSet changed = choice.variables();
    int unreported = 0;
    int unmentioned = 0;
    for (int index = changed.nextSetBit(0); index >= 0; index = changed.nextSetBit(index + 1)) {
      if (!mentioned.contains(variables.get(index))) {
        unmentioned++;
        unreported += reported.contains(variables.get(index)) ? 1 : 0;
      }
    }
    Set<String> about = hints.about(event);
    Set<String> others = new HashSet<>(choice.names());
    others.removeAll(about);
    return new Guess(
        move,
        habit,
        unreported,
        !changed.isEmpty() && !about.isEmpty() && Collections.disjoint(about, choice.names()),
        changed.isEmpty(),
        hints.spokenOf(choice.names(), move.after().level()),
        hints.spokenOf(others, move.after().level()),
        unmentioned);
  }
}

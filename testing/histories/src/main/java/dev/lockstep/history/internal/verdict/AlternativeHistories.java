package dev.lockstep.history.internal.verdict;

import dev.lockstep.history.Operation;
import dev.lockstep.history.Value;
import dev.lockstep.history.internal.LogNote;
import dev.lockstep.history.internal.LogNote.Kind;
import dev.lockstep.history.internal.input.History;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Builds the other histories that a damaged or ambiguous log may stand for. They keep only the
 * notes that the rules of workloads read.
 */
final class AlternativeHistories {

  /** The maximum number of histories that are checked because of equal times. */
  private static final int MAX_RELAXATIONS = 10;

  private record Event(int rank, int position, Value process, boolean isInvocation) {}

  private AlternativeHistories() {}

  /**
   * Returns the history in which operations are pending if they succeeded after {@code line}, or on
   * it at {@code position} or later.
   */
  static History answeredBefore(int line, int position, History log) {
    Predicate<Operation> isLate =
        one ->
            one.returnedLine() > line || (one.returnedLine() == line && one.returned() >= position);
    List<Operation> operations =
        log.operations().stream()
            .map(one -> one.isOk() && isLate.test(one) ? History.asPending(one) : one)
            .toList();
    return derive(log, operations, at -> at, /* isCutOff= */ true);
  }

  /** Returns the history with its events in the order of their ranks. */
  static History sorted(EventRanks ranks, History log) {
    return reorder(log, events(ranks, log));
  }

  /**
   * Returns histories in which events of equal rank do not order the operations of different
   * clients. A violation in any one of them exists in every order of those events.
   *
   * <p>Among events of equal rank, the invocations are put first and the responses last. One client
   * can keep the order of its own operations, between the two. If several clients have such an
   * order, no single history can keep them all, so each of the histories prefers another client.
   */
  static List<Supplier<History>> relaxed(EventRanks ranks, History log) {
    List<Event> events = events(ranks, log);
    Map<Integer, Set<Value>> orderedClients = new LinkedHashMap<>();
    Map<Value, Integer> lastRank = new HashMap<>();
    for (Event event : events) {
      Integer previous = lastRank.put(event.process(), event.rank());
      if (event.isInvocation() && previous != null && previous == event.rank()) {
        orderedClients
            .computeIfAbsent(event.rank(), rank -> new LinkedHashSet<>())
            .add(event.process());
      }
    }
    return Stream.concat(
            Stream.of(Value.Nil.NIL),
            orderedClients.values().stream().flatMap(clients -> clients.stream().skip(1)))
        .distinct()
        .limit(MAX_RELAXATIONS)
        .<Supplier<History>>map(
            preferred -> () -> reorder(log, relax(events, orderedClients, preferred)))
        .toList();
  }

  /**
   * Returns the history in an order that the ranks allow. Among events of equal rank, an invocation
   * comes first and a response last, unless the order of its own client forbids that.
   */
  static History overlapping(EventRanks ranks, History log) {
    List<Event> events = events(ranks, log);
    Map<Event, Integer> sides = new HashMap<>();
    Map<Value, Event> latest = new HashMap<>();
    for (Event event : events) {
      Event previous = latest.put(event.process(), event);
      boolean follows = previous != null && previous.rank() == event.rank();
      if (follows) {
        sides.replace(previous, 1, 0);
      }
      sides.put(event, !event.isInvocation() ? 1 : follows ? 0 : -1);
    }
    events.sort(
        Comparator.comparingInt(Event::rank).thenComparingInt(one -> sides.getOrDefault(one, 0)));
    return reorder(log, events);
  }

  private static List<Event> relax(
      List<Event> events, Map<Integer, Set<Value>> orderedClients, Value preferred) {
    Map<Integer, Value> kept = new HashMap<>();
    orderedClients.forEach(
        (rank, clients) ->
            kept.put(rank, clients.contains(preferred) ? preferred : clients.iterator().next()));
    ToIntFunction<Event> side =
        event -> event.process().equals(kept.get(event.rank())) ? 0 : event.isInvocation() ? -1 : 1;
    return events.stream()
        .sorted(Comparator.comparingInt(Event::rank).thenComparingInt(side))
        .toList();
  }

  private static List<Event> events(EventRanks ranks, History log) {
    // Each client keeps its own order, even if a program has changed its copy of the history.
    Map<Value, Integer> latest = new HashMap<>();
    List<Event> events = new ArrayList<>();
    for (Operation one : log.operations()) {
      int rank = latest.merge(one.process(), ranks.of(one.invoked(), one.invokedLine()), Math::max);
      events.add(new Event(rank, one.invoked(), one.process(), true));
      if (!one.isPending()) {
        rank = latest.merge(one.process(), ranks.of(one.returned(), one.returnedLine()), Math::max);
        events.add(new Event(rank, one.returned(), one.process(), false));
      }
    }
    events.sort(Comparator.comparingInt(Event::rank).thenComparingInt(Event::position));
    return events;
  }

  private static History reorder(History log, List<Event> events) {
    int[] positions = new int[events.stream().mapToInt(Event::position).max().orElse(0) + 1];
    Arrays.fill(positions, Operation.NEVER);
    for (int i = 0; i < events.size(); i++) {
      positions[events.get(i).position()] = i;
    }
    IntUnaryOperator moved = at -> at < positions.length ? positions[at] : Operation.NEVER;
    List<Operation> sorted = new ArrayList<>(log.operations());
    sorted.sort(Comparator.comparingInt(operation -> positions[operation.invoked()]));
    for (int number = 0; number < sorted.size(); number++) {
      Operation one = sorted.get(number);
      sorted.set(
          number,
          new Operation(
              number,
              one.process(),
              one.function(),
              one.key(),
              one.argument(),
              one.result(),
              one.outcome(),
              moved.applyAsInt(one.invoked()),
              moved.applyAsInt(one.returned()),
              one.invokedLine(),
              one.returnedLine()));
    }
    return derive(log, sorted, moved, log.find(Kind.CUT_OFF).isPresent());
  }

  private static History derive(
      History log, List<Operation> operations, IntUnaryOperator moved, boolean isCutOff) {
    List<LogNote> notes = new ArrayList<>();
    log.find(Kind.FINAL_READS)
        .map(
            note ->
                Arrays.stream(note.numbers())
                    .map(at -> at < 0 ? at : moved.applyAsInt(at))
                    .toArray())
        .ifPresent(positions -> notes.add(Kind.FINAL_READS.note("", positions)));
    if (isCutOff) {
      notes.add(Kind.CUT_OFF.note(""));
    }
    return log.with(operations, notes);
  }
}

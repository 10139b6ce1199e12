package dev.lockstep.tlc.engine.internal.operators;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;

/**
 * Sorts events by their vector clocks. The nodes take turns. In its turn, a node emits its next
 * event if all events that the event's clock counts have been emitted.
 */
final class CausalSort {

  /**
   * An event of the log.
   *
   * @param time the counter of the event's own node
   * @param counted the nodes whose counters in the clock are considered
   */
  private record Event(Value value, int time, Value clock, List<Value> counted) {}

  /** The events of each node. The order of a hash map is the order of turns that TLC 1.8 has. */
  private final Map<Value, List<Event>> eventsOf = new HashMap<>();

  private final Map<Value, Integer> emitted = new HashMap<>();
  private final int size;

  /** Creates the sort. Each stamp is the triple of an event's node, clock and counted nodes. */
  CausalSort(Value[] events, Value[] stamps) {
    size = events.length;
    for (int i = 0; i < size; i++) {
      Value[] stamp = OperandValues.sequence(stamps[i]);
      Event event =
          new Event(
              events[i],
              counter(stamp[1], stamp[0]),
              stamp[1],
              List.of(OperandValues.set(stamp[2])));
      eventsOf.computeIfAbsent(stamp[0], node -> new ArrayList<>()).add(event);
    }
    eventsOf.values().forEach(ofNode -> ofNode.sort(Comparator.comparingInt(Event::time)));
  }

  Value sorted() {
    List<Value> sorted = new ArrayList<>();
    while (sorted.size() < size) {
      int before = sorted.size();
      eventsOf.forEach(
          (node, events) -> {
            int next = emitted.getOrDefault(node, 0);
            if (next < events.size() && isReady(node, events.get(next))) {
              sorted.add(events.get(next).value());
              emitted.put(node, next + 1);
            }
          });
      if (sorted.size() == before) {
        throw OperandValues.error(
            "CausalOrder can order only %d of %d events: the clocks of the others count events that are missing, or contradict each other"
                .formatted(before, size));
      }
    }
    return new TupleValue(sorted.toArray(Value[]::new));
  }

  private boolean isReady(Value node, Event event) {
    return event.counted().stream()
        .allMatch(
            other ->
                other.equals(node)
                    || counter(event.clock(), other) <= emitted.getOrDefault(other, 0));
  }

  private static int counter(Value clock, Value node) {
    Value counter = clock.select(new Value[] {node});
    if (counter == null) {
      throw OperandValues.expected("a vector clock with a counter for " + node, clock);
    }
    return OperandValues.integer(counter);
  }
}

package dev.lockstep.tlc.engine.internal.simulation;

import dev.lockstep.evaluator.internal.value.Value;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongConsumer;

/** Describes the steps of one behaviour coarsely, so that rare ones can be told. For one thread. */
final class Features {

  private final Map<Long, Integer> counts = new HashMap<>();

  /** Notes a step, and tells the features that the behaviour has with it. */
  void add(Value[] from, Move move, Value[] to, LongConsumer sink) {
    long effect = move.disjunct().number();
    for (int i = 0; i < from.length; i++) {
      int growth = Integer.compare(to[i].weight(), from[i].weight());
      effect = Value.mix(effect + (to[i].is(from[i]) ? 1 : 3 + growth));
    }
    int count = counts.merge(effect, 1, Integer::sum);
    if (count <= 4) {
      sink.accept(effect + count);
    }
  }
}

package dev.lockstep.tlc.engine.internal.simulation;

import dev.lockstep.evaluator.internal.value.Value;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** When a behaviour first met the elements of the sets that it chooses from. For one thread. */
final class Ages {

  /** Beyond, it starts anew. */
  private static final int MAX_ELEMENTS = 1 << 16;

  private final Map<Long, Integer> firstMet = new HashMap<>();
  private Value[] lastSet = {};
  private int[] lastSteps = {};

  /** Returns for each element the step in which it was first met, which may be {@code now}. */
  int[] firstMet(Value[] elements, int now) {
    if (!areSame(elements, lastSet)) {
      if (firstMet.size() > MAX_ELEMENTS) {
        firstMet.clear();
      }
      lastSet = elements;
      lastSteps = new int[elements.length];
      for (int i = 0; i < elements.length; i++) {
        Integer known = firstMet.putIfAbsent(elements[i].hash(), now);
        lastSteps[i] = known == null ? now : known;
      }
    }
    return lastSteps;
  }

  private static boolean areSame(Value[] these, Value[] those) {
    return these == those || Arrays.equals(these, those, (a, b) -> a.is(b) ? 0 : 1);
  }
}

package dev.lockstep.history.internal.verdict;

import dev.lockstep.history.internal.LogNote;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * The ranks of the events of a log, as a note states them. An event is found by its line if a
 * program has renumbered the positions in its copy of the history. This class is not thread-safe.
 */
final class EventRanks {

  private final int[] ranks;
  private final int[] lines;
  private final Map<Integer, Integer> byLine = new HashMap<>();

  EventRanks(LogNote note) {
    int[] numbers = note.numbers();
    ranks = Arrays.copyOf(numbers, numbers.length / 2);
    lines = Arrays.copyOfRange(numbers, ranks.length, numbers.length);
  }

  /** Returns the rank of an event. Events that a program has added come last. */
  int of(int position, int line) {
    if (position < lines.length && line > 0 && lines[position] == line) {
      return ranks[position];
    }
    if (byLine.isEmpty()) {
      for (int i = 0; i < lines.length; i++) {
        if (lines[i] > 0) {
          byLine.putIfAbsent(lines[i], ranks[i]);
        }
      }
    }
    return byLine.getOrDefault(line, ranks.length + 1 + position);
  }
}

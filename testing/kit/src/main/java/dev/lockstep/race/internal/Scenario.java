package dev.lockstep.race.internal;

import dev.lockstep.driver.internal.StepScript;
import dev.lockstep.tlc.internal.spec.ActionCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The calls of one test with threads.
 *
 * @param start the index of the initial state
 * @param before the calls before the threads start, each of which the spec enables
 * @param threads the calls of each thread, none of which is empty
 * @param after the calls after all threads have ended
 */
record Scenario(
    int start, List<ActionCall> before, List<List<ActionCall>> threads, List<ActionCall> after) {
  /** The thread of the calls in {@link #before}. Those of {@link #threads} count from 1. */
  static final int BEFORE = 0;

  /** The thread of the calls in {@link #after}. */
  static final int AFTER = -1;

  private static final String PARALLEL = "||";

  /** A call, and the thread that makes it. */
  record Placed(int thread, ActionCall call) {}

  Scenario {
    before = List.copyOf(before);
    threads = threads.stream().filter(calls -> !calls.isEmpty()).map(List::copyOf).toList();
    after = List.copyOf(after);
  }

  /** Returns the scenario with the given calls, in which each thread keeps their order. */
  static Scenario of(int start, List<Placed> calls) {
    List<ActionCall> before = new ArrayList<>();
    List<List<ActionCall>> threads = new ArrayList<>();
    List<ActionCall> after = new ArrayList<>();
    for (Placed placed : calls) {
      int thread = placed.thread();
      while (threads.size() < thread) {
        threads.add(new ArrayList<>());
      }
      (thread == BEFORE ? before : thread == AFTER ? after : threads.get(thread - 1))
          .add(placed.call());
    }
    return new Scenario(start, before, threads, after);
  }

  int callsInThreads() {
    return threads.stream().mapToInt(List::size).sum();
  }

  /** Returns all calls: those before, those of each thread, and those afterwards. */
  List<Placed> calls() {
    List<Placed> all = new ArrayList<>();
    before.forEach(call -> all.add(new Placed(BEFORE, call)));
    for (int i = 0; i < threads.size(); i++) {
      for (ActionCall call : threads.get(i)) {
        all.add(new Placed(i + 1, call));
      }
    }
    after.forEach(call -> all.add(new Placed(AFTER, call)));
    return all;
  }

  /** Returns the Java string literals that {@link #parse} accepts, separated by commas. */
  String toJava() {
    List<String> lines = new ArrayList<>();
    if (start > 0 || !before.isEmpty()) {
      lines.add(new StepScript(start, before).toJava());
    }
    List<String> parts = new ArrayList<>(threads.stream().map(StepScript::line).toList());
    while (parts.size() < 2) {
      parts.add("");
    }
    lines.add(StepScript.literal(String.join(" " + PARALLEL + " ", parts).strip()));
    if (!after.isEmpty()) {
      lines.add(new StepScript(0, after).toJava());
    }
    return String.join(", ", lines);
  }

  /**
   * Parses the lines of a {@link StepScript}, of which one separates the threads with {@code ||}.
   *
   * @throws IllegalArgumentException if a line is malformed
   */
  static Scenario parse(List<String> lines, Set<String> modelValues) {
    List<String> parallel = lines.stream().filter(line -> split(line).size() > 1).toList();
    if (parallel.size() != 1) {
      throw new IllegalArgumentException(
          "exactly one line of a scenario must separate the calls of threads with ||, as in"
              + " race(\"Put(1)\", \"Take || Put(2); Take\", \"Size\"), but the lines are "
              + lines);
    }
    int at = lines.indexOf(parallel.getFirst());
    StepScript before = StepScript.parse(lines.subList(0, at), modelValues);
    return new Scenario(
        before.start(),
        before.calls(),
        split(lines.get(at)).stream()
            .filter(part -> !part.isBlank())
            .map(part -> StepScript.parse(List.of(part), modelValues).calls())
            .toList(),
        StepScript.parse(lines.subList(at + 1, lines.size()), modelValues).calls());
  }

  /** Splits a line at each {@code ||} outside of strings. */
  private static List<String> split(String line) {
    List<String> parts = new ArrayList<>();
    int from = 0;
    char quote = 0;
    for (int i = 0; i < line.length(); i++) {
      char letter = line.charAt(i);
      if (quote != 0) {
        i += letter == '\\' ? 1 : 0;
        quote = letter == quote ? 0 : quote;
      } else if (letter == '"' || letter == '\'') {
        quote = letter;
      } else if (i >= from && line.startsWith(PARALLEL, i)) {
        parts.add(line.substring(from, i));
        from = i + PARALLEL.length();
      }
    }
    parts.add(line.substring(from));
    return parts;
  }
}

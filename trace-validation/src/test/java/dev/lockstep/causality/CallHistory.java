package dev.lockstep.causality;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A random run of threads that call a map, with a brute-force check that needs no spec. */
record CallHistory(List<CallHistory.Call> calls) {

  static final String MODULE =
      """
      ---- MODULE Store ----
      EXTENDS Naturals
      VARIABLE map
      Key == 1..8
      Value == 0..9
      Init == map = [k \\in Key |-> 0]
      Put(k, v) == map' = [map EXCEPT ![k] = v]
      Get(k, v) == map[k] = v /\\ UNCHANGED map
      Swap(k, v, old) == map[k] = old /\\ map' = [map EXCEPT ![k] = v]
      Next == \\E k \\in Key, v \\in Value : Put(k, v) \\/ Get(k, v) \\/ \\E old \\in Value : Swap(k, v, old)
      Spec == Init /\\ [][Next]_map
      NotBothTwo == map[1] # 2 \\/ map[2] # 2
      ====
      """;

  static final String MAPPING =
      """
      {"lockstep-mapping":1,"layout":
        {"name":"action","node":"thread","args":"args","start":"from","end":"to"}}
      """;

  enum Ending {
    RETURNED,
    INSTANT,
    REFUSED,
    FAILED,
    UNKNOWN,
    NEVER
  }

  static final class Call {
    String action = "";
    Ending ending = Ending.RETURNED;
    int key;
    int value;
    int result;
    int start;
    int end;
    boolean hasActed;

    boolean isCertain() {
      return ending == Ending.RETURNED || ending == Ending.INSTANT;
    }

    boolean hasEnd() {
      return ending != Ending.UNKNOWN && ending != Ending.NEVER;
    }

    String fields(boolean withResult) {
      return "\"action\":\""
          + action
          + "\",\"args\":["
          + key
          + (action.equals("Get") ? "" : "," + value)
          + (withResult && !action.equals("Put") ? "," + result : "")
          + "]";
    }
  }

  /**
   * Returns a correct run. Only {@code cores} threads run at a time, and the others are suspended
   * inside their calls.
   */
  static CallHistory random(
      Random random,
      int length,
      int threads,
      int cores,
      int keys,
      int values,
      List<Ending> endings) {
    List<Call> calls = new ArrayList<>();
    Map<Integer, Call> open = new HashMap<>();
    List<Integer> running = new ArrayList<>(IntStream.range(0, threads).boxed().toList());
    int[] map = new int[keys + 1];
    for (int time = 0; calls.size() < length || !open.isEmpty(); time++) {
      if (random.nextInt(5000) == 0) {
        Collections.shuffle(running, random);
      }
      int thread = running.get(random.nextInt(cores));
      Call call = open.get(thread);
      if (call == null) {
        if (calls.size() == length) {
          continue;
        }
        call = new Call();
        call.action = List.of("Put", "Get", "Swap").get(random.nextInt(3));
        call.ending = endings.get(random.nextInt(endings.size()));
        call.key = 1 + random.nextInt(keys);
        call.value = random.nextInt(values);
        call.start = time;
        calls.add(call);
        open.put(thread, call);
        if (call.ending != Ending.INSTANT) {
          continue;
        }
      }
      if (call.hasActed || call.ending == Ending.INSTANT) {
        call.end = time;
        open.remove(thread);
      }
      if (!call.hasActed
          && call.ending != Ending.REFUSED
          && (call.isCertain() || random.nextBoolean())) {
        call.result = map[call.key];
        map[call.key] = call.action.equals("Get") ? call.result : call.value;
      }
      call.hasActed = true;
    }
    return new CallHistory(calls);
  }

  /** Returns the lines of a log in trace format v1. */
  List<String> lines() {
    SortedMap<Integer, String> lines = new TreeMap<>();
    lines.put(-1, "{\"lockstep-trace\":1,\"spec\":\"Store\",\"constants\":{}}");
    for (Call call : calls) {
      lines.put(call.start, "{\"begin\":" + call.start + "," + call.fields(false) + "}");
      String end = "{\"end\":" + call.start + ",";
      lines.put(
          call.end,
          switch (call.ending) {
            case RETURNED -> end + call.fields(true) + "}";
            case INSTANT -> "{" + call.fields(true) + "}";
            case REFUSED -> end + "\"refused\":true}";
            case FAILED -> end + "\"outcome\":\"failed\"}";
            case UNKNOWN -> end + "\"outcome\":\"unknown\"}";
            case NEVER -> "";
          });
    }
    return new ArrayList<>(lines.values());
  }

  /** Shuffles the calls, and returns their lines for {@link #MAPPING}. */
  List<String> timedLines(Random random) {
    Collections.shuffle(calls, random);
    List<String> lines = new ArrayList<>();
    long origin = 1_800_000_000_000_000_000L;
    for (Call call : calls) {
      lines.add(
          "{"
              + call.fields(call.hasEnd())
              + ",\"from\":"
              + (origin + call.start)
              + (call.hasEnd() ? ",\"to\":" + (origin + call.end) : "")
              + "}");
    }
    return lines;
  }

  /** Returns whether some order explains all results and keeps the invariant, for two keys. */
  boolean isLinearizable(boolean tiesOverlap) {
    List<Call> sorted = new ArrayList<>(calls);
    sorted.sort(
        Comparator.<Call>comparingInt(call -> call.start)
            .thenComparingInt(call -> call.hasEnd() ? call.end : Integer.MAX_VALUE));
    return isLinearizable(sorted, List.of(0, 0), new HashSet<>(), tiesOverlap);
  }

  private static boolean isLinearizable(
      List<Call> left, List<Integer> map, Set<Object> tried, boolean tiesOverlap) {
    if (map.equals(List.of(2, 2)) || !tried.add(List.of(left, map))) {
      return false;
    }
    for (Call call : left) {
      if (left.subList(0, left.indexOf(call)).stream()
          .anyMatch(other -> other.hasEnd() && other.end < call.start + (tiesOverlap ? 0 : 1))) {
        continue;
      }
      List<Call> rest = new ArrayList<>(left);
      rest.remove(call);
      List<Integer> after = new ArrayList<>(map);
      if (!call.action.equals("Get")) {
        after.set(call.key - 1, call.value);
      }
      boolean fits =
          call.isCertain()
              ? call.action.equals("Put") || map.get(call.key - 1) == call.result
              : call.ending != Ending.REFUSED;
      if ((fits && isLinearizable(rest, after, tried, tiesOverlap))
          || (!call.isCertain() && isLinearizable(rest, map, tried, tiesOverlap))) {
        return true;
      }
    }
    return left.isEmpty();
  }
}

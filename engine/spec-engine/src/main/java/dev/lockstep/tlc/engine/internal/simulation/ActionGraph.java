package dev.lockstep.tlc.engine.internal.simulation;

import dev.lockstep.tlc.engine.internal.checking.TlcDescriptions;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tlc2.tool.Action;

/** Counts how often each of TLC's actions has followed another. This class is thread-safe. */
final class ActionGraph {

  /** The index that stands for the initial predicate. */
  private static final int INITIAL = -1;

  private record Pair(int first, int second) {}

  private final String initialName;
  private final List<String> names = new ArrayList<>();

  /** The arguments of each action, as a text. */
  private final List<String> arguments = new ArrayList<>();

  /** The location of each action's formula, which the actions of one quantifier share. */
  private final List<String> locations = new ArrayList<>();

  private final Map<Pair, Long> counts = new HashMap<>();

  /** Copies the descriptions, because the graph may be written after TLC has been reset. */
  ActionGraph(LoadedSpec spec, Optional<Action> initial) {
    this.initialName = initial.map(ActionGraph::name).orElse("Init");
    TlcDescriptions descriptions = new TlcDescriptions(spec);
    for (Action action : spec.tool().getActions()) {
      names.add(name(action));
      locations.add(action.pred.getLocation().toString());
      arguments.add(
          descriptions.call(action).arguments().stream()
              .map(Object::toString)
              .collect(Collectors.joining(", ")));
    }
  }

  private static String name(Action action) {
    return action.getOpDef() == null ? "Unknown" : action.getName().toString();
  }

  /** Counts the steps of a behaviour, given the indices of their actions. */
  synchronized void add(List<Integer> taken) {
    int previous = INITIAL;
    for (int action : taken) {
      counts.merge(new Pair(previous, action), 1L, Long::sum);
      previous = action;
    }
  }

  /** Returns the graph in the DOT language. The node 0 is the initial predicate. */
  synchronized String toDot(boolean withArguments) {
    StringBuilder dot = new StringBuilder("digraph ActionGraph {\n");
    dot.append("0 [shape=box,label=").append(quoted(initialName)).append(",style = filled]\n");
    Map<Object, Integer> numbers = new HashMap<>();
    int[] nodes = new int[names.size()];
    for (int i = 0; i < nodes.length; i++) {
      int unused = numbers.size() + 1;
      nodes[i] = numbers.computeIfAbsent(withArguments ? i : locations.get(i), key -> unused);
      if (nodes[i] == unused) {
        boolean isPlain = !withArguments || arguments.get(i).isEmpty();
        String label = names.get(i) + (isPlain ? "" : "(" + arguments.get(i) + ")");
        dot.append(unused).append(" [shape=box,label=").append(quoted(label)).append("]\n");
      }
    }
    Map<Pair, Long> edges = new HashMap<>();
    counts.forEach(
        (pair, count) ->
            edges.merge(
                new Pair(pair.first() == INITIAL ? 0 : nodes[pair.first()], nodes[pair.second()]),
                count,
                Long::sum));
    for (int from = 0; from <= numbers.size(); from++) {
      for (int to = 1; to <= numbers.size(); to++) {
        long count = edges.getOrDefault(new Pair(from, to), 0L);
        dot.append(from).append(" -> ").append(to).append(style(count)).append(";\n");
      }
    }
    return dot.append("}\n").toString();
  }

  private static String style(long count) {
    return count == 0
        ? "[color=\"green\",style=dotted]"
        : String.format(
            Locale.ROOT,
            "[penwidth=%.2f,tooltip=\"%d\"]",
            (1 + Math.log10((double) count)) / 2,
            count);
  }

  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}

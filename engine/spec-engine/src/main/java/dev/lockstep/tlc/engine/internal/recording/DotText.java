package dev.lockstep.tlc.engine.internal.recording;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.Action;

/**
 * Formats a state graph as TLC's {@code -dump dot} does. Each method returns the next part of the
 * file. This class is not thread-safe.
 */
final class DotText {

  private static final String COLOUR_SCHEME = "paired12";
  private static final int FIRST_COLOUR = 2;

  private final boolean isColoured;
  private final boolean hasLabels;
  private final boolean isStrict;
  private final Map<String, Integer> colours = new HashMap<>();
  private final Set<Long> edges = new HashSet<>();

  /** The level of each state in the breadth-first search, counted from 0. */
  private final Map<Long, Integer> levels = new HashMap<>();

  /** For each level, its initial states and its states with an outgoing edge. */
  private final Map<Integer, Set<Long>> ranks = new TreeMap<>();

  /** Creates a formatter for the words of TLC's option, such as {@code colorize}. */
  DotText(Set<String> format) {
    isColoured = format.contains("colorize");
    hasLabels = format.contains("actionlabels");
    isStrict = format.contains("strict");
  }

  String beginning() {
    return "strict digraph DiskGraph {\nnode [shape=box,style=rounded]\n"
        + (isColoured ? "edge [colorscheme=\"" + COLOUR_SCHEME + "\"]\n" : "")
        + "nodesep=0.35;\nsubgraph cluster_graph {\ncolor=\"white\";\n";
  }

  String initialNode(long id, String label) {
    rank(id);
    return id + " [label=" + quoted(label) + ",style = filled]\n";
  }

  /** Returns a state that was reached from {@code from} for the first time. */
  String node(long from, long id, String label, String tooltip) {
    levels.put(id, levels.getOrDefault(from, 0) + 1);
    return id + " [label=" + quoted(label) + ",tooltip=" + quoted(tooltip) + "];\n";
  }

  /** Returns a state that a constraint excludes. */
  String excludedNode(long id, String label, String tooltip) {
    return id
        + " [label="
        + quoted(label)
        + ",tooltip="
        + quoted(tooltip)
        + ",style = filled, fillcolor=lightyellow];\n";
  }

  /**
   * Returns an edge, or an empty string if it is omitted.
   *
   * @param constraint the constraint that the step violates, or null
   */
  String edge(long from, long to, Action action, @Nullable SemanticNode constraint) {
    if (!addEdge(from, to)) {
      return "";
    }
    String name = action.getName().toString();
    if (isColoured) {
      colours.putIfAbsent(name, FIRST_COLOUR + colours.size());
    }
    String colour = isColoured ? String.valueOf(colours.get(name)) : "black";
    return from
        + " -> "
        + to
        + " [label=\""
        + (hasLabels ? escaped(TlcActions.signature(action)) : "")
        + (constraint == null ? "" : "\n" + constraint.getLocation())
        + "\",color=\""
        + colour
        + "\",fontcolor=\""
        + colour
        + "\"];\n";
  }

  /** Returns the stuttering step of a state, or an empty string if it is omitted. */
  String stutteringEdge(long id) {
    return addEdge(id, id) ? id + " -> " + id + " [style=\"dashed\",color=\"lightgray\"];\n" : "";
  }

  private boolean addEdge(long from, long to) {
    // TLC's key ignores the direction of an edge, and is the same for all self-loops.
    if (isStrict && !edges.add(from ^ to)) {
      return false;
    }
    rank(from);
    return true;
  }

  private void rank(long id) {
    ranks.computeIfAbsent(levels.getOrDefault(id, 0), level -> new LinkedHashSet<>()).add(id);
  }

  /** Returns the text that completes the file at this point. */
  String ending() {
    StringBuilder text = new StringBuilder();
    for (Set<Long> rank : ranks.values()) {
      text.append("{rank = same; ");
      rank.forEach(id -> text.append(id).append(';'));
      text.append("}\n");
    }
    text.append("}\n");
    if (colours.size() > 1) {
      text.append("subgraph cluster_legend {graph[style=bold];")
          .append("label = \"Next State Actions\" style=\"solid\"\n")
          .append("node [ labeljust=\"l\",colorscheme=\"" + COLOUR_SCHEME)
          .append("\",style=filled,shape=record ]\n");
      colours.forEach(
          (name, colour) ->
              text.append(
                  legendId(name) + " [label=" + quoted(name) + ",fillcolor=" + colour + "]\n"));
      text.append('}');
    }
    return text.append('}').toString();
  }

  private static String legendId(String name) {
    return name.matches("[A-Za-z_]\\w*(![A-Za-z_]\\w*)?") ? name.replace('!', ':') : quoted(name);
  }

  private static String quoted(String text) {
    return '"' + escaped(text) + '"';
  }

  private static String escaped(String text) {
    return text.trim().replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
  }
}

package dev.lockstep.tlc.internal.export;

import dev.lockstep.common.internal.OutputKind;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.result.Conclusion;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.StateSearch;
import dev.lockstep.tlc.internal.spec.TraceStep;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state graph of a model in the DOT format of Graphviz. The graph is computed by a separate
 * breadth-first search. TLC's own graph is not used, because its edges do not show the arguments of
 * actions and its size cannot be limited.
 */
public final class DotGraph {

  /**
   * The width at which lines of labels are wrapped. Wrapping is also necessary because Graphviz
   * rejects strings of more than 16,384 bytes.
   */
  private static final int WIDTH = 100;

  private record Edge(int from, int to, String action) {}

  private final Spec spec;
  private final List<SpecState> states = new ArrayList<>();
  private final StateSearch search;
  private final Set<Edge> edges = new LinkedHashSet<>();

  /** The numbers of the states that have steps which are not shown. */
  private final Set<Integer> truncated = new HashSet<>();

  private final int initial;

  /**
   * Explores the states of a spec.
   *
   * @param maxStates the maximum number of states
   */
  public DotGraph(Spec spec, int maxStates) throws SpecException {
    this.spec = spec;
    search = new StateSearch(spec, DotGraph::fingerprint, maxStates, states::add);
    initial = states.size();
    while (search.hasNext()) {
      int next = search.expanded();
      try {
        search.expandNext(
            (from, _, step, to) -> {
              if (to == StateSearch.OMITTED) {
                truncated.add(from);
              } else if (to != StateSearch.OUTSIDE) {
                edges.add(new Edge(from, to, step.action().toString()));
              }
            });
      } catch (SpecException e) {
        // TLC stops at a violation, so the states beyond it may cause evaluation errors.
        truncated.add(next);
      }
    }
  }

  /**
   * Returns the fingerprint of a state, or null if its view cannot be evaluated. That may be the
   * very error on which the check failed.
   */
  private static @Nullable Long fingerprint(SpecState state) {
    try {
      return state.fingerprint();
    } catch (RuntimeException | StackOverflowError e) {
      return null;
    }
  }

  public int states() {
    return states.size();
  }

  public int steps() {
    return edges.size();
  }

  /** Returns whether the graph has all states and steps of the model. */
  public boolean isComplete() {
    return !search.hasOmitted() && truncated.isEmpty();
  }

  /** Returns the text of the DOT file, with the counterexample of {@code result} in red. */
  public String text(Conclusion result) {
    List<Integer> run = new ArrayList<>();
    for (TraceStep step : result.trace()) {
      run.add(search.numberOf(spec.state(step.state())));
    }
    result.loopsBackTo().ifPresent(index -> run.add(run.get(index)));
    Set<List<Integer>> red = new HashSet<>();
    for (int i = 1; i < run.size(); i++) {
      red.add(List.of(run.get(i - 1), run.get(i)));
    }
    StringBuilder text = new StringBuilder("digraph \"" + escaped(spec.module()) + "\" {\n");
    text.append("  ").append(OutputKind.DOT.mark());
    text.append("  node [shape=box, fontname=monospace];\n");
    for (int number = 0; number < states.size(); number++) {
      SpecState state = states.get(number);
      List<String> lines =
          spec.variables().stream().map(name -> name + " = " + state.get(name)).toList();
      text.append("  s" + number + " [label=" + label(lines))
          .append(number < initial ? ", peripheries=2" : "")
          .append(truncated.contains(number) ? ", style=dashed" : "")
          .append(run.contains(number) ? ", color=red" : "")
          .append("];\n");
    }
    for (Edge edge : edges) {
      text.append("  s" + edge.from() + " -> s" + edge.to())
          .append(" [label=" + label(List.of(edge.action())))
          .append(red.contains(List.of(edge.from(), edge.to())) ? ", color=red" : "")
          .append("];\n");
    }
    return text.append("}\n").toString();
  }

  private static String label(List<String> lines) {
    List<String> pieces = new ArrayList<>();
    for (String line : lines) {
      int[] letters = line.codePoints().toArray();
      for (int at = 0; at < letters.length; at += WIDTH) {
        pieces.add(escaped(new String(letters, at, Math.min(WIDTH, letters.length - at))));
      }
    }
    return pieces.stream().collect(Collectors.joining("\\l\" + \"", "\"", "\\l\""));
  }

  /** Escapes a string. Graphviz interprets backslashes and HTML entities even in plain strings. */
  private static String escaped(String text) {
    StringBuilder escaped = new StringBuilder();
    for (int letter : text.codePoints().toArray()) {
      if (letter == '"' || letter == '\\') {
        escaped.append('\\').append((char) letter);
      } else if (letter == '&') {
        escaped.append("&amp;");
      } else if (Character.isISOControl(letter)) {
        escaped.append(String.format(Locale.ROOT, "\\\\u%04x", letter));
      } else {
        escaped.appendCodePoint(letter);
      }
    }
    return escaped.toString();
  }
}

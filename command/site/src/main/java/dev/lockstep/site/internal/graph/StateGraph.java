package dev.lockstep.site.internal.graph;

import com.google.common.base.Ascii;
import dev.lockstep.diagram.internal.ShortName;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.StateSearch;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The graph of all states of a small model and the steps between them. Stuttering steps are
 * omitted.
 *
 * @param states the label of each state, by number, with one line for each variable whose value
 *     differs between states
 * @param initial the number of initial states, which come first
 * @param edges the steps
 */
record StateGraph(List<List<String>> states, int initial, List<Edge> edges) {

  private static final int MAX_LINE_LENGTH = 44;

  /**
   * The steps from one state to another.
   *
   * @param actions the names of the actions, with abbreviated arguments
   */
  record Edge(int from, int to, List<String> actions) {
    Edge {
      actions = List.copyOf(actions);
    }
  }

  StateGraph {
    states = states.stream().map(List::copyOf).toList();
    edges = List.copyOf(edges);
  }

  /** Explores a model, which must be finite. */
  static StateGraph of(Spec spec) throws SpecException {
    List<SpecState> found = new ArrayList<>();
    var search =
        new StateSearch(spec, StateSearch::keyOfAllVariables, Integer.MAX_VALUE, found::add);
    int initial = found.size();
    Map<List<Integer>, Set<String>> steps = new LinkedHashMap<>();
    while (search.hasNext()) {
      search.expandNext(
          (from, state, step, to) -> {
            if (to != StateSearch.OUTSIDE && !step.target().equals(state)) {
              steps
                  .computeIfAbsent(List.of(from, to), _ -> new LinkedHashSet<>())
                  .add(ShortName.of(step.action()));
            }
          });
    }
    List<Edge> edges = new ArrayList<>();
    steps.forEach(
        (ends, actions) ->
            edges.add(new Edge(ends.getFirst(), ends.getLast(), List.copyOf(actions))));
    return new StateGraph(lines(spec, found), initial, edges);
  }

  private static List<List<String>> lines(Spec spec, List<SpecState> states) {
    List<String> changingVariables =
        spec.variables().stream()
            .filter(
                variable ->
                    states.stream().map(state -> state.get(variable)).distinct().count() > 1)
            .toList();
    return states.stream()
        .map(
            state ->
                changingVariables.stream()
                    .map(variable -> variable + ": " + brief(state.get(variable)))
                    .map(line -> Ascii.truncate(line, MAX_LINE_LENGTH, "…"))
                    .toList())
        .toList();
  }

  /**
   * Returns a short form of a value that omits the parts that are the same in every state. For a
   * function, it shows only the results and not the domain.
   */
  private static String brief(TlaValue value) {
    return switch (value) {
      case TlaValue.Str text -> text.value();
      case TlaValue.FunctionOf function ->
          function.mappings().keySet().stream().allMatch(StateGraph::isName)
              ? joinBrief(function.mappings().values(), " ")
              : contents(function);
      case TlaValue.RecordOf record -> joinBrief(record.fields().values(), " ");
      case TlaValue.SetOf set -> "{" + joinBrief(set.elements(), ", ") + "}";
      default -> value.toString();
    };
  }

  private static boolean isName(TlaValue value) {
    return value instanceof TlaValue.Str
        || value instanceof TlaValue.ModelValue
        || value instanceof TlaValue.Int;
  }

  /**
   * Formats a function with its keys. A bag is a function from elements to counts, and the counts
   * alone would not show what it contains.
   */
  private static String contents(TlaValue.FunctionOf function) {
    return function.mappings().entrySet().stream()
        .map(
            entry ->
                ShortName.of(entry.getKey())
                    + (entry.getValue().equals(TlaValue.of(1)) ? "" : ": " + entry.getValue()))
        .collect(Collectors.joining(", ", "{", "}"));
  }

  private static String joinBrief(Collection<TlaValue> values, String between) {
    return values.stream().map(StateGraph::brief).collect(Collectors.joining(between));
  }
}

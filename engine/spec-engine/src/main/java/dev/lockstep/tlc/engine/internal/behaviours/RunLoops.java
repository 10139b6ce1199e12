package dev.lockstep.tlc.engine.internal.behaviours;

import dev.lockstep.evaluator.internal.liveness.LabeledGraph;
import dev.lockstep.evaluator.internal.liveness.LabeledGraph.Edge;
import dev.lockstep.evaluator.internal.liveness.LtlFormula;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Searches for an infinite behaviour that consists only of the steps of one finite run, and of
 * stuttering steps. A run has loops wherever it visits a state twice.
 */
public final class RunLoops {

  /** A run whose states and steps can be labelled with the propositions that are true of them. */
  public interface LabelledRun {

    int length();

    /** Returns a hash that identifies the state with an index. */
    long key(int index);

    BitSet ofState(int index);

    /** Returns the label of a step, which includes the given label of its source. */
    BitSet ofStep(BitSet source, int from, int to);
  }

  /**
   * A behaviour without stuttering steps before its end.
   *
   * @param indices the indices of its states in the run. The step to each state is the one that
   *     leads to that index in the run
   * @param loopsBackTo the position in {@code indices} of the state that follows the last state
   */
  public record Loop(List<Integer> indices, int loopsBackTo) {}

  private record Step(long from, long to) {}

  private RunLoops() {}

  /** Returns a behaviour that satisfies a formula over the given number of propositions. */
  public static Optional<Loop> find(LabelledRun run, LtlFormula formula, int propositions) {
    Map<Long, List<Edge>> edges = new LinkedHashMap<>();
    Map<Long, BitSet> labels = new HashMap<>();
    Map<Step, Integer> targets = new HashMap<>();
    long first = run.key(0);
    long previous = first;
    for (int i = 0; i < run.length(); i++) {
      long key = run.key(i);
      if (!labels.containsKey(key)) {
        BitSet label = run.ofState(i);
        labels.put(key, label);
        edges.put(key, new ArrayList<>(List.of(new Edge(key, run.ofStep(label, i, i)))));
      }
      if (key != previous && targets.putIfAbsent(new Step(previous, key), i) == null) {
        BitSet label = run.ofStep(Objects.requireNonNull(labels.get(previous)), i - 1, i);
        Objects.requireNonNull(edges.get(previous)).add(new Edge(key, label));
      }
      previous = key;
    }
    LabeledGraph graph = new LabeledGraph(propositions);
    graph.addInitial(first);
    edges.values().forEach(graph::add);
    return graph.find(formula).map(found -> loop(found, targets));
  }

  private static Loop loop(LabeledGraph.Run found, Map<Step, Integer> targets) {
    List<Long> keys = found.states();
    List<Integer> indices = new ArrayList<>(List.of(0));
    int loopsBackTo = 0;
    for (int i = 1; i < keys.size(); i++) {
      Integer target = targets.get(new Step(keys.get(i - 1), keys.get(i)));
      if (target != null) {
        indices.add(target);
      }
      if (i == found.loopsBackTo()) {
        loopsBackTo = indices.size() - 1;
      }
    }
    if (indices.size() - 1 > loopsBackTo && keys.getLast().equals(keys.get(found.loopsBackTo()))) {
      indices.removeLast();
    }
    return new Loop(indices, loopsBackTo);
  }
}

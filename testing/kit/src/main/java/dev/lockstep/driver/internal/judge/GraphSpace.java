package dev.lockstep.driver.internal.judge;

import dev.lockstep.paths.Replay;
import dev.lockstep.paths.StateGraph;
import dev.lockstep.tlc.ActionCall;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecState;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The states of an explored graph. A state or step that has met the requirements is not checked
 * again.
 */
final class GraphSpace implements StateSpace {
  private final Replay replay;
  private final StateGraph graph;
  private final RequirementCheck check;
  private final BitSet goodStates = new BitSet();
  private final BitSet goodEdges = new BitSet();

  GraphSpace(Replay replay, RequirementCheck check) {
    this.replay = replay;
    this.graph = replay.graph();
    this.check = check;
  }

  @Override
  public int initialStates() {
    return graph.initialStates();
  }

  @Override
  public SpecState state(int number) throws SpecException {
    return replay.state(number);
  }

  @Override
  public Set<ActionCall> calls(int state) {
    Set<ActionCall> calls = new LinkedHashSet<>();
    for (int edge = graph.firstEdge(state); edge < graph.endOfEdges(state); edge++) {
      calls.add(graph.call(edge));
    }
    return calls;
  }

  @Override
  public SortedSet<Integer> targets(int state, ActionCall call) {
    SortedSet<Integer> targets = new TreeSet<>();
    for (int edge = graph.firstEdge(state); edge < graph.endOfEdges(state); edge++) {
      if (graph.call(edge).equals(call)) {
        targets.add(graph.target(edge));
      }
    }
    return targets;
  }

  @Override
  public Optional<String> violatedAtStart(int state) throws SpecException {
    return check.violatedAtStart(state(state));
  }

  @Override
  public List<Optional<String>> violatedBy(int state, ActionCall call, Set<Integer> targets)
      throws SpecException {
    List<Optional<String>> results = new ArrayList<>();
    for (int edge = graph.firstEdge(state); edge < graph.endOfEdges(state); edge++) {
      if (targets.contains(graph.target(edge)) && graph.call(edge).equals(call)) {
        results.add(violatedByEdge(edge));
      }
    }
    return results;
  }

  @Override
  public boolean mergesStates() {
    return replay.mergesStates();
  }

  private Optional<String> violatedByEdge(int edge) throws SpecException {
    if (goodEdges.get(edge)) {
      return Optional.empty();
    }
    Optional<String> found = mergesStates() ? violatedByMerged(edge) : violatedByExact(edge);
    goodEdges.set(edge, found.isEmpty());
    return found;
  }

  private Optional<String> violatedByExact(int edge) throws SpecException {
    int target = graph.target(edge);
    Optional<String> found =
        goodStates.get(target) ? Optional.empty() : check.violatedIn(state(target));
    goodStates.set(target, found.isEmpty());
    return found.isEmpty() && check.hasStepConditions()
        ? check.violatedBetween(state(graph.source(edge)), replay.after(edge))
        : found;
  }

  /** Checks the actual targets of a step, and not the state that represents them in the graph. */
  private Optional<String> violatedByMerged(int edge) throws SpecException {
    SpecState source = state(graph.source(edge));
    return check.certainViolation(
        replay.steps(source, edge).stream()
            .map(step -> check.violatedBy(source, step.target()))
            .toList());
  }
}

package dev.lockstep.tlc.engine.internal.recording;

import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.internal.settings.TlcCoverage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import tla2sany.semantic.OpDeclNode;
import tlc2.tool.Action;
import tlc2.tool.impl.FastTool;

/**
 * Collects the statistics of TLC's {@code -coverage} for one search. This class is thread-safe, and
 * can be read after TLC has been reset for another check.
 */
final class TlcActionCounts {

  private record Variable(String label, int location) {}

  private final List<String> actions;
  private final List<String> initial;
  private final List<String> invariants;
  private final List<Variable> variables = new ArrayList<>();
  private final int completingConjunct;
  private final LongAdder[] distinct;
  private final LongAdder[] repeated;
  private final DistinctCounter[] values;
  private final LongAdder initialStates = new LongAdder();
  private final LongAdder initialCandidates = new LongAdder();

  TlcActionCounts(FastTool tool, TlcActions rows) {
    actions = rows.labels();
    initial =
        TlcNodes.toList(tool.getInitStateSpec(), Action.class).stream()
            .map(TlcActions::label)
            .toList();
    invariants = Stream.of(tool.getInvariants()).map(TlcActions::label).toList();
    completingConjunct = rows.completingConjunct();
    for (OpDeclNode variable : tool.getSpecProcessor().getVariablesNodes()) {
      variables.add(
          new Variable(
              "<" + variable.getName() + " " + variable.getLocation() + ">",
              variable.getName().getVarLoc()));
    }
    distinct = Stream.generate(LongAdder::new).limit(actions.size()).toArray(LongAdder[]::new);
    repeated = Stream.generate(LongAdder::new).limit(actions.size()).toArray(LongAdder[]::new);
    values =
        Stream.generate(DistinctCounter::new)
            .limit(variables.size())
            .toArray(DistinctCounter[]::new);
  }

  /** Counts an assignment of all variables by the initial predicate, which may yet reject it. */
  void addInitialCandidate() {
    initialCandidates.increment();
  }

  void addInitialState() {
    initialStates.increment();
  }

  void addStep(int row, boolean isNew) {
    (isNew ? distinct : repeated)[row].increment();
  }

  /** Counts the value of a variable in a new state. Like TLC, callers omit the initial states. */
  void addValue(int location, long hash) {
    values[location].add(Value.mix(hash));
  }

  /** Returns the counts so far. */
  TlcCoverage snapshot() {
    List<TlcCoverage.Row> initialRows = new ArrayList<>();
    for (int i = 0; i < initial.size(); i++) {
      initialRows.add(
          i == completingConjunct
              ? new TlcCoverage.Row(initial.get(i), initialStates.sum(), initialCandidates.sum())
              : new TlcCoverage.Row(initial.get(i), 0, 0));
    }
    List<TlcCoverage.Row> actionRows = new ArrayList<>();
    for (int i = 0; i < actions.size(); i++) {
      long found = distinct[i].sum();
      actionRows.add(new TlcCoverage.Row(actions.get(i), found, found + repeated[i].sum()));
    }
    return new TlcCoverage(
        variables.stream()
            .map(each -> new TlcCoverage.Variable(each.label(), values[each.location()].estimate()))
            .toList(),
        initialRows,
        actionRows,
        invariants);
  }
}

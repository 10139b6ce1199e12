package dev.lockstep.tlc.engine.internal.operators;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tlc2.TLCGlobals;
import tlc2.tool.Action;
import tlc2.tool.EvalException;
import tlc2.tool.ModelChecker;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateInfo;
import tlc2.tool.impl.Tool;
import tlc2.util.IdThread;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;
import util.Assert;

/** Builds the values of {@code Trace} and {@code CounterExample} for TLC's evaluator. */
public final class TraceValues {

  private static final ThreadLocal<@Nullable List<TLCState>> KNOWN_TRACE = new ThreadLocal<>();

  private TraceValues() {}

  /** Runs {@code work}, during which {@code Trace} consists of the given states in this thread. */
  public static <T> T withTrace(List<TLCState> states, Supplier<T> work) {
    List<TLCState> outer = KNOWN_TRACE.get();
    KNOWN_TRACE.set(states);
    try {
      return work.get();
    } finally {
      KNOWN_TRACE.set(outer);
    }
  }

  /** Returns the states of a run as a sequence of records. */
  public static Value sequence(List<TLCState> states) {
    return new TupleValue(states.stream().map(RecordValue::new).toArray(Value[]::new));
  }

  static Value traceTo(TLCState state) {
    List<TLCState> known = KNOWN_TRACE.get();
    if (known != null) {
      return sequence(known);
    }
    if (!state.allAssigned()) {
      throw OperandValues.error("Trace has no value until all variables have one");
    }
    if (!(TLCGlobals.mainChecker instanceof ModelChecker checker)) {
      throw OperandValues.error("Trace has a value only during a search, and in an ALIAS");
    }
    TLCState expanded = IdThread.getCurrentState();
    List<TLCState> states = new ArrayList<>();
    try {
      // A state that TLC has not stored yet is a successor of the state that it is expanding.
      TLCState stored = state.uid >= 0 ? state : expanded;
      if (stored != null && !stored.isInitial()) {
        Stream.of(checker.trace.getTrace(stored)).forEach(step -> states.add(step.state));
      }
      if (state.uid < 0 && expanded != null) {
        states.add(expanded);
      }
    } catch (IOException e) {
      throw OperandValues.error("cannot read the states for Trace: " + e.getMessage());
    } finally {
      // TLC has changed the current state while it regenerated the trace.
      IdThread.setCurrentState(expanded);
    }
    states.add(state);
    return sequence(states);
  }

  /** Returns the counterexample of the current check as a graph, which may be empty. */
  static Value counterexample() {
    Optional<RunningCheck.Counterexample> found =
        Optional.ofNullable(RunningCheck.current()).flatMap(RunningCheck::counterexample);
    List<TLCStateInfo> run = found.map(RunningCheck.Counterexample::states).orElse(List.of());
    Value[] nodes = new Value[run.size()];
    List<Value> edges = new ArrayList<>();
    for (int i = 0; i < nodes.length; i++) {
      nodes[i] = new TupleValue(IntValue.gen(i + 1), new RecordValue(run.get(i).state));
      if (i > 0) {
        edges.add(edge(nodes[i - 1], run.get(i - 1).state, nodes[i], run.get(i).state));
      }
    }
    if (found.isPresent() && found.get().loopsBackTo().isPresent()) {
      int back = found.get().loopsBackTo().getAsInt();
      edges.add(
          edge(nodes[nodes.length - 1], run.getLast().state, nodes[back], run.get(back).state));
    }
    Map<String, Object> graph = new LinkedHashMap<>();
    graph.put("action", new SetEnumValue(edges.toArray(Value[]::new), false));
    graph.put("state", new SetEnumValue(nodes, false));
    return CheckerRecords.value(graph);
  }

  /** Returns the edge for a step, labelled with the first action that can take the step. */
  private static Value edge(Value source, TLCState from, Value target, TLCState to) {
    Tool tool = Objects.requireNonNull(RunningCheck.current()).tool();
    Value label =
        Stream.of(tool.getActions())
            .filter(action -> takes(tool, action, from, to))
            .findFirst()
            .map(CheckerRecords::action)
            .orElseGet(CheckerRecords::unknownAction);
    return new TupleValue(new Value[] {source, label, target});
  }

  private static boolean takes(Tool tool, Action action, TLCState from, TLCState to) {
    try {
      return tool.isValid(action, from, to);
    } catch (EvalException | Assert.TLCRuntimeException e) {
      // Another action may compare the values of this step with values of another kind.
      return false;
    }
  }
}

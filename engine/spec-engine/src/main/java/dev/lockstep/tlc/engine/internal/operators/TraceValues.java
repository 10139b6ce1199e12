package dev.lockstep.tlc.engine.internal.operators;

import dev.lockstep.evaluator.internal.search.ReplayPosition;
import dev.lockstep.evaluator.internal.search.SearchPosition;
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

  /** The last state of a run, and the run before it. */
  record Link(@Nullable Link previous, TLCState state) {}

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

  /** Returns a state as a record that also has the field {@code _action}. */
  public static Value withAction(TLCState state, Optional<Action> action) {
    RecordValue variables = new RecordValue(state);
    Map<String, Object> fields = new LinkedHashMap<>();
    for (int i = 0; i < variables.names.length; i++) {
      fields.put(variables.names[i].toString(), variables.values[i]);
    }
    fields.put(
        "_action", action.map(CheckerRecords::action).orElseGet(CheckerRecords::unknownAction));
    return CheckerRecords.value(fields);
  }

  /**
   * Returns the states from an initial state up to {@code state}.
   *
   * @param next the successor under construction, or the empty state outside an action
   */
  @SuppressWarnings("ReferenceEquality") // TLC's states are compared by identity on purpose.
  static Value traceTo(TLCState state, @Nullable TLCState next) {
    Optional<Value> recorded =
        Optional.ofNullable(RunningCheck.current())
            .filter(check -> state.allAssigned())
            .flatMap(check -> check.trace(state));
    if (recorded.isPresent()) {
      return recorded.get();
    }
    List<TLCState> known = KNOWN_TRACE.get();
    if (known != null) {
      return sequence(known);
    }
    if (SearchPosition.current() instanceof ReplayPosition replay) {
      // This call fails, and so tells the cross-check that the formula cannot be repeated.
      replay.trace();
    }
    if (!state.allAssigned()) {
      throw OperandValues.error("Trace has no value until all variables have one");
    }
    RunningCheck check = RunningCheck.current();
    if (check == null || !(TLCGlobals.mainChecker instanceof ModelChecker checker)) {
      throw OperandValues.error("Trace has a value only during a search, and in an ALIAS");
    }
    TLCState expanded = IdThread.getCurrentState();
    boolean isSuccessor =
        expanded != null && expanded != state && (next == null || next == TLCState.Empty);
    TLCState stored = isSuccessor ? Objects.requireNonNull(expanded) : state;
    Link last = linkOf(stored, checker, check.traces);
    if (isSuccessor) {
      last = new Link(last, state.copy());
      if (state.uid >= 0) {
        // If the state violates an invariant, the report evaluates that on a regenerated state.
        check.traces.putIfAbsent(state.fingerPrint(), last);
      }
    }
    List<TLCState> states = new ArrayList<>();
    for (Link link = last; link != null; link = link.previous()) {
      states.add(link.state());
    }
    return sequence(states.reversed());
  }

  /**
   * Returns the run to a state that TLC has stored. TLC regenerates the run with the next-state
   * relation, which may itself use {@code Trace}. Such calls are answered from the known runs.
   */
  private static Link linkOf(TLCState state, ModelChecker checker, Map<Long, Link> known) {
    Link link = known.get(state.fingerPrint());
    if (link != null) {
      return link;
    }
    List<TLCState> run = new ArrayList<>();
    TLCState expanded = IdThread.getCurrentState();
    try {
      if (!state.isInitial()) {
        Stream.of(checker.trace.getTrace(state)).forEach(step -> run.add(step.state));
      }
    } catch (IOException e) {
      throw OperandValues.error("cannot read the states for Trace: " + e.getMessage());
    } finally {
      // TLC has changed the current state while it regenerated the run.
      IdThread.setCurrentState(expanded);
    }
    run.add(state.copy());
    for (TLCState each : run) {
      Link previous = link;
      link = known.computeIfAbsent(each.fingerPrint(), absent -> new Link(previous, each));
    }
    return Objects.requireNonNull(link);
  }

  /** Returns the counterexample of the current check as a graph, which may be empty. */
  static Value counterexample() {
    Optional<RunningCheck.Counterexample> found =
        Optional.ofNullable(RunningCheck.current()).flatMap(RunningCheck::counterexample);
    List<TLCState> run =
        found.stream().flatMap(each -> each.states().stream()).map(step -> step.state).toList();
    Value[] nodes = new Value[run.size()];
    List<Value> edges = new ArrayList<>();
    for (int i = 0; i < nodes.length; i++) {
      TLCState next = run.get(i + 1 < nodes.length ? i + 1 : found.get().loopsBackTo().orElse(i));
      Value shown =
          Objects.requireNonNull(RunningCheck.current()).shown(run.subList(0, i + 1), next);
      nodes[i] = new TupleValue(IntValue.gen(i + 1), shown);
      if (i > 0) {
        edges.add(edge(nodes[i - 1], run.get(i - 1), nodes[i], run.get(i)));
      }
    }
    if (found.isPresent() && found.get().loopsBackTo().isPresent()) {
      int back = found.get().loopsBackTo().getAsInt();
      edges.add(edge(nodes[nodes.length - 1], run.getLast(), nodes[back], run.get(back)));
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

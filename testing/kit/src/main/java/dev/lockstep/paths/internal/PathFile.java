package dev.lockstep.paths.internal;

import dev.lockstep.common.internal.OutputKind;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.ActionFilter;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import dev.lockstep.trace.internal.Scenario;
import dev.lockstep.trace.internal.TraceHeader;
import dev.lockstep.trace.internal.TraceWriter;
import dev.lockstep.trace.internal.WholeFile;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Writes test paths as a log in trace format v1. Each path becomes a run. The header of the run
 * holds the initial state, and each step lists the variables that it changes.
 *
 * <p>A step also lists an unchanged variable if a reader of the log could otherwise think that the
 * variable was omitted by mistake. There are two such cases. In the first, an earlier step of the
 * same action lists the variable. In the second, the same action with the same arguments could have
 * changed the variable in this state.
 *
 * <p>Files are written atomically.
 */
public final class PathFile {

  private PathFile() {}

  /**
   * Writes the paths to {@code file}.
   *
   * @throws SpecException if TLC cannot evaluate a state
   */
  public static void write(
      java.nio.file.Path file, BoundedModel model, Covering covering, long seed)
      throws IOException, SpecException {
    try (WholeFile whole = WholeFile.start(OutputKind.PATHS.target(file))) {
      write(OutputKind.PATHS.markedLog(whole.output()), model, covering, seed);
      whole.finish();
    }
  }

  /** Writes the paths to {@code output}. */
  public static void write(OutputStream output, BoundedModel model, Covering covering, long seed)
      throws IOException, SpecException {
    Replay replay = new Replay(model.spec(), covering.graph());
    TraceWriter writer = new TraceWriter(output);
    TraceHeader header = model.header();
    long run = 0;
    for (Path path : covering.paths()) {
      SpecState before = replay.state(path.start());
      writer.header(header.withSeed(seed, ++run).withState(state(model.spec(), before)));
      Map<String, Set<Place>> listedByAction = new HashMap<>();
      for (int edge : path.edges()) {
        ActionCall call = covering.graph().call(edge);
        SpecState after;
        if (replay.mergesStates()) {
          List<SpecStep> steps = replay.steps(before, edge);
          if (steps.isEmpty()) {
            // The view merges states that have different steps, so the rest is no behaviour.
            break;
          }
          call = steps.getFirst().action();
          after = steps.getFirst().target();
        } else {
          after = replay.after(edge);
        }
        Set<Place> listed = listedByAction.computeIfAbsent(call.name(), name -> new HashSet<>());
        SortedMap<Place, LoggedValue> values = changed(model.spec(), before, after);
        listed.addAll(values.keySet());
        if (replay.mergesStates() || hasAlternative(covering.graph(), edge)) {
          for (SpecStep step : model.spec().successors(before, ActionFilter.only(call))) {
            listed.addAll(changed(model.spec(), before, step.target()).keySet());
          }
        }
        for (Place place : listed) {
          if (!values.containsKey(place)) {
            values.put(place, LoggedValue.of(after.get(place.variable())));
          }
        }
        writer.event(Scenario.step(call, values));
        before = after;
      }
    }
    writer.flush();
  }

  /** Returns whether another edge leaves the same state with the same action and arguments. */
  private static boolean hasAlternative(StateGraph graph, int edge) {
    int source = graph.source(edge);
    return IntStream.range(graph.firstEdge(source), graph.endOfEdges(source))
        .anyMatch(other -> other != edge && graph.callIndex(other) == graph.callIndex(edge));
  }

  /** Returns all variables of {@code state}. */
  public static SortedMap<Place, LoggedValue> state(Spec spec, SpecState state) {
    SortedMap<Place, LoggedValue> values = new TreeMap<>();
    for (String variable : spec.variables()) {
      values.put(Place.of(variable), LoggedValue.of(state.get(variable)));
    }
    return values;
  }

  /** Returns the variables whose values differ in {@code after}. */
  public static SortedMap<Place, LoggedValue> changed(
      Spec spec, SpecState before, SpecState after) {
    SortedMap<Place, LoggedValue> values = new TreeMap<>();
    for (String variable : spec.variables()) {
      if (!before.agreesOn(variable, after)) {
        values.put(Place.of(variable), LoggedValue.of(after.get(variable)));
      }
    }
    return values;
  }
}

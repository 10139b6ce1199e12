package dev.lockstep.report.internal.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Diagram;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.diagram.internal.MessageFlight;
import dev.lockstep.diagram.internal.MessageFlight.Fate;
import dev.lockstep.diagram.internal.ParameterNames;
import dev.lockstep.diagram.internal.Roles;
import dev.lockstep.search.internal.Node.Taken;
import dev.lockstep.search.internal.SearchOptions;
import dev.lockstep.simulation.internal.Faults;
import dev.lockstep.simulation.internal.RecordedRuns;
import dev.lockstep.simulation.internal.RecordedSource;
import dev.lockstep.simulation.internal.Recording;
import dev.lockstep.simulation.internal.Simulation;
import dev.lockstep.simulation.internal.Subject;
import dev.lockstep.simulation.internal.Subjects;
import dev.lockstep.testing.Level;
import dev.lockstep.testing.ProtocolTest;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.ActionFilter;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.trace.internal.TraceEvent;
import dev.lockstep.validation.internal.run.ValidatedRun;
import dev.lockstep.validation.internal.run.ValidationEngine;
import dev.lockstep.value.TlaValue;
import dev.lockstep.value.TlaValue.FunctionOf;
import dev.lockstep.value.TlaValue.Int;
import dev.lockstep.value.TlaValue.SetOf;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Checks the message arrows in the diagram of a simulated run against the spec. A step counts as
 * receiving a message if it is not enabled without that message.
 */
@Execution(ExecutionMode.CONCURRENT)
final class ArrowsTest {

  private static final int EVENTS = 120;
  private static final int RUNS = 20;

  @ProtocolTest(sampleFrom = Level.CI, from = Level.LONG)
  void each_arrow_leads_from_the_step_that_sent_a_message_to_the_one_that_received_it(
      String protocol) throws Exception {
    long seed = Long.getLong("seed", 1);
    Catalog catalog = Catalog.load();
    Diagram diagram = catalog.protocol(protocol).diagram().orElseThrow();
    Subject<?> subject = Subjects.of(protocol, 3).orElseThrow();
    Simulation<?> simulation = new Simulation<>(subject, Faults.DEFAULT);

    try (SpecFiles files = catalog.extract(catalog.protocol(protocol));
        Spec spec = Spec.load(files.spec(Subjects.constants(subject)))) {
      ValidationEngine validator = new ValidationEngine(spec, SearchOptions.DEFAULT.withPaths());
      int events = 0;
      for (int run = 0; run < RUNS && events < EVENTS; run++) {
        Recording<?> recording = beginning(simulation.record(seed, run));
        ValidatedRun validation = RecordedRuns.validate(validator, new RecordedSource(recording));
        Roles roles = Roles.of(Optional.of(diagram), spec, RunTimeline.firstState(validation));
        RunTimeline drawing =
            new RunTimeline(
                validation, Optional.empty(), roles, ParameterNames.NONE, EVENTS, Optional.empty());
        List<Taken> path = validation.search().nodes().getFirst().path();

        new Truth(spec, diagram, roles, drawing, path, protocol + " " + seed + "/" + run).compare();
        events += path.size();
      }
      assertThat(events).isPositive();
    }
  }

  private static <M> Recording<M> beginning(Recording<M> recording) {
    List<TraceEvent> events = recording.events();
    return new Recording<>(
        recording.result(), recording.header(), events.subList(0, Math.min(EVENTS, events.size())));
  }

  /** Derives the expected messages from the states of a run. Row 0 is the initial state. */
  private record Truth(
      Spec spec, Diagram diagram, Roles roles, RunTimeline drawing, List<Taken> path, String name) {

    void compare() throws Exception {
      for (int row = 1; row <= path.size(); row++) {
        int here = row;
        Taken taken = path.get(row - 1);
        ActionCall call = taken.call().orElseThrow();
        Set<TlaValue> after = messages(row);
        boolean network = call.name().equals("LoseMessage");
        String place = name + ", event " + row + ": " + call;

        assertThat(roles.lane(call))
            .as(place)
            .isEqualTo(network ? Optional.empty() : taken.event().orElseThrow().node());
        assertThat(found(flight -> flight.endRow() == here && flight.fate() == Fate.RECEIVED))
            .as("received, %s", place)
            .isEqualTo(network ? Set.of() : needed(row, call));
        assertThat(found(flight -> flight.endRow() == here && flight.fate() == Fate.LOST))
            .as("lost, %s", place)
            .isEqualTo(network ? moreIn(row - 1, row) : Set.of());
        Set<TlaValue> sent = found(flight -> flight.sentRow() == here);
        assertThat(sent).as("sent, %s", place).containsAll(moreIn(row, row - 1));
        assertThat(after).as("sent, %s", place).containsAll(sent);
      }
      for (MessageFlight flight : drawing.diagram.model.flights()) {
        int end = flight.fate() == Fate.UNDER_WAY ? path.size() + 1 : flight.endRow();
        for (int row = Math.max(0, flight.sentRow()); row < end; row++) {
          assertThat(messages(row)).as("%s, event %d", name, row).contains(message(flight));
        }
      }
    }

    private Set<TlaValue> needed(int row, ActionCall call) throws Exception {
      Map<String, TlaValue> state = state(row - 1).values();
      Optional<TlaValue> network =
          Optional.ofNullable(state.get(diagram.network())).filter(Truth::isSetOrBag);
      if (network.isEmpty()) {
        // With channels, a received message is removed from the network.
        return moreIn(row - 1, row);
      }
      Set<TlaValue> needed = new HashSet<>();
      for (TlaValue message : messages(row - 1)) {
        Map<String, TlaValue> lacking = new TreeMap<>(state);
        lacking.put(diagram.network(), without(network.get(), message));
        if (spec.successors(spec.state(lacking), ActionFilter.only(call)).isEmpty()) {
          needed.add(message);
        }
      }
      return needed;
    }

    private SpecState state(int row) {
      return row == 0 ? drawing.start.orElseThrow() : path.get(row - 1).state();
    }

    private Set<TlaValue> messages(int row) {
      return roles.messages(state(row).values()).keySet();
    }

    /**
     * Returns the messages that have more copies in the state of {@code row} than in that of {@code
     * other}.
     */
    private Set<TlaValue> moreIn(int row, int other) {
      Map<TlaValue, Integer> less = roles.messages(state(other).values());
      return roles.messages(state(row).values()).entrySet().stream()
          .filter(message -> message.getValue() > less.getOrDefault(message.getKey(), 0))
          .map(Map.Entry::getKey)
          .collect(Collectors.toSet());
    }

    private Set<TlaValue> found(Predicate<MessageFlight> wanted) {
      return drawing.diagram.model.flights().stream()
          .filter(wanted)
          .map(Truth::message)
          .collect(Collectors.toSet());
    }

    private static TlaValue message(MessageFlight flight) {
      return flight.message().orElseThrow();
    }

    private static boolean isSetOrBag(TlaValue network) {
      return network instanceof SetOf
          || (network instanceof FunctionOf function
              && function.mappings().values().stream().allMatch(count -> count instanceof Int));
    }

    /** Returns a set or a bag with all copies of a message removed. */
    private static TlaValue without(TlaValue network, TlaValue message) {
      if (network instanceof FunctionOf bag) {
        SortedMap<TlaValue, TlaValue> left = new TreeMap<>(bag.mappings());
        left.remove(message);
        return TlaValue.function(left);
      }
      Set<TlaValue> left = new HashSet<>(((SetOf) network).elements());
      left.remove(message);
      return TlaValue.set(left);
    }
  }
}

package dev.lockstep.simulation.internal;

import dev.lockstep.conformance.Event;
import dev.lockstep.conformance.Transition;
import dev.lockstep.core.NodeId;
import dev.lockstep.diagram.internal.Mishap;
import dev.lockstep.harness.internal.WorldEncoder;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.internal.spec.TraceStep;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Records the steps and faults of a simulated run, in terms of the spec, as a {@link Film}.
 *
 * @param <M> the message type
 */
final class FilmRecorder<M> implements SimulationListener<M> {

  private final WorldEncoder<M> view;
  private final int maxSteps;
  private final List<TraceStep> steps = new ArrayList<>();
  private final List<Mishap> mishaps = new ArrayList<>();
  private final Set<Fault> faults = EnumSet.noneOf(Fault.class);

  FilmRecorder(Subject<M> subject, Spec spec, int maxSteps) {
    this.view = new WorldEncoder<>(spec, subject.binding());
    this.maxSteps = maxSteps;
    steps.add(new TraceStep(Optional.empty(), view.values(subject.cluster().initial())));
  }

  @Override
  public void onStep(long micros, NodeId node, long clock, Transition<M> transition) {
    if (!isFull()) {
      switch (transition.event()) {
        case Event.Crash<M> ignored -> faults.add(Fault.CRASH);
        case Event.CrashLosing<M> ignored -> faults.add(Fault.CRASH);
        case Event.NetworkFault<M> ignored -> faults.add(Fault.LOSS);
        case Event.Deliver<M> ignored -> {}
        case Event.Local<M> ignored -> {}
        case Event.Restart<M> ignored -> {}
      }
      steps.add(
          new TraceStep(
              Optional.of(view.call(transition.action())), view.values(transition.target())));
    }
  }

  @Override
  public void onFault(Fault fault, NodeId node, Supplier<String> text) {
    if (!isFull()) {
      faults.add(fault);
      mishaps.add(new Mishap(steps.size() - 1, node.name(), text.get()));
    }
  }

  private boolean isFull() {
    return steps.size() > maxSteps;
  }

  Film<M> film(RunResult<M> result) {
    return new Film<>(result, steps, mishaps, faults);
  }
}

package dev.lockstep.harness.internal;

import dev.lockstep.conformance.World;
import dev.lockstep.core.Action;
import dev.lockstep.tlc.internal.spec.TraceStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds a run of the code in the spec's notation, in the form of a TLC counterexample. */
final class RunBuilder<M> {

  private final WorldEncoder<M> encoding;
  private final List<TraceStep> steps = new ArrayList<>();

  RunBuilder(WorldEncoder<M> encoding, World<M> initial) {
    this.encoding = encoding;
    steps.add(new TraceStep(Optional.empty(), encoding.values(initial)));
  }

  void step(Action action, World<M> target) {
    steps.add(new TraceStep(Optional.of(encoding.call(action)), encoding.values(target)));
  }

  List<TraceStep> build() {
    return List.copyOf(steps);
  }
}

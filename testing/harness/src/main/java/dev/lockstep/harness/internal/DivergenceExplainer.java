package dev.lockstep.harness.internal;

import dev.lockstep.conformance.Cluster;
import dev.lockstep.conformance.Difference;
import dev.lockstep.conformance.Divergence;
import dev.lockstep.conformance.Transition;
import dev.lockstep.conformance.World;
import dev.lockstep.core.Action;
import dev.lockstep.harness.internal.WorldExpansion.CodeStep;
import dev.lockstep.harness.internal.WorldExpansion.Mismatch;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.explanation.FalseConjuncts;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.ActionFilter;
import dev.lockstep.tlc.internal.spec.Conjunct;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import dev.lockstep.tlc.internal.spec.TraceStep;
import dev.lockstep.value.TlaValue;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Describes where and how the code and the spec diverge. The states of the code are not stored
 * while code and spec are compared; only the index of each step is recorded. This class uses these
 * indexes to reconstruct the run that leads to the divergence.
 */
final class DivergenceExplainer<M> {

  private final Spec spec;
  private final Cluster<M> cluster;
  private final WorldEncoder<M> encoding;
  private final WorldIndex worlds;

  DivergenceExplainer(Spec spec, Cluster<M> cluster, WorldEncoder<M> encoding, WorldIndex worlds) {
    this.spec = spec;
    this.cluster = cluster;
    this.encoding = encoding;
    this.worlds = worlds;
  }

  /** Returns the divergence for an initial world that maps to no state of the spec. */
  Divergence inexpressibleInitialState(String message) {
    return new DivergenceBuilder(Divergence.Kind.NO_SUCH_STATE, List.of()).message(message).build();
  }

  /** Returns the divergence for an initial world that differs from the spec's initial states. */
  Divergence differentInitialState(World<M> world, List<SpecState> wanted) {
    Map<String, TlaValue> observed = encoding.values(world);
    List<TraceStep> run = List.of(new TraceStep(Optional.empty(), observed));
    return new DivergenceBuilder(Divergence.Kind.INITIAL_STATE, run)
        .observed(observed)
        .expected(nearest(observed, wanted.stream().map(this::values).toList()))
        .message("the spec has " + wanted.size() + " initial states, the code starts in one")
        .build();
  }

  /** Returns the divergence for a world in which the steps of code and spec do not match. */
  Divergence explain(WorldExpansion<M> expansion, Mismatch<M> mismatch) throws SpecException {
    List<TraceStep> run = reconstructRun(expansion.source().number());
    return switch (mismatch) {
      case Mismatch.CodeOnly<M>(CodeStep<M> step) -> explainCodeOnlyStep(expansion, step, run);
      case Mismatch.SpecOnly<M>(SpecStep step) ->
          new DivergenceBuilder(Divergence.Kind.NOT_TAKEN, run)
              .action(step.action())
              .expected(Optional.of(values(step.target())))
              .build();
      case Mismatch.NoSuchState<M>(Action action, String message) ->
          new DivergenceBuilder(Divergence.Kind.NO_SUCH_STATE, run)
              .action(encoding.call(action))
              .message(message)
              .build();
      case Mismatch.CodeFailed<M>(RuntimeException failure) ->
          new DivergenceBuilder(Divergence.Kind.CODE_FAILED, run)
              .message(failure.toString())
              .build();
      case Mismatch.NotAFunction<M>() ->
          new DivergenceBuilder(Divergence.Kind.NOT_A_FUNCTION, run).build();
    };
  }

  private Divergence explainCodeOnlyStep(
      WorldExpansion<M> expansion, CodeStep<M> step, List<TraceStep> run) throws SpecException {
    Map<String, TlaValue> observed = encoding.values(step.transition().target());
    List<Map<String, TlaValue>> wanted =
        expansion.spec().stream()
            .filter(other -> other.action().equals(step.call()))
            .map(other -> values(other.target()))
            .toList();
    if (!wanted.isEmpty()) {
      return new DivergenceBuilder(Divergence.Kind.OTHER_STATE, run)
          .action(step.call())
          .observed(observed)
          .expected(nearest(observed, wanted))
          .build();
    }
    return new DivergenceBuilder(Divergence.Kind.NOT_ALLOWED, run)
        .action(step.call())
        .observed(observed)
        .falseConjunct(falseConjunct(expansion.source().world(), step.call()))
        .message(
            spec.actionLabels().contains(step.call().name())
                ? ""
                : "the spec has no action " + step.call().name())
        .build();
  }

  /** Returns the nearest guard of the spec that forbids a step in a world. */
  Optional<Conjunct> falseConjunct(World<M> world, ActionCall call) throws SpecException {
    return FalseConjuncts.nearest(spec.explain(encoding.state(world), ActionFilter.only(call)));
  }

  /** Returns the variables of a state, in the order of the spec. */
  Map<String, TlaValue> values(SpecState state) {
    Map<String, TlaValue> values = new LinkedHashMap<>();
    spec.variables().forEach(variable -> values.put(variable, state.get(variable)));
    return values;
  }

  private static Optional<Map<String, TlaValue>> nearest(
      Map<String, TlaValue> observed, List<Map<String, TlaValue>> wanted) {
    return wanted.stream()
        .min(Comparator.comparingInt(values -> Difference.between(values, observed).size()));
  }

  /**
   * Replays the steps that lead to a world. If the code is not deterministic, the replay may get
   * lost, and the run is then shorter.
   */
  private List<TraceStep> reconstructRun(int number) {
    ArrayDeque<Integer> steps = new ArrayDeque<>();
    for (int at = number; worlds.parent(at) >= 0; at = worlds.parent(at)) {
      steps.addFirst(worlds.step(at));
    }
    World<M> world = cluster.initial();
    RunBuilder<M> run = new RunBuilder<>(encoding, world);
    ContentHasher contents = new ContentHasher();
    for (int step : steps) {
      List<Transition<M>> transitions = contents.withResentMessages(cluster.transitions(world));
      if (step >= transitions.size()) {
        break;
      }
      world = transitions.get(step).target();
      run.step(transitions.get(step).action(), world);
    }
    return run.build();
  }
}

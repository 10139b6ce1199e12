package dev.lockstep.tlc.engine.internal.simulation;

import dev.lockstep.tlc.engine.internal.CheckSession;
import dev.lockstep.tlc.engine.internal.behaviours.RunLoops;
import dev.lockstep.tlc.engine.internal.behaviours.RunTemporalCheck;
import dev.lockstep.tlc.engine.internal.checking.TlcDescriptions;
import dev.lockstep.tlc.engine.internal.recording.SimulationCoverage;
import dev.lockstep.tlc.internal.sessions.EvaluatorSession;
import dev.lockstep.tlc.internal.settings.CheckRequest;
import dev.lockstep.tlc.internal.settings.CheckRequest.Flag;
import dev.lockstep.tlc.internal.settings.TraceDescription;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import tlc2.tool.Action;
import tlc2.tool.TLCState;
import tlc2.tool.impl.FastTool;

/**
 * The strategy of TLC's simulator. TLC splits the next-state relation into actions as far as it can
 * without knowing a state. Each step picks one of the actions that have a successor within the
 * constraints, and then one of these successors. The temporal properties are checked on the graph
 * of each behaviour.
 */
final class ActionWalk implements WalkStrategy<ActionBehaviour<?>> {

  final TlcSimulationModel model;
  final List<Action> actions;
  final SuccessorGenerator generator;
  final boolean generatesOneSuccessor;
  final boolean hasTemporalProperties;

  private final CheckRequest request = CheckSession.request();
  private final List<TLCState> initial;
  private final @Nullable SimulationCoverage coverage;
  private final Map<Thread, RunTemporalCheck> temporalChecks = new HashMap<>();

  ActionWalk(TlcSimulationModel model, List<TLCState> initial) {
    FastTool tool = model.spec().tool();
    this.model = model;
    this.initial = initial;
    this.actions = List.of(tool.getActions());
    this.generator = new SuccessorGenerator(tool);
    this.generatesOneSuccessor = request.has(Flag.GENERATE);
    this.hasTemporalProperties = !tool.livenessIsTrue();
    this.coverage = request.has(Flag.TLC_COVERAGE) ? new SimulationCoverage(tool) : null;
  }

  @Override
  public void prepare() {
    if (coverage != null) {
      initial.forEach(state -> coverage.addInitialState());
    }
  }

  @Override
  public ActionBehaviour<?> begin(
      long number,
      RandomGenerator random,
      CompiledSimulationModel compiled,
      EvaluatorSession session) {
    return new ActionCompiledBehaviour(this, random, compiled, session, randomInitialState(random));
  }

  @Override
  public ActionBehaviour<?> begin(long number, RandomGenerator random) {
    return new ActionTlcBehaviour(this, random, randomInitialState(random));
  }

  private TLCState randomInitialState(RandomGenerator random) {
    return initial.get(random.nextInt(initial.size()));
  }

  boolean countsCoverage() {
    return coverage != null;
  }

  /** Returns the temporal check of the calling worker. */
  synchronized RunTemporalCheck temporalCheck() {
    return temporalChecks.computeIfAbsent(
        Thread.currentThread(), worker -> new RunTemporalCheck(model.spec().tool()));
  }

  /** Returns the description of a step of the action with an index. */
  TlcRun.Step step(int index) {
    Action action = actions.get(index);
    return new TlcRun.Step(() -> new TlcDescriptions(model.spec()).call(action), () -> action);
  }

  @Override
  public void onFinished(long number, ActionBehaviour<?> behaviour, boolean hasFinding) {
    if (coverage != null) {
      behaviour.generated.forEach(
          step -> coverage.addStep(actions.get(step.action()), step.isWithinConstraints()));
    }
    SimulationControl control = model.control();
    if (request.has(Flag.ACTION_GRAPH)) {
      control.actionGraph().add(behaviour.taken);
    }
    if (!hasFinding) {
      request
          .listener()
          .behaviourEnded(
              control.workerOf(number), control.indexOf(number), () -> describe(behaviour));
    }
  }

  private TraceDescription describe(ActionBehaviour<?> behaviour) {
    List<Integer> indices = behaviour.withoutStuttering();
    List<TLCState> states = behaviour.tlcStates();
    return new TlcDescriptions(model.spec())
        .behaviour(
            indices.stream().map(states::get).toList(),
            at ->
                at == 0
                    ? model.control().initialAction()
                    : Optional.of(actions.get(behaviour.taken.get(indices.get(at) - 1))));
  }

  /** Omits the stuttering steps, as TLC does. */
  @Override
  public Optional<TlcRun> shorten(
      ActionBehaviour<?> behaviour,
      @Nullable CompiledSimulationModel compiled,
      BooleanSupplier isOver) {
    return behaviour
        .run()
        .map(
            run ->
                run.select(
                    run.loop()
                        .map(RunLoops.Loop::indices)
                        .orElseGet(behaviour::withoutStuttering)));
  }
}

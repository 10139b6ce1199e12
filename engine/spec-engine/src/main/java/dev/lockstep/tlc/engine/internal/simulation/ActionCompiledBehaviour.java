package dev.lockstep.tlc.engine.internal.simulation;

import dev.lockstep.evaluator.internal.search.SearchPosition;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.behaviours.RunLoops;
import dev.lockstep.tlc.engine.internal.temporal.CompiledTemporalFormula;
import dev.lockstep.tlc.internal.sessions.EvaluatorSession;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;
import tlc2.tool.TLCState;

/**
 * A behaviour of an {@link ActionWalk} that uses Lockstep's evaluator. It has no side effects, so
 * that TLC can repeat it. If it reaches an operator that its {@link SimulationPosition} forbids, it
 * throws an {@code EvaluationException}, and TLC runs the behaviour instead.
 */
final class ActionCompiledBehaviour extends ActionBehaviour<Value[]>
    implements RunLoops.LabelledRun {

  private final CompiledSimulationModel model;
  private final EvaluatorSession session;
  private final SimulationPosition position;
  private final List<Value[]> states = new ArrayList<>();

  ActionCompiledBehaviour(
      ActionWalk walk,
      RandomGenerator random,
      CompiledSimulationModel model,
      EvaluatorSession session,
      TLCState initial) {
    super(walk, random);
    this.model = model;
    this.position = new SimulationPosition(model);
    this.session = session;
    states.add(model.state(initial).vector());
  }

  @Override
  public boolean grow(LongConsumer count) {
    EvaluationException.throwIfInterrupted();
    SearchPosition.setCurrent(position);
    try {
      moveTo(states.size() - 1);
      return super.grow(count);
    } finally {
      SearchPosition.setCurrent(null);
    }
  }

  private void moveTo(int index) {
    position.expandedLevel = index + 1;
    session.setState(states.get(index));
  }

  @Override
  void generate(int action) {
    for (Value[] target : session.targets(model.action(action))) {
      record(action, target, model.check(session, states.getLast(), target, position));
      if (isViolated) {
        return;
      }
    }
  }

  @Override
  void take(int action, Value[] target) {
    states.add(target);
  }

  @Override
  boolean recordDeadlock(boolean hasSuccessors) {
    return model.checksDeadlock();
  }

  @Override
  public void end() {
    if (isViolated || !walk.hasTemporalProperties) {
      return;
    }
    CompiledTemporalFormula temporal = model.temporal();
    SearchPosition.setCurrent(position);
    try {
      isViolated = RunLoops.find(this, temporal.formula(), temporal.size()).isPresent();
    } finally {
      SearchPosition.setCurrent(null);
    }
  }

  @Override
  public long key(int index) {
    return StepCursor.hash(states.get(index));
  }

  @Override
  public BitSet ofState(int index) {
    moveTo(index);
    return model.temporal().ofState(session);
  }

  @Override
  public BitSet ofStep(BitSet source, int from, int to) {
    moveTo(from);
    session.setNext(states.get(to));
    return model.temporal().ofStep(source, session);
  }

  @Override
  List<TLCState> tlcStates() {
    return states.stream().map(model::toTlc).toList();
  }

  @Override
  public Optional<TlcRun> run() {
    return Optional.empty();
  }
}

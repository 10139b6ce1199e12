package dev.lockstep.tlc.engine.internal.simulation;

import dev.lockstep.evaluator.internal.liveness.LabeledGraph;
import dev.lockstep.evaluator.internal.liveness.LtlFormula;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.behaviours.TemporalLabels;
import dev.lockstep.tlc.engine.internal.simulation.SampledGraph.Successors;
import dev.lockstep.tlc.engine.internal.temporal.CompiledTemporalFormula;
import dev.lockstep.tlc.internal.sessions.EvaluatorSession;
import java.util.BitSet;
import java.util.function.BooleanSupplier;

/**
 * Computes the labels and the steps of a {@link SampledGraph} with Lockstep's evaluator. This class
 * is not thread-safe.
 */
final class CompiledGraphs implements TemporalLabels<Value[]> {

  private final CompiledSimulationModel model;
  private final WeightedActions actions;
  private final EvaluatorSession session;
  private final CompiledTemporalFormula temporal;

  CompiledGraphs(CompiledSimulationModel model, WeightedActions actions, EvaluatorSession session) {
    this.model = model;
    this.actions = actions;
    this.session = session;
    this.temporal = model.temporal();
  }

  /** Returns the graph of a shorter run than a lasso of the given graph. */
  SampledGraph<Value[]> shorten(
      SampledGraph<Value[]> graph, LabeledGraph.Run lasso, BooleanSupplier isOver) {
    Value[] first = graph.state(lasso.states().getFirst());
    return new LassoShrinker<>(actions, () -> cursorAt(first), StepCursor::state)
        .shorten(graph, lasso, isOver);
  }

  private StepCursor cursorAt(Value[] state) {
    return new CompiledCursor(model, session, actions.maxNesting(), state);
  }

  /** Returns the successors of a state that are within the constraints. */
  Successors<Value[]> successors(Value[] from) {
    Successors<Value[]> found = new Successors<>();
    actions.anyStep(cursorAt(from), (disjunct, index, target) -> found.add(from, target, target));
    found.byKey.values().removeIf(to -> !model.program().isWithinConstraints(session, from, to));
    return found;
  }

  @Override
  public LtlFormula formula() {
    return temporal.formula();
  }

  @Override
  public int size() {
    return temporal.size();
  }

  @Override
  public BitSet ofState(Value[] state) {
    session.setState(state);
    return temporal.ofState(session);
  }

  @Override
  public BitSet ofStep(BitSet source, Value[] from, Value[] to) {
    session.setState(from);
    session.setNext(to);
    return temporal.ofStep(source, session);
  }
}

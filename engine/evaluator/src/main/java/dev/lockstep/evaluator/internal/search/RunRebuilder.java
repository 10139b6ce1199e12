package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.code.CompiledRelation;
import dev.lockstep.evaluator.internal.code.Evaluator;
import dev.lockstep.evaluator.internal.search.ReplayPosition.Phase;
import dev.lockstep.evaluator.internal.store.PredecessorLog;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Recomputes the run that leads to a state, from the ordinals in the {@link PredecessorLog}. The
 * recomputation has no side effects. This class is not thread-safe.
 */
final class RunRebuilder {

  private final SearchModel model;
  private final PredecessorLog log;
  private final Evaluator evaluator;
  private final CompiledRelation init;
  private final CompiledRelation next;

  /** The last run and its ordinals. The next run usually shares most of its states. */
  private final List<Value[]> run = new ArrayList<>();

  private List<Long> ordinals = List.of();

  RunRebuilder(SearchModel model, PredecessorLog log, long memoryBytes) {
    this.model = model;
    this.log = log;
    this.evaluator = new Evaluator(model.terms(), memoryBytes);
    this.init = evaluator.relation(model.init());
    this.next = evaluator.relation(model.next());
  }

  /** Returns the run from an initial state to the state with the given number. */
  List<Value[]> runTo(long number) {
    List<Long> path = log.pathTo(number);
    int shared = 0;
    while (shared < Math.min(run.size(), path.size())
        && path.get(shared).equals(ordinals.get(shared))) {
      shared++;
    }
    run.subList(shared, run.size()).clear();
    ordinals = path;
    while (run.size() < path.size()) {
      run.add(successor(run.isEmpty() ? null : run.getLast(), path.get(run.size())));
    }
    return new ArrayList<>(run);
  }

  private Value[] successor(Value @Nullable [] state, long ordinal) {
    if (state != null) {
      evaluator.setState(state, 0);
    }
    return new ReplayPosition(model.terms().journal(), state, run.size(), Phase.GENERATION)
        .during(
            () ->
                StateEnumeration.stateAt(state == null ? init : next, ordinal, model.variables()));
  }
}

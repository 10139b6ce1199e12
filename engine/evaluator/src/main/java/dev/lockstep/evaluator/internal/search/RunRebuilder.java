package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.code.CompiledRelation;
import dev.lockstep.evaluator.internal.code.Evaluator;
import dev.lockstep.evaluator.internal.store.PredecessorLog;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.ArrayList;
import java.util.List;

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
    ReplayPosition position = new ReplayPosition(model.terms().journal());
    return position.during(
        () -> {
          for (int level = run.size(); level < path.size(); level++) {
            if (level > 0) {
              position.moveTo(run.getLast(), level);
              evaluator.setState(run.getLast(), 0);
            }
            run.add(
                StateEnumeration.stateAt(
                    level == 0 ? init : next, path.get(level), model.variables()));
          }
          return new ArrayList<>(run);
        });
  }
}

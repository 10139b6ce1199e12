package dev.lockstep.testbed;

import dev.lockstep.calls.internal.CallHistory;
import dev.lockstep.calls.internal.CallJudge;
import dev.lockstep.calls.internal.CallSpec;
import dev.lockstep.history.Operation;
import dev.lockstep.history.Outcome;
import dev.lockstep.history.Value;
import dev.lockstep.history.internal.check.HistoryRequest;
import dev.lockstep.history.internal.input.History;
import dev.lockstep.history.internal.input.HistoryException;
import dev.lockstep.history.linearizability.internal.Budget;
import dev.lockstep.history.linearizability.internal.LinearizabilityEngine;
import dev.lockstep.history.model.ObjectModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The calls that clients on hosts have drawn from a spec, in the form that the checker needs. */
final class SpecHistory<S> {

  /** A run must be repeatable, so the time must not decide whether a search during it succeeds. */
  private static final Budget DURING_RUN = new Budget(100_000, Duration.ofDays(1));

  private static final String MARKER = "(now)";

  private final CallSpec<S> spec;
  private final ObjectModel<S> model;
  private final List<Operation> operations = new ArrayList<>();

  /** Creates the history of calls whose times are their lines in the run's file. */
  SpecHistory(CallSpec<S> spec, CallHistory calls) {
    this.spec = spec;
    var judge = new CallJudge<>(spec, spec.initialStates());
    model = judge.model();
    for (Operation ranked : judge.history(calls).operations()) {
      CallHistory.Entry entry = calls.entries().get(ranked.number());
      operations.add(
          new Operation(
              ranked.number(),
              ranked.process(),
              ranked.function(),
              ranked.key(),
              ranked.argument(),
              ranked.result(),
              ranked.outcome(),
              ranked.invoked(),
              ranked.returned(),
              (int) entry.invoked(),
              (int) entry.returned()));
    }
  }

  History history() {
    return History.of(Run.HISTORY, operations);
  }

  HistoryRequest.Builder request() {
    HistoryRequest.Builder request = HistoryRequest.linearizability(model);
    spec.warnings().forEach(request::warning);
    return request;
  }

  /** Returns the state at the end of some linearization, unless the search finds none. */
  Optional<S> lastState() throws InterruptedException {
    List<S> reached = new ArrayList<>();
    ObjectModel<S> watching =
        new ObjectModel<>() {
          @Override
          public List<S> initial() {
            return model.initial();
          }

          @Override
          public List<S> step(S state, Operation operation) {
            if (!operation.function().equals(MARKER)) {
              return model.step(state, operation);
            }
            reached.add(state);
            return List.of(state);
          }
        };
    // The search can reach an operation that begins after all responses only through them.
    int end = 2 * operations.size();
    Value none = Value.Nil.NIL;
    List<Operation> all = new ArrayList<>(operations);
    all.add(
        new Operation(all.size(), none, MARKER, none, none, none, Outcome.OK, end, end + 1, 0, 0));
    try {
      new LinearizabilityEngine(watching, DURING_RUN, 1).decide(History.of(Run.HISTORY, all));
    } catch (HistoryException e) {
      throw new IllegalStateException("the drawn calls are malformed", e);
    }
    return reached.stream().findFirst();
  }
}

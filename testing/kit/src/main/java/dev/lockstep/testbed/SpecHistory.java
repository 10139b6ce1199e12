package dev.lockstep.testbed;

import dev.lockstep.calls.internal.CallHistory;
import dev.lockstep.calls.internal.CallJudge;
import dev.lockstep.calls.internal.CallSpec;
import dev.lockstep.history.internal.check.HistoryRequest;
import dev.lockstep.history.internal.input.History;

/** The calls that clients on hosts have drawn from a spec, in the form that the checker needs. */
record SpecHistory(History history, HistoryRequest.Builder request) {

  /** Returns the history of calls whose times are their lines in the run's file. */
  static <S> SpecHistory of(CallSpec<S> spec, CallHistory calls) {
    var judge = new CallJudge<>(spec, spec.initialStates());
    HistoryRequest.Builder request = HistoryRequest.linearizability(judge.model());
    spec.warnings().forEach(request::warning);
    return new SpecHistory(judge.history(Run.HISTORY, calls), request);
  }
}

package dev.lockstep.validation;

import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.internal.explanation.Wording;
import dev.lockstep.trace.LoggedCall;
import dev.lockstep.trace.LoggedValue;
import dev.lockstep.trace.Origin;
import dev.lockstep.trace.TraceEvent;
import dev.lockstep.value.TlaValue;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Where the latest events of a run stand, so that a spec's reasons can cite them. A log may be a
 * stream, which cannot be read again; and lines in the spec's state would make states differ that
 * mean the same. For one run.
 */
final class EventLines {

  private static final int MAX_CALLS = 200_000;
  private static final long FNV_PRIME = 0x100000001B3L;

  /** Only hashes of the arguments are kept, since these may be large. */
  @SuppressWarnings("ArrayRecordComponent") // never compared or handed out
  private record Call(String action, long[] arguments, Origin origin) {}

  private final Spec spec;
  private final boolean isWorded;
  private final Deque<Call> calls = new ArrayDeque<>();

  EventLines(Spec spec) {
    this.spec = spec;
    this.isWorded = spec.imports(Wording.MODULE);
  }

  /** Says whether the spec can word its reasons. If not, no lines are kept. */
  boolean isWorded() {
    return isWorded;
  }

  void add(TraceEvent event) {
    if (!isWorded) {
      return;
    }
    for (LoggedCall call : event.steps().calls()) {
      List<LoggedValue> arguments = call.arguments().orElse(List.of());
      long[] hashes = new long[arguments.size()];
      for (int index = 0; index < hashes.length; index++) {
        hashes[index] = hash(arguments.get(index));
      }
      if (calls.size() == MAX_CALLS) {
        calls.removeFirst();
      }
      calls.addLast(new Call(call.action(), hashes, event.origin()));
    }
  }

  /** Returns the reason against an event, with text for its {@code LineOf} and {@code ThisLine}. */
  Reason resolve(Reason reason, TraceEvent event) {
    if (!(reason instanceof Reason.NotEnabled step)) {
      return reason;
    }
    return new Reason.NotEnabled(
        step.call(),
        step.conjuncts().stream().map(guard -> resolve(guard, event.origin())).toList(),
        step.note());
  }

  private Reason.FalseConjunct resolve(Reason.FalseConjunct guard, Origin here) {
    return Wording.of(guard.conjunct())
        .map(words -> words.at(here.line(), (action, wanted) -> lineOf(action, wanted, here)))
        .map(
            words ->
                new Reason.FalseConjunct(
                    words.on(guard.conjunct()),
                    guard.falseIn(),
                    guard.candidates(),
                    guard.instance()))
        .orElse(guard);
  }

  /** Returns the spec's own words for a reason: those of its first false guard. */
  static Optional<Wording> wording(Reason reason) {
    return reason instanceof Reason.NotEnabled step
        ? step.conjuncts().stream().findFirst().flatMap(guard -> Wording.of(guard.conjunct()))
        : Optional.empty();
  }

  private Optional<String> lineOf(String action, Map<String, TlaValue> wanted, Origin here) {
    List<String> parameters = spec.actions().getOrDefault(action, List.of());
    return calls.stream()
        .filter(call -> call.action().equals(action) && fits(call, parameters, wanted))
        .map(Call::origin)
        // The search reads ahead.
        .filter(origin -> !origin.file().equals(here.file()) || origin.line() <= here.line())
        .findFirst()
        .map(origin -> text(origin, here));
  }

  private static boolean fits(Call call, List<String> parameters, Map<String, TlaValue> wanted) {
    for (Map.Entry<String, TlaValue> argument : wanted.entrySet()) {
      int index = parameters.indexOf(argument.getKey());
      long hash = hash(LoggedValue.of(argument.getValue()));
      if (index < 0
          || index >= call.arguments().length
          || hash == 0
          || call.arguments()[index] != hash) {
        return false;
      }
    }
    return true;
  }

  private static String text(Origin origin, Origin here) {
    return "line "
        + origin.line()
        + (origin.file().equals(here.file()) ? "" : " of " + origin.file());
  }

  /** Returns 0 for what is no number, string or boolean. */
  private static long hash(LoggedValue value) {
    return switch (value) {
      case LoggedValue.Truth truth -> truth.value() ? 1 : 2;
      case LoggedValue.Whole whole -> Long.MIN_VALUE + whole.value();
      case LoggedValue.Text text -> {
        long hash = FNV_PRIME;
        for (int index = 0; index < text.value().length(); index++) {
          hash = (hash ^ text.value().charAt(index)) * FNV_PRIME;
        }
        yield hash;
      }
      default -> 0;
    };
  }
}

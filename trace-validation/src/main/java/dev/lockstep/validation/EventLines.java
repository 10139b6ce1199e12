package dev.lockstep.validation;

import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.Wording;
import dev.lockstep.trace.LoggedCall;
import dev.lockstep.trace.LoggedValue;
import dev.lockstep.trace.Origin;
import dev.lockstep.trace.TraceEvent;
import dev.lockstep.value.TlaValue;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;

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
    if (!(reason instanceof Reason.NotEnabled step) || step.wording().isEmpty()) {
      return reason;
    }
    return new Reason.NotEnabled(
        step.call(),
        step.conjuncts(),
        step.note(),
        step.wording()
            .map(
                words ->
                    new Wording(
                        words.parts().stream().map(part -> resolve(part, event.origin())).toList(),
                        words.unsupported())));
  }

  private TlaValue resolve(TlaValue part, Origin here) {
    if (!(part instanceof TlaValue.RecordOf line
        && line.fields().get("lineOfAction") instanceof TlaValue.Str action)) {
      return part;
    }
    if (action.value().isEmpty()) {
      return TlaValue.of(text(here, here));
    }
    Map<String, TlaValue> wanted =
        line.fields().get("arguments") instanceof TlaValue.RecordOf some ? some.fields() : Map.of();
    List<String> parameters = spec.actions().getOrDefault(action.value(), List.of());
    return TlaValue.of(
        calls.stream()
            .filter(call -> call.action().equals(action.value()) && fits(call, parameters, wanted))
            .map(Call::origin)
            // The search reads ahead.
            .filter(origin -> !origin.file().equals(here.file()) || origin.line() <= here.line())
            .findFirst()
            .map(origin -> text(origin, here))
            .orElse("an earlier line"));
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

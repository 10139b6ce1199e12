package dev.lockstep.testbed;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.tlc.Spec;
import dev.lockstep.trace.internal.LoggedCall;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Steps;
import dev.lockstep.trace.internal.TiedSteps;
import dev.lockstep.trace.internal.TraceEvent;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The places at which the log for the spec may differ from what the processes did.
 *
 * @param doubts the reasons to believe that any number of events is missing
 * @param silences the traced nodes that have logged no event
 * @param authors the node that has written each line, by the line's number
 * @param shutdownLine the number of lines of the log before the processes were shut down
 */
record LogGaps(
    List<Crash> crashes,
    List<String> doubts,
    Map<String, Silence> silences,
    Map<Integer, String> authors,
    int shutdownLine)
    implements Serializable {

  static final LogGaps NONE =
      new LogGaps(List.of(), List.of(), Map.of(), Map.of(), Integer.MAX_VALUE);

  /** The most steps of a group, apart from those that catch up with earlier events. */
  private static final int MAX_GROUP = 100;

  /**
   * The end of a process, which can separate a step from its line.
   *
   * @param line the number of lines of the log before the crash
   * @param lastEventLines the lines of the process's last event, and of all events since it last
   *     sent data
   * @param isBusy whether any thread of the process was at work
   * @param isInLastEvent whether the thread of the last event had been at work ever since, and the
   *     process had sent no data, which might have acknowledged the event
   */
  record Crash(
      String node, int line, List<Integer> lastEventLines, boolean isBusy, boolean isInLastEvent)
      implements Serializable {}

  /**
   * The lack of any event of a traced node.
   *
   * @param isPlausible whether the node has opened the recorder, or the user expects its silence
   */
  record Silence(String text, boolean isPlausible) implements Serializable {
    /** Returns the problem or the warning of a search in which the node is always silent. */
    Diagnostic diagnostic() {
      return isPlausible
          ? ResultCode.WEAK_RUN.with(text + " in any run")
          : ResultCode.INCOMPLETE_LOG.with(
              text + " in any run; make it log its steps, or call Host.mayBeSilent if it has none");
    }
  }

  /** Returns whether a violation may be due to events that are missing. */
  boolean isDoubtful() {
    return !doubts.isEmpty() || !silences.values().stream().allMatch(Silence::isPlausible);
  }

  /**
   * Allows one unlogged step of the node at each crash, and makes its last events optional.
   *
   * @param isLenient whether to allow all that may have happened, and not only what the crash is
   *     known to explain. Threads that were waiting may have handed a step or its line to another
   *     thread, but may as well have finished
   * @param groups the crashes that may hide many steps
   */
  List<TraceEvent> allowIn(
      Spec spec, List<TraceEvent> events, boolean isLenient, Set<Crash> groups) {
    List<TraceEvent> allowed = new ArrayList<>();
    int previousLine = -1;
    for (TraceEvent event : events) {
      boolean mayBeUnfinished = false;
      for (Crash crash : crashes) {
        if ((isLenient || crash.isBusy)
            && previousLine <= crash.line
            && crash.line < event.line()) {
          List<LoggedCall> calls = callsOf(crash.node, spec, events, isLenient);
          TraceEvent gap = TraceEvent.ANY.from(event.origin());
          if (groups.contains(crash)) {
            allowed.add(
                gap.with(Steps.NONE).withTied(new TiedSteps(calls, MAX_GROUP + crash.line)));
          } else if (!calls.isEmpty()) {
            allowed.add(optional(gap.with(LoggedCall.oneOf(calls))));
          }
        }
        mayBeUnfinished |=
            crash.lastEventLines.contains(event.line())
                && (isLenient
                    || (crash.isInLastEvent && crash.lastEventLines.getLast() == event.line()));
      }
      boolean isStep = !event.steps().isNoStep();
      allowed.add(mayBeUnfinished && isStep ? optional(event) : event);
      previousLine = event.line();
    }
    return allowed;
  }

  /**
   * Returns the steps that a node can take. A spec does not say whose step an action is. The strict
   * answer therefore has only the actions that the node has logged, with the arguments that never
   * vary. The lenient one has all actions, and fixes only arguments that always name their author.
   */
  private List<LoggedCall> callsOf(
      String node, Spec spec, List<TraceEvent> events, boolean isLenient) {
    Map<String, List<LoggedValue>> patterns = new TreeMap<>();
    for (TraceEvent event : events) {
      String author = authors.getOrDefault(event.line(), "");
      for (LoggedCall call :
          isLenient || author.equals(node) ? event.steps().calls() : List.<LoggedCall>of()) {
        int count = spec.actions().getOrDefault(call.action(), List.of()).size();
        List<LoggedValue> logged = call.arguments().orElse(List.of());
        List<LoggedValue> pattern = patterns.computeIfAbsent(call.action(), _ -> new ArrayList<>());
        for (int i = 0; i < count; i++) {
          LoggedValue value = i < logged.size() ? logged.get(i) : new LoggedValue.Nothing();
          if (isLenient) {
            boolean isAuthor = value.equals(new LoggedValue.Text(author));
            value = isAuthor ? new LoggedValue.Text(node) : new LoggedValue.Nothing();
          }
          if (i == pattern.size()) {
            pattern.add(value);
          } else if (!pattern.get(i).equals(value)) {
            pattern.set(i, new LoggedValue.Nothing());
          }
        }
      }
    }
    return spec.actions().keySet().stream()
        .filter(
            action ->
                patterns.containsKey(action) || (isLenient && spec.actionLabels().contains(action)))
        .map(
            action ->
                patterns.containsKey(action)
                    ? LoggedCall.of(action, patterns.get(action))
                    : LoggedCall.of(action))
        .toList();
  }

  private static TraceEvent optional(TraceEvent event) {
    // The logged values do not hold if the step has not happened.
    return event
        .with(new Steps(event.steps().calls(), Steps.Stuttering.MAYBE))
        .withState(new TreeMap<>())
        .withDelta(new TreeMap<>())
        .withClaims(List.of());
  }
}

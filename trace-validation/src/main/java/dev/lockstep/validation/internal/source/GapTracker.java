package dev.lockstep.validation.internal.source;

import dev.lockstep.search.internal.Cut;
import dev.lockstep.search.internal.Outcome;
import dev.lockstep.search.internal.Schedule;
import dev.lockstep.search.internal.ViolationListener;
import dev.lockstep.search.internal.calls.CallOrder;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.trace.internal.Steps;
import dev.lockstep.trace.internal.TraceEvent;
import dev.lockstep.trace.internal.TraceException;
import dev.lockstep.validation.internal.representation.RecentRanges;
import dev.lockstep.validation.internal.representation.RejectedEvents;
import dev.lockstep.validation.internal.representation.RepresentationCheck;
import java.util.List;
import java.util.Map;

/**
 * A schedule of several logs, or of calls, that notes how soon the search reaches a place where a
 * log breaks off. The missing events may justify anything that the other logs show from there on,
 * so only a failure before that place is a violation. This class is not thread-safe.
 */
public final class GapTracker implements Schedule, ViolationListener {

  public final RejectedEvents rejections;
  public final RecentRanges ranges = new RecentRanges();
  public final BoundedRejections bounded;
  public final RefusalCounter refusals;
  private List<String> omitted = List.of();
  private final boolean isMerged;
  private final Schedule schedule;
  private final List<CheckedSource> sources;
  private final CallOrder calls;

  /** The smallest number of events after which a missing event may come next. */
  private long firstGap = Long.MAX_VALUE;

  /** The number of events within which all behaviours break an invariant, or -1 if unknown. */
  private long violatedAfter = -1;

  public GapTracker(
      Schedule schedule,
      List<CheckedSource> sources,
      CallOrder calls,
      RepresentationCheck check,
      BoundedRejections bounded,
      RefusalCounter refusals,
      boolean isMerged) {
    this.refusals = refusals;
    this.bounded = bounded;
    this.isMerged = isMerged;
    this.rejections = new RejectedEvents(check);
    this.calls = calls;
    this.schedule = schedule;
    this.sources = sources;
  }

  /** Returns whether a missing event may come next after at most this many events. */
  public boolean hasGapWithin(long events) {
    return firstGap < Long.MAX_VALUE && firstGap <= events;
  }

  /** Returns whether every behaviour breaks an invariant before any event is missing. */
  public boolean isViolatedBeforeGap(Outcome outcome) {
    return outcome.ending() != Outcome.Ending.EXHAUSTED
        && outcome.nodes().stream().allMatch(node -> node.broken().isPresent())
        && (violatedAfter < 0 ? outcome.matched() : violatedAfter) <= firstGap;
  }

  @Override
  public void allViolatedAfter(long events) {
    violatedAfter = Math.max(violatedAfter, events);
  }

  @Override
  public void tried(TraceEvent event, SpecState state, boolean isTaken) {
    ranges.add(event, state);
    if (isTaken) {
      rejections.check.examineTaken(event, state);
      if (event.steps().isRefused() && event.steps().stuttering() == Steps.Stuttering.ALWAYS) {
        refusals.add(event, state);
      }
    } else if ((isMerged || calls.count() > 0) && violatedAfter < 0) {
      bounded.add(event, state);
    }
    if (!sources.isEmpty() || calls.count() > 0 || event.steps().isOptional()) {
      rejections.add(event, state, isTaken);
    }
  }

  @Override
  public void omitted(List<String> variables) {
    omitted = variables;
  }

  /** Returns the variables that may have changed unseen in a run that holds. */
  public List<String> omittedVariables() {
    return omitted;
  }

  @Override
  public List<Next> next(Cut cut) throws TraceException {
    List<Next> next = schedule.next(cut);
    firstGap = Math.min(firstGap, calls.firstGap());
    for (int log = 0; log < sources.size(); log++) {
      if (sources.get(log).breaksOffAfter(cut.taken(log))) {
        firstGap = Math.min(firstGap, cut.level());
      }
    }
    return next;
  }

  @Override
  public Cut start() {
    return schedule.start();
  }

  @Override
  public void forget(Cut cut) {
    schedule.forget(cut);
  }

  @Override
  public boolean readAhead(int limit) throws TraceException {
    return schedule.readAhead(limit);
  }

  @Override
  public long known() {
    return schedule.known();
  }

  @Override
  public Map<String, Long> lastMentions(long from, long to) {
    return schedule.lastMentions(from, to);
  }

  @Override
  public Map<String, Long> lastMentions(Cut taken, long from, long to) {
    return schedule.lastMentions(taken, from, to);
  }
}

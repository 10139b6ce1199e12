package dev.lockstep.search.internal.calls;

import dev.lockstep.formats.internal.LogErrors;
import dev.lockstep.formats.internal.ReaderStates;
import dev.lockstep.tlc.Spec;
import dev.lockstep.trace.internal.LoggedCall;
import dev.lockstep.trace.internal.Origin;
import dev.lockstep.trace.internal.Steps;
import dev.lockstep.trace.internal.TraceEvent;
import dev.lockstep.trace.internal.TraceException;
import dev.lockstep.trace.internal.TraceSource;
import dev.lockstep.trace.internal.reader.CallSpan;
import dev.lockstep.trace.internal.reader.Moment;
import dev.lockstep.trace.internal.reader.ReaderState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The interval order of the calls of one run: a call may come next unless a remaining call ended
 * before it started (J. Wing and C. Gong, 1993). The logs are read only as far as that needs.
 *
 * <p>There is a <em>tie</em> if a call starts at the very time at which another one ends. The two
 * may then overlap, unless they belong to a node that makes one call at a time, or {@link
 * #restartWithoutTies} has been called.
 *
 * <p>A call without an end is offered as a step while calls with an end remain, and after that as
 * no step. All complete orders thus have the same length, and a search need not choose the moment
 * at which nothing happens.
 *
 * <p>This class is not thread-safe.
 */
public final class CallOrder implements AutoCloseable {

  /** A call that starts at the time at which an earlier one ends. */
  public record Tie(Origin earlier, Origin later) {}

  private final Queue<TraceSource> logs;
  private final Spec spec;
  private final BooleanSupplier breaksOff;
  private final EventSpool spool = new EventSpool();

  /** The calls that have been read, but before which an unread call may still start. */
  private final Queue<StoredCall> unsorted = new PriorityQueue<>(StoredCall.BY_START);

  private final Map<TraceEvent, Integer> kinds = new HashMap<>();
  private final Map<String, NodeCalls> nodes = new HashMap<>();

  /** The empty cut of a log with times, whose calls are all read before the first is offered. */
  private @Nullable CallCut beginning;

  private boolean tiesOverlap = true;
  private @Nullable Tie furthestTie;
  private long furthestTieLevel = -1;
  private Moment watermark = Moment.MIN;
  private String timeNotation = "";
  private long count;
  private long uncertainCount;
  private long uncheckedCount;
  private Origin firstUncertain = Origin.NONE;
  private long firstGap = Long.MAX_VALUE;

  /**
   * Creates the order of the calls in {@code logs}.
   *
   * @param breaksOff returns whether a log has ended because events were lost
   */
  public CallOrder(List<? extends TraceSource> logs, Spec spec, BooleanSupplier breaksOff) {
    this.logs = new ArrayDeque<>(logs);
    this.spec = spec;
    this.breaksOff = breaksOff;
  }

  /**
   * Takes over the reading of the logs, and returns the empty cut. {@code first} is the result of
   * the last read.
   */
  public CallCut start(Optional<TraceEvent> first) throws TraceException {
    if (beginning != null) {
      return beginning;
    }
    CallCut empty = new CallCut();
    beginning = ReaderStates.of(logs.element()).hasTimes ? empty : null;
    accept(first);
    return empty;
  }

  /**
   * Lets {@link #start} begin again, and from now on orders the two calls of every tie. This method
   * may be called only if there is a {@linkplain #furthestTie tie}.
   */
  public void restartWithoutTies() {
    tiesOverlap = false;
    furthestTieLevel = -1;
  }

  /**
   * Returns the furthest tie that a search has met and that the order of a node does not settle.
   */
  public Optional<Tie> furthestTie() {
    return Optional.ofNullable(furthestTie);
  }

  /**
   * Returns the calls that may follow {@code cut}, in the order of their ends. The list is empty if
   * no call remains, or if a lost call might be among them.
   *
   * @param level the number of events before these calls
   */
  public List<StoredCall> next(CallCut cut, long level) throws TraceException {
    List<StoredCall> ready = new ArrayList<>(cut.skipped);
    Moment deadline =
        ready.isEmpty() ? Moment.MAX : Collections.min(ready, StoredCall.BY_END).end();
    for (CallCut.Link link = cut.rest;
        startsBy(link, deadline);
        link = Objects.requireNonNull(link.following)) {
      StoredCall call = Objects.requireNonNull(link.following);
      ready.add(call);
      deadline = call.end().isBefore(deadline) ? call.end() : deadline;
    }
    if (!deadline.isBefore(watermark) && breaksOff.getAsBoolean()) {
      firstGap = Math.min(firstGap, level);
      return List.of();
    }
    if (beginning != null && ready.size() > 1 && ready.getLast().start().equals(deadline)) {
      ready = withoutSuccessors(ready, deadline, level);
    }
    for (StoredCall call : ready) {
      if (call.isEmpty || deadline.equals(Moment.MAX)) {
        return List.of(call);
      }
    }
    ready.sort(StoredCall.BY_END);
    if (!kinds.isEmpty()) {
      // Equal calls without an end are interchangeable once they have started.
      Set<Integer> seen = new HashSet<>();
      ready.removeIf(call -> !call.hasEnd() && !seen.add(call.kind));
    }
    return ready;
  }

  /**
   * Returns the calls that need not wait for one that ends at their start.
   *
   * @param started the remaining calls that start by {@code deadline}, in the order of their starts
   */
  private List<StoredCall> withoutSuccessors(
      List<StoredCall> started, Moment deadline, long level) {
    List<StoredCall> ready = new ArrayList<>();
    Map<NodeCalls, StoredCall> endingByNode = new HashMap<>();
    StoredCall ending = null;
    for (StoredCall call : started) {
      if (ending == null || call.start().isBefore(deadline)) {
        ready.add(call);
      } else if (!waitsForItsNode(call, endingByNode)) {
        if (level > furthestTieLevel) {
          furthestTieLevel = level;
          furthestTie = new Tie(ending.origin(), call.origin());
        }
        if (tiesOverlap) {
          ready.add(call);
        }
      }
      if (call.end().equals(deadline)) {
        ending = ending == null ? call : ending;
        if (call.node != null) {
          endingByNode.putIfAbsent(call.node, call);
        }
      }
    }
    return ready;
  }

  private static boolean waitsForItsNode(StoredCall call, Map<NodeCalls, StoredCall> endingByNode) {
    if (!call.hasEnd() || call.node == null) {
      return false;
    }
    StoredCall earlier = endingByNode.get(call.node);
    return earlier != null && call.node.orders(earlier, call);
  }

  /** Returns the event for the element {@code index} of a result of {@link #next}. */
  public TraceEvent event(List<StoredCall> ready, int index) {
    StoredCall call = ready.get(index);
    return ready.getFirst().hasEnd()
        ? spool.get(call)
        : TraceEvent.ANY.from(call.origin()).with(Steps.NONE);
  }

  /** Returns whether a call follows {@code link} and starts no later than {@code deadline}. */
  private boolean startsBy(CallCut.Link link, Moment deadline) throws TraceException {
    while (link.following == null) {
      if (!unsorted.isEmpty() && unsorted.element().start().isBefore(watermark)) {
        link.following = unsorted.remove();
      } else if (logs.isEmpty() || deadline.isBefore(watermark)) {
        return false;
      } else {
        accept(logs.element().nextEvent());
      }
    }
    return !deadline.isBefore(link.following.start());
  }

  private void accept(Optional<TraceEvent> read) throws TraceException {
    if (read.isEmpty()) {
      logs.remove();
      watermark = logs.isEmpty() && !breaksOff.getAsBoolean() ? Moment.MAX : watermark;
      return;
    }
    TraceEvent event = read.get();
    ReaderState state = ReaderStates.of(logs.element());
    if (count > 0 && !timeNotation.equals(state.timeNotation)) {
      throw LogErrors.at(
          event.origin().file(),
          event.line(),
          "the start of this call is "
              + state.timeNotation
              + ", but that of an earlier one is "
              + timeNotation
              + "; log all times in the same way");
    }
    timeNotation = state.timeNotation;
    CallSpan span = Objects.requireNonNull(state.span);
    StoredCall call = new StoredCall(count++, span, event);
    if (beginning != null && event.node().isPresent()) {
      call.node = nodes.computeIfAbsent(event.node().get(), name -> new NodeCalls());
      call.node.add(call);
    }
    uncheckedCount += call.isEmpty || !span.isCertain() ? 1 : 0;
    if (!span.isCertain()) {
      firstUncertain = uncertainCount++ == 0 ? event.origin() : firstUncertain;
      event = event.with(possibleSteps(event.steps(), call.hasEnd()));
    }
    if (!call.hasEnd()) {
      call.kind = kinds.computeIfAbsent(event.from(Origin.NONE).at(""), added -> kinds.size() + 1);
    }
    spool.put(call, event);
    unsorted.add(call);
    watermark = span.watermark();
  }

  /**
   * Returns the steps that a call with an unknown outcome may have taken. Its results, and perhaps
   * its action, were never logged.
   */
  private Steps possibleSteps(Steps begun, boolean hasEnd) {
    if (begun.isNoStep()) {
      return begun;
    }
    Steps.Stuttering stuttering = hasEnd ? Steps.Stuttering.MAYBE : begun.stuttering();
    List<LoggedCall> calls = new ArrayList<>();
    for (LoggedCall call : begun.calls()) {
      List<String> parameters = spec.actions().get(call.action());
      if (parameters == null) {
        return new Steps(List.of(), stuttering);
      }
      calls.add(call.paddedTo(parameters.size()));
    }
    return new Steps(calls, stuttering);
  }

  /** Returns the number of calls that have been read. */
  public long count() {
    return count;
  }

  /** Returns the number of calls whose outcome the log does not give. */
  public long uncertainCount() {
    return uncertainCount;
  }

  /**
   * Returns the number of calls that agree with every spec, because they need not be steps and
   * observe nothing.
   */
  public long uncheckedCount() {
    return uncheckedCount;
  }

  public Origin firstUncertain() {
    return firstUncertain;
  }

  /** Returns the smallest level at which a lost call might come next, or {@code Long.MAX_VALUE}. */
  public long firstGap() {
    return firstGap;
  }

  @Override
  public void close() {
    spool.close();
  }
}

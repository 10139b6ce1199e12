package dev.lockstep.validation;

import dev.lockstep.common.internal.result.ResultFormatter;
import dev.lockstep.search.Node;
import dev.lockstep.tlc.ActionCall;
import dev.lockstep.tlc.SpecState;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.trace.TraceEvent;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The result of validating one run.
 *
 * @param verdict the verdict. It is <em>holds</em> if some behaviour of the spec agrees with every
 *     event
 * @param matched the length of the longest prefix of events that agrees with some behaviour. All
 *     choices of the spec and all allowed orders of the events are considered. If the verdict is
 *     inconclusive, this is the length of the longest prefix that was found.
 * @param stopped where and why the run stopped, if the verdict is violated
 * @param furthest where the most successful attempt stopped, if the verdict is inconclusive and
 *     this is known
 * @param exhausted if the verdict is inconclusive, a sentence that names the budget that ran out or
 *     the step that cannot be judged
 * @param nodes a sample of the states that the spec can be in after the last matched event. If the
 *     validation keeps paths, each state comes with the path that led to it
 * @param stateCount the number of such states that were found
 * @param peakStates the largest number of such states after any event
 * @param examined the number of steps of the spec that were compared with the log
 * @param warnings the reasons why the verdict may be weaker than it appears
 * @param elapsed the duration of the validation
 */
public record Validation(
    Verdict verdict,
    long matched,
    Optional<Stop> stopped,
    Optional<Stop> furthest,
    Optional<String> exhausted,
    List<Node> nodes,
    long stateCount,
    long peakStates,
    long examined,
    List<String> warnings,
    Duration elapsed) {

  /** Copies the lists. */
  public Validation {
    nodes = List.copyOf(nodes);
    warnings = List.copyOf(warnings);
  }

  /** Returns a sample of the states that the spec can be in after the last matched event. */
  public List<SpecState> states() {
    return nodes.stream().map(Node::state).toList();
  }

  /**
   * Returns an inconclusive copy of this result with the given reason, or this result if it is
   * already inconclusive.
   */
  public Validation inconclusive(String reason) {
    return verdict == Verdict.INCONCLUSIVE
        ? this
        : new Validation(
            Verdict.INCONCLUSIVE,
            matched,
            Optional.empty(),
            stopped,
            Optional.of(reason),
            nodes,
            stateCount,
            peakStates,
            examined,
            warnings,
            elapsed);
  }

  /** Returns a copy without the paths to the states, which would keep a long run in memory. */
  public Validation withoutPaths() {
    return new Validation(
        verdict,
        matched,
        stopped.map(Stop::withoutPath),
        furthest.map(Stop::withoutPath),
        exhausted,
        nodes.stream().map(Node::withoutPath).toList(),
        stateCount,
        peakStates,
        examined,
        warnings,
        elapsed);
  }

  /**
   * The first event that no behaviour agrees with.
   *
   * @param event the event; an empty event if the initial state is impossible
   * @param number its number in the run, counted from 1; 0 for an initial state
   * @param reason why the event is impossible
   * @param nearest the state that the reason refers to. Of the possible states before the event, it
   *     is the one that comes closest to allowing the event. For a violated invariant, it is the
   *     violating state.
   * @param path the node of that state, with its path if paths are kept
   * @param allowed the steps that the spec allows there instead
   * @param moreAllowed whether the spec allows further steps that are not listed
   * @param prefix the events that match
   */
  public record Stop(
      TraceEvent event,
      long number,
      Reason reason,
      Optional<SpecState> nearest,
      Optional<Node> path,
      List<ActionCall> allowed,
      boolean moreAllowed,
      Prefix prefix) {
    /** Copies the steps. */
    public Stop {
      allowed = List.copyOf(allowed);
    }

    private Stop withoutPath() {
      return new Stop(
          event,
          number,
          reason,
          nearest,
          path.map(Node::withoutPath),
          allowed,
          moreAllowed,
          prefix);
    }
  }

  /**
   * The matched events before a stop. With several logs, different prefixes can have the same
   * length. This is then the one with the fewest possible next events.
   *
   * @param byLog the number of matched events in each log, by the log's name
   * @param states the number of states that the spec can be in after these events
   * @param others the number of other prefixes of the same length
   */
  public record Prefix(SequencedMap<String, Long> byLog, long states, long others) {
    /** Copies the map. */
    public Prefix {
      byLog = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(byLog));
    }
  }

  /** Returns this result as {@code lockstep validate} prints it. */
  @Override
  public String toString() {
    return ResultFormatter.text(this, verdict);
  }
}

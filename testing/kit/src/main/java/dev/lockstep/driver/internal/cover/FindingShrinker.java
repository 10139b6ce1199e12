package dev.lockstep.driver.internal.cover;

import dev.lockstep.driver.internal.code.CodeUnderTest;
import dev.lockstep.driver.internal.contract.DriverException;
import dev.lockstep.driver.internal.contract.Finding;
import dev.lockstep.driver.internal.contract.Finding.Kind;
import dev.lockstep.driver.internal.judge.FindingException;
import dev.lockstep.driver.internal.judge.Findings;
import dev.lockstep.driver.internal.judge.TrialContext;
import dev.lockstep.driver.internal.judge.TrialWalk;
import dev.lockstep.driver.internal.walk.WalkShrinker;
import dev.lockstep.paths.internal.StateGraph;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.ActionCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Searches for the shortest run that shows a difference between the code and the spec. It starts
 * from a run that shows the difference, and works in three phases.
 *
 * <ol>
 *   <li>The steps of that run are repeated. If the difference does not recur, the code is not
 *       deterministic.
 *   <li>The states are visited in order of their distance from the start. The code is driven to
 *       each state by the shortest path, and then takes each step that could show the difference.
 *   <li>The second phase may find no shorter run, for example because the difference depends on the
 *       path. In that case, a {@link WalkShrinker} removes steps from the original run.
 * </ol>
 *
 * <p>The second and the third phase each have a time limit, in case the code is slow.
 */
final class FindingShrinker {

  private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(10);

  private static final List<String> HIDDEN_STATE_NOTE =
      List.of(
          "It depends on the steps before: on the shortest way to the same state, the code does",
          "what the spec says. So it remembers something that is not observed.");

  private final TrialContext context;
  private final StateGraph graph;
  private final GraphIndex index;
  private final CodeUnderTest code;

  /** The action whose differences count, or empty if all count. */
  private final String onlyAction;

  private int lastState = GraphIndex.NONE;

  /** Whether the code has failed while it was closed, so that each attempt must close it. */
  private boolean endsWalks;

  private final long start = System.nanoTime();

  /**
   * Prepares the search.
   *
   * @param onlyAction the action whose differences count, or empty if all count
   */
  FindingShrinker(
      TrialContext context,
      StateGraph graph,
      GraphIndex index,
      CodeUnderTest code,
      String onlyAction) {
    this.context = context;
    this.index = index;
    this.onlyAction = onlyAction;
    this.graph = graph;
    this.code = code;
  }

  /**
   * A run to try: its initial state, its steps, and whether it ends by asking for the enabled
   * steps.
   */
  private record Run(int start, List<ActionCall> calls, boolean asksEnabled) {}

  /** Returns the finding with the shortest run that can be found. */
  Finding shortest(TrialWalk walk, Finding found) throws DriverException, SpecException {
    boolean asksEnabled = found.isAboutOffers();
    endsWalks = walk.hasEnded();
    Optional<Finding> again = attempt(new Run(walk.firstState(), found.calls(), asksEnabled));
    if (again.isEmpty()) {
      return Findings.notRepeated(found);
    }
    Finding best = again.get();
    if (found.kind() == Kind.TIMED_OUT && best.kind() != Kind.TIMED_OUT) {
      // The call that hangs may have disturbed the second attempt.
      return found;
    }
    if (best.kind() == Kind.INITIAL_STATE || best.kind() == Kind.TIMED_OUT) {
      return best;
    }
    if (!context.followsPaths() || endsWalks) {
      // The search of the graph needs paths that are sequences of calls, and a step that differs.
      return new WalkShrinker(context, code, walk, best).shrink();
    }
    Optional<Finding> nearest = searchShortestPaths(best, asksEnabled);
    if (nearest.isPresent()) {
      return nearest.get();
    }
    Finding shrunk = new WalkShrinker(context, code, walk, best).shrink();
    return attempt(new Run(walk.firstState(), shrunk.calls(), asksEnabled)).isPresent()
            && dependsOnHiddenState(shrunk, asksEnabled)
        ? Findings.withDetails(shrunk, HIDDEN_STATE_NOTE)
        : shrunk;
  }

  /**
   * Returns whether the code follows the spec if it reaches the same state by the shortest path.
   */
  private boolean dependsOnHiddenState(Finding finding, boolean asksEnabled)
      throws DriverException, SpecException {
    if (lastState == GraphIndex.NONE) {
      // The state of the spec is ambiguous.
      return false;
    }
    int state = lastState;
    TrialWalk walk = new TrialWalk(context, code, startOf(state));
    try {
      walk.start();
      for (int edge : graph.shortestPath(state)) {
        if (walk.isLeftOpen()) {
          return false;
        }
        walk.take(graph.call(edge));
      }
      if (walk.isLeftOpen() || index.position(walk) != state) {
        // The code chose another outcome along the path, and is in a different state.
        return false;
      }
      if (asksEnabled) {
        walk.askEnabled();
      } else if (finding.action().isPresent()) {
        walk.take(finding.action().get());
      }
      return true;
    } catch (FindingException e) {
      return false;
    }
  }

  private int startOf(int state) {
    return index.start(graph.startOf(state));
  }

  private boolean isRelevant(ActionCall call) {
    return onlyAction.isEmpty() || call.name().equals(onlyAction);
  }

  private boolean isOutOfTime() {
    return System.nanoTime() - start > SEARCH_TIMEOUT.toNanos();
  }

  /** Takes the steps of a candidate, and returns the difference that they show, if any. */
  private Optional<Finding> attempt(Run candidate) throws DriverException, SpecException {
    TrialWalk walk = new TrialWalk(context, code, candidate.start());
    try {
      walk.start();
      for (ActionCall call : candidate.calls()) {
        if (walk.isLeftOpen()) {
          return Optional.empty();
        }
        walk.take(call);
      }
      if (candidate.asksEnabled() && !walk.isLeftOpen()) {
        walk.askEnabled();
      }
      if (endsWalks) {
        walk.end();
      }
      return Optional.empty();
    } catch (FindingException e) {
      if (!e.finding().action().map(this::isRelevant).orElse(onlyAction.isEmpty())) {
        return Optional.empty();
      }
      lastState = index.position(walk);
      return Optional.of(e.finding());
    }
  }

  /**
   * Tries the shortest path to each state, nearest first, until the runs get longer than {@code
   * best}.
   */
  private Optional<Finding> searchShortestPaths(Finding best, boolean asksEnabled)
      throws DriverException, SpecException {
    boolean forbidden = best.kind() == Kind.FORBIDDEN || best.kind() == Kind.CHANGED_BY_REFUSAL;
    for (int state = 0; state < graph.states(); state++) {
      int depth = graph.depth(state);
      if (depth + (asksEnabled ? 0 : 1) > best.length()) {
        return Optional.empty();
      }
      List<ActionCall> path = new ArrayList<>();
      for (int edge : graph.shortestPath(state)) {
        path.add(graph.call(edge));
      }
      Optional<Finding> found =
          asksEnabled
              ? attempt(new Run(startOf(state), path, true))
              : forbidden ? tryForbiddenSteps(state, path) : tryAllowedSteps(state, path);
      if (found.isEmpty()
          && forbidden
          && !context.rules(best.action().orElseThrow()).outputs().isEmpty()) {
        // A wrong return value turns an allowed step into a forbidden one.
        found = tryAllowedSteps(state, path);
      }
      if (found.isPresent()) {
        return found.map(Findings::markedShortest);
      }
      if (isOutOfTime()) {
        return Optional.empty();
      }
    }
    return Optional.empty();
  }

  private Optional<Finding> tryAllowedSteps(int state, List<ActionCall> path)
      throws DriverException, SpecException {
    Set<ActionCall> calls = new LinkedHashSet<>();
    for (int edge = graph.firstEdge(state); edge < graph.endOfEdges(state); edge++) {
      calls.add(graph.call(edge));
    }
    calls.addAll(index.beyondGraph(index.state(state)));
    calls.removeIf(call -> !isRelevant(call));
    for (ActionCall call : calls) {
      Optional<Finding> found = attempt(new Run(startOf(state), plus(path, call), false));
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /** Tries all forbidden steps in one walk, and then repeats the one that differs on its own. */
  private Optional<Finding> tryForbiddenSteps(int state, List<ActionCall> path)
      throws DriverException, SpecException {
    Set<ActionCall> allowed = context.allowed(index.state(state));
    List<ActionCall> tried = new ArrayList<>(path);
    for (ActionCall call : context.callsToTry(List.of(index.state(state)), allowed)) {
      if (isRelevant(call) && context.forbids(call, allowed)) {
        tried.add(call);
      }
    }
    Optional<Finding> found = attempt(new Run(startOf(state), tried, false));
    Optional<ActionCall> last = found.flatMap(Finding::action);
    return last.isEmpty()
        ? Optional.empty()
        : attempt(new Run(startOf(state), plus(path, last.get()), false));
  }

  private static List<ActionCall> plus(List<ActionCall> path, ActionCall call) {
    List<ActionCall> longer = new ArrayList<>(path);
    longer.add(call);
    return longer;
  }
}

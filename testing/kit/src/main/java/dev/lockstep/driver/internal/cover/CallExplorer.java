package dev.lockstep.driver.internal.cover;

import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.driver.internal.contract.DriverException;
import dev.lockstep.driver.internal.contract.TrialOptions;
import dev.lockstep.driver.internal.judge.FindingException;
import dev.lockstep.driver.internal.judge.ModelState;
import dev.lockstep.driver.internal.judge.TrialContext;
import dev.lockstep.driver.internal.judge.TrialWalk;
import dev.lockstep.driver.internal.summary.DriveSummary;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.ActionCall;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Covers a model where the graph cannot prescribe the paths, because the code chooses its initial
 * state, its internal steps or the end of a call.
 *
 * <p>The explorer learns the <i>situations</i> that the code gets into, each of which is a set of
 * possible states, and a sequence of calls that leads to each. It makes every call once in every
 * situation. So it covers what the code can be made to do, whether the code takes its internal
 * steps early, late or never.
 */
final class CallExplorer {

  /** Code that is not deterministic gets this many chances to return to a situation. */
  private static final int MAX_MISSES = 20;

  /** The number of situations, for each state of the graph, after which new ones are ignored. */
  private static final int SITUATIONS_PER_STATE = 8;

  private static final int MIN_SITUATIONS = 10_000;

  /** A set of possible states, with the shortest known way to it. */
  private static final class Situation {
    Deque<ActionCall> untried = new ArrayDeque<>(0);
    @Nullable Situation parent;
    @Nullable ActionCall call;
    int start;
    int depth = Integer.MAX_VALUE;
    int misses;

    /** The hash of the states for which the calls were planned, out of all symmetric ones. */
    int variant;
  }

  private final TrialContext context;
  private final TrialOptions options;
  private final GraphIndex index;
  private final GraphCoverage covered;
  private final DriveSummary summary;
  private final GraphTrial host;
  private final long maxSituations;
  private final Map<List<Long>, Situation> situations = new HashMap<>();
  private final Deque<Situation> open = new ArrayDeque<>();
  private final BitSet starts = new BitSet();

  /** Stands for the symmetric images of situations, which the planned calls do not fit. */
  private final Situation image = new Situation();

  private int nextStart;
  private boolean isIncomplete;

  CallExplorer(
      TrialContext context,
      TrialOptions options,
      GraphIndex index,
      GraphCoverage covered,
      DriveSummary summary,
      GraphTrial host) {
    this.context = context;
    this.options = options;
    this.index = index;
    this.covered = covered;
    this.summary = summary;
    this.host = host;
    this.maxSituations =
        MIN_SITUATIONS + (long) SITUATIONS_PER_STATE * covered.counted.cardinality();
  }

  /** Returns whether some call is still to be made. */
  boolean hasNext() {
    while (!open.isEmpty()
        && (open.getFirst().untried.isEmpty() || open.getFirst().misses >= MAX_MISSES)) {
      Situation done = open.removeFirst();
      isIncomplete |= !done.untried.isEmpty();
      done.untried = new ArrayDeque<>(0);
    }
    return !open.isEmpty() || nextStart < startsToTry();
  }

  /** Code that chooses its start may do so at random, so it is started several times. */
  private int startsToTry() {
    return context.choosesStart() ? MAX_MISSES : context.space().starts().size();
  }

  /** Walks one path: to a situation with untried calls, and on while it meets such situations. */
  void walkNext()
      throws FindingException, DriverException, SpecException, BudgetExhaustedException {
    Situation goal = open.peekFirst();
    Deque<ActionCall> route = new ArrayDeque<>();
    for (Situation at = goal; at != null && at.call != null; at = at.parent) {
      route.addFirst(at.call);
    }
    int start = goal == null ? nextStart++ % context.space().starts().size() : goal.start;
    if (goal != null) {
      goal.misses++;
    }
    summary.paths++;
    TrialWalk walk = host.begin(start);
    try {
      Situation at = enter(walk, null, null);
      int length = route.size();
      while (at != null && !route.isEmpty()) {
        at = step(walk, at, route.remove());
      }
      int limit = Math.max(options.maxLength(), length + 1);
      while (at != null && !at.untried.isEmpty() && length < limit) {
        at.misses = 0;
        Situation before = at;
        at = tryCall(walk, at, at.untried.remove());
        length += before.equals(at) ? 0 : 1;
      }
    } finally {
      covered.recordPaths(walk.coveredPaths());
    }
  }

  /** Walks a random path, because the code may depend on how it has reached a situation. */
  void walkRandomly(Random random)
      throws FindingException, DriverException, SpecException, BudgetExhaustedException {
    TrialWalk walk = host.begin(random.nextInt(context.space().starts().size()));
    try {
      Situation at = enter(walk, null, null);
      List<ActionCall> all = List.copyOf(context.universe());
      for (int length = 0; at != null && length < options.maxLength(); length++) {
        List<ActionCall> calls =
            walk.possibleCalls().stream().filter(call -> context.isCallable(call.name())).toList();
        boolean triesAny =
            options.probe()
                && !all.isEmpty()
                && random.nextInt(GraphTrial.FORBIDDEN_STEP_RATE) == 0;
        if (!triesAny && calls.isEmpty()) {
          return;
        }
        List<ActionCall> choices = triesAny ? all : calls;
        ActionCall call = choices.get(random.nextInt(choices.size()));
        if (!host.hasDifference(call)) {
          at = step(walk, at, call);
        }
      }
    } finally {
      covered.recordPaths(walk.coveredPaths());
    }
  }

  /**
   * Adds to the summary what the explorer has learnt about the code's starts and its own limits.
   */
  void finish(int initialStates) {
    if (context.choosesStart() && !starts.isEmpty()) {
      covered.countFrom(starts);
      summary.unusedStarts =
          (long) initialStates - covered.counted.get(0, initialStates).cardinality();
    }
    if (isIncomplete) {
      summary.warnings.add(
          ResultCode.SHORTENED_WALK.with(
              "some calls were not tried everywhere, because the code did not repeat its choices,"
                  + " or because too many sets of states fit the observed values"));
    }
  }

  private @Nullable Situation tryCall(TrialWalk walk, Situation at, ActionCall call)
      throws FindingException, DriverException, SpecException, BudgetExhaustedException {
    if (host.hasDifference(call)) {
      return at;
    }
    Set<ActionCall> allowed = walk.allowed();
    int state = index.position(walk);
    host.countStep();
    TrialWalk.StepOutcome outcome = walk.take(call);
    if (!context.mayTake(call, allowed)) {
      summary.forbiddenTried++;
      summary.withoutEffect += outcome == TrialWalk.StepOutcome.WITHOUT_EFFECT ? 1 : 0;
      summary.notApplicable += outcome == TrialWalk.StepOutcome.NOT_APPLICABLE ? 1 : 0;
    } else if (walk.isRefused() && state != GraphIndex.NONE) {
      covered.recordRefused(state, call);
    } else if (walk.isLeftOpen() && !walk.isRefused() && !walk.isExcused()) {
      summary.beyondTried++;
    }
    return enter(walk, at, call);
  }

  private @Nullable Situation step(TrialWalk walk, Situation at, ActionCall call)
      throws FindingException, DriverException, SpecException, BudgetExhaustedException {
    host.countStep();
    walk.take(call);
    return enter(walk, at, call);
  }

  /** Returns the situation that a walk has reached, or null if it cannot go on. */
  private @Nullable Situation enter(
      TrialWalk walk, @Nullable Situation from, @Nullable ActionCall call)
      throws FindingException, DriverException, SpecException {
    List<ModelState> states = walk.states();
    if (walk.isLeftOpen()
        || states.stream().allMatch(state -> index.number(state) == GraphIndex.NONE)) {
      return null;
    }
    if (image.equals(from)) {
      return image;
    }
    if (from == null) {
      walk.initialStates().stream()
          .mapToInt(index::number)
          .filter(number -> number >= 0)
          .forEach(starts::set);
    }
    // The fingerprints leave out what a VIEW hides, which may grow without end.
    List<Long> key = states.stream().map(ModelState::fingerprint).distinct().sorted().toList();
    Situation situation = situations.get(key);
    boolean isNew = situation == null;
    if (situation == null) {
      if (situations.size() >= maxSituations) {
        isIncomplete = true;
        return null;
      }
      situation = new Situation();
      situations.put(key, situation);
      open.add(situation);
      situation.variant = Set.copyOf(states).hashCode();
    } else if (index.isSymmetric() && situation.variant != Set.copyOf(states).hashCode()) {
      return image;
    }
    int depth = from == null ? 0 : from.depth + 1;
    if (depth < situation.depth) {
      situation.depth = depth;
      situation.parent = from;
      situation.call = call;
      situation.start = from == null ? walk.firstState() : from.start;
    }
    if (isNew) {
      plan(walk, situation);
    }
    return situation;
  }

  /** Lists the calls for a new situation. The forbidden ones come first, since they stay in it. */
  private void plan(TrialWalk walk, Situation situation)
      throws FindingException, DriverException, SpecException {
    Set<ActionCall> allowed = walk.allowed();
    Set<ActionCall> calls = new LinkedHashSet<>();
    List<ActionCall> others =
        context.callsToTry(walk.statesAtNextCall(), allowed).stream()
            .filter(call -> context.isTriedAnyway(call, allowed))
            .toList();
    others.stream().filter(call -> context.forbids(call, allowed)).forEach(calls::add);
    walk.possibleCalls().stream()
        .filter(call -> context.isCallable(call.name()))
        .forEach(calls::add);
    calls.addAll(others);
    if (options.probe()) {
      for (ModelState state : walk.statesAtNextCall()) {
        calls.addAll(index.beyondGraph(state));
      }
    }
    situation.untried.addAll(calls);
    int[] numbers =
        walk.states().stream().mapToInt(index::number).filter(number -> number >= 0).toArray();
    boolean isAsked = walk.askEnabled();
    for (int number : numbers) {
      covered.probed.set(number, options.probe());
      covered.asked.set(number, isAsked || covered.asked.get(number));
    }
  }
}

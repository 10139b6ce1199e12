package dev.lockstep.driver.internal.judge;

import dev.lockstep.driver.internal.ActionRules;
import dev.lockstep.driver.internal.code.CodeUnderTest.Reply;
import dev.lockstep.search.internal.HiddenClosure;
import dev.lockstep.search.internal.VisitedStates;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.sessions.Obligations;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The states that the spec can be in after the answers of the code so far. As with the events of a
 * log, each answer takes all of them through the internal steps, then through the step of the call,
 * and then through the internal steps again. Those that fit the observed values remain.
 */
final class PossibleStates {

  /**
   * The extent of a search.
   *
   * @param leavesBounds whether steps out of the bounds of the model are followed
   * @param maxStates the maximum number of states that are considered at the same time
   */
  record Scope(boolean leavesBounds, int maxStates) {}

  /**
   * Each internal step may enlarge the state, so memory can grow with the square of this number.
   */
  private static final int MAX_INTERNAL_STEPS = 4_096;

  private final TrialContext context;
  private final StateSpace space;
  private final Scope scope;
  private List<Candidate> candidates = List.of();
  private @Nullable List<Candidate> closure;

  /** The candidates that were dropped because another one has their state. */
  private final List<Candidate> merged = new ArrayList<>(0);

  private boolean hasSkippedSteps;
  private boolean wasCut;
  private boolean wasOwnStep;

  private PossibleStates(TrialContext context, Scope scope) {
    this.context = context;
    this.space = context.space();
    this.scope = scope;
  }

  /**
   * Returns the states that fit the first observation, if the code began in one of {@code starts}.
   */
  static PossibleStates atStart(
      TrialContext context,
      Scope scope,
      Collection<ModelState> starts,
      SortedMap<Place, LoggedValue> observed)
      throws SpecException {
    PossibleStates states = new PossibleStates(context, scope);
    List<Candidate> first = new ArrayList<>();
    for (ModelState start : starts) {
      if (!context.space().hasInternalSteps() && !context.fits(observed, start)) {
        continue;
      }
      if (start.isInside) {
        first.add(Candidate.start(start, context.requirements()));
      } else if (scope.leavesBounds()) {
        first.add(Candidate.start(start));
      } else {
        states.hasSkippedSteps = true;
      }
    }
    states.keepFitting(states.close(first), observed);
    context.internalUse().recordAnswer(List.of(), states.candidates, states.merged);
    states.merged.clear();
    return states;
  }

  /** Returns the states after an answer, which are none if the spec cannot explain it. */
  PossibleStates after(Exchange exchange) throws SpecException {
    List<Candidate> before = closure();
    PossibleStates next = copy(scope);
    if (before.size() == 1 && !space.hasInternalSteps()) {
      // Most answers stand for a single step from a single state, and so need no search.
      Candidate from = before.getFirst();
      List<Transition> steps = stepsOf(from.state, exchange);
      if (steps.size() == 1 && !mayStay(from.state, exchange)) {
        Candidate end = next.follow(from, steps.getFirst(), /* isInternal= */ false).orElse(null);
        next.wasOwnStep = end != null && context.fits(exchange.observed(), end.state);
        next.candidates = next.wasOwnStep ? List.of(end) : List.of();
        return next;
      }
    }
    List<Candidate> ends = new ArrayList<>();
    for (Candidate from : before) {
      for (Transition step : stepsOf(from.state, exchange)) {
        next.follow(from, step, /* isInternal= */ false).ifPresent(ends::add);
      }
    }
    int moved = ends.size();
    for (Candidate from : before) {
      if (mayStay(from.state, exchange)) {
        ends.add(from);
      }
    }
    boolean isUnchanged = moved == 0 && ends.size() == before.size();
    next.keepFitting(isUnchanged ? before : next.close(next.distinct(ends)), exchange.observed());
    next.wasOwnStep = moved > 0 && next.descendsFrom(ends.subList(0, moved));
    next.merged.addAll(merged);
    context.internalUse().recordAnswer(candidates, next.candidates, next.merged);
    next.merged.clear();
    if (isUnchanged && next.candidates.equals(candidates)) {
      next.closure = before;
      next.merged.addAll(merged);
    }
    return next;
  }

  /** Returns the states that fit an observation if the call itself has taken no step. */
  List<Candidate> fitting(SortedMap<Place, LoggedValue> observed) throws SpecException {
    return closure().stream().filter(each -> context.fits(observed, each.state)).toList();
  }

  /** Returns the same states for a search with another extent. */
  PossibleStates copy(Scope other) {
    PossibleStates copy = new PossibleStates(context, other);
    copy.candidates = candidates;
    copy.hasSkippedSteps = hasSkippedSteps;
    copy.wasCut = wasCut;
    return copy;
  }

  /** Returns the states if the code is known to be in one of the candidates. */
  PossibleStates only(Candidate candidate) {
    PossibleStates one = copy(scope);
    one.candidates = List.of(candidate);
    return one;
  }

  /** Returns the result of giving up a search that was cut off. */
  PossibleStates withoutCandidates() {
    PossibleStates none = copy(scope);
    none.candidates = List.of();
    return none;
  }

  /** Returns the states that fit the last observation. */
  List<Candidate> candidates() {
    return candidates;
  }

  /** Returns the states in which the code may be when it carries out the next call. */
  List<Candidate> closure() throws SpecException {
    if (closure == null) {
      closure = close(candidates);
    }
    return closure;
  }

  boolean hasSoundState() {
    for (int i = 0; i < candidates.size(); i++) {
      if (candidates.get(i).isSound()) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether no path of the spec has been left out, because of a bound or a limit. */
  boolean isComplete() {
    return !hasSkippedSteps && !wasCut;
  }

  /** Returns whether a limit has left out a path of the spec. */
  boolean wasCut() {
    return wasCut;
  }

  /** Returns whether the last answer can be explained by a step that is not internal. */
  boolean hasTakenStep() {
    return wasOwnStep;
  }

  /** Returns the steps that an answer can stand for in a state. */
  List<Transition> stepsOf(ModelState state, Exchange exchange) throws SpecException {
    ActionCall call = exchange.call();
    boolean hasEndings = context.endings().hasAny(call) && exchange.reply() != Reply.NOT_APPLICABLE;
    if (!hasEndings && exchange.returned().isEmpty()) {
      return exchange.isAccepted() ? space.steps(state, call) : List.of();
    }
    List<Transition> steps = new ArrayList<>();
    space
        .steps(state)
        .forEach(
            (other, ofCall) -> {
              if ((exchange.isAccepted() && exchange.isOwn(other))
                  || (hasEndings && mayEndAs(exchange, other))) {
                steps.addAll(ofCall);
              }
            });
    return steps;
  }

  /** Returns whether a call may have ended as another action. Success means its own action. */
  private boolean mayEndAs(Exchange exchange, ActionCall other) {
    ActionRules rules = exchange.rules();
    return context.endings().allows(exchange.call(), rules, other)
        && (!exchange.isAccepted()
            || context.isWithoutAnswer(rules)
            || context
                .endings()
                .hasResults(exchange.call(), rules.outputs(), exchange.returned(), other));
  }

  /** Returns whether the code may give an answer in a state without taking a step for it. */
  private boolean mayStay(ModelState state, Exchange exchange) throws SpecException {
    ActionRules rules = exchange.rules();
    if (exchange.isAccepted()) {
      // A step that changes nothing is a stuttering step, which the spec always allows.
      return !rules.acceptsExactly() && !context.isRequired(state, exchange.call());
    }
    return !context.isRequired(state, exchange.call())
        || (!rules.refusesExactly()
            && context.mayStutter(state, exchange.call(), exchange.observed()));
  }

  private Optional<Candidate> follow(Candidate from, Transition step, boolean isInternal)
      throws SpecException {
    if (!scope.leavesBounds() && !space.staysInside(from.state, step)) {
      hasSkippedSteps = true;
      return Optional.empty();
    }
    String violation = from.violation;
    String beyond = from.falseBeyondBounds;
    // Like TLC, check the first state outside the constraints, too.
    if (violation == null && step.isOfModel && !step.isSound) {
      violation =
          space
              .violatedBy(from.state, step)
              .map(found -> isInternal ? found + " in the internal step " + step.call : found)
              .orElse(null);
    } else if (beyond == null && !step.isOfModel && !space.keepsToBounds()) {
      beyond = space.violatedBy(from.state, step).orElse(null);
    }
    ModelState target = space.target(from.state, step);
    Obligations obligations =
        violation == null
            ? context.requirements().progress(from.obligations, from.state, target)
            : Obligations.NONE;
    Optional<String> unmet = RequirementCheck.violated(obligations);
    if (unmet.isPresent()) {
      obligations = Obligations.NONE;
      if (step.isOfModel) {
        violation = unmet.get() + (isInternal ? " in the internal step " + step.call : "");
      } else if (beyond == null && !space.keepsToBounds()) {
        beyond = unmet.get();
      }
    }
    return Optional.of(
        new Candidate(target, from, step.call, isInternal, violation, beyond, obligations));
  }

  private List<Candidate> close(List<Candidate> from) throws SpecException {
    if (!space.hasInternalSteps()) {
      return from;
    }
    List<Candidate> all = new ArrayList<>(from);
    boolean isComplete =
        HiddenClosure.extend(
            all,
            Candidate.noneVisited(),
            MAX_INTERNAL_STEPS,
            from.size() + scope.maxStates(),
            this::takeInternalStep);
    wasCut |= !isComplete;
    return all;
  }

  private List<Candidate> takeInternalStep(List<Candidate> last, VisitedStates<Candidate> visited)
      throws SpecException {
    List<Candidate> found = new ArrayList<>();
    for (Candidate from : last) {
      for (Transition step : space.internalSteps(from.state)) {
        Optional<Candidate> next = follow(from, step, /* isInternal= */ true);
        if (next.isPresent()) {
          context.internalUse().recordEnabled(step.call);
          addIfNew(next.get(), visited, found);
        }
      }
    }
    return found;
  }

  private List<Candidate> distinct(List<Candidate> all) {
    if (all.size() < 2) {
      return all;
    }
    List<Candidate> found = new ArrayList<>();
    VisitedStates<Candidate> visited = Candidate.noneVisited();
    all.forEach(candidate -> addIfNew(candidate, visited, found));
    return found;
  }

  private void addIfNew(
      Candidate candidate, VisitedStates<Candidate> visited, List<Candidate> found) {
    if (visited.add(candidate)) {
      found.add(candidate);
    } else if (context.internalUse().isOpen()) {
      merged.add(candidate);
    }
  }

  private void keepFitting(List<Candidate> all, SortedMap<Place, LoggedValue> observed) {
    List<Candidate> fitting = new ArrayList<>(1);
    for (Candidate each : all) {
      if (context.fits(observed, each.state)) {
        fitting.add(each);
      }
    }
    wasCut |= fitting.size() > scope.maxStates();
    candidates =
        fitting.size() > scope.maxStates()
            ? List.copyOf(fitting.subList(0, scope.maxStates()))
            : fitting;
  }

  /** Returns whether a candidate is one of {@code ends}, or follows one by internal steps. */
  private boolean descendsFrom(List<Candidate> ends) {
    Collection<Candidate> wanted = ends.size() == 1 ? ends : new HashSet<>(ends);
    for (Candidate candidate : candidates) {
      Candidate at = candidate;
      while (at.isInternal && at.parent != null) {
        at = at.parent;
      }
      if (wanted.contains(at)) {
        return true;
      }
    }
    return false;
  }
}

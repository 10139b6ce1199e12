package dev.lockstep.search.internal;

import dev.lockstep.observation.internal.EventFilter;
import dev.lockstep.observation.internal.Observations;
import dev.lockstep.observation.internal.Refusals;
import dev.lockstep.observation.internal.SpecWithLatitude;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.failure.UnboundedQuantifierException;
import dev.lockstep.tlc.internal.sessions.Obligations;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.ActionFilter;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import dev.lockstep.trace.internal.LoggedCall;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Steps;
import dev.lockstep.trace.internal.TraceEvent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Computes the successors that a node of the search has for a log event. An event can correspond to
 * a single step of the spec, a composition of several steps, or a stuttering step. Hidden steps,
 * which do not appear in the log, may precede the event.
 */
final class NodeExpander {

  /** A consumer of the nodes after an event. */
  @FunctionalInterface
  interface Sink {
    void accept(Node node) throws OutOfBudgetException;
  }

  /** A function that returns the steps for one call of an event. */
  @FunctionalInterface
  private interface Successors {
    List<SpecStep> of(SpecState state, ActionFilter call) throws SpecException;
  }

  /** A state and an event. The event is compared by identity, which is much faster. */
  private record StepKey(SpecState state, TraceEvent event) {
    @Override
    @SuppressWarnings("ReferenceEquality")
    public boolean equals(@Nullable Object other) {
      return other instanceof StepKey key && event == key.event && state.equals(key.state);
    }

    @Override
    public int hashCode() {
      return state.hashCode() + System.identityHashCode(event);
    }
  }

  private static final int MAX_CACHED_STEPS = 16_384;

  private final Spec spec;
  private final Observations observations;
  private final SearchOptions options;
  private final SearchMeter meter;
  private final ActionFilter hiddenActions;
  private final @Nullable LatitudeSteps latitude;
  private final UnsupportedSteps unsupported;
  private final @Nullable OpenChoices openChoices;

  private final PropertyChecks checks;
  private final int extraTiedSteps;
  private @Nullable EventOmissionCounter omissions;
  private @Nullable Map<StepKey, List<SpecStep>> stepCache;
  private @Nullable ViolationListener attempts;
  private boolean hasTiedSteps;
  private boolean wasCutOff;
  private int toleratedErrors;
  private boolean hasSkippedErrors;

  /**
   * Creates an expander that raises each event's bound on its tied hidden steps by {@code
   * extraTiedSteps}.
   */
  NodeExpander(
      Spec spec,
      Observations observations,
      SearchOptions options,
      SearchMeter meter,
      PropertyChecks checks,
      int extraTiedSteps) {
    this.checks = checks;
    this.extraTiedSteps = extraTiedSteps;
    this.spec = spec;
    this.observations = observations;
    this.options = options;
    this.meter = meter;
    this.unsupported = new UnsupportedSteps(spec);
    this.hiddenActions = new HiddenFilter(options.hidden().actions());
    this.latitude =
        spec instanceof SpecWithLatitude wider ? new LatitudeSteps(wider, observations) : null;
    this.openChoices =
        spec instanceof SpecWithLatitude wider ? new OpenChoices(wider, observations) : null;
  }

  /**
   * Returns the tracker of the choices that the events may have left open. It exists only if the
   * spec has latitude.
   */
  Optional<OpenChoices> openChoices() {
    return Optional.ofNullable(openChoices);
  }

  /**
   * Prepares for overlapping calls, whose orders try the same event in the same state many times.
   */
  void expectCalls() {
    stepCache = stepCache == null ? new HashMap<>() : stepCache;
    if (omissions != null) {
      omissions.countByLine();
    }
  }

  UnsupportedSteps unsupported() {
    return unsupported;
  }

  /** Reports each step that agrees with an event to {@code counter}. */
  void countOmissionsWith(EventOmissionCounter counter) {
    omissions = counter;
  }

  void reportAttemptsTo(ViolationListener listener) {
    attempts = listener;
  }

  private void report(TraceEvent event, Node node, boolean isTaken) {
    if (attempts != null) {
      attempts.tried(event, node.searchState(), isTaken);
    }
  }

  /** Skips the steps that cannot be evaluated, up to {@code max} times, instead of throwing. */
  void tolerateErrors(int max) {
    toleratedErrors = max;
  }

  boolean hasSkippedErrors() {
    return hasSkippedErrors;
  }

  private void skipOrThrow(SpecException error, TraceEvent event) throws SpecException {
    if (toleratedErrors == 0) {
      throw errorAt(event, error);
    }
    toleratedErrors--;
    hasSkippedErrors = true;
  }

  /** Returns whether any expanded event had hidden steps tied to it. */
  boolean hasTiedSteps() {
    return hasTiedSteps;
  }

  /**
   * Returns whether a bound has cut off a sequence of hidden steps that still led to new states.
   */
  boolean wasCutOff() {
    return wasCutOff;
  }

  /** Records that a search has stopped taking hidden steps because of their bound. */
  void recordCutOff() {
    wasCutOff = true;
  }

  /** Returns the nodes of the initial states. */
  List<Node> initial(Collection<SpecState> states) throws SpecException {
    List<Node> nodes = new ArrayList<>();
    for (SpecState state : states) {
      String invariant = checks.violatedAtStart(state);
      Obligations obligations =
          invariant == null ? checks.obligationsAtStart(state) : Obligations.NONE;
      String name = obligations.violated().orElse(invariant);
      nodes.add(
          Node.initial(
              state,
              name == null
                  ? PathStatus.SOUND.with(obligations)
                  : PathStatus.of(new Broken(name, state, Optional.empty(), 0))));
    }
    return nodes;
  }

  /**
   * Passes to {@code sink} the nodes that {@code event} leads to from {@code nodes}. {@code number}
   * is the position of the event in the run.
   */
  void expand(Collection<Node> nodes, TraceEvent event, long number, Sink sink)
      throws SpecException, OutOfBudgetException {
    if (nodes.isEmpty()) {
      return;
    }
    Observations.Comparison comparison =
        observations.compare(event, nodes.iterator().next().searchState());
    ActionFilter actions = EventFilter.of(event.steps());
    for (Node node : nodes) {
      expand(node, event, number, comparison.from(node.searchState()), actions, sink);
    }
  }

  /** Expands a single node, and may skip the steps of actions other than {@code call}. */
  void expandAs(@Nullable ActionCall call, Node node, TraceEvent event, long number, Sink sink)
      throws SpecException, OutOfBudgetException {
    ActionFilter actions = EventFilter.of(event.steps());
    if (call != null && actions.wants(call.name(), call.arguments())) {
      actions = ActionFilter.only(call);
    }
    expand(node, event, number, before(node.searchState(), event), actions, sink);
  }

  /** Returns whether {@code state} already has all the values that {@code event} observed. */
  boolean showsNoChange(SpecState state, TraceEvent event, long number)
      throws OutOfBudgetException {
    meter.countStep(event, number);
    Observations.Before before = before(state, event);
    return before.admits() && before.agrees(state);
  }

  private Observations.Before before(SpecState state, TraceEvent event) {
    return observations.compare(event, state).from(state);
  }

  private void expand(
      Node node,
      TraceEvent event,
      long number,
      Observations.Before before,
      ActionFilter actions,
      Sink sink)
      throws SpecException, OutOfBudgetException {
    try {
      if (before.admits()) {
        for (Node from : withTiedSteps(node, event, number)) {
          takeEvent(from, event, number, before, actions, sink);
        }
      } else {
        report(event, node, /* isTaken= */ false);
      }
    } catch (SpecException e) {
      skipOrThrow(e, event);
    }
    meter.countStep(event, number);
  }

  /**
   * Returns {@code node} and the nodes that it reaches by the hidden steps tied to {@code event}.
   */
  private List<Node> withTiedSteps(Node node, TraceEvent event, long number)
      throws SpecException, OutOfBudgetException {
    if (event.tied().calls().isEmpty()) {
      return List.of(node);
    }
    hasTiedSteps = true;
    List<Node> all = new ArrayList<>(List.of(node));
    boolean isComplete =
        HiddenClosure.extend(
            all,
            Node.noneVisited(),
            (long) event.tied().max() + extraTiedSteps,
            Integer.MAX_VALUE,
            (last, reached) -> {
              List<Node> found = new ArrayList<>();
              for (LoggedCall call : event.tied().calls()) {
                found.addAll(takeHiddenStep(last, new EventFilter(call), event, number, reached));
              }
              return found;
            });
    wasCutOff |= !isComplete;
    return all;
  }

  private void takeEvent(
      Node node,
      TraceEvent event,
      long number,
      Observations.Before before,
      ActionFilter actions,
      Sink sink)
      throws SpecException, OutOfBudgetException {
    LatitudeSteps wider = latitude;
    if (wider != null) {
      wider.recordEvent(event, number);
    }
    Steps steps = event.steps();
    boolean stutters =
        steps.stuttering() != Steps.Stuttering.NEVER
            && before.agrees(node.searchState())
            && (steps.stuttering() != Steps.Stuttering.IF_IMPOSSIBLE
                || !isPossible(node.searchState(), steps.calls()))
            && !Refusals.isUnjustified(spec, node.searchState(), steps);
    if (stutters) {
      sink.accept(successor(node, null, event, node.searchState(), number));
    }
    if (steps.isNoStep()) {
      report(event, node, stutters);
      return;
    }
    List<ActionFilter> calls =
        steps.composed()
            ? steps.calls().stream().<ActionFilter>map(EventFilter::new).toList()
            : List.of(actions);
    boolean taken =
        steps.composed()
            ? takeComposed(node, calls, spec::successors, event, number, before, sink)
            : takeOne(node, actions, event, number, before, sink);
    if (wider != null
        && (!taken || wider.mayBeOtherCall(event))
        && wider.mayExplain(node.searchState(), event, number)) {
      taken |=
          takeComposed(
              node,
              calls,
              (from, call) -> wider.steps(from, call, event, number),
              event,
              number,
              before,
              sink);
    }
    report(event, node, taken);
  }

  /** Returns whether the spec allows the calls in this order, or any step if there are none. */
  private boolean isPossible(SpecState state, List<LoggedCall> calls) throws SpecException {
    ActionFilter first = calls.isEmpty() ? ActionFilter.ALL : new EventFilter(calls.getFirst());
    for (SpecStep step : spec.successors(state, first)) {
      if (calls.size() < 2 || isPossible(step.target(), calls.subList(1, calls.size()))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Takes the steps of a single call that agree with the event, and returns whether there were any.
   */
  private boolean takeOne(
      Node node,
      ActionFilter call,
      TraceEvent event,
      long number,
      Observations.Before before,
      Sink sink)
      throws SpecException, OutOfBudgetException {
    Predicate<SpecState> agrees =
        target -> {
          meter.countStepUnchecked();
          return before.agrees(target);
        };
    // After tied steps, the comparison also depends on the state before them.
    Map<StepKey, List<SpecStep>> cache = event.tied().isNone() ? stepCache : null;
    List<SpecStep> steps = cache == null ? null : cache.get(new StepKey(node.searchState(), event));
    if (steps == null) {
      steps = spec.successors(node.searchState(), call, agrees);
      if (cache != null && steps.size() <= 1) {
        if (cache.size() == MAX_CACHED_STEPS) {
          cache.clear();
        }
        cache.put(new StepKey(node.searchState(), event), steps);
      }
    }
    unsupported.recordAttempt(node.searchState(), call, event, !steps.isEmpty());
    for (SpecStep step : steps) {
      sink.accept(successor(node, step.action(), event, step.target(), number));
    }
    return !steps.isEmpty();
  }

  /**
   * Takes the calls in sequence, and returns whether any resulting path agrees with the event. Only
   * the state after the last call is compared.
   */
  private boolean takeComposed(
      Node node,
      List<ActionFilter> calls,
      Successors successors,
      TraceEvent event,
      long number,
      Observations.Before before,
      Sink sink)
      throws SpecException, OutOfBudgetException {
    boolean last = calls.size() == 1;
    boolean taken = false;
    List<SpecStep> steps = successors.of(node.searchState(), calls.getFirst());
    unsupported.recordAttempt(node.searchState(), calls.getFirst(), event, !steps.isEmpty());
    for (SpecStep step : steps) {
      meter.countStep(event, number);
      if (!last || before.agrees(step.target())) {
        Node next = successor(node, step.action(), event, step.target(), number);
        if (last) {
          sink.accept(next);
          taken = true;
        } else {
          taken |=
              takeComposed(
                  next, calls.subList(1, calls.size()), successors, event, number, before, sink);
        }
      }
    }
    return taken;
  }

  /** Returns {@code nodes} and the nodes that they reach by hidden steps before {@code event}. */
  Collection<Node> withHidden(Collection<Node> nodes, TraceEvent event, long number)
      throws SpecException, OutOfBudgetException {
    if (options.hidden().isNone()) {
      return nodes;
    }
    List<Node> all = new ArrayList<>(nodes);
    addHidden(all, event, number, Integer.MAX_VALUE);
    return all;
  }

  /**
   * Adds to {@code nodes} those that are reached by hidden steps before {@code event}, in
   * breadth-first order, until the list has {@code limit} nodes.
   */
  void addHidden(List<Node> nodes, TraceEvent event, long number, int limit)
      throws SpecException, OutOfBudgetException {
    if (options.hidden().isNone()) {
      return;
    }
    boolean isComplete =
        HiddenClosure.extend(
            nodes,
            Node.noneVisited(),
            options.hidden().max(),
            limit,
            (last, reached) -> takeHiddenStep(last, event, number, reached));
    wasCutOff |= !isComplete;
  }

  /**
   * Returns the new nodes that one more hidden step before {@code event} leads to.
   *
   * @param reached the states that fewer hidden steps lead to; the states of the result are added
   *     to it
   */
  List<Node> takeHiddenStep(
      Collection<Node> nodes, TraceEvent event, long number, VisitedStates<Node> reached)
      throws SpecException, OutOfBudgetException {
    return takeHiddenStep(nodes, hiddenActions, event, number, reached);
  }

  private List<Node> takeHiddenStep(
      Collection<Node> nodes,
      ActionFilter actions,
      TraceEvent event,
      long number,
      VisitedStates<Node> reached)
      throws SpecException, OutOfBudgetException {
    List<Node> found = new ArrayList<>();
    for (Node node : nodes) {
      try {
        addHiddenSteps(node, actions, event, number, reached, found);
      } catch (SpecException e) {
        // The event's own arguments are not the cause.
        skipOrThrow(e, TraceEvent.ANY.from(event.origin()));
      }
      meter.checkStateCount(reached.size(), event, number);
    }
    return found;
  }

  private void addHiddenSteps(
      Node node,
      ActionFilter actions,
      TraceEvent event,
      long number,
      VisitedStates<Node> reached,
      List<Node> found)
      throws SpecException, OutOfBudgetException {
    List<SpecStep> steps = spec.successors(node.searchState(), actions);
    if (latitude != null) {
      steps = latitude.withWeakerGuard(node.searchState(), actions, steps);
    }
    unsupported.recordAttempt(node.searchState(), actions, event, !steps.isEmpty());
    for (SpecStep step : steps) {
      meter.countStep(event, number);
      if (!reached.isSettled(step.target())) {
        Node next =
            successor(node, step.action(), event, /* isHidden= */ true, step.target(), number);
        if (reached.add(next)) {
          found.add(next);
        }
      }
    }
  }

  private Node successor(
      Node node, @Nullable ActionCall call, TraceEvent event, SpecState target, long number)
      throws SpecException {
    if (omissions != null) {
      omissions.note(event, number, node.searchState(), target);
    }
    return successor(node, call, event, /* isHidden= */ false, target, number);
  }

  /** Returns the node after a step of {@code event}, or after a hidden step before it. */
  private Node successor(
      Node node,
      @Nullable ActionCall call,
      TraceEvent event,
      boolean isHidden,
      SpecState target,
      long number)
      throws SpecException {
    TraceEvent logged = isHidden ? null : event;
    if (openChoices != null) {
      openChoices.recordStep(node.searchState(), call, target, logged, number);
    }
    PathStatus status = node.status();
    if (node.isSound() && call != null) {
      String name = checks.violatedBy(node.searchState(), target, event);
      if (name == null && !status.obligations().isEmpty()) {
        status =
            status.with(
                checks.progress(status.obligations(), node.searchState(), target, event.origin()));
        name = status.obligations().violated().orElse(null);
      }
      if (name != null) {
        status =
            PathStatus.of(
                new Broken(
                    name,
                    node.inLogNames(target),
                    Optional.of(isHidden ? hiddenStep(call, event) : event),
                    number));
      }
    }
    return options.keepPaths()
        ? node.successorWithPath(call, logged, target, status)
        : node.successor(target, status);
  }

  /** Returns an event that names a hidden step and has the line of the next logged event. */
  private static TraceEvent hiddenStep(ActionCall call, TraceEvent next) {
    return TraceEvent.ANY
        .from(next.origin())
        .with(LoggedCall.of(call.name(), call.arguments().stream().map(LoggedValue::of).toList()));
  }

  /**
   * Returns the exception for an event. If omitted arguments caused the error, the message names
   * them.
   */
  private EventEvaluationException errorAt(TraceEvent event, SpecException cause) {
    if (cause instanceof EventEvaluationException placed) {
      return placed;
    }
    String message = String.valueOf(cause.getMessage());
    List<String> omitted =
        event.steps().calls().stream()
            .flatMap(call -> EventOmissionCounter.arguments(call, spec.actions()).stream())
            .distinct()
            .toList();
    if (cause instanceof UnboundedQuantifierException && !omitted.isEmpty()) {
      message =
          "%s lacks %s, %s cannot be searched for; log it, or bound its set in the configuration. The spec's error is: %s"
              .formatted(
                  event.line() == 0 ? "the event" : "line " + event.line(),
                  String.join(" and ", omitted),
                  omitted.size() == 1 ? "which" : "at least one of which",
                  message);
    }
    return new EventEvaluationException(event.origin(), message, cause);
  }
}

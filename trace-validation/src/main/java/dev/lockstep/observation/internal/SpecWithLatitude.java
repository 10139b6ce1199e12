package dev.lockstep.observation.internal;

import dev.lockstep.catalog.internal.LatitudeModule;
import dev.lockstep.observation.EventFilter;
import dev.lockstep.tlc.ActionCall;
import dev.lockstep.tlc.ActionExplanation;
import dev.lockstep.tlc.ActionFilter;
import dev.lockstep.tlc.Atoms;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.SpecState;
import dev.lockstep.tlc.SpecStep;
import dev.lockstep.tlc.internal.evaluation.CrossChecked;
import dev.lockstep.tlc.internal.forwarding.ForwardingSpec;
import dev.lockstep.trace.LoggedCall;
import dev.lockstep.trace.Steps;
import dev.lockstep.trace.TraceEvent;
import dev.lockstep.value.TlaValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A spec that also knows the steps of its {@link LatitudeModule}. It answers like the strict spec,
 * unless it is asked for these steps, or for an added action by name. Thread-safe.
 */
public final class SpecWithLatitude extends ForwardingSpec {

  private final LatitudeModule latitude;
  private final WiderSpec wider;

  /** Takes over {@code strict}, which was loaded from {@code source}. */
  public SpecWithLatitude(Spec strict, SpecSource source, LatitudeModule latitude) {
    this(strict, latitude, new WiderSpec(strict, source, latitude));
  }

  private SpecWithLatitude(Spec strict, LatitudeModule latitude, WiderSpec wider) {
    super(strict);
    this.latitude = latitude;
    this.wider = wider;
  }

  /** Returns {@code spec} without its latitude, if it has any. */
  public static Spec strict(Spec spec) {
    return spec instanceof SpecWithLatitude with ? with.reference : spec;
  }

  /** Is {@link CrossChecked#always(Spec)}, but keeps the latitude. */
  public static Spec crossChecked(Spec spec) {
    Spec checked = CrossChecked.always(strict(spec));
    return spec instanceof SpecWithLatitude with
        ? new SpecWithLatitude(checked, with.latitude, with.wider)
        : checked;
  }

  /** Returns what is left to implementations. */
  public LatitudeModule latitude() {
    return latitude;
  }

  /** Says whether {@code event} may be a step of an action with latitude. */
  public boolean concerns(TraceEvent event) {
    List<LoggedCall> calls = event.steps().calls();
    return calls.isEmpty()
        || calls.stream()
            .map(LoggedCall::action)
            .anyMatch(
                name -> latitude.actions().contains(name) || latitude.added().containsKey(name));
  }

  /** Returns the steps of the wider spec, with choices from the numbers in {@code event}. */
  public List<SpecStep> widerSteps(SpecState from, ActionFilter filter, TraceEvent event)
      throws SpecException {
    return wider.successors(from, filter, event);
  }

  /** The same with choices from the set {@code numbers}. */
  public List<SpecStep> widerSteps(SpecState from, ActionFilter filter, TlaValue numbers)
      throws SpecException {
    return wider.successors(from, filter, numbers);
  }

  /** Reads {@code Increment(r, 3)} as {@code IncrementBy(r, 3)}, if that is an added action. */
  public TraceEvent withAmounts(TraceEvent event) {
    if (latitude.added().isEmpty()) {
      return event;
    }
    List<LoggedCall> calls = event.steps().calls().stream().map(this::withAmount).toList();
    return calls.equals(event.steps().calls())
        ? event
        : event.with(new Steps(calls, event.steps().stuttering()));
  }

  private LoggedCall withAmount(LoggedCall call) {
    String name = call.action() + "By";
    List<String> parameters = latitude.added().get(name);
    return parameters != null
            && call.arguments().filter(given -> given.size() == parameters.size()).isPresent()
        ? new LoggedCall(name, call.arguments(), call.like())
        : call;
  }

  private Optional<TraceEvent> ofAddedAction(ActionFilter filter) {
    return filter instanceof EventFilter(LoggedCall call)
            && latitude.added().containsKey(call.action())
        ? Optional.of(TraceEvent.ANY.with(call))
        : Optional.empty();
  }

  @Override
  public SortedMap<String, List<String>> actions() {
    SortedMap<String, List<String>> all = new TreeMap<>(reference.actions());
    all.putAll(latitude.added());
    return all;
  }

  @Override
  public List<SpecStep> successors(SpecState state, ActionFilter filter) throws SpecException {
    Optional<TraceEvent> added = ofAddedAction(filter);
    return added.isPresent()
        ? wider.successors(state, filter, added.get())
        : reference.successors(state, filter);
  }

  @Override
  public List<SpecStep> successors(
      SpecState state, ActionFilter filter, Predicate<SpecState> accepts) throws SpecException {
    return ofAddedAction(filter).isPresent()
        ? super.successors(state, filter, accepts)
        : reference.successors(state, filter, accepts);
  }

  @Override
  public List<ActionExplanation> explain(SpecState state, ActionFilter filter)
      throws SpecException {
    Optional<TraceEvent> added = ofAddedAction(filter);
    return added.isPresent()
        ? wider.explain(state, filter, added.get())
        : reference.explain(state, filter);
  }

  @Override
  public List<SpecState> initialStates() throws SpecException {
    return reference.initialStates();
  }

  @Override
  public boolean isBeyondBounds(SpecState state, ActionCall call) throws SpecException {
    return reference.isBeyondBounds(state, call);
  }

  @Override
  public boolean withinConstraints(SpecState state) throws SpecException {
    return reference.withinConstraints(state);
  }

  @Override
  public boolean withinConstraints(SpecState from, SpecState target) throws SpecException {
    return reference.withinConstraints(from, target);
  }

  @Override
  public SpecState state(Map<String, TlaValue> values) {
    return reference.state(values);
  }

  @Override
  public long fingerprint(TlaValue value) {
    return reference.fingerprint(value);
  }

  @Override
  public TlaValue evaluate(String name, SpecState state) throws SpecException {
    return reference.evaluate(name, state);
  }

  @Override
  public boolean holds(String name, SpecState state) throws SpecException {
    return reference.holds(name, state);
  }

  @Override
  public boolean holds(String name, SpecState from, SpecState to) throws SpecException {
    return reference.holds(name, from, to);
  }

  @Override
  public Atoms atoms(List<TlaValue> atoms) {
    return reference.atoms(atoms);
  }

  @Override
  public void close() {
    wider.close();
    super.close();
  }
}

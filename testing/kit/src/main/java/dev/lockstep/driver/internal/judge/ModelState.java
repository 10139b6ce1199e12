package dev.lockstep.driver.internal.judge;

import dev.lockstep.driver.internal.code.ShownState;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.value.TlaValue;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A state of the spec, with the answers that {@link StateSpace} has cached for it. Two instances
 * are equal if all variables are, whatever a {@code VIEW} or {@code SYMMETRY} says.
 */
public final class ModelState {

  static final int NOT_LOOKED_UP = -2;

  /** The state as the spec without bounds has it. */
  final SpecState unbounded;

  /** Whether the state has been reached without leaving the bounds of the model. */
  boolean isInside;

  /** Whether the state is known to satisfy the invariants. */
  boolean isSound;

  /** The number that {@link ExploredGraph} has found for the state. */
  int number = NOT_LOOKED_UP;

  boolean hasAnswers;
  @Nullable Map<ActionCall, List<Transition>> steps;
  boolean hasAllSteps;
  @Nullable List<Transition> internalSteps;
  @Nullable Set<ActionCall> allowed;
  FairSteps.@Nullable Enabled fairSteps;
  @Nullable Map<String, TlaValue> values;

  /** Whether the latest observation that fitted is known to omit nothing and to lose nothing. */
  boolean isShownExactly;

  /** The content of the latest observation that has fitted, or a weak reference to it. */
  private @Nullable Object fitting;

  private final Spec boundedSpec;
  private final ToLongFunction<SpecState> fingerprints;
  private final int hash;
  private @Nullable SpecState bounded;
  private long fingerprint;

  ModelState(
      SpecState unbounded,
      Spec boundedSpec,
      boolean isOneSpec,
      ToLongFunction<SpecState> fingerprints) {
    this.fingerprints = fingerprints;
    this.unbounded = unbounded;
    this.boundedSpec = boundedSpec;
    this.bounded = isOneSpec ? unbounded : null;
    this.hash = unbounded.hashCode();
  }

  /** Returns the state as the spec with the model's bounds has it. */
  public SpecState bounded() {
    if (bounded == null) {
      bounded = boundedSpec.state(unbounded.values());
    }
    return bounded;
  }

  /** Returns a hash that is the same for the states that the model's graph merges. */
  public long fingerprint() {
    if (fingerprint == 0) {
      fingerprint = fingerprints.applyAsLong(bounded());
    }
    return fingerprint;
  }

  /** Returns whether the state has been reached without leaving the bounds of the model. */
  public boolean isInside() {
    return isInside;
  }

  /** Returns whether an observation is known to repeat the latest one that has fitted the state. */
  @SuppressWarnings("unchecked") // only recordFitting creates such a reference
  boolean isKnownToFit(Object observation) {
    return fitting instanceof WeakReference<?> weak
        ? ((WeakReference<Object>) weak).refersTo(observation)
        : observation instanceof ShownState shown && shown.hasContent(fitting);
  }

  /** Remembers an observation without keeping its converted values, which can be large. */
  void recordFitting(Object observation) {
    Object content = observation instanceof ShownState shown ? shown.content() : null;
    fitting = content != null ? content : new WeakReference<>(observation);
    isShownExactly = false;
  }

  void markInside() {
    if (!isInside) {
      // The cached steps were computed for a state outside the bounds.
      forgetAnswers();
      isInside = true;
    }
  }

  void forgetAnswers() {
    hasAnswers = false;
    steps = null;
    hasAllSteps = false;
    internalSteps = null;
    allowed = null;
    fairSteps = null;
    values = null;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other
        || (other instanceof ModelState state
            && hash == state.hash
            && unbounded.equals(state.unbounded));
  }

  @Override
  public int hashCode() {
    return hash;
  }

  @Override
  public String toString() {
    return unbounded.values().entrySet().stream()
        .map(variable -> variable.getKey() + " = " + variable.getValue())
        .collect(Collectors.joining(", "));
  }
}

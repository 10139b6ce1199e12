package dev.lockstep.driver.internal.judge;

import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.value.TlaValue;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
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

  private @Nullable WeakReference<Object> fitting;
  private final Spec boundedSpec;
  private final int hash;
  private @Nullable SpecState bounded;
  private OptionalLong fingerprint = OptionalLong.empty();

  ModelState(SpecState unbounded, Spec boundedSpec, boolean isOneSpec) {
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

  /** Returns the fingerprint under which the model's graph has this state. */
  public long fingerprint() {
    if (fingerprint.isEmpty()) {
      fingerprint = OptionalLong.of(bounded().fingerprint());
    }
    return fingerprint.getAsLong();
  }

  /** Returns whether the state has been reached without leaving the bounds of the model. */
  public boolean isInside() {
    return isInside;
  }

  /** Returns whether this very object is the latest observation that has fitted the state. */
  boolean isKnownToFit(Object observation) {
    return fitting != null && fitting.refersTo(observation);
  }

  /** Remembers an observation, but only while the code's side keeps it, because it can be large. */
  void recordFitting(Object observation) {
    fitting = new WeakReference<>(observation);
    isShownExactly = false;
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

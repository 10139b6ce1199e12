package dev.lockstep.tlc.engine.internal.compiled;

import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.interpreted.InterpretedState;
import dev.lockstep.tlc.internal.KeyedState;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.value.TlaValue;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tlc2.tool.TLCState;

/**
 * A state that can be represented for both Lockstep's evaluator and TLC. It starts in the
 * representation of the evaluator that created it, and is converted to the other representation on
 * demand. States that have Lockstep's representation are compared in that representation.
 */
public final class DualState implements SpecState, KeyedState, InterpretedState.Convertible {

  final DualStateFactory states;
  private volatile Value @Nullable [] vector;
  private volatile @Nullable InterpretedState reference;

  /** The values of the state from which TLC computed this one, until this one is converted. */
  private volatile Value @Nullable [] source;

  /** The fingerprints of the values, once {@link #fingerprints} was called with this state. */
  private volatile long @Nullable [] ownFingerprints;

  /** The cached hash, or 0 if it is not yet computed. */
  private long hash;

  DualState(
      DualStateFactory states, Value @Nullable [] vector, @Nullable InterpretedState reference) {
    this.states = states;
    this.vector = vector;
    this.reference = reference;
  }

  /** Creates a state that TLC has computed from {@code source}. */
  DualState(InterpretedState reference, DualState source) {
    this(source.states, null, reference);
    this.source = source.vector;
  }

  /**
   * Returns the values of the variables for Lockstep's evaluator.
   *
   * @throws EvaluationException if a value cannot be enumerated
   */
  public Value[] vector() {
    Value[] known = vector;
    if (known == null) {
      states.spec.lock().checkOpen();
      TLCState state = toInterpreted().state();
      Value[] before = source;
      known =
          before == null
              ? states.converter.fromTlc(state)
              : states.successors.fromTlc(state, before);
      vector = known;
      source = null;
    }
    return known;
  }

  @Override
  public InterpretedState toInterpreted() {
    InterpretedState known = reference;
    if (known == null) {
      states.spec.lock().checkOpen();
      known = new InterpretedState(states.spec, states.converter.toTlc(vector()));
      reference = known;
    }
    return known;
  }

  @Override
  public TlaValue get(String variable) {
    Value[] known = vector;
    return known == null || !states.spec.isVariable(variable)
        ? toInterpreted().get(variable)
        : states.values.toTla(known[states.index(variable)]);
  }

  @Override
  public @Nullable TlaValue entry(String variable, String key) {
    Value[] known = vector;
    if (known == null || !states.spec.isVariable(variable)) {
      return null;
    }
    Value function = known[states.index(variable)];
    if (function.kind() != Value.FUNCTION || function.isSequence()) {
      return null;
    }
    Value[] keys = function.domain().items();
    Value found = null;
    for (int i = 0; i < keys.length; i++) {
      // Keys of different kinds can have the same text.
      byte kind = keys[i].kind();
      if (kind != keys[0].kind() || (kind != Value.STRING && kind != Value.MODEL_VALUE)) {
        return null;
      }
      found = keys[i].text().equals(key) ? function.items()[i] : found;
    }
    return found == null ? null : states.values.toTla(found);
  }

  @Override
  public boolean agreesOn(String variable, SpecState other) {
    DualState that = states.checkOwn(other);
    Value[] these = vector;
    Value[] those = that.vector;
    if (these == null || those == null) {
      return toInterpreted().agreesOn(variable, that.toInterpreted());
    }
    int index = states.index(variable);
    return these[index].is(those[index]);
  }

  @Override
  public SortedMap<String, TlaValue> values() {
    SortedMap<String, TlaValue> values = new TreeMap<>();
    for (String variable : states.spec.variables()) {
      values.put(variable, get(variable));
    }
    return Collections.unmodifiableSortedMap(values);
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // a value that a step did not change is the same object
  public long[] fingerprints(SpecState near) {
    DualState other = states.checkOwn(near);
    Value[] known = vector;
    if (known == null) {
      return toInterpreted().fingerprints(other.toInterpreted());
    }
    Value[] nearValues = other.vector;
    long[] nearFingerprints = other.ownFingerprints;
    long[] fingerprints = new long[known.length];
    for (int slot = 0; slot < known.length; slot++) {
      int index = states.indices[slot];
      fingerprints[slot] =
          nearFingerprints != null && nearValues != null && nearValues[index] == known[index]
              ? nearFingerprints[slot]
              : states.fingerprint(known[index]);
    }
    if (other == this) {
      ownFingerprints = fingerprints.clone();
    }
    return fingerprints;
  }

  @Override
  public long fingerprint() {
    Value[] known = vector;
    return known == null ? toInterpreted().fingerprint() : states.fingerprint(known, hash());
  }

  @Override
  public long hash() {
    long known = hash;
    if (known == 0) {
      try {
        Value[] values = vector();
        for (int i = 0; i < values.length; i++) {
          known += values[i].hashAt(i);
        }
      } catch (EvaluationException e) {
        known = toInterpreted().contentFingerprint();
      }
      hash = known;
    }
    return known;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    if (!(other instanceof DualState that) || states != that.states) {
      return false;
    }
    return (vector == null || that.vector == null)
        ? toInterpreted().equals(that.toInterpreted())
        : hash() == that.hash();
  }

  @Override
  public int hashCode() {
    return Long.hashCode(hash());
  }

  @Override
  public String toString() {
    return toInterpreted().toString();
  }
}

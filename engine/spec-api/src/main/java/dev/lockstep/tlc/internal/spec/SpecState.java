package dev.lockstep.tlc.internal.spec;

import dev.lockstep.tlc.Spec;
import dev.lockstep.value.TlaValue;
import java.util.SortedMap;

/**
 * A state of a loaded spec, with one value for each variable. Two states of the same {@link Spec}
 * are equal if all their variables are equal. States of different specs are never equal. Instances
 * are immutable and thread-safe.
 */
public interface SpecState {

  /**
   * Returns the value of {@code variable}. The name may also be that of a state function which the
   * spec defines. If that cannot be evaluated in this state, the result is a model value that the
   * spec does not have, and whose name says why.
   *
   * @throws IllegalArgumentException if the spec has no such variable or state function
   */
  TlaValue get(String variable);

  /**
   * Returns whether {@code variable} has the same value in {@code other}, which is a state of the
   * same spec. This is faster than comparing the results of {@link #get}.
   *
   * @throws IllegalArgumentException if the spec has no such variable
   */
  boolean agreesOn(String variable, SpecState other);

  /** Returns the values of all variables by name. */
  SortedMap<String, TlaValue> values();

  /**
   * Returns TLC's 64-bit fingerprints of the values, one for each variable in the order of {@link
   * Spec#variables}. They depend only on the values, and not on any view or symmetry.
   *
   * @param near a state of the same spec that shares values with this one, such as its predecessor.
   *     Its fingerprints may be reused for the shared values
   */
  long[] fingerprints(SpecState near);

  /**
   * Returns TLC's 64-bit fingerprint of this state, after applying the view or symmetry if there is
   * one.
   */
  long fingerprint();

  /**
   * Returns a 64-bit hash of all variables, which may be much cheaper than a fingerprint. It must
   * not be stored, or compared with that of another spec's state.
   */
  default long hash() {
    return StateSearch.keyOfAllVariables(this);
  }
}

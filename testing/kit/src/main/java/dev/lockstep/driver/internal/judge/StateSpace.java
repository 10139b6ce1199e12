package dev.lockstep.driver.internal.judge;

import dev.lockstep.tlc.ActionCall;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/** The numbered states of a spec that a {@link TrialWalk} moves through. */
public interface StateSpace {
  /** Returns the number of initial states, which have the lowest numbers. */
  int initialStates();

  /** Returns the state with this number. */
  SpecState state(int number) throws SpecException;

  /** Returns the calls that lead from a state to a state of this space. */
  Set<ActionCall> calls(int state) throws SpecException;

  /** Returns the states of this space that a call leads to. */
  SortedSet<Integer> targets(int state, ActionCall call) throws SpecException;

  /** Returns the condition of the configuration that an initial state violates, if any. */
  Optional<String> violatedAtStart(int state) throws SpecException;

  /**
   * Returns the violated condition, if any, for each step of a call that ends in {@code targets}.
   */
  List<Optional<String>> violatedBy(int state, ActionCall call, Set<Integer> targets)
      throws SpecException;

  /** Returns whether a {@code VIEW} or {@code SYMMETRY} merges states. */
  boolean mergesStates();
}

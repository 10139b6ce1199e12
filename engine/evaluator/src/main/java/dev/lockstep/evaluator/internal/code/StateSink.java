package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.value.Sets;
import dev.lockstep.evaluator.internal.value.Value;

/** A callback that receives the states that a {@link CompiledRelation} generates. */
public interface StateSink {

  /**
   * Receives a state whose variables start at {@code values[offset]}. The caller overwrites the
   * array afterwards.
   */
  void accept(Value[] values, int offset);

  /**
   * Receives a successor of the state in the first {@code variables} elements of {@code step}. The
   * successor's variables follow, but only those in {@code assigned} have a value. The others are
   * unchanged.
   */
  default void acceptChanges(Value[] step, int variables, int[] assigned) {
    Value[] state = Sets.copy(step, variables);
    for (int i : assigned) {
      state[i] = step[variables + i];
    }
    accept(state, 0);
  }

  /** Receives the number of intermediate states of a {@code \cdot}, which count as generated. */
  default void countIntermediate(int states) {}
}

package dev.lockstep.evaluator.internal.code;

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
   * successor's variables follow, and are null where they are unchanged.
   */
  default void acceptChanges(Value[] step, int variables) {
    Value[] state = new Value[variables];
    for (int i = 0; i < variables; i++) {
      state[i] = step[variables + i] == null ? step[i] : step[variables + i];
    }
    accept(state, 0);
  }

  /** Receives the number of intermediate states of a {@code \cdot}, which count as generated. */
  default void countIntermediate(int states) {}
}

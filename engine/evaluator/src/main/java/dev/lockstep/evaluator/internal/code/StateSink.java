package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.value.Value;

/** A callback that receives the states that a {@link CompiledRelation} generates. */
public interface StateSink {

  /**
   * Receives a state whose variables start at {@code values[offset]}. The caller overwrites the
   * array afterwards.
   */
  void accept(Value[] values, int offset);

  /** Receives the number of intermediate states of a {@code \cdot}, which count as generated. */
  default void countIntermediate(int states) {}
}

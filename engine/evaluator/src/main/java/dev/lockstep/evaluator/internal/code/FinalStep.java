package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The step at the end of a compiled action. It passes each successor to a {@link StateSink}, or
 * collects it as an intermediate state of a {@link CompositionStep}.
 */
final class FinalStep extends ActionStep {

  private final int variables;
  private @Nullable StateSink sink;
  private @Nullable List<Value[]> collected;

  /** The number of compositions whose second operand is running. */
  private int compositions;

  FinalStep(int variables) {
    this.variables = variables;
  }

  void sendTo(StateSink receiver) {
    sink = receiver;
  }

  @Override
  boolean run(Value[] frame, int unassigned) {
    if (collected != null) {
      collected.add(Arrays.copyOfRange(frame, variables, 2 * variables));
    } else if (unassigned > 0) {
      throw EvaluationException.error("a step leaves a variable without a value");
    } else {
      Objects.requireNonNull(sink).accept(frame, variables);
    }
    return false;
  }

  /**
   * Runs a chain of steps that ends in this one, and returns the states that it generates. These
   * states may lack values for some variables.
   *
   * @param assigned the values with which the next state begins, with null for the other variables
   */
  List<Value[]> collect(ActionStep first, Value[] frame, Value[] assigned) {
    int unassigned = 0;
    for (Value value : assigned) {
      unassigned += value == null ? 1 : 0;
    }
    Value[] next = Arrays.copyOfRange(frame, variables, 2 * variables);
    List<Value[]> outer = collected;
    List<Value[]> states = new ArrayList<>();
    collected = states;
    System.arraycopy(assigned, 0, frame, variables, variables);
    try {
      first.run(frame, unassigned);
    } finally {
      System.arraycopy(next, 0, frame, variables, variables);
      collected = outer;
    }
    return states;
  }

  /**
   * Records that a composition begins its second steps. TLC counts the intermediate states as
   * generated, unless the composition is a part of another one.
   */
  void enterComposition(int intermediateStates) {
    if (compositions++ == 0 && collected == null && sink != null) {
      sink.countIntermediate(intermediateStates);
    }
  }

  void leaveComposition() {
    compositions--;
  }
}

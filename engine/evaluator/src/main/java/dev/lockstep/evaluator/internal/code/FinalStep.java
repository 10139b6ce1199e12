package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.Term;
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
  int compositionDepth;

  FinalStep(int variables) {
    this.variables = variables;
  }

  void sendTo(StateSink receiver) {
    sink = receiver;
  }

  @Override
  boolean execute(Value[] frame, int unassigned) {
    if (collected != null) {
      Value[] state = new Value[variables];
      Arrays.setAll(state, i -> frame[variables + i] != null ? frame[variables + i] : frame[i]);
      collected.add(state);
    } else if (unassigned > 0) {
      throw EvaluationException.error("a step leaves a variable without a value");
    } else {
      Objects.requireNonNull(sink).accept(frame, variables);
    }
    return false;
  }

  /** Returns whether a conjunct says that a variable of the state keeps its value. */
  boolean keeps(Term conjunct) {
    return conjunct.op() == Op.KEEP
        && conjunct.operand(1).op() == Op.SLOT
        && conjunct.operand(1).slot() < variables
        && conjunct.operand(0).slot() == conjunct.operand(1).slot() + variables;
  }

  /**
   * Runs this step for a successor in which the variables with empty primed slots are unchanged.
   */
  void runKeeping(Value[] frame, int unassigned) {
    if (collected != null || unassigned > 0) {
      execute(frame, unassigned);
    } else {
      Objects.requireNonNull(sink).acceptChanges(frame, variables);
    }
  }

  /**
   * Runs a chain of steps that ends in this one, and returns the states that it generates. A
   * variable that the chain does not assign keeps its current value.
   */
  List<Value[]> collect(ActionStep first, Value[] frame) {
    Value[] next = Arrays.copyOfRange(frame, variables, 2 * variables);
    List<Value[]> outer = collected;
    List<Value[]> states = new ArrayList<>();
    collected = states;
    Arrays.fill(frame, variables, 2 * variables, null);
    try {
      first.run(frame, variables);
    } finally {
      System.arraycopy(next, 0, frame, variables, variables);
      collected = outer;
    }
    return states;
  }

  /**
   * Counts the intermediate states of a composition as generated, unless the composition is a part
   * of another one. TLC does the same.
   */
  void countIntermediate(int states) {
    if (compositionDepth == 0 && sink != null) {
      sink.countIntermediate(states);
    }
  }
}

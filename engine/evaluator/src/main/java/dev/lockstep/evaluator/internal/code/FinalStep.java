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

  /** Returns the variables for which there is no conjunct that {@link #keeps} them. */
  int[] variablesNotKeptBy(List<Term> keeping) {
    boolean[] isKept = new boolean[variables];
    for (Term conjunct : keeping) {
      isKept[conjunct.operand(1).slot()] = true;
    }
    int[] others = new int[variables - keeping.size()];
    for (int i = 0, count = 0; i < variables; i++) {
      if (!isKept[i]) {
        others[count++] = i;
      }
    }
    return others;
  }

  /**
   * Runs this step for the successor in which only the given variables change. Returns false, and
   * does nothing, if one of them has no next value or if the successor is an intermediate state.
   */
  boolean runIfAssigned(Value[] frame, int[] changed) {
    // An initial predicate has no current state.
    if (collected != null || frame[0] == null) {
      return false;
    }
    for (int variable : changed) {
      if (frame[variables + variable] == null) {
        return false;
      }
    }
    Objects.requireNonNull(sink).acceptChanges(frame, variables, changed);
    return true;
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

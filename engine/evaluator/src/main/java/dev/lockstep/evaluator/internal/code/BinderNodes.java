package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.RecursiveDefinition;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * Factory methods for the nodes that bind slots (the storage for variables and bound names) without
 * looping over a collection: {@code LET}, arguments and recursive calls. Each node restores the old
 * values of its slots afterwards, because recursion can enter the same node again.
 */
final class BinderNodes {

  private BinderNodes() {}

  static void swapSlots(Value[] frame, int[] slots, Value[] values) {
    for (int i = 0; i < slots.length; i++) {
      Value old = frame[slots[i]];
      frame[slots[i]] = values[i];
      values[i] = old;
    }
  }

  @SuppressWarnings("NullAway") // a slot may be empty
  static Value evaluateWith(Value[] frame, int slot, @Nullable Value bound, ExpressionNode body) {
    Value outer = frame[slot];
    frame[slot] = bound;
    try {
      return body.value(frame);
    } finally {
      frame[slot] = outer;
    }
  }

  static boolean testWith(Value[] frame, int slot, Value bound, ExpressionNode body) {
    Value outer = frame[slot];
    frame[slot] = bound;
    try {
      return body.test(frame);
    } finally {
      frame[slot] = outer;
    }
  }

  static ExpressionNode argument(int slot, ExpressionNode argument, ExpressionNode body) {
    return new ExpressionNode() {
      @Override
      Value evaluate(Value[] frame) {
        Value value;
        try {
          value = argument.value(frame);
        } catch (EvaluationException e) {
          value = null;
        }
        return evaluateWith(frame, slot, value, body);
      }
    };
  }

  static ExpressionNode call(
      ExpressionCompiler compiler, RecursiveDefinition recursion, ExpressionNode[] arguments) {
    int[] parameters = recursion.parameters();
    return new ExpressionNode() {
      private @Nullable ExpressionNode body;

      @Override
      Value evaluate(Value[] frame) {
        if (body == null) {
          body = compiler.compile(recursion.body());
        }
        EvaluationException.throwIfInterrupted();
        Value[] values = values(arguments, frame);
        swapSlots(frame, parameters, values);
        Value result = body.value(frame);
        swapSlots(frame, parameters, values);
        return result;
      }
    };
  }

  /** The node for a {@code LET} whose value is stored in a slot. */
  static final class Let extends ExpressionNode {
    private final int slot;
    private final ExpressionNode bound;
    private final ExpressionNode body;

    Let(int slot, ExpressionNode bound, ExpressionNode body) {
      this.slot = slot;
      this.bound = bound;
      this.body = body;
    }

    @Override
    Value evaluate(Value[] frame) {
      return evaluateWith(frame, slot, bound.value(frame), body);
    }

    boolean decide(Value[] frame) {
      return testWith(frame, slot, bound.value(frame), body);
    }
  }
}

package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.evaluator.internal.value.ValueOrder;

/** The nodes of logical operators and comparisons. */
final class ConditionNodes {

  private ConditionNodes() {}

  static ExpressionNode not(ExpressionNode operand) {
    return operand instanceof Equal equal
        ? new Equal(equal.left, equal.right, !equal.expected)
        : new Not(operand);
  }

  static ExpressionNode equal(ExpressionNode left, ExpressionNode right) {
    return new Equal(left, right, true);
  }

  static ExpressionNode pairsEqual(ExpressionNode[] operands) {
    return new ExpressionNode.Condition() {
      @Override
      boolean decide(Value[] frame) {
        boolean areEqual = true;
        for (int i = 0; i < operands.length; i += 2) {
          // Do not short-circuit: TLC evaluates both tuples completely before it compares them.
          Value left = operands[i].value(frame);
          Value right = operands[i + 1].value(frame);
          areEqual = areEqual && (left == right || ValueOrder.equal(left, right));
        }
        return areEqual;
      }
    };
  }

  static ExpressionNode enabled(ActionStep action, int[] primedSlots) {
    return new ExpressionNode.Condition() {
      @Override
      boolean decide(Value[] frame) {
        if (areEmpty(frame, primedSlots)) {
          return action.run(frame, Integer.MAX_VALUE);
        }
        Value[] outer = new Value[primedSlots.length];
        BinderNodes.swapSlots(frame, primedSlots, outer);
        boolean hasStep = action.run(frame, Integer.MAX_VALUE);
        BinderNodes.swapSlots(frame, primedSlots, outer);
        return hasStep;
      }
    };
  }

  private static boolean areEmpty(Value[] frame, int[] slots) {
    for (int slot : slots) {
      if (frame[slot] != null) {
        return false;
      }
    }
    return true;
  }

  /** The node for {@code ~}. */
  static final class Not extends ExpressionNode.Condition {
    private final ExpressionNode operand;

    private Not(ExpressionNode operand) {
      this.operand = operand;
    }

    @Override
    boolean decide(Value[] frame) {
      return !operand.test(frame);
    }
  }

  /** The node for {@code =} and {@code #}. */
  static final class Equal extends ExpressionNode.Condition {
    private final ExpressionNode left;
    private final ExpressionNode right;
    private final boolean expected;

    private Equal(ExpressionNode left, ExpressionNode right, boolean expected) {
      this.left = left;
      this.right = right;
      this.expected = expected;
    }

    @Override
    boolean decide(Value[] frame) {
      return ValueOrder.equal(left.value(frame), right.value(frame)) == expected;
    }
  }

  /** The node for {@code left + gap <= right}. */
  static final class AtMost extends ExpressionNode.Condition {
    private final ExpressionNode left;
    private final long gap;
    private final ExpressionNode right;

    AtMost(ExpressionNode left, long gap, ExpressionNode right) {
      this.left = left;
      this.gap = gap;
      this.right = right;
    }

    @Override
    boolean decide(Value[] frame) {
      return left.value(frame).asInteger() + gap <= right.value(frame).asInteger();
    }
  }

  /** The node for {@code IF}. */
  static final class IfThenElse extends ExpressionNode {
    private final ExpressionNode condition;
    private final ExpressionNode then;
    private final ExpressionNode otherwise;

    IfThenElse(ExpressionNode condition, ExpressionNode then, ExpressionNode otherwise) {
      this.condition = condition;
      this.then = then;
      this.otherwise = otherwise;
    }

    @Override
    Value evaluate(Value[] frame) {
      return (condition.test(frame) ? then : otherwise).value(frame);
    }

    boolean decide(Value[] frame) {
      return (condition.test(frame) ? then : otherwise).test(frame);
    }
  }
}

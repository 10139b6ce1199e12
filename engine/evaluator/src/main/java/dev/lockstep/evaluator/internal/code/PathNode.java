package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.value.Functions;
import dev.lockstep.evaluator.internal.value.Value;

/** The node for one or more function applications in a row, such as {@code log[i][k].term}. */
final class PathNode extends ExpressionNode {
  private final ExpressionNode function;
  private final PathKey first;

  /** Creates the node that applies the function to the keys in turn. */
  PathNode(ExpressionNode function, PathKey first) {
    this.function = function;
    this.first = first;
  }

  @Override
  Value evaluate(Value[] frame) {
    Value value = function.value(frame);
    for (PathKey step = first; step != null; step = step.next) {
      int index = step.indexIn(value, step.key.value(frame));
      if (index < 0) {
        throw Functions.outsideOfDomain();
      }
      value = value.items()[index];
    }
    return value;
  }
}

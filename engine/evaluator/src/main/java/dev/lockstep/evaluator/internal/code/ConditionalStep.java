package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.value.Value;

/** The compiled form of an {@code IF} whose branches are actions. */
final class ConditionalStep extends ActionStep {
  private final ExpressionNode condition;
  private final ActionStep then;
  private final ActionStep otherwise;

  ConditionalStep(ExpressionNode condition, ActionStep then, ActionStep otherwise) {
    this.condition = condition;
    this.then = then;
    this.otherwise = otherwise;
  }

  @Override
  boolean execute(Value[] frame, int unassigned) {
    return (condition.test(frame) ? then : otherwise).run(frame, unassigned);
  }
}

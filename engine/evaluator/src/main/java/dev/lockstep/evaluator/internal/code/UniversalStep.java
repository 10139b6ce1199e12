package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.Value;

/**
 * The compiled form of an {@code \A} in an action, if the body of the quantifier assigns variables.
 * It acts as a conjunction whose length is known only at run time.
 */
final class UniversalStep extends ActionStep.Branching {

  private final int slot;
  private final ExpressionNode collection;
  private final ActionStep body;
  private Value[] items = {};
  private int round;

  UniversalStep(Term term, ActionStep next, ExpressionCompiler compiler, ActionCompiler actions) {
    super(compiler.compileLazily(term), next);
    this.slot = term.slot();
    this.collection = compiler.compile(term.operand(0));
    ActionStep again =
        new ActionStep() {
          @Override
          boolean execute(Value[] frame, int unassigned) {
            return runFrom(items, round + 1, frame, unassigned);
          }
        };
    this.body = actions.compile(term.body(), again);
  }

  @Override
  boolean execute(Value[] frame, int unassigned) {
    return unassigned == 0
        ? runAsPredicate(frame, unassigned)
        : runFrom(collection.value(frame).items(), 0, frame, unassigned);
  }

  private boolean runFrom(Value[] all, int from, Value[] frame, int unassigned) {
    if (from == all.length) {
      return next.run(frame, unassigned);
    }
    // Save the position: the following steps may enter this step again before the body resumes.
    Value[] outerItems = items;
    int outerRound = round;
    Value outer = frame[slot];
    items = all;
    round = from;
    frame[slot] = LoopNodes.itemInTlcOrder(all, from);
    boolean stops = body.run(frame, unassigned);
    items = outerItems;
    round = outerRound;
    frame[slot] = outer;
    return stops;
  }
}

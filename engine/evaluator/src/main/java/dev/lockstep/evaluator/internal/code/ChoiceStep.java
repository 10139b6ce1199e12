package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.LazyItems.Cursor;
import dev.lockstep.evaluator.internal.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * The compiled form of {@code \E} or {@code x' \in S} in an action. It binds a slot to each item of
 * a collection in turn, and runs its body once for each item.
 */
final class ChoiceStep extends ActionStep.Branching {

  private final int slot;
  private final boolean isAssignment;
  private final ExpressionNode collection;
  private final boolean isSet;
  private final @Nullable ItemSource generator;
  private final ActionStep body;

  /**
   * Creates the step for an {@link Op#ACTION_EXISTS} or {@link Op#PICK} term. For {@code PICK},
   * {@code body} is the same step as {@code next}.
   */
  ChoiceStep(Term term, ActionStep body, ActionStep next, ExpressionCompiler compiler) {
    super(compiler.compileLazily(term), next);
    this.isAssignment = term.op() == Op.PICK;
    this.slot = isAssignment ? term.operand(0).slot() : term.slot();
    Term items = term.operand(isAssignment ? 1 : 0);
    this.isSet = items.op() == Op.AS_SET;
    this.collection = isAssignment ? compiler.compile(items) : compiler.selections.items(term);
    this.generator = compiler.generator(items);
    this.body = body;
  }

  @Override
  boolean execute(Value[] frame, int unassigned) {
    Value outer = frame[slot];
    if (unassigned == 0 || (isAssignment && outer != null)) {
      return runAsPredicate(frame, unassigned);
    }
    EvaluationException.throwIfInterrupted();
    int left = isAssignment ? unassigned - 1 : unassigned;
    boolean stops =
        (generator != null && !generator.isListed())
            ? runGenerated(generator.cursor(frame), frame, left)
            : runListed(frame, left);
    frame[slot] = outer;
    return stops;
  }

  private boolean runListed(Value[] frame, int unassigned) {
    Value all = collection.value(frame);
    for (Value item : isSet ? all.elements() : all.items()) {
      frame[slot] = item;
      if (body.run(frame, unassigned)) {
        return true;
      }
    }
    return false;
  }

  private boolean runGenerated(Cursor items, Value[] frame, int unassigned) {
    Value outer = frame[slot];
    for (Value item = items.next(); item != null; item = items.next()) {
      frame[slot] = item;
      if (body.run(frame, unassigned)) {
        return true;
      }
      frame[slot] = outer;
    }
    return false;
  }
}

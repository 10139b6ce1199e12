package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.value.Value;

/**
 * A compiled part of an action, linked to the parts that follow it. When a step runs, it assigns
 * the slots that hold the primed variables. It then runs the following steps, once for each way in
 * which its part of the action is true. Finally, it restores the frame (the array of all slots) to
 * its previous contents.
 */
abstract class ActionStep {

  /** The final step of an action for which one successor is enough. */
  static final ActionStep STOP =
      new ActionStep() {
        @Override
        boolean execute(Value[] frame, int unassigned) {
          return true;
        }
      };

  /**
   * Runs this step and the steps that follow it, and returns whether the enumeration should stop.
   *
   * @param unassigned the number of variables that have no next value yet. Once it is zero, TLC
   *     evaluates the remaining conjuncts as plain predicates, which do not branch
   */
  final boolean run(Value[] frame, int unassigned) {
    // The frequent steps are called directly, for the reason that ExpressionNode gives.
    if (this instanceof ConjunctionStep conjunction) {
      return conjunction.runFrom(0, frame, unassigned);
    } else if (this instanceof FinalStep last) {
      return last.execute(frame, unassigned);
    } else if (this instanceof ChoiceStep choice) {
      return choice.execute(frame, unassigned);
    } else if (this instanceof ConditionalStep conditional) {
      return conditional.execute(frame, unassigned);
    }
    return execute(frame, unassigned);
  }

  /** Implements {@link #run}. */
  abstract boolean execute(Value[] frame, int unassigned);

  /** A step that can be true in several ways. */
  abstract static class Branching extends ActionStep {
    private final ExpressionNode predicate;
    final ActionStep next;

    Branching(ExpressionNode predicate, ActionStep next) {
      this.predicate = predicate;
      this.next = next;
    }

    /** Evaluates this step as a plain predicate, and runs the next step if it holds. */
    final boolean runAsPredicate(Value[] frame, int unassigned) {
      return predicate.test(frame) && next.run(frame, unassigned);
    }
  }
}

package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.Term;
import org.jspecify.annotations.Nullable;

/** An action or an initial predicate that was compiled for one {@link Evaluator}. */
public final class CompiledRelation {

  private final Evaluator evaluator;
  private final ActionStep first;
  private final FinalStep last;
  private final @Nullable DisjunctionStep root;

  CompiledRelation(
      Evaluator evaluator,
      ExpressionCompiler compiler,
      Term action,
      int variables,
      @Nullable CandidateCounter candidates) {
    this.evaluator = evaluator;
    this.last = new FinalStep(variables);
    this.first = new ActionCompiler(compiler, last, candidates).compile(action, last);
    this.root = action.op() == Op.ACTION_OR && first instanceof DisjunctionStep step ? step : null;
  }

  /** Returns the index of the disjunct that is running, or 0 if the action is no disjunction. */
  public int disjunct() {
    return root == null ? 0 : root.running;
  }

  /**
   * Passes each successor of the evaluator's current state to {@code receiver}, in TLC's order and
   * with the same duplicates as TLC. This method overwrites the evaluator's next state. The
   * receiver must not use the evaluator.
   */
  public void forEach(StateSink receiver) {
    last.sendTo(receiver);
    evaluator.run(first);
  }
}

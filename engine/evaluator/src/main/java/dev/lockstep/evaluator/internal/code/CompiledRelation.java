package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An action or an initial predicate that was compiled for one {@link Evaluator}. */
public final class CompiledRelation {

  private final Evaluator evaluator;
  private final int variables;
  private final ActionStep first;
  private @Nullable StateSink sink;

  CompiledRelation(
      Evaluator evaluator,
      ExpressionCompiler compiler,
      Term action,
      int variables,
      @Nullable CandidateCounter candidates) {
    this.evaluator = evaluator;
    this.variables = variables;
    this.first = new ActionCompiler(compiler, false, candidates).compile(action, new Emit());
  }

  /**
   * Passes each successor of the evaluator's current state to {@code receiver}, in TLC's order and
   * with the same duplicates as TLC. This method overwrites the evaluator's next state. The
   * receiver must not use the evaluator.
   */
  public void forEach(StateSink receiver) {
    sink = receiver;
    evaluator.run(first);
  }

  private final class Emit extends ActionStep {
    @Override
    boolean run(Value[] frame, int unassigned) {
      if (unassigned > 0) {
        throw EvaluationException.error("a step leaves a variable without a value");
      }
      Objects.requireNonNull(sink).accept(frame, variables);
      return false;
    }
  }
}

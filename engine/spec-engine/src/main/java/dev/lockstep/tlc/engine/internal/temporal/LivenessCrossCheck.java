package dev.lockstep.tlc.engine.internal.temporal;

import dev.lockstep.evaluator.internal.liveness.LabeledStep;
import dev.lockstep.evaluator.internal.liveness.LivenessCheck.Run;
import dev.lockstep.evaluator.internal.liveness.Propositions;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.ModelChecker.Violation;
import dev.lockstep.tlc.engine.internal.checking.StepChecker;
import dev.lockstep.tlc.engine.internal.checking.TlcLasso;
import dev.lockstep.tlc.engine.internal.checking.ViolatedProperties;
import dev.lockstep.tlc.engine.internal.compiler.ValueConverter;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.temporal.FormulaTranslator.Origin;
import dev.lockstep.tlc.internal.EngineErrors;
import java.util.List;
import tlc2.tool.TLCState;
import tlc2.tool.impl.FastTool;
import tlc2.tool.liveness.LiveExprNode;

/** Uses TLC's evaluator to confirm the results of Lockstep's engine for a temporal formula. */
final class LivenessCrossCheck {

  private final LoadedSpec spec;
  private final FastTool tool;
  private final ValueConverter values;
  private final LiveExprNode formula;
  private final List<Origin> origins;

  LivenessCrossCheck(
      LoadedSpec spec, ValueConverter values, LiveExprNode formula, List<Origin> origins) {
    this.spec = spec;
    this.tool = spec.tool();
    this.values = values;
    this.formula = formula;
    this.origins = origins;
  }

  /**
   * Evaluates each proposition for a step with TLC, and compares the values with the step's label.
   */
  void confirm(LabeledStep step) {
    TLCState state = values.toTlc(step.state().toArray(new Value[0]));
    TLCState next = values.toTlc(step.next().toArray(new Value[0]));
    for (int i = 0; i < origins.size(); i++) {
      EvaluationException.throwIfInterrupted();
      Origin origin = origins.get(i);
      boolean holds =
          (origin.condition() == Propositions.NONE || step.label().get(origin.condition()))
              && origin.predicate().eval(tool, state, next);
      if (holds != step.label().get(i)) {
        throw disagreement(
            "for TLC, %s is %s of the step from %s to %s"
                .formatted(origin.predicate(), holds, state, next));
      }
    }
  }

  /**
   * Confirms that the loop of a run closes and is fair, and returns the property that the run
   * violates.
   */
  Violation confirmViolation(Run run) {
    List<TLCState> states = states(run);
    if (states.getLast().fingerPrint() != states.get(run.loopsBackTo()).fingerPrint()
        || !isStep(states.get(states.size() - 2), run.states().getLast())) {
      throw disagreement("for TLC, the loop of a counterexample does not close");
    }
    TlcLasso lasso = lasso(run, states);
    if (!lasso.holds(formula)) {
      throw disagreement("for TLC, a counterexample is not fair, or breaks no temporal property");
    }
    return new ViolatedProperties(tool).ofRun(lasso);
  }

  /** Returns whether a run is fair and violates a property. */
  boolean isCounterexample(Run run) {
    return lasso(run, states(run)).holds(formula);
  }

  private List<TLCState> states(Run run) {
    return run.states().stream().map(values::toTlc).toList();
  }

  private TlcLasso lasso(Run run, List<TLCState> states) {
    return new TlcLasso(
        tool, states.subList(0, states.size() - 1), run.loopsBackTo(), states.getLast());
  }

  private boolean isStep(TLCState from, Value[] to) {
    return isSame(from, to)
        || StepChecker.findSuccessor(tool, from, next -> isSame(next, to))
            .filter(next -> tool.isInModel(next) && tool.isInActions(from, next))
            .isPresent();
  }

  private boolean isSame(TLCState theirs, Value[] ours) {
    Value[] converted = values.fromTlc(theirs);
    for (int i = 0; i < ours.length; i++) {
      if (!ours[i].is(converted[i])) {
        return false;
      }
    }
    return true;
  }

  private RuntimeException disagreement(String difference) {
    return EngineErrors.disagreement(spec.module(), difference.strip().replaceAll("\\s+", " "));
  }
}

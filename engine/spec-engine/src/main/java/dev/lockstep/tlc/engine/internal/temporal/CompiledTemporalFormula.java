package dev.lockstep.tlc.engine.internal.temporal;

import dev.lockstep.evaluator.internal.liveness.LtlFormula;
import dev.lockstep.evaluator.internal.liveness.Propositions;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.tlc.engine.internal.compiler.TermCompiler;
import dev.lockstep.tlc.internal.sessions.EvaluatorPool;
import dev.lockstep.tlc.internal.sessions.EvaluatorSession;
import dev.lockstep.tlc.internal.sessions.LazyTerm;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import tlc2.tool.ITool;

/**
 * The formula that a counterexample to the temporal properties satisfies, for callers that label
 * single states and steps with Lockstep's evaluator. Instances are immutable.
 */
public final class CompiledTemporalFormula {

  private record Predicate(int number, int condition, LazyTerm term) {}

  private final LtlFormula formula;
  private final List<Predicate> onStates = new ArrayList<>();
  private final List<Predicate> onSteps = new ArrayList<>();

  /**
   * Translates the formula. The caller must hold the monitor of the pool.
   *
   * @throws EvaluationException if TLC rejects the formula
   */
  public CompiledTemporalFormula(ITool tool, TermCompiler translator, EvaluatorPool pool) {
    FormulaTranslator formulas = new FormulaTranslator(tool, translator);
    this.formula = formulas.translate(TlcLivenessFormula.of(tool).tree());
    for (Propositions.StatePredicate each : formulas.propositions().statePredicates()) {
      onStates.add(new Predicate(each.number(), Propositions.NONE, pool.lazily(each::term)));
    }
    for (Propositions.StepPredicate each : formulas.propositions().stepPredicates()) {
      Term term = translator.terms().and(translator.terms().not(each.unchanged()), each.action());
      onSteps.add(new Predicate(each.number(), each.condition(), pool.lazily(() -> term)));
    }
  }

  /** Describes the formula if TLC rejects it, in which case no engine checks it. */
  public static Optional<String> rejection(ITool tool) {
    try {
      TlcLivenessFormula.of(tool);
      return Optional.empty();
    } catch (EvaluationException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  public LtlFormula formula() {
    return formula;
  }

  /** Returns the number of the formula's propositions. */
  public int size() {
    return onStates.size() + onSteps.size();
  }

  /** Returns the label of the session's current state. */
  public BitSet ofState(EvaluatorSession session) {
    return label(new BitSet(), onStates, session);
  }

  /** Returns the label of the session's current step, given the label of its source. */
  public BitSet ofStep(BitSet source, EvaluatorSession session) {
    return label((BitSet) source.clone(), onSteps, session);
  }

  private static BitSet label(BitSet label, List<Predicate> predicates, EvaluatorSession session) {
    for (Predicate each : predicates) {
      boolean applies = each.condition() == Propositions.NONE || label.get(each.condition());
      label.set(each.number(), applies && session.holds(each.term()));
    }
    return label;
  }
}

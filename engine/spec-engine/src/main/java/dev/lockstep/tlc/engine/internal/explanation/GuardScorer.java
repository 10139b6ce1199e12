package dev.lockstep.tlc.engine.internal.explanation;

import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.engine.internal.reads.ReadScope.BoundExpression;
import dev.lockstep.tlc.internal.explanation.ValueDistance;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.NumeralNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.StringNode;

/** Computes the {@link GuardScore} of an alternative from its guards. */
final class GuardScorer {

  /** The maximum number of parts of one formula to visit, since definitions may be recursive. */
  private static final int MAX_PARTS = 100;

  /** Operators that cost no more than reading their operands. */
  private static final Set<String> CHEAP_OPERATORS =
      Set.of(
          "=",
          "/=",
          "<",
          ">",
          "\\leq",
          "\\geq",
          "+",
          "-",
          "\\lnot",
          "\\in",
          "\\notin",
          "Len",
          "TRUE",
          "FALSE",
          "$RcdSelect",
          "$FcnApply",
          "$SetEnumerate",
          "$Tuple");

  private final FormulaEvaluator formulas;
  private int parts;

  GuardScorer(FormulaEvaluator formulas) {
    this.formulas = formulas;
  }

  /** Returns the number of guards in a conjunction, looking through definitions. */
  int count(BoundExpression formula) {
    return conjuncts(formula).size();
  }

  /**
   * Adds a conjunct that follows a false one to the score. TLC does not evaluate such a conjunct,
   * and it may terminate only if the false one holds. Therefore only cheap comparisons are
   * evaluated, and the conjuncts about a known step, whose explanation has a time limit.
   */
  GuardScore addLaterGuards(BoundExpression formula, boolean negated, GuardScore progress) {
    GuardScore counted = progress;
    for (BoundExpression guard : negated ? List.of(formula) : conjuncts(formula)) {
      try {
        parts = 0;
        if (!negated && formulas.isAboutKnownStep(guard)) {
          boolean fits = formulas.isTrue(guard.node(), guard.context());
          counted = counted.plusMisfit(fits ? 0 : distance(guard, false));
        } else if (isCheap(guard)) {
          counted =
              counted.plusLaterGuard(formulas.isTrue(guard.node(), guard.context()) != negated);
        }
      } catch (RuntimeException | StackOverflowError e) {
        counted = counted.plusLaterGuard(false);
      }
    }
    return counted;
  }

  /** Adds the conjuncts that follow a false one to the score. */
  GuardScore addLaterGuards(List<BoundExpression> conjuncts, GuardScore progress) {
    GuardScore counted = progress;
    for (BoundExpression conjunct : conjuncts) {
      counted = addLaterGuards(conjunct, false, counted);
    }
    return counted;
  }

  /**
   * Returns the distance between the two sides of a false comparison, or {@code Long.MAX_VALUE} for
   * any other formula.
   */
  long distance(BoundExpression guard, boolean negated) {
    BoundExpression formula = innermost(guard);
    if (negated
        || !(formula.node() instanceof OpApplNode comparison)
        || formulas.dependsOnNextState(formula)) {
      return Long.MAX_VALUE;
    }
    String operator = comparison.getOperator().getName().toString();
    if (!operator.equals("=") && !FormulaNotes.ORDERINGS.contains(operator)) {
      return Long.MAX_VALUE;
    }
    try {
      TlaValue left = formulas.value(comparison.getArgs()[0], formula.context());
      TlaValue right = formulas.value(comparison.getArgs()[1], formula.context());
      boolean strict = operator.equals("<") || operator.equals(">");
      return strict && left instanceof TlaValue.Int one && right instanceof TlaValue.Int other
          ? ValueDistance.ofGap(Math.abs((long) one.value() - other.value()) + 1)
          : ValueDistance.between(left, right);
    } catch (RuntimeException | StackOverflowError e) {
      return Long.MAX_VALUE;
    }
  }

  private BoundExpression innermost(BoundExpression formula) {
    BoundExpression inner = formula;
    for (int depth = 0; depth < MAX_PARTS; depth++) {
      BoundExpression opened = formulas.expand(inner);
      if (opened == null) {
        break;
      }
      inner = opened;
    }
    return inner;
  }

  private List<BoundExpression> conjuncts(BoundExpression formula) {
    List<BoundExpression> found = new ArrayList<>();
    parts = 0;
    collect(formula, found);
    return found;
  }

  private void collect(BoundExpression formula, List<BoundExpression> found) {
    if (++parts > MAX_PARTS) {
      return;
    }
    BoundExpression opened = formulas.expand(formula);
    if (opened != null) {
      collect(opened, found);
    } else if (formula.node() instanceof OpApplNode all && TlcNodes.isConjunction(all)) {
      for (SemanticNode conjunct : all.getArgs()) {
        collect(new BoundExpression(conjunct, formula.context()), found);
      }
    } else if (!formulas.dependsOnNextState(formula)) {
      found.add(formula);
    }
  }

  private boolean isCheap(BoundExpression expression) {
    if (++parts > MAX_PARTS) {
      return false;
    }
    BoundExpression opened = formulas.expand(expression);
    if (opened != null) {
      return isCheap(opened);
    }
    if (!(expression.node() instanceof OpApplNode application)) {
      return expression.node() instanceof NumeralNode || expression.node() instanceof StringNode;
    }
    for (SemanticNode operand : application.getArgs()) {
      if (!isCheap(new BoundExpression(operand, expression.context()))) {
        return false;
      }
    }
    return CHEAP_OPERATORS.contains(application.getOperator().getName().toString())
        || (application.getArgs().length == 0
            && TlcNodes.opcode(application) == 0
            && application.getOperator().getKind() != ASTConstants.UserDefinedOpKind);
  }
}

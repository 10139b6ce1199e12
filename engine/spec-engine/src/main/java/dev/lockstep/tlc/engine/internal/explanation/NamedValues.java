package dev.lockstep.tlc.engine.internal.explanation;

import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.engine.internal.reads.ReadScope.BoundExpression;
import dev.lockstep.tlc.engine.internal.syntax.SourceText;
import dev.lockstep.value.TlaValue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.BuiltInOPs;
import tlc2.tool.ToolGlobals;
import tlc2.util.Context;

/** Collects the values of the variables, constants and parameters that occur in a formula. */
final class NamedValues {

  private static final int MAX_DEPTH = 60;

  /**
   * The maximum length, in characters, of a definition's value that is shown. The reader can look
   * up a longer one in the module.
   */
  private static final int MAX_LENGTH = 200;

  private final FormulaEvaluator formulas;
  private final Context context;
  private final SortedMap<String, TlaValue> found = new TreeMap<>();
  private final Set<SymbolNode> seen = new HashSet<>();

  /**
   * The substitutions of the instances that were entered. A variable of an instantiated module
   * differs from the state variable of the same name.
   */
  private final Map<SymbolNode, SemanticNode> substituted = new HashMap<>();

  private NamedValues(FormulaEvaluator formulas, Context context) {
    this.formulas = formulas;
    this.context = context;
  }

  /** Returns the complete value of each name in a formula and in the definitions that it uses. */
  static SortedMap<String, TlaValue> all(FormulaEvaluator formulas, BoundExpression formula) {
    NamedValues values = new NamedValues(formulas, formula.context());
    values.collect(formula.node(), 0);
    return values.found;
  }

  /**
   * Returns only the values that a formula selects, such as {@code m.term}, keyed by source text.
   */
  static SortedMap<String, TlaValue> operands(FormulaEvaluator formulas, BoundExpression formula) {
    NamedValues values = new NamedValues(formulas, formula.context());
    values.collectOperands(formula.node());
    return values.found;
  }

  private void collectOperands(SemanticNode expression) {
    if (!(expression instanceof OpApplNode application)) {
      return;
    }
    if (isSelection(application)
        && !formulas.dependsOnNextState(new BoundExpression(application, context))) {
      try {
        TlaValue value = formulas.value(application, context);
        String text = SourceText.of(application);
        if (!text.equals(value.toString())) {
          found.put(text, value);
        }
      } catch (RuntimeException | StackOverflowError e) {
        // The expression has no value, so there is nothing to show.
      }
      return;
    }
    SemanticNode[] domains = application.getBdedQuantBounds();
    if (domains != null && domains.length > 0) {
      Stream.of(domains).forEach(this::collectOperands);
    } else {
      switch (TlcNodes.opcode(application)) {
        case ToolGlobals.OPCODE_prime, ToolGlobals.OPCODE_unchanged, ToolGlobals.OPCODE_case -> {}
        // Only one branch was evaluated, so show just the condition.
        case ToolGlobals.OPCODE_ite -> collectOperands(application.getArgs()[0]);
        default -> Stream.of(application.getArgs()).forEach(this::collectOperands);
      }
    }
  }

  /** Returns whether an expression is a name, a field access or a function application. */
  private static boolean isSelection(OpApplNode expression) {
    return switch (TlcNodes.opcode(expression)) {
      case ToolGlobals.OPCODE_rs, ToolGlobals.OPCODE_fa -> true;
      case ToolGlobals.OPCODE_prime ->
          expression.getArgs()[0] instanceof OpApplNode inner && isSelection(inner);
      case 0 -> expression.getArgs().length == 0;
      default -> false;
    };
  }

  private void collect(SemanticNode formula, int depth) {
    if (formula == null || depth > MAX_DEPTH) {
      return;
    }
    if (formula instanceof SubstInNode instance) {
      for (Subst substitution : instance.getSubsts()) {
        substituted.put(substitution.getOp(), substitution.getExpr());
      }
      collect(instance.getBody(), depth + 1);
      return;
    }
    if (formula instanceof OpApplNode application) {
      collect(application, depth);
    }
    TlcNodes.children(formula).forEach(child -> collect(child, depth + 1));
  }

  private void collect(OpApplNode application, int depth) {
    SymbolNode operator = application.getOperator();
    SemanticNode meaning = substituted.remove(operator);
    if (meaning != null) {
      collect(meaning, depth + 1);
      substituted.put(operator, meaning);
      return;
    }
    if (BuiltInOPs.getOpCode(operator.getName()) != 0 || !seen.add(operator)) {
      return;
    }
    switch (operator.getKind()) {
      case ASTConstants.VariableDeclKind, ASTConstants.ConstantDeclKind -> put(application);
      case ASTConstants.FormalParamKind -> {
        if (context.lookup(operator) != null) {
          put(application);
        }
      }
      case ASTConstants.UserDefinedOpKind -> {
        if (operator instanceof OpDefNode definition && !definition.isStandardModule()) {
          if (definition.getLevel() == LevelConstants.ConstantLevel) {
            put(application);
          }
          // The reader does not see the definition's body, so show the values that it depends on.
          collect(definition.getBody(), depth + 1);
        }
      }
      default -> {
        // Other kinds of names have no value.
      }
    }
  }

  private void put(OpApplNode application) {
    if (application.getArgs().length > 0) {
      return;
    }
    try {
      TlaValue shown = formulas.value(application, context);
      if (application.getOperator().getKind() != ASTConstants.UserDefinedOpKind
          || shown.toString().length() <= MAX_LENGTH) {
        found.put(application.getOperator().getName().toString(), shown);
      }
    } catch (RuntimeException | StackOverflowError e) {
      // The name has no value, so there is nothing to show.
    }
  }
}

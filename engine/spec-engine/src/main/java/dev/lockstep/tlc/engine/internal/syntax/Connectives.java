package dev.lockstep.tlc.engine.internal.syntax;

import dev.lockstep.tlc.engine.internal.TlcInternals;
import dev.lockstep.tlc.engine.internal.TlcNodes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.FastTool;
import util.UniqueString;

/**
 * Rewrites {@code IF}, {@code CASE}, {@code =>}, {@code [A]_v} and {@code <<A>>_v} as conjunctions
 * and disjunctions, so that an analysis of actions needs no cases for them. TLC finds the same
 * successors for the result, in the same order, and raises the same errors. This class is
 * thread-safe.
 */
public final class Connectives {

  private static final String NOT = "\\lnot";
  private static final String AND = "$ConjList";
  private static final String OR = "$DisjList";

  private final FastTool tool;
  private final Map<OpApplNode, OpApplNode> rewritten = new ConcurrentHashMap<>();

  public Connectives(FastTool tool) {
    this.tool = tool;
  }

  /** Returns the rewritten formula, or null if it has none of these connectives at the top. */
  public @Nullable OpApplNode rewrite(OpApplNode formula) {
    return rewritten.computeIfAbsent(formula, this::compute);
  }

  private @Nullable OpApplNode compute(OpApplNode formula) {
    ExprOrOpArgNode[] operands = formula.getArgs();
    return switch (TlcNodes.opcode(formula)) {
      case ToolGlobals.OPCODE_ite, ToolGlobals.OPCODE_case -> branches(formula);
      case ToolGlobals.OPCODE_implies ->
          node(OR, formula, node(AND, formula, test(operands[0]), operands[1]), not(operands[0]));
      case ToolGlobals.OPCODE_sa -> node(OR, formula, operands[0], unchanged(operands[1]));
      case ToolGlobals.OPCODE_aa -> node(AND, formula, operands[0], not(unchanged(operands[1])));
      default -> null;
    };
  }

  private OpApplNode branches(OpApplNode choice) {
    List<ExprOrOpArgNode> earlierAreFalse = new ArrayList<>();
    List<ExprOrOpArgNode> alternatives = new ArrayList<>();
    List<ConditionalBranch> branches = ConditionalBranch.of(choice);
    for (ConditionalBranch branch : branches) {
      List<ExprOrOpArgNode> conjuncts = new ArrayList<>(earlierAreFalse);
      ExprOrOpArgNode condition = branch.condition();
      if (condition != null) {
        // A CASE without OTHER fails if its last condition is false too.
        boolean isLast = alternatives.size() == branches.size() - 1;
        conjuncts.add(
            isLast
                ? node("$Case", choice, node("$Pair", choice, condition, test(condition)))
                : test(condition));
        earlierAreFalse.add(not(condition));
      }
      conjuncts.add(branch.body());
      alternatives.add(node(AND, branch.body(), conjuncts.toArray(ExprOrOpArgNode[]::new)));
    }
    return node(OR, choice, alternatives.toArray(ExprOrOpArgNode[]::new));
  }

  /**
   * Returns a conjunct that only tests a condition. As a bare conjunct, a disjunction would yield
   * one successor for each true disjunct, and an equation could assign a variable.
   */
  private ExprOrOpArgNode test(ExprOrOpArgNode condition) {
    boolean isComparison =
        condition instanceof OpApplNode applied
            && applied.getLevel() <= LevelConstants.VariableLevel
            && switch (TlcNodes.opcode(applied)) {
              case ToolGlobals.OPCODE_eq,
                  ToolGlobals.OPCODE_noteq,
                  ToolGlobals.OPCODE_in,
                  ToolGlobals.OPCODE_notin,
                  ToolGlobals.OPCODE_lnot ->
                  true;
              default ->
                  applied.getOperator() instanceof OpDefNode operator
                      && operator.isStandardModule();
            };
    return isComparison ? condition : not(not(condition));
  }

  private OpApplNode not(ExprOrOpArgNode formula) {
    return node(NOT, formula, formula);
  }

  private OpApplNode unchanged(ExprOrOpArgNode expression) {
    OpApplNode node = node("UNCHANGED", expression, expression);
    TlcInternals.set(LevelNode.class, "level", node, LevelConstants.ActionLevel);
    return node;
  }

  /** Returns the conjunction of formulas, with the position of the first one. */
  public OpApplNode conjunction(List<? extends SemanticNode> formulas) {
    return node(AND, formulas.getFirst(), formulas.toArray(ExprOrOpArgNode[]::new));
  }

  private OpApplNode node(String operator, SemanticNode position, ExprOrOpArgNode... operands) {
    OpApplNode node =
        new OpApplNode(
            UniqueString.uniqueStringOf(operator),
            operands,
            position.getTreeNode(),
            tool.getSpecProcessor().getRootModule());
    int level = LevelConstants.ConstantLevel;
    Set<SymbolNode> levelParameters = new HashSet<>();
    Set<SymbolNode> allParameters = new HashSet<>();
    for (ExprOrOpArgNode operand : operands) {
      level = Math.max(level, operand.getLevel());
      levelParameters.addAll(operand.getLevelParams());
      allParameters.addAll(operand.getAllParams());
    }
    // The parser's own level check has a different signature in each release of TLC.
    TlcInternals.set(LevelNode.class, "levelChecked", node, 1);
    TlcInternals.set(LevelNode.class, "level", node, level);
    TlcInternals.set(LevelNode.class, "levelParams", node, levelParameters);
    TlcInternals.set(LevelNode.class, "allParams", node, allParameters);
    return node;
  }

  /** Returns the text of a negation or an {@code UNCHANGED} that this class made, or else null. */
  static @Nullable String text(SemanticNode node, Function<SemanticNode, String> source) {
    ExprOrOpArgNode operand = addedAround(node, ToolGlobals.OPCODE_lnot);
    if (operand != null) {
      ExprOrOpArgNode twice = addedAround(operand, ToolGlobals.OPCODE_lnot);
      if (twice != null) {
        return source.apply(twice);
      }
      String inner =
          Objects.requireNonNullElseGet(text(operand, source), () -> source.apply(operand));
      return "~(" + inner.replace("\n", "\n  ") + ")";
    }
    ExprOrOpArgNode subscript = addedAround(node, ToolGlobals.OPCODE_unchanged);
    return subscript == null ? null : "UNCHANGED " + source.apply(subscript);
  }

  /** Returns whether a formula is the {@code UNCHANGED v} that was made of {@code [A]_v}. */
  public static boolean isStutteringHalf(SemanticNode node) {
    return addedAround(node, ToolGlobals.OPCODE_unchanged) != null;
  }

  @SuppressWarnings("ReferenceEquality") // only an added node has the position of its operand
  private static @Nullable ExprOrOpArgNode addedAround(SemanticNode node, int opcode) {
    return node instanceof OpApplNode applied
            && TlcNodes.opcode(applied) == opcode
            && applied.getArgs()[0].getTreeNode() == applied.getTreeNode()
        ? applied.getArgs()[0]
        : null;
  }
}

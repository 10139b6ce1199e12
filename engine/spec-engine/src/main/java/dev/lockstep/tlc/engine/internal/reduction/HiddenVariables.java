package dev.lockstep.tlc.engine.internal.reduction;

import dev.lockstep.tlc.engine.internal.ReachabilityWalk;
import dev.lockstep.tlc.engine.internal.TlcNodes;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;

/**
 * Finds the places in the text of a spec that read a hidden variable, which is one that the VIEW
 * does not mention. If the model has no view, no variable is hidden.
 */
final class HiddenVariables {

  private final FastTool tool;

  HiddenVariables(FastTool tool) {
    this.tool = tool;
  }

  /** Returns the hidden variables that a definition of the root module reads. */
  Set<String> readBy(String name) {
    OpDefNode definition = tool.getSpecProcessor().getRootModule().getOpDef(name);
    Set<String> variables = new TreeSet<>();
    if (definition != null && tool.getViewSpec() != null) {
      addVariablesOutsideOfSubscripts(replacement(definition).getBody(), variables);
      removeVisible(variables);
    }
    return variables;
  }

  /** Returns the hidden variables among the given ones. */
  Set<String> among(Set<String> candidates) {
    Set<String> variables = new TreeSet<>(candidates);
    if (!variables.isEmpty()) {
      removeVisible(variables);
    }
    return variables;
  }

  private void removeVisible(Set<String> variables) {
    Set<String> visible = new HashSet<>();
    addVariables((ExprNode) tool.getViewSpec(), visible);
    variables.removeAll(visible);
  }

  /**
   * Adds the variables of a formula, but ignores subscripts. The usual subscript of {@code
   * [A]_vars} lists all variables, including the history variables.
   */
  private void addVariablesOutsideOfSubscripts(LevelNode formula, Set<String> variables) {
    if (!(formula instanceof OpApplNode use) || use.getLevel() < LevelConstants.ActionLevel) {
      addVariables(formula, variables);
      return;
    }
    switch (TlcNodes.opcode(use)) {
      case ToolGlobals.OPCODE_sa, ToolGlobals.OPCODE_aa ->
          addVariables(use.getArgs()[0], variables);
      case ToolGlobals.OPCODE_wf, ToolGlobals.OPCODE_sf ->
          addVariables(use.getArgs()[1], variables);
      default -> {
        operands(use).forEach(part -> addVariablesOutsideOfSubscripts(part, variables));
        if (use.getOperator() instanceof OpDefNode called && called.getBody() != null) {
          if (called.getInRecursive() || !replacement(called).equals(called)) {
            addVariables(use, variables);
          } else {
            addVariablesOutsideOfSubscripts(called.getBody(), variables);
          }
        }
      }
    }
  }

  /** Returns the arguments and bounds of an operator. The condition of an {@code OTHER} is null. */
  private static Stream<LevelNode> operands(OpApplNode use) {
    return Stream.<LevelNode[]>of(use.getArgs(), use.getBdedQuantBounds())
        .flatMap(Stream::of)
        .filter(Objects::nonNull);
  }

  /** Adds the variables on which the value of an expression may depend. */
  private void addVariables(LevelNode expression, Set<String> variables) {
    addParameters(expression, variables);
    // The parser does not know the definitions that the configuration replaces.
    ReachabilityWalk walk = new ReachabilityWalk();
    walk.add(expression);
    walk.run(
        (operator, at) -> {
          if (operator instanceof OpDefNode called && called.getBody() != null) {
            OpDefNode meant = replacement(called);
            walk.add(meant.getBody());
            if (!meant.equals(called)) {
              addParameters(meant.getBody(), variables);
            }
          }
        });
  }

  private static void addParameters(LevelNode expression, Set<String> variables) {
    for (SymbolNode name : expression.getAllParams()) {
      if (name.getKind() == ASTConstants.VariableDeclKind) {
        variables.add(name.getName().toString());
      }
    }
  }

  /** Returns the definition that the configuration puts in the place of the given one. */
  private OpDefNode replacement(OpDefNode definition) {
    return tool.lookup(definition, Context.Empty, false) instanceof OpDefNode other
            && other.getBody() != null
        ? other
        : definition;
  }
}

package dev.lockstep.tlc.engine.internal.reads;

import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.AtNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.value.impl.LazyValue;

/**
 * Finds all variables that occur in a formula, for formulas that {@link ReadTracer} cannot trace.
 */
public final class WholeVariableReads {

  private record Visit(SemanticNode node, Context context) {}

  private final FastTool tool;
  private final Consumer<String> variables;
  private final Set<Visit> seen = new HashSet<>();

  WholeVariableReads(FastTool tool, Consumer<String> variables) {
    this.tool = tool;
    this.variables = variables;
  }

  /** Returns the variables that occur in a definition, or in what replaces it. */
  public static Set<String> of(FastTool tool, OpDefNode definition) {
    Set<String> found = new TreeSet<>();
    new WholeVariableReads(tool, found::add).symbol(definition, Context.Empty);
    return found;
  }

  void visit(@Nullable SemanticNode node, Context context) {
    if (node == null || !seen.add(new Visit(node, context))) {
      return;
    }
    switch (node) {
      case LabelNode label -> visit(label.getBody(), context);
      case LetInNode let -> visit(let.getBody(), context);
      case AtNode at -> visit(at.getAtBase(), context);
      case OpArgNode argument -> symbol(argument.getOp(), context);
      case SubstInNode instance -> {
        for (Subst substitution : instance.getSubsts()) {
          visit(substitution.getExpr(), context);
        }
        visit(instance.getBody(), context);
      }
      case OpApplNode application -> {
        for (SemanticNode argument : application.getArgs()) {
          visit(argument, context);
        }
        for (SemanticNode domain : application.getBdedQuantBounds()) {
          visit(domain, context);
        }
        symbol(application.getOperator(), context);
      }
      default -> {
        // A literal contains no variables.
      }
    }
  }

  private void symbol(SymbolNode symbol, Context context) {
    Object meaning = tool.lookup(symbol, context, false);
    if (meaning instanceof LazyValue lazy) {
      visit(lazy.expr, lazy.con);
    } else if (meaning instanceof OpDefNode definition) {
      visit(definition.getBody(), context);
    } else if (symbol.getKind() == ASTConstants.VariableDeclKind) {
      variables.accept(symbol.getName().toString());
    }
  }
}

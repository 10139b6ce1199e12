package dev.lockstep.tlc.engine.internal.recording;

import dev.lockstep.evaluator.internal.code.ActionTracker;
import dev.lockstep.tlc.engine.internal.ReachabilityWalk;
import dev.lockstep.tlc.engine.internal.TlcNodes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tla2sany.st.Location;
import tlc2.tool.Action;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.value.IValue;

/**
 * The rows of TLC's {@code -coverage}. TLC splits the next-state relation as far as it can without
 * knowing a state, and all actions with the same formula share a row. Instances are immutable.
 */
final class TlcActions {

  private final FastTool tool;
  private final IdentityHashMap<SemanticNode, Integer> rows = new IdentityHashMap<>();
  private final List<String> labels;

  TlcActions(FastTool tool) {
    this.tool = tool;
    Set<SemanticNode> formulas = TlcNodes.newIdentitySet();
    List<Action> actions = new ArrayList<>();
    for (Action action : tool.getActions()) {
      if (formulas.add(action.pred)) {
        actions.add(action);
      }
    }
    Action next = tool.getNextStateSpec();
    if (next != null) {
      addEmptyQuantifiers(next.pred, next.getOpDef(), formulas, actions);
    }
    actions.sort(Comparator.comparing(action -> action.pred.getLocation()));
    List<String> all = new ArrayList<>();
    for (Action action : actions) {
      rows.put(action.pred, all.size());
      all.add(label(action));
    }
    this.labels = List.copyOf(all);
  }

  /**
   * Adds an action for each quantifier over an empty set, which TLC 1.8 lists but the bundled TLC
   * drops.
   *
   * @param visited the nodes that need no further visit, which include the formulas of all actions
   */
  private void addEmptyQuantifiers(
      SemanticNode node,
      @Nullable OpDefNode owner,
      Set<SemanticNode> visited,
      List<Action> actions) {
    if (!visited.add(node)) {
      return;
    }
    if (node instanceof OpApplNode application && TlcNodes.opcode(application) == 0) {
      if (tool.lookup(application.getOperator(), Context.Empty, false)
          instanceof OpDefNode called) {
        addEmptyQuantifiers(called.getBody(), called, visited, actions);
      }
    } else if (node instanceof OpApplNode quantifier
        && isExists(quantifier)
        && !isBound(quantifier)) {
      actions.add(new Action(node, Context.Empty, owner));
    } else {
      alternatives(node).forEach(part -> addEmptyQuantifiers(part, owner, visited, actions));
    }
  }

  /** Returns whether TLC has an action for some value of a quantifier. */
  private boolean isBound(OpApplNode quantifier) {
    FormalParamNode name = quantifier.getBdedQuantSymbolLists()[0][0];
    return Stream.of(tool.getActions()).anyMatch(action -> action.con.lookup(name) != null);
  }

  private static List<? extends SemanticNode> alternatives(SemanticNode node) {
    return switch (node) {
      case LetInNode let -> List.of(let.getBody());
      case LabelNode label -> List.of(label.getBody());
      case SubstInNode instance -> List.of(instance.getBody());
      case OpApplNode application
          when isExists(application) || TlcNodes.isDisjunction(application) ->
          List.of(application.getArgs());
      default -> List.of();
    };
  }

  private static boolean isExists(OpApplNode application) {
    return TlcNodes.opcode(application) == ToolGlobals.OPCODE_be;
  }

  /** Returns the labels of the rows. */
  List<String> labels() {
    return labels;
  }

  /** Returns the row of a formula, or {@link ActionTracker#NONE} if it is not one of an action. */
  int rowOf(SemanticNode formula) {
    return rows.getOrDefault(formula, ActionTracker.NONE);
  }

  /**
   * Returns the index of the conjunct of the initial predicate that mentions the last variable. TLC
   * attributes the initial states to the conjunct that completes them.
   */
  int completingConjunct() {
    List<Action> conjuncts = TlcNodes.toList(tool.getInitStateSpec(), Action.class);
    Set<SemanticNode> missing = TlcNodes.newIdentitySet();
    Collections.addAll(missing, tool.getSpecProcessor().getVariablesNodes());
    ReachabilityWalk walk = new ReachabilityWalk();
    for (int i = 0; i < conjuncts.size() - 1; i++) {
      walk.add(conjuncts.get(i).pred);
      walk.run(
          (name, use) -> {
            missing.remove(name);
            if (name instanceof OpDefNode
                && tool.lookup(name, Context.Empty, false) instanceof OpDefNode definition) {
              walk.add(definition.getBody());
            }
          });
      if (missing.isEmpty()) {
        return i;
      }
    }
    return conjuncts.size() - 1;
  }

  /** Returns the text with which TLC's {@code -coverage} names a formula. */
  static String label(Action action) {
    if (!action.isDeclared()) {
      return "<Action " + action.pred.getLocation() + ">";
    }
    Location at = action.pred.getLocation();
    String part =
        at.equals(action.getOpDef().getBody().getLocation())
            ? ""
            : " ("
                + at.beginLine()
                + " "
                + at.beginColumn()
                + " "
                + at.endLine()
                + " "
                + at.endColumn()
                + ")";
    return "<" + action.getName() + " " + action.getDeclaration() + part + ">";
  }

  /** Returns the name of an action with those of its arguments that do not depend on the state. */
  static String signature(Action action) {
    StringJoiner arguments = new StringJoiner(",", "(", ")").setEmptyValue("");
    if (action.getOpDef() != null) {
      for (FormalParamNode parameter : action.getOpDef().getParams()) {
        if (action.con.lookup(parameter) instanceof IValue value) {
          arguments.add(value.toString());
        }
      }
    }
    return action.getName().toString() + arguments;
  }
}

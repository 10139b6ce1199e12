package dev.lockstep.tlc.engine.internal.behaviours;

import dev.lockstep.tlc.engine.internal.ReachabilityWalk;
import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.engine.internal.scoping.OperatorClosure;
import dev.lockstep.tlc.engine.internal.scoping.TlcContexts;
import dev.lockstep.tlc.engine.internal.syntax.ContextualFormula;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.Action;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.OpValue;

/** Decides syntactically which variables a formula mentions, assigns or leaves unchanged. */
final class VariableUses {

  /** The number of formulas after which a question gets the cautious answer. */
  private static final int MAX_STEPS = 100_000;

  private final Tool tool;
  private int steps;

  VariableUses(Tool tool) {
    this.tool = tool;
  }

  /** Returns the next-state relation. */
  ContextualFormula next() {
    Action next = tool.getNextStateSpec();
    return new ContextualFormula(next.pred, next.con);
  }

  /**
   * Returns the variables of a formula that only gives them values which the current state and the
   * {@code known} primed variables determine, and an empty list for any other formula.
   */
  List<SymbolNode> assignedBy(ContextualFormula formula, Predicate<SymbolNode> known) {
    List<SymbolNode> found = new ArrayList<>();
    boolean onlyAssigns =
        switch (formula.opcode()) {
          case ToolGlobals.OPCODE_unchanged -> addVariables(formula.operands().getFirst(), found);
          case ToolGlobals.OPCODE_eq -> {
            SymbolNode target = primedVariable(formula.operands().getFirst());
            yield target != null
                && primesOnly(formula.operands().getLast(), known)
                && found.add(target);
          }
          default -> false;
        };
    return onlyAssigns ? found : List.of();
  }

  /** Returns true only if all primed variables of a formula are {@code known}. */
  boolean primesOnly(ContextualFormula formula, Predicate<SymbolNode> known) {
    if (formula.level(tool) < LevelConstants.ActionLevel) {
      return true;
    }
    ContextualFormula plain = unfolded(formula);
    return ++steps <= MAX_STEPS
        && switch (plain.opcode()) {
          case ToolGlobals.OPCODE_prime -> {
            SymbolNode variable = primedVariable(plain);
            yield variable != null && known.test(variable);
          }
          case ToolGlobals.OPCODE_unchanged,
              ToolGlobals.OPCODE_sa,
              ToolGlobals.OPCODE_aa,
              ToolGlobals.OPCODE_cdot ->
              false;
          default ->
              plain.node() instanceof OpApplNode use
                  && use.getBdedQuantSymbolLists() == null
                  && use.getUnbdedQuantSymbols() == null
                  && (plain.opcode() > 0 || isStandardOperator(plain))
                  && plain.operands().stream().allMatch(operand -> primesOnly(operand, known));
        };
  }

  private boolean isStandardOperator(ContextualFormula formula) {
    return formula.meaning(tool) instanceof OpValue
        && ((OpApplNode) formula.node()).getOperator() instanceof OpDefNode definition
        && definition.getSource().isStandardModule();
  }

  /** Adds the variables of a nested tuple, and returns whether it has no other items. */
  private boolean addVariables(ContextualFormula formula, List<SymbolNode> found) {
    SymbolNode variable = variable(formula);
    ContextualFormula tuple = unfolded(formula);
    return variable != null
        ? found.add(variable)
        : tuple.opcode() == ToolGlobals.OPCODE_tup
            && tuple.operands().stream().allMatch(item -> addVariables(item, found));
  }

  /** Returns false only if the value of a formula does not depend on the variable. */
  boolean mayMention(ContextualFormula formula, SymbolNode variable) {
    ReachabilityWalk walk = new ReachabilityWalk();
    Set<Object> seen = TlcNodes.newIdentitySet();
    addWithArguments(formula, walk, seen);
    walk.run(
        (operator, at) -> {
          seen.add(operator);
          if (tool.lookup(operator, Context.Empty, false) instanceof OpDefNode meant) {
            walk.add(meant.getBody());
          } else if (operator instanceof OpDefNode definition) {
            walk.add(definition.getBody());
          }
        });
    return seen.contains(variable);
  }

  private static void addWithArguments(
      ContextualFormula formula, ReachabilityWalk walk, Set<Object> seen) {
    walk.add(formula.node());
    for (Context at = formula.context();
        at != Context.Empty && seen.add(at);
        at = TlcContexts.next(at)) {
      if (TlcContexts.value(at) instanceof LazyValue argument) {
        addWithArguments(new ContextualFormula(argument.expr, argument.con), walk, seen);
      } else if (TlcContexts.value(at) instanceof OpDefNode operator) {
        walk.add(operator.getBody());
      } else if (TlcContexts.value(at) instanceof OperatorClosure closure) {
        addWithArguments(
            new ContextualFormula(closure.operator().getBody(), closure.home()), walk, seen);
      }
    }
  }

  /**
   * Returns whether a set is built from constants, and from variables or their domains that no step
   * changes.
   */
  boolean isFixed(ContextualFormula set) {
    ContextualFormula plain = unfolded(set);
    String operator =
        plain.opcode() > 0 || isStandardOperator(plain)
            ? ((OpApplNode) plain.node()).getOperator().getName().toString()
            : "";
    if (plain.constant(tool) != null) {
      return true;
    } else if (Set.of("..", "+", "-", "\\", "\\union", "\\intersect").contains(operator)) {
      return ++steps <= MAX_STEPS && plain.operands().stream().allMatch(this::isFixed);
    }
    boolean isDomain = plain.opcode() == ToolGlobals.OPCODE_domain || operator.equals("Len");
    SymbolNode variable = variable(isDomain ? plain.operands().getFirst() : plain);
    return variable != null && keeps(next(), variable, isDomain);
  }

  private boolean keeps(ContextualFormula formula, SymbolNode variable, boolean onlyDomain) {
    if (++steps > MAX_STEPS) {
      return false;
    }
    ContextualFormula action = unfolded(formula);
    Predicate<ContextualFormula> keeps = part -> keeps(part, variable, onlyDomain);
    return switch (action.opcode()) {
      case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land ->
          action.operands().stream().anyMatch(keeps);
      case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor ->
          action.operands().stream().allMatch(keeps);
      case ToolGlobals.OPCODE_ite -> action.operands().stream().skip(1).allMatch(keeps);
      case ToolGlobals.OPCODE_be -> keeps.test(ArbitraryElement.body(action));
      case ToolGlobals.OPCODE_unchanged -> assignedBy(action, primed -> false).contains(variable);
      case ToolGlobals.OPCODE_eq -> {
        ContextualFormula value = unfolded(action.operands().getLast());
        boolean isUpdate = onlyDomain && value.opcode() == ToolGlobals.OPCODE_exc;
        yield variable.equals(primedVariable(action.operands().getFirst()))
            && variable.equals(variable(isUpdate ? value.operands().getFirst() : value));
      }
      default -> false;
    };
  }

  private @Nullable SymbolNode primedVariable(ContextualFormula formula) {
    ContextualFormula plain = unfolded(formula);
    return plain.opcode() == ToolGlobals.OPCODE_prime
        ? variable(plain.operands().getFirst())
        : null;
  }

  private @Nullable SymbolNode variable(ContextualFormula formula) {
    return unfolded(formula).node() instanceof OpApplNode use
            && use.getOperator().getKind() == ASTConstants.VariableDeclKind
        ? use.getOperator()
        : null;
  }

  /** Expands the definitions at the top of a formula, except for recursive ones. */
  ContextualFormula unfolded(ContextualFormula formula) {
    boolean isRecursive =
        formula.meaning(tool) instanceof OpDefNode called && called.getInRecursive();
    ContextualFormula inner = isRecursive ? null : formula.expanded(tool);
    return inner == null ? formula : unfolded(inner);
  }
}

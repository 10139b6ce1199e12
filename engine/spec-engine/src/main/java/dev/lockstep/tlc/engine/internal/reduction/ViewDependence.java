package dev.lockstep.tlc.engine.internal.reduction;

import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.engine.internal.reduction.VisibleParts.Part;
import dev.lockstep.tlc.engine.internal.syntax.SourceText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.AtNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.StringNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.OpValue;

/**
 * Finds, from the text of a spec, the variables of which a formula reads more than the VIEW shows.
 * Subscripts are ignored, because the usual subscript lists the history variables too. If the model
 * has no view, all results are empty.
 */
final class ViewDependence {

  /**
   * The meaning of a parameter.
   *
   * @param part the part of a variable that the argument denotes, if it denotes one
   * @param reads the variables of which the argument reads more than the view shows
   */
  private record Argument(@Nullable Part part, Set<String> reads) {}

  /** The meanings of the parameters, and whether an equation for a primed variable assigns it. */
  private record Scope(Map<SymbolNode, Argument> names, boolean assigns) {}

  private record Call(OpDefNode definition, Scope scope) {}

  private static final Scope PROPERTY = new Scope(Map.of(), /* assigns= */ false);
  private static final Argument CONSTANT = new Argument(null, Set.of());

  private final FastTool tool;
  private final VisibleParts visible = new VisibleParts();

  /** The texts of the view's components that are not parts of variables, such as {@code x % 2}. */
  private final Set<String> summaries = new HashSet<>();

  private final Map<Call, Set<String>> calls = new HashMap<>();

  private ViewDependence(FastTool tool) {
    this.tool = tool;
  }

  static ViewDependence of(FastTool tool) {
    ViewDependence dependence = new ViewDependence(tool);
    if (tool.getViewSpec() != null) {
      dependence.addComponents(tool.getViewSpec(), PROPERTY, new ViewDependence(tool));
    }
    return dependence;
  }

  /** Returns the variables for a definition of the root module. */
  Set<String> ofProperty(String name) {
    OpDefNode definition = tool.getSpecProcessor().getRootModule().getOpDef(name);
    return definition == null || tool.getViewSpec() == null
        ? new TreeSet<>()
        : new TreeSet<>(readsOfCall(definition, List.of(), PROPERTY));
  }

  /**
   * Returns the variables for the next-state relation and the fairness conditions. The update of a
   * hidden part, such as a history variable, may read anything.
   */
  Set<String> ofSteps() {
    Set<String> variables = new TreeSet<>();
    if (tool.getViewSpec() != null) {
      Stream.concat(Stream.ofNullable(tool.getNextStateSpec()), Stream.of(tool.getTemporals()))
          .forEach(formula -> variables.addAll(reads(formula.pred, scopeOf(formula.con))));
    }
    return variables;
  }

  /** Returns the scope of a formula that TLC has taken out of an operator or an instance. */
  private Scope scopeOf(Context context) {
    Map<SymbolNode, Argument> names = new HashMap<>();
    context.lookupName(
        name -> {
          if (name != null && context.lookup(name) instanceof LazyValue argument) {
            names.put(name, argument(argument.expr, scopeOf(argument.con)));
          }
          return false;
        });
    return new Scope(names, /* assigns= */ true);
  }

  /**
   * Records what an expression of the view shows.
   *
   * @param blind an instance to which nothing is visible, so that it reports all variables
   */
  private void addComponents(SemanticNode node, Scope scope, ViewDependence blind) {
    Part part = blind.partOf(node, scope);
    if (part != null && !hasFixedIndex(node)) {
      visible.add(part, List.of());
    } else if (node instanceof LetInNode let) {
      addComponents(let.getBody(), scope, blind);
    } else if (node instanceof SubstInNode instance) {
      addComponents(instance.getBody(), blind.inside(instance, scope), blind);
    } else if (!(node instanceof OpApplNode use && addOperands(use, scope, blind))) {
      addSummary(node, scope, blind);
    }
  }

  private void addSummary(SemanticNode node, Scope scope, ViewDependence blind) {
    summaries.add(SourceText.of(node));
    blind.reads(node, scope).forEach(visible::addSummarised);
  }

  /** Adds the operands of an operator that loses no information, and returns whether it is one. */
  private boolean addOperands(OpApplNode use, Scope scope, ViewDependence blind) {
    List<SemanticNode> operands = Arrays.asList(use.getArgs());
    switch (TlcNodes.opcode(use)) {
      case ToolGlobals.OPCODE_tup,
          ToolGlobals.OPCODE_rc,
          ToolGlobals.OPCODE_pair,
          ToolGlobals.OPCODE_fc ->
          operands.forEach(operand -> addComponents(operand, scope, blind));
      case ToolGlobals.OPCODE_exc -> {
        Part base = blind.partOf(operands.getFirst(), scope);
        if (base == null || hasFixedIndex(operands.getFirst())) {
          return false;
        }
        List<Part> overwritten = new ArrayList<>();
        for (SemanticNode clause : operands.subList(1, operands.size())) {
          overwritten.add(target(base, clause));
          addComponents(operand(clause, 1), scope, blind);
          if (hasComputedTarget(clause) || SourceText.of(operand(clause, 1)).contains("@")) {
            visible.addSummarised(base.variable());
          }
        }
        visible.add(base, overwritten);
      }
      default -> {
        OpDefNode called = definition(use.getOperator());
        if (called == null || called.getInRecursive()) {
          return false;
        }
        addComponents(called.getBody(), blind.inside(called, operands, scope), blind);
      }
    }
    return true;
  }

  /**
   * Returns whether a selection has an index that does not range over a set, as in {@code f[1]}.
   */
  private static boolean hasFixedIndex(SemanticNode node) {
    if (!(node instanceof OpApplNode use) || use.getArgs().length == 0) {
      return false;
    }
    return hasFixedIndex(use.getArgs()[0])
        || (TlcNodes.opcode(use) == ToolGlobals.OPCODE_fa
            && !(use.getArgs()[1] instanceof StringNode)
            && !(use.getArgs()[1] instanceof OpApplNode index
                && index.getOperator().getKind() == ASTConstants.FormalParamKind));
  }

  private Set<String> reads(SemanticNode node, Scope scope) {
    if (node instanceof LetInNode let) {
      return reads(let.getBody(), scope);
    } else if (node instanceof SubstInNode instance) {
      return reads(instance.getBody(), inside(instance, scope));
    } else if (node instanceof OpArgNode operator) {
      return readsOfCall(operator.getOp(), List.of(), scope);
    } else if (node instanceof OpApplNode use) {
      Set<String> variables = readsOfOperator(use, scope);
      return variables.isEmpty() || (visible.areSummarised(variables) && isSummary(use))
          ? Set.of()
          : variables;
    }
    return node instanceof AtNode ? Set.of() : readsOfAll(TlcNodes.children(node), scope);
  }

  private boolean isSummary(OpApplNode use) {
    return use.getLevel() <= LevelConstants.VariableLevel && summaries.contains(SourceText.of(use));
  }

  private Set<String> readsOfOperator(OpApplNode use, Scope scope) {
    Part part = partOf(use, scope);
    if (part != null) {
      Set<String> variables = readsOfIndices(use, scope);
      if (!visible.isVisible(part)) {
        variables.add(part.variable());
      }
      return variables;
    }
    Part assigned = assignedBy(use, scope);
    if (assigned != null) {
      return readsOfUpdate(assigned, use.getArgs()[1], scope);
    }
    return switch (TlcNodes.opcode(use)) {
      case ToolGlobals.OPCODE_sa, ToolGlobals.OPCODE_aa -> reads(use.getArgs()[0], scope);
      case ToolGlobals.OPCODE_wf, ToolGlobals.OPCODE_sf -> reads(use.getArgs()[1], scope);
      case ToolGlobals.OPCODE_unchanged ->
          scope.assigns() ? Set.of() : reads(use.getArgs()[0], scope);
      case ToolGlobals.OPCODE_ite ->
          updatesOnlyHiddenParts(use, scope) ? Set.of() : readsOfAll(TlcNodes.children(use), scope);
      default -> readsOfCall(use.getOperator(), TlcNodes.children(use), scope);
    };
  }

  private Set<String> readsOfCall(SymbolNode operator, List<SemanticNode> operands, Scope scope) {
    OpDefNode called = definition(operator);
    if (called == null) {
      Set<String> variables = readsOfAll(operands, scope);
      Argument argument = scope.names().get(operator);
      variables.addAll(argument == null ? Set.of() : argument.reads());
      return variables;
    }
    Call call = new Call(called, inside(called, operands, scope));
    // A recursive call finds the empty set, and adds nothing to the result of the outer call.
    Set<String> variables = calls.putIfAbsent(call, Set.of());
    if (variables == null) {
      variables = reads(called.getBody(), call.scope());
      calls.put(call, variables);
    }
    return variables;
  }

  private Set<String> readsOfAll(List<SemanticNode> nodes, Scope scope) {
    Set<String> variables = new HashSet<>();
    nodes.forEach(node -> variables.addAll(reads(node, scope)));
    return variables;
  }

  /** Returns what the indices in a selection read, such as {@code i} in {@code log[i].term}. */
  private Set<String> readsOfIndices(OpApplNode selection, Scope scope) {
    List<SemanticNode> operands = TlcNodes.children(selection);
    if (operands.isEmpty()) {
      return new HashSet<>();
    }
    Set<String> variables = readsOfIndices((OpApplNode) operands.getFirst(), scope);
    variables.addAll(readsOfAll(operands.subList(1, operands.size()), scope));
    return variables;
  }

  /** Returns what the visible portion of a part reads when the part gets a new value. */
  private Set<String> readsOfUpdate(Part part, SemanticNode value, Scope scope) {
    if (visible.isHidden(part)) {
      return Set.of();
    } else if (visible.isVisible(part)) {
      return reads(value, scope);
    }
    List<SemanticNode> operands = TlcNodes.children(value);
    int opcode = value instanceof OpApplNode use ? TlcNodes.opcode(use) : 0;
    Set<String> variables = new HashSet<>();
    if (opcode == ToolGlobals.OPCODE_exc) {
      variables.addAll(readsOfUpdate(part, operands.getFirst(), scope));
      for (SemanticNode clause : operands.subList(1, operands.size())) {
        if (!visible.isHidden(target(part, clause))) {
          variables.addAll(reads(operand(clause, 0), scope));
          variables.addAll(readsOfUpdate(target(part, clause), operand(clause, 1), scope));
        }
      }
    } else if (opcode == ToolGlobals.OPCODE_rc) {
      for (SemanticNode field : operands) {
        variables.addAll(
            readsOfUpdate(part.select(selector(operand(field, 0))), operand(field, 1), scope));
      }
    } else if (opcode == ToolGlobals.OPCODE_ite) {
      variables.addAll(reads(operands.getFirst(), scope));
      operands
          .subList(1, 3)
          .forEach(branch -> variables.addAll(readsOfUpdate(part, branch, scope)));
    } else {
      // The text cannot show that x' = x + 1 preserves the view x % 2. The sample tests that.
      variables.addAll(reads(value, scope));
      variables.remove(part.variable());
    }
    return variables;
  }

  /** Returns whether an action is a choice between updates that the view does not show. */
  private boolean updatesOnlyHiddenParts(SemanticNode node, Scope scope) {
    if (!scope.assigns() || !(node instanceof OpApplNode use)) {
      return false;
    }
    if (TlcNodes.opcode(use) == ToolGlobals.OPCODE_ite) {
      return updatesOnlyHiddenParts(use.getArgs()[1], scope)
          && updatesOnlyHiddenParts(use.getArgs()[2], scope);
    }
    if (TlcNodes.isConjunction(use)) {
      return Stream.of(use.getArgs()).allMatch(conjunct -> updatesOnlyHiddenParts(conjunct, scope));
    }
    Part part =
        TlcNodes.opcode(use) == ToolGlobals.OPCODE_unchanged
            ? partOf(use.getArgs()[0], scope)
            : assignedBy(use, scope);
    return part != null && visible.isHidden(part);
  }

  /** Returns the variable that a formula such as {@code x' = e} assigns, or null. */
  private @Nullable Part assignedBy(OpApplNode use, Scope scope) {
    Part part =
        scope.assigns()
                && (TlcNodes.opcode(use) == ToolGlobals.OPCODE_eq
                    || TlcNodes.opcode(use) == ToolGlobals.OPCODE_in)
                && use.getArgs()[0] instanceof OpApplNode left
                && TlcNodes.opcode(left) == ToolGlobals.OPCODE_prime
            ? partOf(left.getArgs()[0], scope)
            : null;
    return part != null && part.selectors().size() == 1 ? part : null;
  }

  /** Returns the part of a variable that an expression selects, or null if it is no selection. */
  private @Nullable Part partOf(SemanticNode node, Scope scope) {
    if (!(node instanceof OpApplNode use)) {
      return null;
    }
    SymbolNode operator = use.getOperator();
    Argument argument = scope.names().get(operator);
    if (argument != null) {
      return argument.part();
    } else if (operator.getKind() == ASTConstants.VariableDeclKind) {
      return Part.of(operator.getName().toString());
    }
    int opcode = TlcNodes.opcode(use);
    boolean isSize =
        opcode == ToolGlobals.OPCODE_domain
            || (operator.getName().toString().equals("Len") && isWrittenInJava(operator));
    Part whole =
        isSize || opcode == ToolGlobals.OPCODE_rs || opcode == ToolGlobals.OPCODE_fa
            ? partOf(use.getArgs()[0], scope)
            : null;
    return whole == null ? null : whole.select(isSize ? Part.SIZE : selector(use.getArgs()[1]));
  }

  /** Returns the part that a clause of an {@code EXCEPT} on {@code base} replaces. */
  private static Part target(Part base, SemanticNode clause) {
    Part part = base;
    for (SemanticNode index : TlcNodes.children(operand(clause, 0))) {
      part = part.select(selector(index));
    }
    return part;
  }

  private static boolean hasComputedTarget(SemanticNode clause) {
    return !TlcNodes.children(operand(clause, 0)).stream().allMatch(StringNode.class::isInstance);
  }

  private static String selector(SemanticNode index) {
    return index instanceof StringNode field ? "." + field.getRep() : Part.ANY;
  }

  private static SemanticNode operand(SemanticNode pair, int index) {
    return ((OpApplNode) pair).getArgs()[index];
  }

  private Argument argument(SemanticNode expression, Scope scope) {
    Part part = partOf(expression, scope);
    boolean isPlain = part != null && readsOfIndices((OpApplNode) expression, scope).isEmpty();
    return new Argument(isPlain ? part : null, reads(expression, scope));
  }

  private Scope inside(SubstInNode instance, Scope scope) {
    Map<SymbolNode, Argument> names = new HashMap<>(scope.names());
    for (Subst substitution : instance.getSubsts()) {
      names.put(substitution.getOp(), argument(substitution.getExpr(), scope));
    }
    return new Scope(names, scope.assigns());
  }

  private Scope inside(OpDefNode called, List<SemanticNode> operands, Scope scope) {
    Map<SymbolNode, Argument> names = new HashMap<>(scope.names());
    for (int i = 0; i < operands.size(); i++) {
      Argument argument = argument(operands.get(i), scope);
      // A recursion could select ever smaller parts.
      names.put(
          called.getParams()[i],
          called.getInRecursive() ? new Argument(null, argument.reads()) : argument);
    }
    names
        .entrySet()
        .removeIf(
            name ->
                name.getValue().equals(CONSTANT)
                    && name.getKey().getKind() != ASTConstants.VariableDeclKind);
    return new Scope(names, scope.assigns());
  }

  /** Returns the definition in TLA+ that TLC uses for an operator, or null if there is none. */
  private @Nullable OpDefNode definition(SymbolNode operator) {
    return tool.lookup(operator, Context.Empty, false) instanceof OpDefNode meant
            && meant.getBody() != null
        ? meant
        : null;
  }

  private boolean isWrittenInJava(SymbolNode operator) {
    return tool.lookup(operator, Context.Empty, false) instanceof OpValue;
  }
}

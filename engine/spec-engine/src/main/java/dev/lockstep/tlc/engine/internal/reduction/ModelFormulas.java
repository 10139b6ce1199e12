package dev.lockstep.tlc.engine.internal.reduction;

import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.engine.internal.reduction.Expression.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tla2sany.st.Location;
import tlc2.tool.Action;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;

/** The expanded formulas of a model. This class is not thread-safe. */
final class ModelFormulas {

  private final FastTool tool;
  private final ExpressionExpander expander;
  private final Expression next;

  /** The formulas that may give each variable a value. They are found on first use. */
  private final Map<String, List<Expression>> assignments = new HashMap<>();

  private boolean hasUnknownAssignment;

  ModelFormulas(FastTool tool) {
    this.tool = tool;
    this.expander = new ExpressionExpander(tool);
    Action relation = tool.getNextStateSpec();
    this.next =
        relation == null
            ? new Expression(Kind.OR, "", List.of(), Location.nullLoc, null)
            : expand(relation);
  }

  /** Returns the conjuncts of the initial predicate. */
  List<Expression> initial() {
    return TlcNodes.toList(tool.getInitStateSpec(), Action.class).stream()
        .map(this::expand)
        .toList();
  }

  Expression next() {
    return next;
  }

  Expression view() {
    return expander.formula(tool.getViewSpec(), Context.Empty);
  }

  Expression definition(String name) {
    return expander.definition(name);
  }

  /** Returns the invariants and the properties, by descriptions such as "invariant Safe". */
  Map<String, Expression> properties() {
    Map<String, Expression> properties = new LinkedHashMap<>();
    for (String name : TlcNodes.toList(tool.getModelConfig().getInvariants(), String.class)) {
      properties.put("invariant " + name, definition(name));
    }
    for (String name : TlcNodes.toList(tool.getModelConfig().getProperties(), String.class)) {
      properties.put("property " + name, definition(name));
    }
    return properties;
  }

  /**
   * Returns the conjuncts of the constraints on states and on steps. Of an upper bound on the
   * level, only the limit remains, because the search keeps the state of a class with the lowest
   * level.
   */
  List<Expression> constraints() {
    return Stream.of(tool.getModelConstraints(), tool.getActionConstraints())
        .flatMap(Stream::of)
        .flatMap(
            constraint -> expander.formula(constraint, Context.Empty).flattened(Kind.AND).stream())
        .map(bound -> bound.applies("<", "\\leq") && isLevel(bound.first()) ? bound.last() : bound)
        .toList();
  }

  boolean checksLiveness() {
    return !tool.livenessIsTrue();
  }

  /** Returns the temporal conjuncts of the specification, if the search depends on them. */
  List<Expression> fairness() {
    return checksLiveness() ? Stream.of(tool.getTemporals()).map(this::expand).toList() : List.of();
  }

  /**
   * Returns whether all formulas that may give a variable a value are known and pass a test. They
   * have the operator {@code =}, {@code \in} or {@code \subseteq}.
   */
  boolean allAssignments(String variable, Predicate<Expression> test) {
    if (assignments.isEmpty()) {
      initial().forEach(init -> addAssignments(init, Kind.VARIABLE));
      addAssignments(next, Kind.PRIME);
    }
    List<Expression> found = assignments.get(variable);
    return !hasUnknownAssignment && found != null && found.stream().allMatch(test);
  }

  /** Returns whether every step that the model evaluates changes at most one key of a function. */
  boolean changesOneKey(String variable) {
    boolean hasOtherSteps =
        Stream.of(List.of(next), properties().values(), constraints())
            .flatMap(Collection::stream)
            .flatMap(formula -> formula.subexpressions().stream())
            .anyMatch(part -> part.is(Kind.ENABLED) || part.applies("\\cdot"));
    return !hasOtherSteps
        && allAssignments(
            variable,
            each ->
                !each.hasPrime() || (each.is(Kind.EQUAL) && changesOneKey(each.last(), variable)));
  }

  private static boolean changesOneKey(Expression value, String variable) {
    return value.is(Kind.IF)
        ? changesOneKey(value.operand(1), variable) && changesOneKey(value.last(), variable)
        : (value.is(Kind.EXCEPT) ? value.first() : value).isVariable(variable);
  }

  private void addAssignments(Expression formula, Kind target) {
    for (Expression part : formula.subexpressions()) {
      if (part.is(Kind.EQUAL) || part.is(Kind.IN) || part.applies("\\subseteq")) {
        if (part.first().is(target)) {
          Expression left = target == Kind.PRIME ? part.first().first() : part.first();
          hasUnknownAssignment |= left.is(Kind.BOUND);
          if (left.is(Kind.VARIABLE)) {
            assignments.computeIfAbsent(left.name(), name -> new ArrayList<>()).add(part);
          }
        }
      } else if (part.is(Kind.RECURSION) || part.is(Kind.RECURSIVE_CALL)) {
        // A recursive operator may assign to its parameter.
        hasUnknownAssignment |= part.operands().stream().anyMatch(operand -> operand.is(target));
      }
      hasUnknownAssignment |= part.is(Kind.UNKNOWN) && part.operands().isEmpty();
    }
  }

  /** Returns whether an expression is {@code TLCGet("level")}. */
  static boolean isLevel(Expression expression) {
    return expression.applies("TLCGet") && "\"level\"".equals(expression.first().literal());
  }

  private Expression expand(Action formula) {
    return expander.formula(formula.pred, formula.con);
  }
}

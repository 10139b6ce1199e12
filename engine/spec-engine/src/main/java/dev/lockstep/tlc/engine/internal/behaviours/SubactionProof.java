package dev.lockstep.tlc.engine.internal.behaviours;

import dev.lockstep.tlc.engine.internal.scoping.TlcContexts;
import dev.lockstep.tlc.engine.internal.syntax.ContextualFormula;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.IValue;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;

/**
 * Tries to prove that an action implies the next-state relation. It splits the action into facts,
 * and looks for a disjunct of the relation that follows from these facts. The disjunct may also
 * assign variables that the fairness condition does not mention, such as a history variable.
 */
final class SubactionProof {

  private static final int MAX_STEPS = 100_000;
  private static final int MAX_DEPTH = 100;
  private static final int MAX_SUBSET_SIZE = 10_000;

  private final Tool tool;
  private final FormulaComparison comparison;
  private final ContextualFormula fairness;
  private final @Nullable TLCState start;
  private final VariableUses variables;

  /** The variables that the current disjunct assigns in addition to the action. */
  private final List<SymbolNode> assigned = new ArrayList<>();

  /** The formulas that are true of each step of the action in the current case of the proof. */
  private final List<ContextualFormula> facts = new ArrayList<>();

  private int steps;

  /**
   * Prepares the proof for the action of a fairness condition.
   *
   * @param start if not null, the proof covers only the states that are reachable from this one
   */
  SubactionProof(
      Tool tool,
      FormulaComparison comparison,
      ContextualFormula fairness,
      @Nullable TLCState start) {
    this.fairness = fairness;
    this.start = start;
    this.variables = new VariableUses(tool);
    this.tool = tool;
    this.comparison = comparison;
  }

  boolean succeeds() {
    return proves(fairness.operands().getLast(), 0);
  }

  private boolean proves(ContextualFormula action, int depth) {
    int known = facts.size();
    assume(action, depth);
    List<ContextualFormula> added = List.copyOf(facts.subList(known, facts.size()));
    assigned.clear();
    boolean isProved =
        follows(variables.next(), elements(), 0)
            || added.stream().anyMatch(fact -> provesEachCase(fact, depth + 1));
    facts.subList(known, facts.size()).clear();
    return isProved;
  }

  private boolean provesEachCase(ContextualFormula fact, int depth) {
    if (fact.constant(tool) instanceof BoolValue constant) {
      return !constant.val;
    }
    List<ContextualFormula> cases =
        isAction(fact) && tryConsumeStep(depth) ? cases(fact) : List.of();
    return !cases.isEmpty() && cases.stream().allMatch(each -> proves(each, depth));
  }

  /**
   * Splits a formula into cases, at least one of which is true whenever the formula is. Returns an
   * empty list if the formula cannot be split.
   */
  private List<ContextualFormula> cases(ContextualFormula formula) {
    return switch (formula.opcode()) {
      case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor -> formula.operands();
      case ToolGlobals.OPCODE_ite -> formula.operands().subList(1, 3);
      case ToolGlobals.OPCODE_case ->
          formula.operands().stream().map(arm -> arm.operands().getLast()).toList();
      default -> List.of();
    };
  }

  private void assume(ContextualFormula fact, int depth) {
    facts.add(fact);
    if (!isAction(fact) || !tryConsumeStep(depth)) {
      return;
    }
    ContextualFormula inner = simplified(fact);
    List<ContextualFormula> parts =
        switch (fact.opcode()) {
          case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land -> fact.operands();
          case ToolGlobals.OPCODE_aa -> List.of(fact.operands().getFirst());
          case ToolGlobals.OPCODE_be -> List.of(ArbitraryElement.body(fact));
          default -> inner == null ? List.of() : List.of(inner);
        };
    parts.forEach(part -> assume(part, depth + 1));
  }

  /**
   * Expands a definition, or selects the branch of a constant condition. Returns null if neither is
   * possible.
   */
  private @Nullable ContextualFormula simplified(ContextualFormula formula) {
    if (formula.opcode() == ToolGlobals.OPCODE_ite || formula.opcode() == ToolGlobals.OPCODE_case) {
      return formula.branch(tool);
    }
    boolean isRecursive =
        formula.meaning(tool) instanceof OpDefNode called && called.getInRecursive();
    return isRecursive ? null : formula.expanded(tool);
  }

  /** Returns the values and arbitrary elements that the facts mention. */
  private List<Object> elements() {
    List<Object> elements = new ArrayList<>();
    for (ContextualFormula fact : facts) {
      for (Context at = fact.context(); at != Context.Empty; at = TlcContexts.next(at)) {
        Object element =
            TlcContexts.value(at) instanceof LazyValue argument
                ? comparison.element(new ContextualFormula(argument.expr, argument.con))
                : TlcContexts.value(at);
        if ((element instanceof Value || element instanceof ArbitraryElement)
            && elements.stream().noneMatch(known -> FormulaComparison.areEqual(known, element))) {
          elements.add(element);
        }
      }
    }
    return elements;
  }

  private boolean follows(ContextualFormula goal, List<Object> elements, int depth) {
    int before = assigned.size();
    if (followsByForm(goal, elements, depth) || assignsOtherVariables(goal)) {
      return true;
    }
    assigned.subList(before, assigned.size()).clear();
    return false;
  }

  private boolean assignsOtherVariables(ContextualFormula goal) {
    List<SymbolNode> targets = variables.assignedBy(goal, this::hasNextValue);
    return targets.stream().noneMatch(this::hasNextValue) && assigned.addAll(targets);
  }

  private boolean hasNextValue(SymbolNode variable) {
    return assigned.contains(variable) || variables.mayMention(fairness, variable);
  }

  /** Returns whether each branch of an {@code IF} follows, unless the facts rule it out. */
  private boolean branchesFollow(List<ContextualFormula> parts, List<Object> elements, int depth) {
    ContextualFormula condition = parts.getFirst();
    if (!variables.primesOnly(condition, this::hasNextValue)) {
      return false;
    } else if (follows(condition, elements, depth)) {
      return follows(parts.get(1), elements, depth);
    }
    boolean isFalse =
        facts.stream()
            .anyMatch(
                fact ->
                    fact.opcode() == ToolGlobals.OPCODE_lnot
                        && comparison.areSame(fact.operands().getFirst(), condition));
    int before = assigned.size();
    if (!isFalse && !follows(parts.get(1), elements, depth)) {
      return false;
    }
    List<SymbolNode> inFirstBranch = List.copyOf(assigned.subList(before, assigned.size()));
    assigned.subList(before, assigned.size()).clear();
    boolean isProved = follows(parts.getLast(), elements, depth);
    assigned.addAll(inFirstBranch);
    return isProved;
  }

  private boolean followsByForm(ContextualFormula goal, List<Object> elements, int depth) {
    if (!tryConsumeStep(depth)) {
      return false;
    }
    if (facts.stream().anyMatch(fact -> comparison.areSame(fact, goal))) {
      return true;
    }
    if (!isAction(goal) && goal.constant(tool) instanceof BoolValue constant) {
      return constant.val;
    }
    ContextualFormula inner = simplified(goal);
    if (inner != null) {
      return follows(inner, elements, depth + 1);
    }
    return switch (goal.opcode()) {
      case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor ->
          goal.operands().stream().anyMatch(part -> follows(part, elements, depth + 1));
      case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land ->
          goal.operands().stream().allMatch(part -> follows(part, elements, depth + 1));
      case ToolGlobals.OPCODE_ite -> branchesFollow(goal.operands(), elements, depth + 1);
      case ToolGlobals.OPCODE_be ->
          instantiateWithWitnesses(goal, elements, depth).stream()
              .anyMatch(body -> follows(body, elements, depth + 1));
      default -> false;
    };
  }

  /**
   * Returns the body of an {@code \E} for each way to bind its variables to those of {@code
   * elements} that are in their sets.
   */
  private List<ContextualFormula> instantiateWithWitnesses(
      ContextualFormula quantifier, List<Object> elements, int depth) {
    OpApplNode node = (OpApplNode) quantifier.node();
    List<Context> choices = List.of(quantifier.context());
    for (int i = 0; i < node.getBdedQuantBounds().length; i++) {
      ContextualFormula domain =
          new ContextualFormula(node.getBdedQuantBounds()[i], quantifier.context());
      boolean isTuple = node.isBdedQuantATuple()[i];
      FormalParamNode[] names = node.getBdedQuantSymbolLists()[i];
      List<Object> members =
          elements.stream()
              .filter(
                  element -> isTuple ? element instanceof Value : isMember(element, domain, depth))
              .toList();
      for (FormalParamNode name : names) {
        choices =
            choices.stream()
                .flatMap(choice -> members.stream().map(member -> choice.cons(name, member)))
                .limit(MAX_STEPS)
                .toList();
      }
      if (isTuple) {
        choices =
            choices.stream()
                .filter(choice -> isMember(tuple(names, choice), domain, depth))
                .toList();
      }
    }
    return choices.stream()
        .map(choice -> new ContextualFormula(node.getArgs()[0], choice))
        .toList();
  }

  private static Value tuple(FormalParamNode[] names, Context context) {
    return new TupleValue(
        Arrays.stream(names).map(name -> (Value) context.lookup(name)).toArray(Value[]::new));
  }

  /**
   * Returns whether a set has the form <code>{x \in S : P}</code>, and the facts put an element in
   * it.
   */
  private boolean passesFilter(Object element, ContextualFormula set, int depth) {
    if (set.opcode() != ToolGlobals.OPCODE_sso || isAction(set) || !tryConsumeStep(depth)) {
      return false;
    }
    OpApplNode filter = (OpApplNode) set.node();
    Context inner = set.context().cons(filter.getBdedQuantSymbolLists()[0][0], element);
    return !filter.isBdedQuantATuple()[0]
        && isMember(
            element,
            new ContextualFormula(filter.getBdedQuantBounds()[0], set.context()),
            depth + 1)
        && follows(new ContextualFormula(filter.getArgs()[0], inner), List.of(), depth + 1);
  }

  private boolean isMember(Object element, ContextualFormula set, int depth) {
    for (ContextualFormula fact : facts) {
      if (fact.opcode() == ToolGlobals.OPCODE_in
          && FormulaComparison.areEqual(element, comparison.element(fact.operands().getFirst()))
          && comparison.areSame(fact.operands().getLast(), set)) {
        return true;
      }
    }
    ContextualFormula domain =
        element instanceof ArbitraryElement arbitrary ? arbitrary.domain : null;
    if ((domain != null && comparison.areSame(domain, set))
        || passesFilter(element, variables.unfolded(set), depth)) {
      return true;
    }
    try {
      IValue fixed =
          start != null && variables.isFixed(set)
              ? tool.eval(set.node(), set.context(), start)
              : set.constant(tool);
      if (!(fixed instanceof Value constant)) {
        return false;
      }
      return element instanceof Value value
          ? constant.member(value)
          : domain != null
              && domain.constant(tool) instanceof Enumerable subset
              && ((Value) subset).size() <= MAX_SUBSET_SIZE
              && subset.elements().all().stream().allMatch(constant::member);
    } catch (RuntimeException incomparable) {
      return false;
    }
  }

  private boolean isAction(ContextualFormula formula) {
    return formula.parsedLevel(tool) >= LevelConstants.ActionLevel;
  }

  private boolean tryConsumeStep(int depth) {
    return depth < MAX_DEPTH && ++steps < MAX_STEPS;
  }
}

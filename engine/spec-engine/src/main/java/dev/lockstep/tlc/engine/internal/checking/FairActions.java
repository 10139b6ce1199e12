package dev.lockstep.tlc.engine.internal.checking;

import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.syntax.ContextualFormula;
import dev.lockstep.tlc.engine.internal.syntax.SourceText;
import dev.lockstep.tlc.internal.sessions.Fairness;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.SpecState;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tlc2.tool.Action;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.Tool;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.Value;

/**
 * Finds the fairness conditions among the conjuncts of a specification. Conditions in any other
 * position, such as a disjunction of two, are left out, because a run need not satisfy them.
 */
public final class FairActions {
  private static final int MAX_INSTANCES = 10_000;

  /** The formula {@code WF_subscript(action)} or {@code SF_subscript(action)}. */
  public record Condition(ContextualFormula subscript, ContextualFormula action) {

    /** Returns whether a step is one of the action that changes the subscript. */
    public boolean isTaken(Tool tool, TLCState before, TLCState after) {
      return tool.isValid(new Action(action.node(), action.context()), before, after)
          && !tool.eval(subscript.node(), subscript.context(), before)
              .equals(tool.eval(subscript.node(), subscript.context(), after));
    }

    /** Returns the action with its constant arguments, or else its text and the bound names. */
    public String name(LoadedSpec spec) {
      if (action.opcode() == 0
          && action.node() instanceof OpApplNode call
          && action.operands().stream().allMatch(one -> one.constant(spec.tool()) != null)) {
        var arguments =
            Stream.of(call.getArgs())
                .map(one -> spec.next().argument(one, null, action.context(), TLCState.Empty));
        return new ActionCall(call.getOperator().getName() + "", arguments.toList()).toString();
      }
      var bound = new TreeSet<String>();
      for (var name : ((LevelNode) action.node()).getAllParams()) {
        Object value = name instanceof FormalParamNode ? action.context().lookup(name) : null;
        if (value instanceof LazyValue lazy) {
          value = new ContextualFormula(lazy.expr, lazy.con).constant(spec.tool());
        }
        if (value instanceof Value) {
          bound.add(" for " + name.getName() + " = " + value);
        }
      }
      return SourceText.of(action.node()) + String.join("", bound);
    }
  }

  private final LoadedSpec spec;
  private final List<Condition> conditions = new ArrayList<>();

  private FairActions(LoadedSpec spec) {
    this.spec = spec;
    for (Action conjunct : spec.tool().getTemporals()) {
      collect(new ContextualFormula(conjunct.pred, conjunct.con));
    }
  }

  /** Returns the conditions of a spec, once for each binding of a quantifier around them. */
  public static List<Condition> conditions(LoadedSpec spec) {
    return new FairActions(spec).conditions;
  }

  /** Returns the fairness of a spec, which TLC evaluates. */
  public static Fairness of(LoadedSpec spec) {
    FairActions found = new FairActions(spec);
    return new Fairness(
        found.conditions.stream().map(condition -> found.nameOf(condition.action())).toList(),
        found::takenBy);
  }

  private void collect(ContextualFormula formula) {
    List<ContextualFormula> parts =
        switch (formula.opcode()) {
          case ToolGlobals.OPCODE_wf, ToolGlobals.OPCODE_sf -> {
            conditions.add(
                new Condition(formula.operands().getFirst(), formula.operands().getLast()));
            yield List.of();
          }
          case ToolGlobals.OPCODE_land, ToolGlobals.OPCODE_cl -> formula.operands();
          case ToolGlobals.OPCODE_bf -> formula.instances(spec.tool(), MAX_INSTANCES);
          default -> meaning(formula);
        };
    if (parts != null) {
      parts.forEach(this::collect);
    }
  }

  /** Returns the body of a definition, or the branch that a constant condition selects. */
  private List<ContextualFormula> meaning(ContextualFormula formula) {
    if (formula.opcode() == 0
        && formula.recursionDepth(spec.tool()) > ContextualFormula.MAX_RECURSION_DEPTH) {
      return List.of();
    }
    ContextualFormula inner = formula.expanded(spec.tool());
    inner = inner == null ? formula.branch(spec.tool()) : inner;
    return inner == null || inner.equals(formula) ? List.of() : List.of(inner);
  }

  private String nameOf(ContextualFormula action) {
    if (action.opcode() == ToolGlobals.OPCODE_be) {
      return nameOf(action.operands().getFirst());
    }
    return action.meaning(spec.tool()) instanceof OpDefNode called
        ? called.getName().toString()
        : "";
  }

  private BitSet takenBy(SpecState from, SpecState to) throws SpecException {
    TLCState before = spec.toInterpreted(from).state();
    TLCState after = spec.toInterpreted(to).state();
    return spec.evaluate(
        () -> "a fairness condition",
        tool -> {
          BitSet taken = new BitSet();
          for (int i = 0; i < conditions.size(); i++) {
            taken.set(i, conditions.get(i).isTaken(tool, before, after));
          }
          return taken;
        });
  }
}

package dev.lockstep.tlc.engine.internal.explanation;

import dev.lockstep.tlc.engine.internal.checking.FairActions.Condition;
import dev.lockstep.tlc.engine.internal.checking.SafetyParts;
import dev.lockstep.tlc.engine.internal.checking.TlcLasso;
import dev.lockstep.tlc.engine.internal.checking.ViolatedProperties;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.reads.ReadScope.BoundExpression;
import dev.lockstep.tlc.engine.internal.syntax.AlgorithmMap;
import dev.lockstep.tlc.engine.internal.syntax.ContextualFormula;
import dev.lockstep.tlc.internal.explanation.Explanation.Finding;
import dev.lockstep.tlc.internal.sessions.Requirements.Scope;
import dev.lockstep.tlc.internal.spec.Read;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;

/**
 * Narrows a violated property down to a false conjunct in one state or step of a run, whose causes
 * {@link CauseFinder} then finds. A finite run counts as one that stutters in its last state.
 *
 * @param reads receives the parts of the state on which the false conjunct depends
 */
record PropertyExplainer(
    LoadedSpec spec, List<TLCState> states, int loop, List<Finding> findings, Set<Read> reads) {

  private static final int MAX_INSTANCES = 10_000;

  /** Explains a property that the last state or step violates. */
  void explainEnd(String name) {
    for (SafetyParts.Part part : new SafetyParts(spec).parts()) {
      int at = states.size() - (part.scope() == Scope.EVERY_STEP ? 2 : 1);
      if (part.name().equals(name) && (part.scope() == Scope.INITIAL_STATE ? at == 0 : at >= 0)) {
        for (SafetyParts.Conjunct one : part.conjuncts()) {
          var formula = new ContextualFormula(one.formula().pred, one.formula().con);
          if (findings.isEmpty() && !one.isNegated() && !holds(formula, at)) {
            explain(formula, at, name + " is violated");
          }
        }
      }
    }
  }

  /** Explains a temporal property, unless a finding already does. */
  void explainRun(String name) {
    var all = spec.tool().getImpliedTemporals();
    for (int i = 0; i < all.length && findings.isEmpty(); i++) {
      String owner = new ViolatedProperties(spec.tool()).temporal(i).property();
      var formula = new ContextualFormula(all[i].pred, all[i].con);
      if ((name.isEmpty() || owner.equals(name)) && !holds(formula, 0)) {
        explain(formula, 0, owner + " is violated");
      }
    }
  }

  /** Descends into a formula that is false at an index, and continues the sentence {@code text}. */
  private void explain(ContextualFormula formula, int at, String text) {
    int level = formula.level(spec.tool());
    int opcode = formula.opcode();
    List<ContextualFormula> parts = opcode < 0 ? List.of() : formula.operands();
    boolean isTemporal = level == LevelConstants.TemporalLevel;
    // The causes of a call with arguments name the call, so it is not expanded here.
    var body = isTemporal || parts.isEmpty() ? formula.expanded(spec.tool()) : null;
    if (body != null) {
      explain(body, at, text);
    } else if (opcode == ToolGlobals.OPCODE_cl || opcode == ToolGlobals.OPCODE_land) {
      explain(firstFalse(parts, at), at, text);
    } else if (opcode == ToolGlobals.OPCODE_sa) {
      explain(parts.getFirst(), at, text);
    } else if (opcode == ToolGlobals.OPCODE_implies && isTemporal) {
      explain(parts.getLast(), at, text);
    } else if (opcode == ToolGlobals.OPCODE_bf && isTemporal) {
      var instance = firstFalse(formula.instances(spec.tool(), MAX_INSTANCES), at);
      var node = (OpApplNode) formula.node();
      String names = FormulaNotes.describeBinding(evaluator(at), node, instance.context());
      explain(instance, at, text + " for " + names);
    } else if (opcode == ToolGlobals.OPCODE_box) {
      explain(parts.getFirst(), first(parts.getFirst(), false, at), text);
    } else if (opcode == ToolGlobals.OPCODE_diamond) {
      String never = " never holds" + (at == 0 ? "" : " from step " + (at + 1) + " on");
      explain(parts.getFirst(), Math.max(at, loop), text + ": " + text(parts.getFirst()) + never);
    } else if (opcode == ToolGlobals.OPCODE_leadto) {
      int met = IntStream.range(0, loop).filter(i -> holds(parts.getLast(), i)).max().orElse(-1);
      int start = first(parts.getFirst(), true, Math.max(at, met + 1));
      String premise = ": " + text(parts.getFirst()) + " holds after step " + (start + 1);
      String goal = ", but " + text(parts.getLast()) + " never follows";
      explain(parts.getLast(), Math.max(start, loop), text + premise + goal);
    } else if (isTemporal) {
      findings.add(new Finding("property", text + ": " + describe(formula) + ".", List.of()));
    } else {
      String when =
          level == LevelConstants.ActionLevel ? "In step " + (at + 2) : "After step " + (at + 1);
      var part = new BoundExpression(formula.node(), formula.context());
      var conjunct = new ConjunctDescriptions(evaluator(at)).describeViolation(part);
      findings.add(new Finding("property", text + ". " + when + ":", List.of(conjunct)));
      reads.addAll(evaluator(at).reads(part));
    }
  }

  /** Describes a false temporal formula that no single state or step refutes. */
  private String describe(ContextualFormula formula) {
    var at = AlgorithmMap.origin(formula.node().getLocation());
    String claim = "%s (%s.tla:%d) is false".formatted(text(formula), at.source(), at.beginLine());
    boolean isWeak = formula.opcode() == ToolGlobals.OPCODE_wf;
    if (!isWeak && formula.opcode() != ToolGlobals.OPCODE_sf) {
      return claim + " for this run";
    }
    var fair = new Condition(formula.operands().getFirst(), formula.operands().getLast());
    return "%s. After step %d, %s %s, but is never taken"
        .formatted(
            claim,
            loop + 1,
            fair.name(spec),
            isWeak ? "stays enabled" : "is enabled again and again");
  }

  private static String text(ContextualFormula formula) {
    return FormulaNotes.text(formula.node());
  }

  /** Returns the first index, from the given one on, at which a formula has a value. */
  private int first(ContextualFormula formula, boolean value, int from) {
    var future =
        IntStream.concat(IntStream.range(from, states.size()), IntStream.range(loop, from));
    return future.filter(i -> holds(formula, i) == value).findFirst().orElseThrow();
  }

  private ContextualFormula firstFalse(@Nullable List<ContextualFormula> parts, int at) {
    return Objects.requireNonNull(parts).stream()
        .filter(p -> !holds(p, at))
        .findFirst()
        .orElseThrow();
  }

  private boolean holds(ContextualFormula formula, int at) {
    return formula.level(spec.tool()) == LevelConstants.TemporalLevel
        ? new TlcLasso(spec.tool(), states, loop).holds(formula.normalForm(spec.tool()), at)
        : evaluator(at).isTrue(formula.node(), formula.context());
  }

  private FormulaEvaluator evaluator(int at) {
    TLCState next = states.get(at + 1 < states.size() ? at + 1 : loop);
    return new FormulaEvaluator(spec.tool(), spec.values(), states.get(at), next);
  }
}

package dev.lockstep.tlc.engine.internal.explanation;

import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.engine.internal.reads.ReadScope.BoundExpression;
import dev.lockstep.tlc.internal.spec.Conjunct;
import java.util.List;
import java.util.stream.Stream;
import tla2sany.semantic.OpApplNode;
import tlc2.tool.TLCStateFun;
import tlc2.tool.ToolGlobals;

/** Finds a false {@code Assert} by following the branches of an action in TLC's order. */
record AssertionFinder(FormulaEvaluator formulas) {

  /** Returns the first false condition in the conjuncts ahead, unless an expression hides it. */
  List<Conjunct> find(List<BoundExpression> passed, List<BoundExpression> ahead) {
    var next = passed.isEmpty() ? TLCStateFun.Empty : formulas.findNextState(passed);
    if (next == null || ahead.isEmpty()) {
      return List.of();
    }
    FormulaEvaluator step = formulas.inStepTo(next);
    BoundExpression first = ahead.getFirst();
    List<BoundExpression> rest = ahead.subList(1, ahead.size());
    BoundExpression body = formulas.expand(first);
    if (body != null) {
      return find(passed, concat(List.of(body), rest));
    }
    var call = (OpApplNode) first.node();
    var context = first.context();
    var parts = Stream.of(call.getArgs()).map(one -> new BoundExpression(one, context)).toList();
    if (call.getOperator().getName().equals("Assert") && !step.isTrue(call.getArgs()[0], context)) {
      return List.of(new ConjunctDescriptions(step).describeViolation(parts.getFirst()));
    }
    return switch (TlcNodes.opcode(call)) {
      case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land -> find(passed, concat(parts, rest));
      case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor -> inAny(passed, parts.stream(), rest);
      case ToolGlobals.OPCODE_ite -> {
        var branch = parts.get(step.isTrue(call.getArgs()[0], context) ? 1 : 2);
        yield find(passed, concat(List.of(branch), rest));
      }
      case ToolGlobals.OPCODE_be -> {
        var all = Stream.generate(step.bindings(call, context)::nextElement);
        var bindings = all.takeWhile(each -> each != null);
        yield inAny(passed, bindings.map(to -> new BoundExpression(call.getArgs()[0], to)), rest);
      }
      default -> find(concat(passed, List.of(first)), rest);
    };
  }

  private List<Conjunct> inAny(
      List<BoundExpression> passed, Stream<BoundExpression> branches, List<BoundExpression> rest) {
    var found = branches.flatMap(branch -> find(passed, concat(List.of(branch), rest)).stream());
    return found.limit(1).toList();
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}

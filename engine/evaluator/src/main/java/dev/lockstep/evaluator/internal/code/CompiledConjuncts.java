package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A list of state predicates that are evaluated in order, up to the first false one. If they all
 * hold in a base state, a conjunct of a predicate is evaluated only if it reads a part of the state
 * that has changed. A conjunct that occurs twice is evaluated once. This class is not thread-safe.
 */
public final class CompiledConjuncts {
  private final Evaluator evaluator;
  private final ExpressionCompiler compiler;
  private final StateChanges changes;
  private final ExpressionNode[] nodes;
  private final Set<Term> compiled = new HashSet<>();

  CompiledConjuncts(
      List<Term> terms, int variables, Evaluator evaluator, ExpressionCompiler compiler) {
    this.evaluator = evaluator;
    this.compiler = compiler;
    this.changes = new StateChanges(variables, compiler.freeSlots);
    this.nodes = new ExpressionNode[terms.size()];
    for (int i = 0; i < nodes.length; i++) {
      nodes[i] = compile(terms.get(i));
    }
  }

  /**
   * Compiles a conjunct. The nodes that skip operands are not shared with other formulas, in which
   * the same conjunction need not have held.
   */
  private ExpressionNode compile(Term term) {
    if (!compiled.add(term) || term.op() != Op.AND || term.isImpure()) {
      return compiler.compile(term);
    }
    Term[] operands = term.operands();
    ExpressionNode[] conjuncts = new ExpressionNode[operands.length];
    long[] reads = new long[operands.length];
    int ownWork = operands.length;
    for (int i = 0; i < operands.length; i++) {
      long parts = changes.reads(operands[i]);
      // A conjunct that reads nothing must still be evaluated if there is no base state.
      reads[i] =
          compiled.contains(operands[i])
              ? StateChanges.EXTRA
              : parts == 0 ? StateChanges.ALL_PARTS : parts;
      conjuncts[i] = compile(operands[i]);
      ownWork += conjuncts[i] instanceof Memo ? 0 : operands[i].cost();
    }
    JunctionNode junction = new JunctionNode(operands, conjuncts, false, compiler);
    junction.skipUnchanged(changes, reads);
    return new Memo(junction, compiler.freeSlots.of(term), ownWork, term, compiler);
  }

  /** Prepares for a state that is compared with one in which all predicates hold. */
  public void beginAfter(Value[] base, int offset) {
    changes.compareWith(base, offset);
  }

  /**
   * Prepares for a state that has no base.
   *
   * @param skipsPredicates whether a predicate may be evaluated although an earlier one is false
   */
  public void begin(boolean skipsPredicates) {
    changes.assume(StateChanges.ALL_PARTS | (skipsPredicates ? StateChanges.EXTRA : 0));
  }

  /** Returns whether a predicate holds in the evaluator's current state. */
  public boolean holds(int index) {
    return nodes[index].test(evaluator.frame);
  }
}

package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * A step that runs the disjuncts of an action. Once it has run often enough, it uses a {@link
 * GuardIndex} to skip most of the disabled disjuncts, and the guards of the others.
 */
final class DisjunctionStep extends ActionStep.Branching {
  private static final int MIN_INDEXED = 3;

  private final Term[] disjuncts;
  private final ActionStep[] branches;
  private final ExpressionCompiler compiler;
  private @Nullable GuardIndex index;
  private int runs;

  /** The index of the disjunct that was started last. */
  int running;

  DisjunctionStep(Term term, ActionStep[] branches, ActionStep next, ExpressionCompiler compiler) {
    super(compiler.compileLazily(term), next);
    this.disjuncts = term.operands();
    this.branches = branches;
    this.compiler = compiler;
  }

  @Override
  boolean execute(Value[] frame, int unassigned) {
    if (unassigned == 0) {
      return runAsPredicate(frame, unassigned);
    }
    if (index == null
        && branches.length >= MIN_INDEXED
        && ++runs > compiler.thresholds.usesBeforeIndex()) {
      index = GuardIndex.ofDisjuncts(disjuncts, compiler);
    }
    if (index != null) {
      return runIndexed(index, frame, unassigned);
    }
    for (int i = 0; i < branches.length; i++) {
      running = i;
      if (branches[i].run(frame, unassigned)) {
        return true;
      }
    }
    return false;
  }

  private boolean runIndexed(GuardIndex guards, Value[] frame, int unassigned) {
    for (int first = 0; first < branches.length; first += GuardIndex.GROUP_SIZE) {
      long masks = guards.open(first, frame);
      int uncertain = (int) (masks >>> GuardIndex.GROUP_SIZE);
      for (int open = (int) masks; open != 0; open &= open - 1) {
        int i = first + Integer.numberOfTrailingZeros(open);
        int known = (uncertain & Integer.lowestOneBit(open)) == 0 ? guards.indexedConjuncts(i) : 0;
        running = i;
        if (branches[i] instanceof ConjunctionStep conjunction
            ? conjunction.runFrom(known, frame, unassigned)
            : branches[i].run(frame, unassigned)) {
          return true;
        }
      }
    }
    return false;
  }
}

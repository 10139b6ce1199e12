package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.evaluator.internal.value.ValueOrder;
import java.util.List;

/**
 * A step that runs up to 64 consecutive conjuncts of an action in one loop. The conjuncts are
 * predicates and assignments, so none of them can branch.
 *
 * <p>If the action ends with {@code UNCHANGED}, these variables are not assigned at all. The {@link
 * FinalStep} takes their values from the current state.
 */
final class ConjunctionStep extends ActionStep {

  static final int MAX_LENGTH = Long.SIZE;

  private static final int PREDICATE = -1;

  private final List<Term> conjuncts;
  private final int[] targets;
  private final ExpressionNode[] nodes;
  private final ActionStep next;
  private final WarningTracker warnings;

  /** The index of the first of the final conjuncts that only keep distinct variables. */
  private final int firstKept;

  /** The variables that the conjuncts from {@link #firstKept} on do not keep. */
  private final int[] otherVariables;

  ConjunctionStep(List<Term> conjuncts, ActionStep next, ExpressionCompiler compiler) {
    this.conjuncts = conjuncts;
    this.targets = new int[conjuncts.size()];
    this.nodes = new ExpressionNode[targets.length];
    this.next = next;
    this.warnings = compiler.warnings;
    for (int i = 0; i < targets.length; i++) {
      Term conjunct = conjuncts.get(i);
      targets[i] = conjunct.assigns() ? conjunct.operand(0).slot() : PREDICATE;
      nodes[i] = compiler.compile(conjunct.assigns() ? conjunct.operand(1) : conjunct);
    }
    this.firstKept = next instanceof FinalStep last ? firstKept(conjuncts, last) : targets.length;
    this.otherVariables =
        next instanceof FinalStep last
            ? last.variablesNotKeptBy(conjuncts.subList(firstKept, targets.length))
            : new int[0];
  }

  private static int firstKept(List<Term> conjuncts, FinalStep last) {
    int first = conjuncts.size();
    while (first > 0
        && last.keeps(conjuncts.get(first - 1))
        && conjuncts.lastIndexOf(conjuncts.get(first - 1)) == first - 1) {
      first--;
    }
    return first;
  }

  static boolean canInclude(Term conjunct) {
    Op op = conjunct.op();
    return conjunct.assigns() ? op == Op.ASSIGN || op == Op.KEEP : op != Op.GUARD;
  }

  @Override
  boolean execute(Value[] frame, int unassigned) {
    return runFrom(0, frame, unassigned);
  }

  /** Runs this step, given that the first {@code known} conjuncts of its conjunction hold. */
  @SuppressWarnings("NullAway") // a primed slot is empty until it is assigned
  boolean runFrom(int known, Value[] frame, int unassigned) {
    long assigned = 0;
    int done = Math.min(known, targets.length);
    for (; done < targets.length; done++) {
      int target = targets[done];
      if (target == PREDICATE) {
        if (!nodes[done].test(frame)) {
          break;
        }
      } else if (done == firstKept
          && unassigned - Long.bitCount(assigned) == targets.length - done
          && ((FinalStep) next).runIfAssigned(frame, otherVariables)) {
        // The other variables are assigned, so the unassigned ones were exactly the kept ones.
        break;
      } else if (frame[target] == null) {
        frame[target] = nodes[done].value(frame);
        assigned |= 1L << done;
      } else if (!matchesAssignedValue(done, frame)) {
        break;
      }
    }
    boolean stops = done == targets.length && next.run(frame, unassigned - Long.bitCount(assigned));
    for (; assigned != 0; assigned &= assigned - 1) {
      frame[targets[Long.numberOfTrailingZeros(assigned)]] = null;
    }
    return stops;
  }

  private boolean matchesAssignedValue(int index, Value[] frame) {
    boolean agrees = ValueOrder.equal(frame[targets[index]], nodes[index].value(frame));
    if (!agrees && conjuncts.get(index).op() == Op.KEEP) {
      warnings.raise(this);
    }
    return agrees;
  }
}

package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.term.TermFactory;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Sets;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.Arrays;
import java.util.List;

/**
 * Evaluates terms on behalf of one thread. This class is not thread-safe. Evaluators share only
 * terms and values, which are immutable.
 *
 * <p>Evaluation throws {@link EvaluationException} if it fails, or soon after the thread is
 * interrupted. It can also throw {@link StackOverflowError}. The evaluator remains usable after
 * either.
 */
public final class Evaluator {

  /**
   * The minimum number of states after which the frame is replaced by a copy. The garbage collector
   * moves long-lived frames next to those of other threads, and writes to them would then contend
   * for the collector's card table.
   */
  private static final int MIN_FRAME_USES = 4096;

  private final TermFactory terms;
  private final int variables;
  private final ExpressionCompiler compiler;

  /** The current value of each slot, indexed by slot number. */
  Value[] frame;

  private boolean hasNext;
  private int frameUses;

  /**
   * Creates an evaluator whose memos, including the values that they keep alive, use about {@code
   * memoBytes} bytes.
   */
  public Evaluator(TermFactory terms, long memoBytes) {
    this.terms = terms;
    this.variables = terms.variables();
    this.compiler = new ExpressionCompiler(terms, new MemoBudget(memoBytes));
    this.frame = new Value[terms.slots()];
  }

  /** Sets the current state, and clears the next state. */
  public void setState(Value[] values, int offset) {
    if (++frameUses > MIN_FRAME_USES + frame.length) {
      frameUses = 0;
      frame = Sets.copy(frame, frame.length);
    }
    if (hasNext) {
      clearNext();
    }
    System.arraycopy(values, offset, frame, 0, variables);
  }

  private void clearNext() {
    Arrays.fill(frame, variables, 2 * variables, null);
    hasNext = false;
  }

  /**
   * Runs a compiled action. The primed slots are empty again afterwards, unless the action throws
   * an exception.
   */
  void run(ActionStep first) {
    if (hasNext) {
      clearNext();
    }
    hasNext = true;
    first.run(frame, variables);
    hasNext = false;
  }

  public void setNext(Value[] values, int offset) {
    hasNext = true;
    System.arraycopy(values, offset, frame, variables, variables);
  }

  /** Assigns a value to a slot that was allocated by {@link TermFactory#newSlot}. */
  public void bind(int slot, Value value) {
    if (slot >= frame.length) {
      growFrame();
    }
    frame[slot] = value;
  }

  public CompiledFormula formula(Term term) {
    growFrame();
    return new CompiledFormula(this, compiler.compile(term));
  }

  /** Compiles a predicate of a temporal formula, which is evaluated once for each state or step. */
  public CompiledFormula fairness(Term term) {
    growFrame();
    return new CompiledFormula(this, compiler.compileFairness(term));
  }

  public CompiledConjuncts conjuncts(List<Term> predicates) {
    growFrame();
    return new CompiledConjuncts(predicates, variables, this, compiler);
  }

  public CompiledRelation relation(Term action) {
    growFrame();
    return new CompiledRelation(this, compiler, action, variables, null);
  }

  /**
   * Compiles a relation that calls {@code onCandidate} whenever it has given all variables a value,
   * even if a later conjunct rejects that state.
   */
  public CompiledRelation relation(Term action, Runnable onCandidate) {
    growFrame();
    return new CompiledRelation(
        this, compiler, action, variables, new CandidateCounter(onCandidate));
  }

  /** Returns the tracker of the marked actions that this evaluator runs. */
  public ActionTracker actions() {
    return compiler.actions;
  }

  private void growFrame() {
    if (frame.length < terms.slots()) {
      frame = Sets.copy(frame, terms.slots());
    }
  }

  /**
   * Returns whether anything that TLC would warn about was evaluated since the last call. Each
   * location in the spec is reported only the first few times.
   */
  public boolean takeWarning() {
    return compiler.warnings.take();
  }
}

package dev.lockstep.evaluator.internal.term;

import dev.lockstep.evaluator.internal.value.Value;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An expression or an action. Terms are hash-consed by {@link TermFactory}, so equal terms are the
 * same object. Threads may share terms.
 */
public final class Term {

  private static final int MAX_COST = 100_000;

  /** The number of iterations that the cost estimate assumes for a loop. */
  private static final int ASSUMED_ITERATIONS = 4;

  final Op op;
  final int slot;
  final @Nullable Object detail;
  final Term[] operands;

  /** The terms of one {@link TermFactory} are numbered consecutively from 0. */
  final int id;

  /**
   * Whether this term is a set that TLC keeps in symbolic form, so that it can test membership
   * without listing the elements.
   */
  final boolean isLazy;

  /** Whether this term is lazy, or selects a value that may be lazy or a long range. */
  final boolean mayBeLazy;

  /** Whether TLC's value of this term may be a lazy set or a range of any length. */
  final boolean mayBeSymbolic;

  /** Whether this term is a function that holds a set that should not be listed. */
  final boolean isTable;

  private final int cost;
  private final boolean hasCall;
  private final boolean hasLoop;
  private final boolean isBoolean;

  /** The purity of this term, apart from the recursive definitions in {@link #calls}. */
  private final Purity ownPurity;

  /** The recursive definitions that this term calls directly. They may not have a body yet. */
  private final Set<RecursiveDefinition> calls;

  /**
   * The number of terms that have this term as an operand. It only influences where memos are
   * placed, so a stale value does no harm.
   */
  int parents;

  Term(int id, Op op, int slot, @Nullable Object detail, Term[] operands) {
    this.id = id;
    this.op = op;
    this.slot = slot;
    this.detail = detail;
    this.operands = operands;
    long sum = op.cost;
    boolean calls = op.isCall() || op == Op.FOREIGN || op == Op.ENABLED || op.isComposition();
    boolean loops = op.form() == Op.Form.LOOP || (op == Op.RANGE && detail == null);
    for (Term operand : operands) {
      loops |= operand.hasLoop;
      sum += operand.cost;
      calls |= operand.hasCall;
    }
    this.hasCall = calls;
    if (op.form() == Op.Form.LOOP) {
      sum += ASSUMED_ITERATIONS * (1L + body().cost);
    }
    this.cost = constant() != null ? 0 : (int) Math.min(sum, MAX_COST);
    this.isLazy = LazySets.isLazy(op, operands);
    this.mayBeLazy =
        isLazy
            || (op == Op.IF && (operands[1].isUnlistedSet() || operands[2].isUnlistedSet()))
            || (op == Op.LET && body().isUnlistedSet() && LazySets.arePure(operands));
    this.mayBeSymbolic = mayBeLazy || Unions.mayBeSymbolic(op, operands);
    this.isTable = SetTables.isTable(op, operands) && LazySets.arePure(operands);
    this.hasLoop = loops || calls || isLazy;
    this.isBoolean = yieldsBoolean();
    Purity purity = detail instanceof ForeignOperator foreign ? foreign.purity() : Purity.PURE;
    Set<RecursiveDefinition> called =
        detail instanceof RecursiveDefinition recursion ? Set.of(recursion) : Set.of();
    for (Term operand : operands) {
      purity = purity.and(operand.ownPurity);
      called = union(called, operand.calls);
    }
    this.ownPurity = purity;
    this.calls = called;
  }

  private static <T> Set<T> union(Set<T> first, Set<T> second) {
    if (second.isEmpty() || first.containsAll(second)) {
      return first;
    } else if (second.containsAll(first)) {
      return second;
    }
    Set<T> both = new HashSet<>(first);
    both.addAll(second);
    return both;
  }

  /**
   * Returns the purity of this term, including the recursive definitions that it reaches. A
   * definition that has no body yet counts as pure.
   */
  public Purity purity() {
    return calls.isEmpty() ? ownPurity : purity(new HashSet<>());
  }

  private Purity purity(Set<RecursiveDefinition> visited) {
    Purity purity = ownPurity;
    for (RecursiveDefinition recursion : calls) {
      if (recursion.isDefined() && visited.add(recursion)) {
        purity = purity.and(recursion.body().purity(visited));
      }
    }
    return purity;
  }

  /** Returns whether the value of this term must not be cached. */
  public boolean isImpure() {
    return purity() != Purity.PURE;
  }

  /** Returns whether this term must be evaluated exactly when and as often as in TLC. */
  public boolean hasEffects() {
    return purity().hasEffects();
  }

  public Op op() {
    return op;
  }

  /** Returns the slot that this term reads or binds. */
  public int slot() {
    return slot;
  }

  /** Returns the object that this term's {@link Op} needs in addition to the operands. */
  public Object detail() {
    return Objects.requireNonNull(detail);
  }

  /** Returns the operands. The caller must not modify the array. */
  public Term[] operands() {
    return operands;
  }

  public Term operand(int index) {
    return operands[index];
  }

  /** Returns the last operand. */
  public Term body() {
    return operands[operands.length - 1];
  }

  /** Returns the value of this term if it is known without evaluation, and null otherwise. */
  public @Nullable Value constant() {
    return op == Op.CONSTANT || op == Op.RANGE ? (Value) detail : null;
  }

  /** Returns an estimate of the evaluation time. A function application costs 1. */
  public int cost() {
    return cost;
  }

  /**
   * Returns whether this term contains a recursive call, a foreign operator or {@code ENABLED}.
   * These can take arbitrarily long.
   */
  public boolean hasCall() {
    return hasCall;
  }

  /**
   * Returns whether this term is a set or a function that should not be listed until it is known
   * how it is used.
   */
  public boolean isUnlisted() {
    return mayBeLazy
        || isTable
        || op == Op.RANGE
        || op == Op.FUNCTION
        || LazySets.isLazyFunction(this);
  }

  /** Returns whether this term is a set that may be lazy or a long range. */
  boolean isUnlistedSet() {
    return mayBeLazy || (op == Op.RANGE && detail == null);
  }

  /** Returns whether this term is, or holds, a set that may be lazy or a long range. */
  public boolean hasUnlistedSet() {
    return isUnlistedSet() || isTable;
  }

  /**
   * Returns whether this term, when passed as an argument, should be evaluated once into a slot
   * rather than inlined.
   */
  public boolean deservesSlot() {
    return cost > 0 && !isUnlisted() && op != Op.SUBSETS_OF_SIZE && !isTupleOfLeaves();
  }

  /**
   * Returns whether this term is a tuple or a record of slots and constants. Evaluating such a term
   * cannot fail.
   */
  boolean isTupleOfLeaves() {
    for (Term operand : operands) {
      if (operand.op != Op.SLOT && operand.op != Op.CONSTANT) {
        return false;
      }
    }
    return op == Op.FUNCTION_OF;
  }

  /**
   * Returns whether the evaluation time can grow faster than the size of the values that this term
   * reads.
   */
  public boolean hasLoop() {
    return hasLoop;
  }

  public boolean isLazy() {
    return isLazy;
  }

  public boolean isShared() {
    return parents > 1;
  }

  /** Returns whether every successful evaluation of this term yields a boolean. */
  public boolean isBoolean() {
    return isBoolean;
  }

  private boolean yieldsBoolean() {
    return switch (op) {
      case CONSTANT -> ((Value) detail()).kind() == Value.BOOLEAN;
      case FAIL -> true;
      case IF -> operands[1].isBoolean() && operands[2].isBoolean();
      case LET, ARGUMENT, ONCE -> body().isBoolean();
      default -> op.isBoolean;
    };
  }

  /** Returns whether this term is an action that may assign primed variables. */
  public boolean assigns() {
    return op.compareTo(Op.ASSIGN) >= 0;
  }

  @Override
  public String toString() {
    return constant() != null
        ? String.valueOf(detail)
        : op
            + (slot < 0 ? "" : "#" + slot)
            + (operands.length == 0 ? "" : Arrays.toString(operands));
  }
}

package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An index that skips most operands of a disjunction or a conjunction without evaluating them.
 *
 * <p>Operands usually begin with <em>guards</em>, which are conditions on a single {@link
 * MemoInput}, such as {@code pc[self]} or the type of a message. If a guard fails, its operand has
 * the <em>neutral</em> value, which does not affect the result: a disjunct is false, and a conjunct
 * such as {@code guard => P} is true. For each input, a table maps the input's value to a bit mask
 * of the operands that this value makes neutral.
 *
 * <p>An operand is skipped only if none of its indexed guards throws an exception. An input that
 * takes too many values is removed from the index.
 */
final class GuardIndex {
  /** The number of operands that one mask covers. */
  static final int GROUP_SIZE = Integer.SIZE;

  /** The maximum cost of a guard. The index also evaluates guards that TLC would not reach. */
  private static final int MAX_GUARD_COST = 5_000;

  private static final int FIRST_TABLE_SIZE = 4;
  private static final int GROWTH = 4;
  private static final int ENTRY_BYTES = 2 * Long.BYTES;
  private static final int TARGET_HITS_PER_MISS = 64;
  private static final int MIN_HITS_PER_MISS = 3;

  private final Term[] operands;
  private final boolean neutral;
  private final int minGuardsPerInput;
  private final ExpressionCompiler compiler;
  private final Set<MemoInput> excluded = new HashSet<>();

  /** For each group of operands, the tables of its inputs. */
  private Table[][] tables = {};

  /** For each operand, the number of its own leading operands that consist of indexed guards. */
  private int[] indexedConjuncts = {};

  private boolean isStale;

  private GuardIndex(
      Term[] operands, boolean neutral, int minGuardsPerInput, ExpressionCompiler compiler) {
    this.operands = operands;
    this.neutral = neutral;
    this.minGuardsPerInput = minGuardsPerInput;
    this.compiler = compiler;
    build();
  }

  /** Returns the index for the disjuncts of an action. */
  static GuardIndex ofDisjuncts(Term[] disjuncts, ExpressionCompiler compiler) {
    return new GuardIndex(disjuncts, false, 1, compiler);
  }

  /** Returns the index for the operands of an expression, or null if they have no useful guards. */
  static @Nullable GuardIndex ofOperands(
      Term[] operands, boolean neutral, ExpressionCompiler compiler) {
    GuardIndex index =
        new GuardIndex(operands, neutral, compiler.thresholds.minGuardsPerInput(), compiler);
    for (Table[] group : index.tables) {
      if (group.length > 0) {
        return index;
      }
    }
    return null;
  }

  /**
   * Looks up the group of operands that begins at the index {@code first}. The low half of the
   * result has a bit for each operand that must be evaluated. The high half has a bit for each
   * operand whose indexed guards are not known to pass.
   */
  long open(int first, Value[] frame) {
    if (isStale) {
      build();
    }
    long masks = 0;
    for (Table table : tables[first / GROUP_SIZE]) {
      masks |= table.masks(frame);
    }
    long failed = masks >>> GROUP_SIZE;
    long all = (1L << Math.min(GROUP_SIZE, operands.length - first)) - 1;
    return ((~masks | failed) & all) | (failed << GROUP_SIZE);
  }

  /**
   * Returns how many leading conjuncts of a disjunct hold if its indexed guards pass. The number
   * never grows.
   */
  int indexedConjuncts(int operand) {
    return indexedConjuncts[operand];
  }

  private void build() {
    Table[][] groups = new Table[Math.ceilDiv(operands.length, GROUP_SIZE)][];
    int[] conjuncts = new int[operands.length];
    for (int group = 0; group < groups.length; group++) {
      groups[group] = buildGroup(group * GROUP_SIZE, conjuncts);
    }
    for (Table[] group : tables) {
      for (Table table : group) {
        compiler.budget.exchange(table.grantedBytes, 0);
      }
    }
    tables = groups;
    indexedConjuncts = conjuncts;
    isStale = false;
  }

  private Table[] buildGroup(int first, int[] conjuncts) {
    Set<MemoInput> rejected = new HashSet<>(excluded);
    while (true) {
      GuardCollector collector = new GuardCollector(rejected);
      for (int i = first; i < Math.min(first + GROUP_SIZE, operands.length); i++) {
        conjuncts[i] = collector.addOperand(operands[i], i - first);
      }
      int before = rejected.size();
      for (Table table : collector.tables.values()) {
        if (table.guards.size() < minGuardsPerInput) {
          rejected.add(table.input);
        }
      }
      if (rejected.size() == before) {
        return collector.tables.values().toArray(new Table[0]);
      }
    }
  }

  /** A condition that makes the operand with the given bit neutral if it has the given value. */
  private record Guard(int bit, Term term, boolean failing) {}

  /** Collects the guards of one group of operands. */
  private final class GuardCollector {
    private final Map<MemoInput, Table> tables = new LinkedHashMap<>();
    private final Set<MemoInput> rejected;

    GuardCollector(Set<MemoInput> rejected) {
      this.rejected = rejected;
    }

    /** Adds the guards of an operand, and returns its number of indexed conjuncts. */
    int addOperand(Term operand, int bit) {
      if (operand.op() == Op.ACTION_AND && !neutral) {
        return addLeading(operand.operands(), false, bit);
      }
      add(operand, neutral, bit);
      return 0;
    }

    private int addLeading(Term[] terms, boolean failing, int bit) {
      int count = 0;
      while (count < terms.length && add(terms[count], failing, bit)) {
        count++;
      }
      return count;
    }

    /**
     * Adds the leading guards that give a term the value {@code failing}. The scan stops at the
     * first part that cannot be indexed, because that part might throw an exception.
     *
     * @return whether the term has the other value if all these guards pass
     */
    private boolean add(Term term, boolean failing, int bit) {
      Op op = term.op();
      Term[] parts = term.operands();
      if (failing ? op == Op.OR : op == Op.AND || op == Op.ACTION_AND) {
        return addLeading(parts, failing, bit) == parts.length;
      } else if (op == Op.NOT) {
        return add(parts[0], !failing, bit);
      } else if (op == Op.IF && parts[2].constant() == Value.of(failing)) {
        return add(parts[0], false, bit) && add(parts[1], failing, bit);
      }
      MemoInput input = isCheap(term) ? compiler.inputs.onlyInput(term) : null;
      if (input == null || rejected.contains(input)) {
        return false;
      }
      if (!tables.containsKey(input)) {
        tables.put(input, new Table(input));
      }
      tables.get(input).guards.add(new Guard(bit, term, failing));
      return true;
    }
  }

  private static boolean isCheap(Term term) {
    return !term.assigns() && !term.hasCall() && term.cost() <= MAX_GUARD_COST && isBounded(term);
  }

  /** Returns whether a term builds no set that can be far larger than the values that it reads. */
  private static boolean isBounded(Term term) {
    if (term.isLazy() || ItemSource.generates(term)) {
      return false;
    }
    for (Term operand : term.operands()) {
      if (!isBounded(operand)) {
        return false;
      }
    }
    return true;
  }

  /** The guards that read one input, with a direct-mapped cache of their results. */
  private final class Table {
    final MemoInput input;
    final List<Guard> guards = new ArrayList<>();

    /** Pairs of a key and the {@link #masks} for it. No key is 0. */
    private long[] entries = new long[2 * FIRST_TABLE_SIZE];

    private long grantedBytes;
    private long hits;
    private int misses;

    Table(MemoInput input) {
      this.input = input;
    }

    /**
     * Returns the bits of the neutral operands in the low half, and those of the operands with a
     * guard that throws an exception in the high half.
     */
    long masks(Value[] frame) {
      long key = input.hash(frame) | 1;
      int at = entryOf(key, entries);
      if (entries[at] != key) {
        return store(key, evaluate(frame));
      }
      hits++;
      return entries[at + 1];
    }

    private static int entryOf(long key, long[] table) {
      return (int) key & (table.length - 2);
    }

    private long evaluate(Value[] frame) {
      long masks = 0;
      for (Guard guard : guards) {
        long bit = 1L << guard.bit();
        try {
          if ((masks & (bit | (bit << GROUP_SIZE))) == 0 && test(guard, frame) == guard.failing()) {
            masks |= bit;
          }
        } catch (EvaluationException e) {
          masks |= bit << GROUP_SIZE;
        }
      }
      return masks;
    }

    private boolean test(Guard guard, Value[] frame) {
      Term term = guard.term();
      // An action evaluates all ways of a guard, and so meets errors that its predicate does not.
      return term.op() == Op.GUARD
          ? compiler.compileWithoutMemo(term.body()).value(frame).asInteger() > 0
          : compiler.compileWithoutMemo(term).test(frame);
    }

    private long store(long key, long masks) {
      if (++misses > entries.length / 2) {
        review();
      }
      put(key, masks, entries);
      return masks;
    }

    private static void put(long key, long masks, long[] table) {
      int at = entryOf(key, table);
      table[at] = key;
      table[at + 1] = masks;
    }

    private void review() {
      boolean hasGrown = hits < (long) TARGET_HITS_PER_MISS * misses && grow();
      if (!hasGrown && hits < (long) MIN_HITS_PER_MISS * misses) {
        excluded.add(input);
        isStale = true;
      }
      hits = 0;
      misses = 0;
    }

    private boolean grow() {
      int size = GROWTH * entries.length / 2;
      if (size > compiler.thresholds.maxGuardedValues()) {
        return false;
      }
      grantedBytes = compiler.budget.exchange(grantedBytes, (long) size * ENTRY_BYTES);
      if (grantedBytes < (long) size * ENTRY_BYTES) {
        return false;
      }
      long[] larger = new long[2 * size];
      for (int at = 0; at < entries.length; at += 2) {
        if (entries[at] != 0) {
          put(entries[at], entries[at + 1], larger);
        }
      }
      entries = larger;
      return true;
    }
  }
}

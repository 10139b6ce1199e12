package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.Integers;
import dev.lockstep.evaluator.internal.value.LazyItems;
import dev.lockstep.evaluator.internal.value.LazyItems.Cursor;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The compiled form of a collection whose items TLC generates one at a time, such as {@code SUBSET
 * S}. A loop over such a collection can stop early without paying for the remaining items. A small
 * collection is listed nevertheless, because its list can be memoized.
 */
final class ItemSource {

  /** The maximum size of a listed collection that depends on the state or on a bound name. */
  private static final int MAX_LISTED = 64;

  /** The maximum size of a listed collection that is always the same. */
  private static final int MAX_LISTED_CONSTANT = 1 << 14;

  private final Term term;
  private final boolean isGenerated;
  private final boolean isConstant;
  private final int maxListed;
  private final boolean hasFilter;
  private final WorkMeter meter;

  /** The node that lists the whole collection. */
  private final ExpressionNode whole;

  /** For each operand, its source if it is a collection that this one generates items from. */
  private final ItemSource[] parts;

  /** The nodes of the operands that are evaluated as values. */
  private final ExpressionNode[] operands;

  /** All items of a constant collection, once they are known. */
  private @Nullable LazyItems kept;

  private boolean isListed;

  ItemSource(Term term, ExpressionCompiler compiler) {
    this.term = term;
    this.meter = compiler.meter;
    this.isGenerated = generates(term);
    this.isConstant = compiler.freeSlots.of(term).length == 0 && !term.isImpure();
    // Listing evaluates the operands a second time.
    this.maxListed = term.hasEffects() ? -1 : isConstant ? MAX_LISTED_CONSTANT : MAX_LISTED;
    this.whole = compiler.compileLazily(term);
    List<Term> collections = isGenerated ? collections(term) : List.of();
    this.parts = new ItemSource[collections.size()];
    boolean filters = isGenerated && term.op() == Op.FILTER;
    for (int i = 0; i < parts.length; i++) {
      parts[i] = compiler.source(collections.get(i));
      filters |= parts[i].hasFilter;
    }
    this.hasFilter = filters;
    List<Term> values = isGenerated ? values(term) : List.of();
    this.operands = new ExpressionNode[values.size()];
    for (int i = 0; i < operands.length; i++) {
      operands[i] = compiler.compile(values.get(i));
    }
  }

  /**
   * Returns whether the items of a set, or of the result of {@code LazySets.enumeration}, can be
   * generated one at a time.
   */
  static boolean generates(Term term) {
    return switch (term.op()) {
      case RANGE -> term.constant() == null;
      case POWER_SET, SUBSETS_OF_SIZE, FUNCTION_SET, ALL_FUNCTIONS -> true;
      case PRODUCT, COMBINATIONS -> isTupleOrRecord(term.operand(0));
      case AS_SET -> isGeneratedSet(term.operand(0));
      case IF -> generates(term.operand(1)) || generates(term.operand(2));
      case FLATTEN ->
          term.operand(0).op() == Op.FUNCTION_OF && anyGenerates(term.operand(0).operands());
      case FILTER -> isLazyEnumeration(term.operand(0));
      default -> false;
    };
  }

  private static boolean anyGenerates(Term[] terms) {
    for (Term term : terms) {
      if (generates(term)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isTupleOrRecord(Term term) {
    return term.op() == Op.FUNCTION_OF || term.constant() != null;
  }

  /** Returns whether a term is a set whose elements can be generated in sorted order. */
  static boolean isGeneratedSet(Term term) {
    return switch (term.op()) {
      case RANGE, POWER_SET, SUBSETS_OF_SIZE, FUNCTION_SET, PRODUCT -> generates(term);
      case IF -> isGeneratedSet(term.operand(1)) || isGeneratedSet(term.operand(2));
      default -> false;
    };
  }

  /**
   * Returns whether a term enumerates a lazy set. TLC tests the elements of such a set only as far
   * as it needs them, whereas it filters a range completely.
   */
  private static boolean isLazyEnumeration(Term term) {
    return switch (term.op()) {
      case AS_SET -> term.operand(0).op() == Op.POWER_SET;
      case COMBINATIONS, ALL_FUNCTIONS, FLATTEN, FILTER -> generates(term);
      case IF -> isLazyEnumeration(term.operand(1)) || isLazyEnumeration(term.operand(2));
      default -> false;
    };
  }

  /** Returns whether a term contains a loop whose items are generated. */
  static boolean occursIn(Term term) {
    return occursIn(term, new HashSet<>());
  }

  private static boolean occursIn(Term term, Set<Term> visited) {
    if (!term.hasLoop() || !visited.add(term)) {
      return false;
    }
    boolean occurs = term.op().form() == Op.Form.LOOP && generates(term.operand(0));
    for (int i = 0; !occurs && i < term.operands().length; i++) {
      occurs = occursIn(term.operand(i), visited);
    }
    return occurs;
  }

  private static List<Term> collections(Term term) {
    return switch (term.op()) {
      case AS_SET, FILTER -> List.of(term.operand(0));
      case FUNCTION_SET, ALL_FUNCTIONS -> List.of(term.operand(1));
      case IF -> List.of(term.operand(1), term.operand(2));
      case PRODUCT, COMBINATIONS, FLATTEN -> List.of(term.operand(0).operands());
      default -> List.of();
    };
  }

  private static List<Term> values(Term term) {
    return switch (term.op()) {
      case RANGE, POWER_SET, SUBSETS_OF_SIZE -> List.of(term.operands());
      case FUNCTION_SET, ALL_FUNCTIONS, IF -> List.of(term.operand(0));
      case FILTER -> List.of(term.body());
      default -> List.of();
    };
  }

  /**
   * Returns whether the collection has turned out to be small and constant. A loop over its list is
   * then faster than a cursor.
   */
  boolean isListed() {
    return isListed || (isGenerated && term.op() == Op.AS_SET && parts[0].isListed);
  }

  /**
   * Begins a pass over the items. Like TLC's quantifiers, the cursor reads one item ahead, so it
   * meets every error in a filter that TLC meets.
   */
  Cursor cursor(Value[] frame) {
    LazyItems items = open(frame, isGeneratedSet(term));
    meter.work += WorkMeter.ITERATION * (long) Math.min(items.size(), MAX_LISTED_CONSTANT);
    Cursor cursor = items.cursor();
    if (!hasFilter) {
      return cursor;
    }
    return new Cursor() {
      private @Nullable Value ahead = cursor.next();

      @Override
      public @Nullable Value next() {
        Value item = ahead;
        ahead = item == null ? null : cursor.next();
        return item;
      }
    };
  }

  /** Returns the node that is true unless a loop over this collection fails to begin. */
  ExpressionNode isDefined() {
    return new ExpressionNode.Condition() {
      @Override
      boolean decide(Value[] frame) {
        cursor(frame);
        return true;
      }
    };
  }

  /** Returns the node for the cardinality of this collection, which must be a generated set. */
  ExpressionNode cardinality() {
    return new ExpressionNode() {
      @Override
      Value evaluate(Value[] frame) {
        return Integers.exact((long) generate(frame, true).size());
      }
    };
  }

  /**
   * Evaluates the operands, and returns the items.
   *
   * @param isSet whether the collection must be a set, which is then enumerated in sorted order
   */
  private LazyItems open(Value[] frame, boolean isSet) {
    if (!isGenerated || (isSet && !isGeneratedSet(term))) {
      Value all = whole.value(frame);
      return LazyItems.of(isSet ? all.elements() : all.items());
    } else if (kept != null) {
      return kept;
    }
    LazyItems items = generate(frame, isSet);
    Op op = term.op();
    if (items.size() <= maxListed && op != Op.RANGE && op != Op.AS_SET && op != Op.IF) {
      items = LazyItems.of(whole.value(frame).items());
      kept = isConstant ? items : null;
      isListed = isConstant;
    }
    return items;
  }

  private LazyItems generate(Value[] frame, boolean isSet) {
    Op op = term.op();
    return switch (op) {
      case RANGE ->
          LazyItems.range(
              operands[0].value(frame).asInteger(), operands[1].value(frame).asInteger());
      case POWER_SET -> LazyItems.subsets(operands[0].value(frame));
      case SUBSETS_OF_SIZE -> {
        int size = operands[0].value(frame).asInteger();
        yield LazyItems.subsets(operands[1].value(frame), size);
      }
      case FUNCTION_SET, ALL_FUNCTIONS -> {
        Value domain = operands[0].value(frame);
        LazyItems[] factors = new LazyItems[domain.elements().length];
        Arrays.fill(factors, parts[0].open(frame, op == Op.FUNCTION_SET));
        yield LazyItems.product(domain, factors);
      }
      case PRODUCT, COMBINATIONS -> product(frame, op == Op.PRODUCT);
      case FLATTEN -> LazyItems.concatenation(openParts(frame, false));
      case AS_SET -> parts[0].open(frame, true);
      case IF -> parts[operands[0].test(frame) ? 0 : 1].open(frame, isSet);
      default -> filtered(parts[0].open(frame, false), frame);
    };
  }

  private LazyItems[] openParts(Value[] frame, boolean areSets) {
    LazyItems[] all = new LazyItems[parts.length];
    for (int i = 0; i < all.length; i++) {
      all[i] = parts[i].open(frame, areSets);
    }
    return all;
  }

  private LazyItems product(Value[] frame, boolean ofSets) {
    Value constant = term.operand(0).constant();
    if (constant == null) {
      return LazyItems.product((Value) term.operand(0).detail(), openParts(frame, ofSets));
    }
    LazyItems[] factors = new LazyItems[constant.items().length];
    for (int i = 0; i < factors.length; i++) {
      Value factor = constant.items()[i];
      factors[i] = LazyItems.of(ofSets ? factor.elements() : factor.items());
    }
    return LazyItems.product(constant.domain(), factors);
  }

  private LazyItems filtered(LazyItems candidates, Value[] frame) {
    return new LazyItems(candidates.size()) {
      @Override
      public Cursor cursor() {
        return kept != null ? kept.cursor() : new FilterCursor(candidates.cursor(), frame);
      }
    };
  }

  /** Skips the items that fail the test. After a whole pass, it keeps a small constant result. */
  private final class FilterCursor implements Cursor {
    private final Cursor candidates;
    private final Value[] frame;
    private @Nullable List<Value> passed = isConstant ? new ArrayList<>() : null;

    FilterCursor(Cursor candidates, Value[] frame) {
      this.candidates = candidates;
      this.frame = frame;
    }

    @Override
    public @Nullable Value next() {
      Value item = LoopNodes.findNext(candidates, frame, term.slot(), operands[0], true);
      List<Value> items = passed;
      if (items == null || items.size() == MAX_LISTED_CONSTANT) {
        passed = null;
      } else if (item != null) {
        items.add(item);
      } else {
        kept = LazyItems.of(items.toArray(new Value[0]));
      }
      return item;
    }
  }
}

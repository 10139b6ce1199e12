package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.evaluator.internal.value.ValueOrder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the loops that can use a {@link SetIndex} to skip elements. Such a loop ranges over a set
 * in the state, and its body begins with conditions that depend only on the current element.
 *
 * <p>The index does not replace these conditions: the body still evaluates them. The index skips an
 * element only if evaluating the body for that element would have no effect and raise no error.
 */
final class SelectionFinder {

  /**
   * The maximum cost of a test. The index evaluates the tests of all loops over a set, including
   * loops that do not run, so the tests must be cheap.
   */
  private static final int MAX_TEST_COST = 5_000;

  private final ExpressionCompiler compiler;
  private final int stateSlots;
  private final Map<Term, SetIndex> indexes = new HashMap<>();
  private final Map<Term, SetIndex.@Nullable Selection> selectionsByLoop = new HashMap<>();
  private final Map<List<Object>, SetIndex.Selection> selectionsByTest = new HashMap<>();

  SelectionFinder(ExpressionCompiler compiler, int variables) {
    this.compiler = compiler;
    this.stateSlots = 2 * variables;
  }

  /** Returns the index of the operand that is the set. A membership test counts as a loop. */
  static int setOperandIndex(Term loop) {
    return loop.op() == Op.IN ? 1 : 0;
  }

  /** Returns the collection that a loop ranges over, without the check that it is a set. */
  static Term collection(Term loop) {
    Term items = loop.operand(setOperandIndex(loop));
    return items.op() == Op.AS_SET ? items.operand(0) : items;
  }

  /**
   * Returns the node for a loop's {@link #collection}. If the loop has a selection, the node yields
   * only the selected elements.
   */
  ExpressionNode items(Term loop) {
    ExpressionNode whole = compiler.compile(collection(loop));
    SetIndex.Selection selection = of(loop);
    return selection == null ? whole : new Selected(whole, selection);
  }

  /** The node that yields the selected elements of a set. */
  static final class Selected extends ExpressionNode {
    private final ExpressionNode whole;
    private final SetIndex.Selection selection;

    private Selected(ExpressionNode whole, SetIndex.Selection selection) {
      this.whole = whole;
      this.selection = selection;
    }

    @Override
    Value evaluate(Value[] frame) {
      return selection.of(whole.value(frame), frame);
    }
  }

  SetIndex.@Nullable Selection of(Term loop) {
    if (!selectionsByLoop.containsKey(loop)) {
      selectionsByLoop.put(loop, isOverState(loop) ? create(loop) : null);
    }
    return selectionsByLoop.get(loop);
  }

  private boolean isOverState(Term loop) {
    if (loop.op() != Op.IN
        && (loop.op().form() != Op.Form.LOOP || loop.operand(0).op() != Op.AS_SET)) {
      return false;
    }
    int[] slots = compiler.freeSlots.of(collection(loop));
    return slots.length == 1 && slots[0] < stateSlots && MemoInputFinder.isPath(collection(loop));
  }

  private SetIndex.@Nullable Selection create(Term loop) {
    if (loop.op() == Op.IN) {
      return ofRecord(loop.operand(0), loop.operand(1));
    }
    // MULTIPLY is omitted because its order of evaluation depends on which element is first.
    Value neutral =
        switch (loop.op()) {
          case EXISTS, ACTION_EXISTS, FILTER, CHOOSE -> Value.FALSE;
          case FOR_ALL -> Value.TRUE;
          case SUM -> Value.of(0);
          default -> null;
        };
    List<Object> key = new ArrayList<>(List.of(collection(loop), loop.slot()));
    ExpressionNode test =
        neutral == null ? null : mayDiffer(loop.body(), neutral, loop.slot(), key);
    return test == null ? null : select(collection(loop), loop.slot(), test, key);
  }

  /**
   * Returns the selection for a test of whether a record is in a set, or null if {@code element} is
   * not known to be a record. Records with other fields can be skipped, because comparing with them
   * neither succeeds nor throws an exception.
   */
  private SetIndex.@Nullable Selection ofRecord(Term element, Term set) {
    Value constant = element.constant();
    Value fields =
        element.op() == Op.FUNCTION_OF
            ? (Value) element.detail()
            : (constant != null && ValueOrder.isRecord(constant)) ? constant.domain() : null;
    if (fields == null || fields.items()[0].kind() != Value.STRING) {
      return null;
    }
    ExpressionNode test =
        new ExpressionNode.Condition() {
          @Override
          boolean decide(Value[] frame) {
            return !ValueOrder.isRecord(frame[0]) || frame[0].domain().is(fields);
          }
        };
    return select(set, 0, test, List.of(set, fields.hash()));
  }

  private SetIndex.Selection select(Term set, int slot, ExpressionNode test, List<Object> key) {
    if (!indexes.containsKey(set)) {
      indexes.put(set, new SetIndex(compiler.thresholds.usesBeforeIndex()));
    }
    if (!selectionsByTest.containsKey(key)) {
      selectionsByTest.put(key, indexes.get(set).select(slot, test));
    }
    return selectionsByTest.get(key);
  }

  /**
   * Returns a test that reads only {@code slot} and is false only if the term evaluates to {@code
   * value}. Returns null if no such test is found.
   *
   * @param key a list to which this method appends the parts that identify the test
   */
  private @Nullable ExpressionNode mayDiffer(Term term, Value value, int slot, List<Object> key) {
    Term[] operands = term.operands();
    if (term.op() == Op.GUARD) {
      return mayDiffer(operands[1], Value.of(0), slot, key);
    } else if (isLocal(term, slot)) {
      Collections.addAll(key, term, value.hash());
      return differs(compiler.compileWithoutMemo(term), value);
    }
    boolean isTruth = value.kind() == Value.BOOLEAN;
    return switch (term.op()) {
      case AND, ACTION_AND ->
          isTruth ? junction(operands, value, !value.asBoolean(), slot, key) : null;
      case OR, ACTION_OR ->
          isTruth ? junction(operands, value, value.asBoolean(), slot, key) : null;
      case PLUS -> isTruth ? null : junction(operands, value, false, slot, key);
      case NOT -> isTruth ? mayDiffer(operands[0], Value.of(!value.asBoolean()), slot, key) : null;
      case IF, ACTION_IF -> {
        Value otherwise = operands[2].constant();
        yield (otherwise != null && otherwise.is(value))
            ? mayDiffer(operands[0], Value.FALSE, slot, key)
            : null;
      }
      default -> null;
    };
  }

  /**
   * Implements {@link #mayDiffer} for a conjunction, a disjunction or a sum. If {@code oneDecides}
   * is true, the term evaluates to {@code value} as soon as one operand does. Otherwise it does so
   * if all operands do.
   */
  private @Nullable ExpressionNode junction(
      Term[] operands, Value value, boolean oneDecides, int slot, List<Object> key) {
    List<ExpressionNode> tests = new ArrayList<>();
    List<Object> parts = new ArrayList<>(List.of(oneDecides));
    for (Term operand : operands) {
      ExpressionNode test = mayDiffer(operand, value, slot, parts);
      if (test != null) {
        tests.add(test);
      } else if (!oneDecides) {
        return null;
      }
      if (oneDecides && !isLocal(operand, slot)) {
        break;
      }
    }
    key.add(parts);
    return tests.isEmpty()
        ? null
        : new JunctionNode(tests.toArray(new ExpressionNode[0]), !oneDecides);
  }

  private boolean isLocal(Term term, int slot) {
    return !term.assigns()
        && !term.hasCall()
        && term.cost() <= MAX_TEST_COST
        && FreeSlots.without(compiler.freeSlots.of(term), slot).length == 0;
  }

  private static ExpressionNode differs(ExpressionNode node, Value value) {
    return new ExpressionNode.Condition() {
      @Override
      boolean decide(Value[] frame) {
        return value.kind() == Value.BOOLEAN
            ? node.test(frame) != value.asBoolean()
            : node.value(frame).asInteger() != value.asInteger();
      }
    };
  }
}

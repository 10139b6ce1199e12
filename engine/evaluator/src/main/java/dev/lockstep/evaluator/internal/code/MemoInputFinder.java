package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.RecursiveDefinition;
import dev.lockstep.evaluator.internal.term.Term;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds which parts of the variables and bound names determine the value of a term. For example, a
 * term may depend only on {@code log[i]}, and not on all of {@code log}. The term's {@link Memo}
 * can use these parts as its cache key, which is more precise than a key made of the whole values.
 */
final class MemoInputFinder {

  /**
   * If a term reads more than this many parts of one value, the whole value becomes the input
   * instead.
   */
  private static final int MAX_PARTS = 8;

  private final ExpressionCompiler compiler;
  private final Map<Term, Set<MemoInput>> inputsByTerm = new HashMap<>();
  private final Map<Object, MemoInput> known = new HashMap<>();

  MemoInputFinder(ExpressionCompiler compiler) {
    this.compiler = compiler;
  }

  /**
   * Returns whether a term is a slot, or selects a part of a slot using only function application
   * and {@code DOMAIN}.
   */
  static boolean isPath(Term term) {
    return switch (term.op()) {
      case SLOT, PRIMED -> true;
      case DOMAIN -> isPath(term.operand(0));
      case APPLY -> isPath(term.operand(0)) && isKey(term.operand(1));
      default -> false;
    };
  }

  private static boolean isKey(Term term) {
    return term.constant() != null || isPath(term);
  }

  private boolean isInput(Term term) {
    return switch (term.op()) {
      case LENGTH -> isPath(term.operand(0));
      case IN ->
          isPath(term.operand(1)) && isKey(term.operand(0)) && compiler.selections.of(term) == null;
      default -> isPath(term);
    };
  }

  /** Returns the inputs of a term, or an empty array if they are no finer than its slots. */
  MemoInput[] finerThanSlots(Term term) {
    Set<MemoInput> inputs = of(term);
    for (MemoInput input : inputs) {
      if (input.whole != null && !isInput(term)) {
        return inputs.toArray(new MemoInput[0]);
      }
    }
    return new MemoInput[0];
  }

  /** Returns the input that alone determines the value of a term, or null if there is none. */
  @Nullable MemoInput onlyInput(Term term) {
    Set<MemoInput> inputs = of(term);
    return inputs.size() == 1 ? inputs.iterator().next() : null;
  }

  private MemoInput input(Term path) {
    MemoInput input = known.get(path);
    if (input == null) {
      int count = path.constant() == null ? path.operands().length : 0;
      int whole = path.op() == Op.IN ? 1 : 0;
      input =
          new MemoInput(
              path,
              count > 0 ? input(path.operand(whole)) : null,
              count > 1 ? input(path.operand(1 - whole)) : null,
              null,
              compiler.freeSlots.of(path));
      known.put(path, input);
    }
    return input;
  }

  private Set<MemoInput> of(Term term) {
    Set<MemoInput> inputs = inputsByTerm.get(term);
    if (inputs == null) {
      inputs = isInput(term) ? Set.of(input(term)) : coarsen(ofOperands(term));
      inputsByTerm.put(term, inputs);
    }
    return inputs;
  }

  private Set<MemoInput> ofOperands(Term term) {
    Set<MemoInput> inputs = new LinkedHashSet<>();
    if (term.op().isComposition()) {
      // A path in the second action refers to the intermediate state, which is not in the frame.
      for (int slot : compiler.freeSlots.of(term)) {
        inputs.add(input(compiler.freeSlots.termOf(slot)));
      }
      return inputs;
    }
    if (term.op().isCall()) {
      for (int slot : compiler.freeSlots.of((RecursiveDefinition) term.detail())) {
        inputs.add(input(compiler.freeSlots.termOf(slot)));
      }
    }
    Term[] operands = term.operands();
    SetIndex.Selection selection = compiler.selections.of(term);
    if (selection != null) {
      Term set = SelectionFinder.collection(term);
      MemoInput input =
          known.getOrDefault(
              selection, new MemoInput(set, input(set), null, selection, new int[0]));
      known.put(selection, input);
      inputs.add(input);
    }
    for (int i = 0; i < operands.length; i++) {
      if (selection != null && i == SelectionFinder.setOperandIndex(term)) {
        continue;
      }
      int[] bound = i == operands.length - 1 ? FreeSlots.boundBy(term) : new int[0];
      for (MemoInput input : of(operands[i])) {
        addUnbound(input, bound, inputs);
      }
    }
    return inputs;
  }

  /**
   * Adds an input to {@code inputs}. If the input depends on one of the {@code bound} slots, its
   * containing value and its key are added instead.
   */
  private void addUnbound(@Nullable MemoInput input, int[] bound, Set<MemoInput> inputs) {
    if (input == null || input.path.constant() != null) {
      return;
    }
    int[] slots = compiler.freeSlots.of(input.path);
    if (FreeSlots.without(slots, bound).length == slots.length) {
      inputs.add(input);
    } else {
      addUnbound(input.whole, bound, inputs);
      addUnbound(input.key, bound, inputs);
    }
  }

  /**
   * Replaces the parts of a value with the whole value if there are too many of them, or if the
   * whole value is an input anyway.
   */
  private Set<MemoInput> coarsen(Set<MemoInput> inputs) {
    Map<MemoInput, Integer> parts = new HashMap<>();
    for (MemoInput input : inputs) {
      for (MemoInput whole = input.whole; whole != null; whole = whole.whole) {
        int count = parts.getOrDefault(whole, 0) + 1;
        if (count > MAX_PARTS || inputs.contains(whole)) {
          return coarsen(mergeInto(inputs, whole));
        }
        parts.put(whole, count);
      }
    }
    return inputs;
  }

  private Set<MemoInput> mergeInto(Set<MemoInput> inputs, MemoInput whole) {
    Set<MemoInput> merged = new LinkedHashSet<>();
    for (MemoInput input : inputs) {
      Set<MemoInput> keys = new LinkedHashSet<>();
      MemoInput part = input;
      for (; part != null && part != whole; part = part.whole) {
        addUnbound(part.key, new int[0], keys);
      }
      merged.add(part == null ? input : whole);
      merged.addAll(part == null ? Set.of() : keys);
    }
    return merged;
  }
}

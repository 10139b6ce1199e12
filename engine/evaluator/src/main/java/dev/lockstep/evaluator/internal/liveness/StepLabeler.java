package dev.lockstep.evaluator.internal.liveness;

import dev.lockstep.evaluator.internal.code.CompiledFormula;
import dev.lockstep.evaluator.internal.code.Evaluator;
import dev.lockstep.evaluator.internal.liveness.Propositions.StatePredicate;
import dev.lockstep.evaluator.internal.liveness.Propositions.StepPredicate;
import dev.lockstep.evaluator.internal.search.Successors;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Computes the labels of steps by evaluating the {@link Propositions}, for one source state at a
 * time. It derives some of them from the successors instead, if it is given {@link DerivedLabels}.
 * This class is not thread-safe.
 */
final class StepLabeler {

  private record CompiledStatePredicate(int number, CompiledFormula formula) {}

  private record CompiledStepPredicate(
      int number, int condition, CompiledFormula unchanged, CompiledFormula action) {}

  private final Evaluator evaluator;
  private final BitSet visible;
  private final CompiledStatePredicate[] statePredicates;
  private final CompiledStatePredicate[] observedPredicates;
  private final CompiledStatePredicate[] earlyPredicates;
  private final CompiledStepPredicate[] stepPredicates;
  private final long[] stateLabel;

  /** The step predicates whose condition holds in the current state. */
  private final CompiledStepPredicate[] possible;

  private int possibleCount;

  private @Nullable DerivedLabels derived;

  /** The state predicates that are not derived. */
  private CompiledStatePredicate[] evaluated;

  /** The derived step predicates whose condition holds in the current state, as a label. */
  private final long[] possibleDerived;

  /**
   * Creates a labeller.
   *
   * @param isReplay whether to leave out the impure propositions, which only the search evaluates
   */
  StepLabeler(Propositions propositions, Evaluator evaluator, boolean isReplay) {
    this.evaluator = evaluator;
    this.visible = propositions.visible;
    List<CompiledStatePredicate> ofSource = new ArrayList<>();
    List<CompiledStatePredicate> ofTarget = new ArrayList<>();
    for (StatePredicate predicate : propositions.statePredicates) {
      if (!isReplay || !propositions.isImpure(predicate.number())) {
        (propositions.observed.get(predicate.number()) ? ofTarget : ofSource)
            .add(
                new CompiledStatePredicate(
                    predicate.number(), evaluator.fairness(predicate.term())));
      }
    }
    this.statePredicates = ofSource.toArray(new CompiledStatePredicate[0]);
    this.observedPredicates = ofTarget.toArray(new CompiledStatePredicate[0]);
    ofSource.removeIf(predicate -> !propositions.isEarly(predicate.number));
    this.earlyPredicates = ofSource.toArray(new CompiledStatePredicate[0]);
    List<CompiledStepPredicate> ofStep = new ArrayList<>();
    Map<Term, CompiledFormula> subscripts = new HashMap<>();
    for (StepPredicate step : propositions.stepPredicates) {
      if (!isReplay || !propositions.isImpure(step.number())) {
        CompiledFormula unchanged =
            subscripts.computeIfAbsent(step.unchanged(), evaluator::fairness);
        ofStep.add(
            new CompiledStepPredicate(
                step.number(), step.condition(), unchanged, evaluator.fairness(step.action())));
      }
    }
    this.stepPredicates = ofStep.toArray(new CompiledStepPredicate[0]);
    this.possible = new CompiledStepPredicate[stepPredicates.length];
    this.stateLabel = new long[propositions.words()];
    this.possibleDerived = new long[stateLabel.length];
    this.evaluated = statePredicates;
  }

  /** Makes this labeller derive predicates. Each state must then be set with its successors. */
  void deriveWith(DerivedLabels labels) {
    List<CompiledStatePredicate> others = new ArrayList<>();
    for (CompiledStatePredicate predicate : statePredicates) {
      if (!labels.derives(predicate.number)) {
        others.add(predicate);
      }
    }
    derived = labels;
    evaluated = others.toArray(new CompiledStatePredicate[0]);
  }

  boolean hasObservedPredicates() {
    return observedPredicates.length > 0;
  }

  /**
   * Adds the observed predicates that hold in a state to the label that begins at {@code
   * words[start]}. This overwrites the state that {@link #setState} has set.
   */
  void observe(Value[] values, int offset, long[] words, int start) {
    evaluator.setState(values, offset);
    for (CompiledStatePredicate predicate : observedPredicates) {
      if (predicate.formula.holds()) {
        words[start + predicate.number / Long.SIZE] |= 1L << predicate.number;
      }
    }
  }

  /**
   * Evaluates the early predicates in a state, only to raise their errors. This overwrites the
   * state that {@link #setState} has set.
   */
  void evaluateEarly(Value[] values, int offset) {
    if (earlyPredicates.length > 0) {
      evaluator.setState(values, offset);
    }
    for (CompiledStatePredicate predicate : earlyPredicates) {
      predicate.formula.holds();
    }
  }

  /** Sets the source state of the steps that are labelled next. */
  void setState(Value[] values, int offset) {
    Arrays.fill(stateLabel, 0);
    evaluateState(values, offset);
  }

  /** Sets a source state whose steps are those to the given successors, and its stuttering step. */
  void setState(Value[] values, int offset, Successors successors) {
    if (derived != null && !derived.areComparable(values, offset, successors)) {
      derived = null;
      evaluated = statePredicates;
    }
    Arrays.fill(stateLabel, 0);
    if (derived != null) {
      derived.derive(successors, stateLabel);
    }
    evaluateState(values, offset);
  }

  private void evaluateState(Value[] values, int offset) {
    evaluator.setState(values, offset);
    for (CompiledStatePredicate predicate : evaluated) {
      if (predicate.formula.holds()) {
        stateLabel[predicate.number / Long.SIZE] |= 1L << predicate.number;
      }
    }
    possibleCount = 0;
    Arrays.fill(possibleDerived, 0);
    for (CompiledStepPredicate predicate : stepPredicates) {
      int condition = predicate.condition;
      if (condition != Propositions.NONE
          && (stateLabel[condition / Long.SIZE] & (1L << condition)) == 0) {
        continue;
      }
      if (derived != null && derived.derives(predicate.number)) {
        possibleDerived[predicate.number / Long.SIZE] |= 1L << predicate.number;
      } else {
        possible[possibleCount++] = predicate;
      }
    }
  }

  /** Like {@link #label(Value[], int, long[], int)}, for the step to a successor. */
  void label(Successors successors, int index, long[] words, int start) {
    label(successors.values(), successors.offset(index), words, start);
    for (int i = 0; derived != null && i < possibleDerived.length; i++) {
      words[start + i] |= derived.word(index, i) & possibleDerived[i];
    }
  }

  /**
   * Writes the label of the step to the given state into {@code words}, beginning at index {@code
   * start}. The derived step predicates are left false, as they are for a stuttering step.
   */
  @SuppressWarnings("ReferenceEquality") // Equal subscripts share one formula.
  void label(Value[] values, int offset, long[] words, int start) {
    for (int i = 0; i < stateLabel.length; i++) {
      words[start + i] = stateLabel[i];
    }
    if (possibleCount == 0) {
      return;
    }
    evaluator.setNext(values, offset);
    CompiledFormula subscript = null;
    boolean changes = false;
    for (int i = 0; i < possibleCount; i++) {
      CompiledStepPredicate predicate = possible[i];
      if (predicate.unchanged != subscript) {
        subscript = predicate.unchanged;
        changes = !subscript.holds();
      }
      if (changes && predicate.action.holds()) {
        words[start + predicate.number / Long.SIZE] |= 1L << predicate.number;
      }
    }
  }

  BitSet label(Value[] next) {
    long[] words = new long[stateLabel.length];
    label(next, 0, words, 0);
    return BitSet.valueOf(words);
  }

  /**
   * Returns a hash of the visible predicates that hold in a state. This overwrites the state that
   * {@link #setState} has set.
   */
  long visibleHash(Value[] values, int offset) {
    evaluator.setState(values, offset);
    long hash = 0;
    for (CompiledStatePredicate predicate : statePredicates) {
      if (visible.get(predicate.number) && predicate.formula.holds()) {
        hash ^= Value.mix(predicate.number + 1L);
      }
    }
    return hash;
  }

  /**
   * Returns a hash of the visible predicates that hold in the source state of a step with the given
   * label.
   */
  long visibleHash(BitSet label) {
    long hash = 0;
    for (int number = visible.nextSetBit(0); number >= 0; number = visible.nextSetBit(number + 1)) {
      if (label.get(number)) {
        hash ^= Value.mix(number + 1L);
      }
    }
    return hash;
  }
}

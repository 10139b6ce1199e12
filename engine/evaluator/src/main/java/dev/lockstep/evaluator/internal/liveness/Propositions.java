package dev.lockstep.evaluator.internal.liveness;

import dev.lockstep.evaluator.internal.term.Term;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A registry of the state predicates and step predicates that occur in a temporal formula. Each
 * method that adds a predicate returns its number, and equal predicates get the same number. This
 * class is not thread-safe while predicates are being added.
 */
public final class Propositions {

  /** A number that means "no proposition". */
  public static final int NONE = -1;

  /** The part of a key that distinguishes an observed predicate from others with its term. */
  private static final String OBSERVED = "observed";

  /** A state predicate with the number of its proposition. */
  public record StatePredicate(int number, Term term) {}

  /** The predicate {@code condition /\ ~unchanged /\ action}, evaluated from left to right. */
  public record StepPredicate(int number, int condition, Term unchanged, Term action) {}

  /**
   * The parts of a proposition {@code <<A>>_v} or {@code ENABLED <<A>>_v}.
   *
   * @param relation {@code A} in the form that generates successors
   */
  record FairAction(int number, boolean isEnabled, Term relation, Term unchanged) {}

  /** The propositions that may be {@link DerivedPredicate}s, by their numbers. */
  final Map<Integer, FairAction> fairActions = new HashMap<>();

  final List<StatePredicate> statePredicates = new ArrayList<>();
  final List<StepPredicate> stepPredicates = new ArrayList<>();

  /**
   * The visible predicates. Each must have the same value in all states that have the same view.
   */
  final BitSet visible = new BitSet();

  /**
   * The propositions whose value can depend on the moment of their evaluation. Only the search
   * evaluates them.
   */
  final BitSet impure = new BitSet();

  /**
   * The observed predicates. The label of an edge has their values for its target instead of its
   * source (see {@link ObservedGraph}).
   */
  final BitSet observed = new BitSet();

  /** The pure state predicates that TLC evaluates in a state before it expands that state. */
  final BitSet early = new BitSet();

  private final Map<List<?>, Integer> numbers = new HashMap<>();

  public List<StatePredicate> statePredicates() {
    return List.copyOf(statePredicates);
  }

  public List<StepPredicate> stepPredicates() {
    return List.copyOf(stepPredicates);
  }

  /** Adds a state predicate, which is visible unless it is impure, and returns its number. */
  public int addStatePredicate(Term predicate) {
    int number = addEnabledPredicate(predicate);
    visible.set(number, !predicate.isImpure());
    return number;
  }

  /** Adds an impure state predicate that is evaluated for the target of each step. */
  public int addObservedPredicate(Term predicate) {
    int number = add(List.of(predicate, OBSERVED), predicate);
    observed.set(number);
    return number;
  }

  /**
   * Adds the {@code ENABLED} predicate of a {@code WF} or {@code SF} formula, and returns its
   * number. As in TLC, a view may hide the variables that this predicate reads.
   */
  public int addEnabledPredicate(Term predicate) {
    return add(List.of(predicate), predicate);
  }

  private int add(List<?> key, Term predicate) {
    int next = numbers.size();
    Integer known = numbers.putIfAbsent(key, next);
    if (known != null) {
      return known;
    }
    statePredicates.add(new StatePredicate(next, predicate));
    impure.set(next, predicate.isImpure());
    return next;
  }

  /**
   * Adds the step predicate {@code <<A>>_v}, and returns its number.
   *
   * @param condition the number of a state predicate that must hold for the step predicate to be
   *     true, or {@link #NONE}
   * @param unchanged {@code v' = v}, or false for an action without a subscript
   */
  public int addStepPredicate(int condition, Term unchanged, Term action) {
    int next = numbers.size();
    Integer known = numbers.putIfAbsent(List.of(condition, unchanged, action), next);
    if (known != null) {
      return known;
    }
    stepPredicates.add(new StepPredicate(next, condition, unchanged, action));
    impure.set(
        next,
        unchanged.isImpure() || action.isImpure() || (condition != NONE && isImpure(condition)));
    return next;
  }

  /**
   * Declares that a step predicate is {@code <<A>>_v}, or that a state predicate is {@code ENABLED
   * <<A>>_v}. The search may then derive it from the successors of a state.
   *
   * @param relation {@code A} in the form that generates successors
   * @param unchanged {@code v = v'}
   */
  public void describe(int number, boolean isEnabled, Term relation, Term unchanged) {
    fairActions.put(number, new FairAction(number, isEnabled, relation, unchanged));
  }

  /**
   * Declares that TLC evaluates a state predicate when it generates a state, and not when it
   * expands that state. This has no effect if the predicate is impure.
   */
  public void markEarly(int number) {
    early.set(number, !isImpure(number));
  }

  public boolean isEarly(int number) {
    return early.get(number);
  }

  /** Returns whether the value of a proposition can depend on the moment of its evaluation. */
  public boolean isImpure(int number) {
    return impure.get(number);
  }

  public boolean isObserved(int number) {
    return observed.get(number);
  }

  /** Returns whether {@link #addObservedPredicate} has been called. */
  public boolean hasObservedPredicates() {
    return !observed.isEmpty();
  }

  /** Returns a number that no predicate has. Labels have room for it if predicates are observed. */
  int spare() {
    return numbers.size();
  }

  /** Returns the number of longs in a label, which has one bit for each proposition. */
  int words() {
    return Math.max(1, Math.ceilDiv(numbers.size() + (observed.isEmpty() ? 0 : 1), Long.SIZE));
  }
}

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

  record StatePredicate(int number, Term term) {}

  /** The predicate {@code condition /\ ~unchanged /\ action}, evaluated from left to right. */
  record StepPredicate(int number, int condition, Term unchanged, Term action) {}

  final List<StatePredicate> statePredicates = new ArrayList<>();
  final List<StepPredicate> stepPredicates = new ArrayList<>();

  /**
   * The visible predicates. Each must have the same value in all states that have the same view.
   */
  final BitSet visible = new BitSet();

  private final Map<List<?>, Integer> numbers = new HashMap<>();

  /** Adds a state predicate, which is visible if it is pure, and returns its number. */
  public int addStatePredicate(Term predicate) {
    int number = addEnabledPredicate(predicate);
    // An impure predicate can have different values even in one state.
    visible.set(number, !predicate.isImpure());
    return number;
  }

  /**
   * Adds the {@code ENABLED} predicate of a {@code WF} or {@code SF} formula, and returns its
   * number. As in TLC, a view may hide the variables that this predicate reads.
   */
  public int addEnabledPredicate(Term predicate) {
    int next = numbers.size();
    Integer known = numbers.putIfAbsent(List.of(predicate), next);
    if (known != null) {
      return known;
    }
    statePredicates.add(new StatePredicate(next, predicate));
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
    return next;
  }

  /** Returns the number of longs in a label, which has one bit for each proposition. */
  int words() {
    return Math.max(1, Math.ceilDiv(numbers.size(), Long.SIZE));
  }
}

package dev.lockstep.evaluator.internal.term;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A factory for the terms (the evaluator's intermediate form) of actions.
 *
 * <p>An action can be true in several ways, because TLC follows every true disjunct and every
 * witness of an {@code \E}. TLC counts a successor state once for each way in which it is reached,
 * and these terms reproduce TLC's counts. A part of an action that assigns no variable becomes an
 * {@link Op#GUARD} term. That term contains an expression that computes the number of ways in which
 * the part is true. This is an ordinary expression, so its value can be memoized. For a plain
 * predicate, the number is 1 or 0.
 *
 * <p>A guard is evaluated completely before the conjuncts that follow it, whereas TLC evaluates
 * those once after each way. A part in which this would change the order of side effects is
 * therefore not turned into a guard.
 */
public final class ActionTerms {

  private final TermFactory terms;
  private final LazySets sets;
  private final int factorSlot;

  public ActionTerms(TermFactory terms, LazySets sets) {
    this.terms = terms;
    this.sets = sets;
    this.factorSlot = terms.newSlot();
  }

  /** Returns the action {@code primed = value}. */
  public Term assign(Term primed, Term value) {
    return terms.make(Op.ASSIGN, primed, value);
  }

  /** Returns the action {@code UNCHANGED} for one variable. */
  public Term keep(Term primed, Term current) {
    return terms.make(Op.KEEP, primed, current);
  }

  /** Returns the action {@code primed \in set}. */
  public Term pick(Term primed, Term set) {
    return terms.make(Op.PICK, primed, sets.enumeration(set), sets.member(primed, set));
  }

  /**
   * Returns {@code action} with a number that labels its steps. The mark comes last, so that the
   * leading guards can still be indexed.
   */
  public Term marked(Term action, int number) {
    return and(List.of(action, terms.make(Op.MARK, terms.constant(true), terms.constant(number))));
  }

  public Term guard(Term predicate, Term ways) {
    return ways == ways(predicate) ? predicate : terms.make(Op.GUARD, predicate, ways);
  }

  /**
   * Returns a term for the number of ways in which an action is true. The action must not assign
   * anything.
   */
  public Term ways(Term action) {
    return action.op == Op.GUARD
        ? action.operand(1)
        : terms.ifThenElse(action, terms.constant(1), terms.constant(0));
  }

  private static Term predicate(Term action) {
    return action.op == Op.GUARD ? action.operand(0) : action;
  }

  private static List<Term> predicates(List<Term> actions) {
    List<Term> predicates = new ArrayList<>();
    for (Term action : actions) {
      predicates.add(predicate(action));
    }
    return predicates;
  }

  private static boolean assign(List<Term> actions) {
    for (Term action : actions) {
      if (action.assigns()) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasEffects(List<Term> actions) {
    return actions.stream().anyMatch(Term::hasEffects);
  }

  private static List<Term> flatten(Op op, List<Term> actions, Term neutral) {
    List<Term> flat = new ArrayList<>();
    for (Term action : actions) {
      if (action.op == op) {
        Collections.addAll(flat, action.operands);
      } else if (action != neutral) {
        flat.add(action);
      }
    }
    return flat;
  }

  public Term and(List<Term> actions) {
    List<Term> flat = flatten(Op.ACTION_AND, actions, terms.constant(true));
    if (flat.size() == 1) {
      return flat.get(0);
    } else if (assign(flat)) {
      return terms.make(Op.ACTION_AND, flat.toArray(new Term[0]));
    }
    List<Term> predicates = predicates(flat);
    if (predicates.equals(flat)) {
      return terms.and(flat);
    } else if (hasEffects(flat)) {
      return terms.make(Op.ACTION_AND, flat.toArray(new Term[0]));
    }
    Term zero = terms.constant(0);
    Term factor = terms.slot(factorSlot);
    Term ways = ways(flat.getLast());
    for (int i = flat.size() - 2; i >= 0; i--) {
      Term action = flat.get(i);
      if (action.op == Op.GUARD) {
        Term product =
            terms.ifThenElse(terms.equal(factor, zero), zero, terms.apply(Op.TIMES, factor, ways));
        ways = terms.bind(Op.LET, factorSlot, ways(action), product);
      } else {
        ways = terms.ifThenElse(action, ways, zero);
      }
    }
    return guard(terms.and(predicates), ways);
  }

  public Term or(List<Term> actions) {
    List<Term> flat = flatten(Op.ACTION_OR, actions, terms.constant(false));
    if (flat.size() <= 1) {
      return flat.isEmpty() ? terms.constant(false) : flat.get(0);
    } else if (assign(flat) || hasEffects(flat)) {
      return terms.make(Op.ACTION_OR, flat.toArray(new Term[0]));
    }
    Term ways = ways(flat.get(0));
    for (int i = 1; i < flat.size(); i++) {
      ways = terms.apply(Op.PLUS, ways, ways(flat.get(i)));
    }
    return guard(terms.or(predicates(flat)), ways);
  }

  public Term ifThenElse(Term condition, Term then, Term otherwise) {
    if (condition.constant() != null && condition.isBoolean()) {
      return terms.ifThenElse(condition, then, otherwise);
    } else if (then.assigns() || otherwise.assigns()) {
      return terms.make(Op.ACTION_IF, condition, then, otherwise);
    }
    Term predicate = terms.ifThenElse(condition, predicate(then), predicate(otherwise));
    return then.op == Op.GUARD || otherwise.op == Op.GUARD
        ? guard(predicate, terms.ifThenElse(condition, ways(then), ways(otherwise)))
        : predicate;
  }

  /**
   * Returns {@code first \cdot second}, as an action or as a predicate on a step.
   *
   * @param targets the slot that {@code second} assigns for each variable
   */
  public Term compose(Term first, Term second, List<Term> targets, boolean isAction) {
    List<Term> operands = new ArrayList<>(List.of(first, second));
    operands.addAll(targets);
    return terms.make(isAction ? Op.ACTION_COMPOSED : Op.COMPOSED, operands.toArray(new Term[0]));
  }

  /** Returns the action {@code \E}. {@code items} must come from {@link LazySets#enumeration}. */
  public Term exists(int slot, Term items, Term body) {
    return body.assigns() || body.hasEffects()
        ? terms.bind(Op.ACTION_EXISTS, slot, items, body)
        : guard(
            terms.bind(Op.EXISTS, slot, items, predicate(body)),
            terms.bind(Op.SUM, slot, items, ways(body)));
  }

  /** Returns the action {@code \A}. {@code items} must come from {@link LazySets#enumeration}. */
  public Term forAll(int slot, Term items, Term body) {
    return body.assigns() || body.hasEffects()
        ? terms.bind(Op.ACTION_FOR_ALL, slot, items, body)
        : guard(
            terms.bind(Op.FOR_ALL, slot, items, predicate(body)),
            terms.bind(Op.MULTIPLY, slot, items, ways(body)));
  }
}

package dev.lockstep.tlc.engine.internal.reduction;

import dev.lockstep.tlc.engine.internal.reduction.Expression.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Recognises sums and similar folds over a set. They take the elements in TLC's order, but their
 * results do not depend on it.
 */
final class CommutativeFolds {

  private CommutativeFolds() {}

  /**
   * Returns the operands of an expression. For a commutative fold of the community modules, the set
   * takes the place of the sequence of its elements.
   */
  static List<Expression> relevantOperands(Expression expression) {
    if (!expression.applies("javaFold")
        || !accumulates(expression.first().last(), expression.first().first())) {
      return expression.operands();
    }
    List<Expression> operands = new ArrayList<>(expression.operands());
    Expression sequence = operands.removeLast();
    if (sequence.applies("javaValuesAt", "javaCopies")) {
      operands.add(sequence.first());
      sequence = sequence.last();
    }
    boolean listsSet =
        sequence.applies("javaListed")
            || (sequence.applies("javaPicked")
                && picksAny(sequence.first().last(), sequence.first().first()));
    operands.add(listsSet ? sequence.last() : sequence);
    return operands;
  }

  /**
   * Returns the choice of a recursive operator or function of the form {@code Sum(S) == IF S = {}
   * THEN 0 ELSE LET x == CHOOSE x \in S : TRUE IN f[x] + Sum(S \ {x})}.
   */
  static Optional<Expression> choiceOf(Expression recursion) {
    boolean isOperator = recursion.is(Kind.RECURSION);
    Expression definition = isOperator ? recursion.first() : recursion;
    if (!definition.is(Kind.LAMBDA) || !definition.last().is(Kind.IF)) {
      return Optional.empty();
    }
    Expression body = definition.last();
    Expression test = body.first();
    // Only a recursive function has a parameter that ranges over a set.
    boolean isFunction =
        definition.boundNames().size() == 2 && !definition.operand(1).operands().isEmpty();
    if (!(isOperator || isFunction)
        || !test.is(Kind.EQUAL)
        || !test.last().is(Kind.SET)
        || !test.last().operands().isEmpty()) {
      return Optional.empty();
    }
    Expression set = test.first();
    List<Expression> parameters = definition.boundNames();
    List<Expression> calls =
        body.subexpressions().stream()
            .filter(
                part ->
                    part.is(Kind.RECURSIVE_CALL)
                        || (isFunction && part.operands().contains(definition.first())))
            .toList();
    if (calls.size() != 1 || !parameters.contains(set)) {
      return Optional.empty();
    }
    Expression call = calls.getFirst();
    if (!(isOperator ? call.name().equals(recursion.name()) : call.is(Kind.APPLY))
        || call.operands().size() != parameters.size()) {
      return Optional.empty();
    }
    Expression rest = call.operand(parameters.indexOf(set));
    if (!rest.applies("\\")
        || !rest.first().equals(set)
        || !rest.last().is(Kind.SET)
        || rest.last().operands().size() != 1) {
      return Optional.empty();
    }
    Expression choice = rest.last().first();
    boolean isSum =
        picksAny(choice, set)
            && !reaches(body.last(), set, new HashSet<>(List.of(choice, rest)))
            && !reaches(body.last(), rest, new HashSet<>(List.of(call)))
            && combinesCommutatively(body.last(), call, parameters, rest);
    return isSum ? Optional.of(choice) : Optional.empty();
  }

  /** Returns whether a recursion accumulates either in its result or in a single parameter. */
  private static boolean combinesCommutatively(
      Expression step, Expression call, List<Expression> parameters, Expression rest) {
    int set = parameters.indexOf(rest.first());
    int[] changed =
        IntStream.range(0, parameters.size())
            .filter(i -> i != set && !call.operand(i).equals(parameters.get(i)))
            .toArray();
    if (changed.length == 0) {
      return accumulates(step, call);
    }
    Expression total = call.operand(changed[0]);
    return changed.length == 1
        && step.equals(call)
        && !total.contains(rest)
        && accumulates(total, parameters.get(changed[0]));
  }

  private static boolean reaches(Expression from, Expression target, Set<Expression> avoided) {
    return from.equals(target)
        || (avoided.add(from)
            && from.operands().stream().anyMatch(operand -> reaches(operand, target, avoided)));
  }

  private static boolean picksAny(Expression choice, Expression set) {
    return choice.is(Kind.CHOOSE)
        && choice.first().first().equals(set)
        && "TRUE".equals(choice.last().literal());
  }

  /** Returns whether a step combines a total with other terms by one commutative operator. */
  private static boolean accumulates(Expression step, Expression total) {
    return !step.hasAssertion()
        && (isExtremum(step, total)
            || Stream.of("+", "*", "\\union", "\\intersect")
                .anyMatch(name -> accumulates(step, total, part -> part.applies(name)))
            || Stream.of(Kind.AND, Kind.OR)
                .anyMatch(kind -> accumulates(step, total, part -> part.is(kind))));
  }

  private static boolean accumulates(
      Expression step, Expression total, Predicate<Expression> isOperator) {
    if (step.equals(total)) {
      return true;
    } else if (step.is(Kind.IF)) {
      return !step.first().contains(total)
          && step.operands().stream()
              .skip(1)
              .allMatch(branch -> accumulates(branch, total, isOperator));
    }
    List<Expression> uses = step.operands().stream().filter(term -> term.contains(total)).toList();
    return isOperator.test(step)
        && uses.size() == 1
        && accumulates(uses.getFirst(), total, isOperator);
  }

  /** Returns whether a step has a form such as {@code IF e > total THEN e ELSE total}. */
  private static boolean isExtremum(Expression step, Expression total) {
    if (!step.is(Kind.IF)
        || step.operands().size() != 3
        || !step.first().applies("<", ">", "\\leq", "\\geq")) {
      return false;
    }
    List<Expression> compared = new ArrayList<>(step.first().operands());
    List<Expression> results = new ArrayList<>(step.operands().subList(1, 3));
    return compared.remove(total)
        && results.remove(total)
        && compared.getFirst().isSame(results.getFirst())
        && !results.getFirst().contains(total);
  }
}

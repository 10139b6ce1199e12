package dev.lockstep.tlc.engine.internal.reduction;

import dev.lockstep.tlc.engine.internal.reduction.Expression.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Shows that subscripts and fairness conditions are harmless although they mention variables that
 * the VIEW hides, as {@code [A]_vars} and {@code WF_vars(A)} usually do. All tests are
 * conservative.
 */
final class StepEffects {

  private static final int MAX_DISJUNCTS = 500;

  /** A disjunct of an action in disjunctive normal form, with its quantified names. */
  private record Disjunct(List<Expression> names, List<Expression> conjuncts) {

    Disjunct and(Disjunct other) {
      return new Disjunct(
          Stream.concat(names.stream(), other.names.stream()).toList(),
          Stream.concat(conjuncts.stream(), other.conjuncts.stream()).toList());
    }

    Optional<Expression> update(String variable) {
      return conjuncts.stream()
          .filter(each -> each.is(Kind.EQUAL) && variable.equals(each.assignedVariable()))
          .findFirst();
    }

    boolean keeps(String variable) {
      return effect(variable)
          .filter(
              effect ->
                  effect.after().isSame(effect.part()) || effect.after().isSame(effect.before()))
          .isPresent();
    }

    Optional<Change> effect(String variable) {
      return update(variable).map(update -> effect(update.first().first(), update.last()));
    }

    private Change effect(Expression old, Expression value) {
      if (value.is(Kind.EXCEPT) && value.first().isSame(old)) {
        return effect(
            new Expression(Kind.APPLY, "", List.of(old, value.operand(1)), old.location(), null),
            value.last());
      }
      Expression before =
          conjuncts.stream()
              .filter(guard -> guard.is(Kind.EQUAL) && guard.first().isSame(old))
              .map(Expression::last)
              .findFirst()
              .orElse(old);
      return new Change(old, before, value);
    }
  }

  /**
   * The only part of a variable that a step may change, with its values before and after the step.
   */
  private record Change(Expression part, Expression before, Expression after) {
    List<Expression> keys() {
      List<Expression> keys = new ArrayList<>();
      for (Expression at = part; at.is(Kind.APPLY); at = at.first()) {
        keys.add(at.last());
      }
      return keys;
    }
  }

  private final ModelFormulas model;
  private final VisibleParts visible;
  private final InductiveTypes types;

  StepEffects(ModelFormulas model, VisibleParts visible) {
    this.model = model;
    this.visible = visible;
    this.types = new InductiveTypes(model);
  }

  /** Returns whether the hidden variables in a subscript cannot change the value of a property. */
  boolean isSubscriptHarmless(Expression formula) {
    Expression subscript = formula.last();
    return (formula.is(Kind.ACTION_OR_STUTTERING)
            && listed(subscript).containsAll(formula.first().variables())
            && allowsStuttering(formula.first()))
        // For liveness, a step that changes only hidden variables is merged with stuttering.
        || decidesChange(
            model.next(),
            subscript,
            variable -> !model.checksLiveness() || visible.showsAllOf(variable));
  }

  /** Returns whether the view shows of each step of an action whether it changes a subscript. */
  boolean changesVisibly(Expression action, Expression subscript) {
    return decidesChange(action, subscript, visible::showsAllOf);
  }

  private boolean decidesChange(Expression action, Expression subscript, Predicate<String> counts) {
    List<String> hidden =
        subscript.variables().stream().filter(variable -> !visible.showsAllOf(variable)).toList();
    List<String> witnesses = listed(subscript).stream().filter(counts).toList();
    boolean isList =
        subscript.flattened(Kind.TUPLE).stream().allMatch(part -> part.is(Kind.VARIABLE));
    return disjuncts(action).stream()
        .allMatch(
            step ->
                (isList && hidden.stream().allMatch(step::keeps))
                    || witnesses.stream().anyMatch(variable -> change(step, variable).isPresent()));
  }

  /**
   * Returns whether the visible effect of a step shows whether it is a step of the given action.
   * The liveness check keeps only one of the steps between two views.
   */
  boolean isRecognisable(Expression action) {
    if (action.isSame(model.next())) {
      return true;
    }
    List<Disjunct> own = disjuncts(action);
    return disjuncts(model.next()).stream()
        .allMatch(
            step ->
                own.stream()
                        .anyMatch(
                            fair ->
                                isSame(fair, step) && fair.names().size() == step.names().size())
                    || own.stream()
                        .allMatch(
                            fair ->
                                isSame(fair, step)
                                    || keepHiddenVariables(fair, step)
                                    || differVisibly(fair, step)
                                    || differVisibly(step, fair)));
  }

  /**
   * Returns whether two disjuncts have the same text. The first may have a parameter where the
   * second has a quantifier, if that parameter is the key at which it changes a visible function.
   */
  private boolean isSame(Disjunct fair, Disjunct step) {
    if (fair.conjuncts().size() != step.conjuncts().size()) {
      return false;
    }
    Map<Expression, Expression> matched = new HashMap<>();
    int parameters = step.names().size() - fair.names().size();
    if (parameters < 0) {
      return false;
    }
    for (String variable : visibleUpdates(fair)) {
      List<Expression> keys = change(step, variable).map(Change::keys).orElse(List.of());
      List<Expression> ownKeys = change(fair, variable).map(Change::keys).orElse(List.of());
      for (int i = 0; keys.size() == ownKeys.size() && i < keys.size(); i++) {
        if (step.names().subList(0, parameters).contains(keys.get(i))) {
          matched.put(keys.get(i), ownKeys.get(i));
        }
      }
    }
    List<Expression> left = new ArrayList<>(step.conjuncts());
    List<Expression> right = new ArrayList<>(fair.conjuncts());
    for (int i = 0; i < fair.names().size(); i++) {
      matched.put(step.names().get(parameters + i), fair.names().get(i));
      left.add(step.names().get(parameters + i).first());
      right.add(fair.names().get(i).first());
    }
    return IntStream.range(0, left.size())
        .allMatch(i -> left.get(i).matches(right.get(i), matched, /* ignoresPrimes= */ false));
  }

  /** Returns whether both disjuncts keep all hidden variables that the first mentions. */
  private boolean keepHiddenVariables(Disjunct fair, Disjunct step) {
    return fair.conjuncts().stream()
        .flatMap(conjunct -> conjunct.variables().stream())
        .allMatch(name -> visible.showsAllOf(name) || (fair.keeps(name) && step.keeps(name)));
  }

  /** Returns the change of a variable, if every step of a disjunct certainly changes it. */
  private Optional<Change> change(Disjunct step, String variable) {
    return step.effect(variable)
        .filter(
            effect ->
                differ(effect.before(), effect.after())
                    || (alwaysDiffers(effect.part(), effect.after()) && exists(effect, step))
                    || step.conjuncts().stream()
                        .anyMatch(guard -> impliesChange(guard, effect.part(), effect.after())));
  }

  /** Returns whether the updated part exists. An EXCEPT outside of the domain changes nothing. */
  private boolean exists(Change effect, Disjunct step) {
    return step.conjuncts().stream().anyMatch(guard -> evaluates(guard, effect.part()))
        || types.isDefined(effect.part());
  }

  private static boolean evaluates(Expression guard, Expression part) {
    return guard.isSame(part)
        || ((guard.is(Kind.NOT)
                || guard.is(Kind.EQUAL)
                || guard.applies("<", ">", "\\leq", "\\geq", "Len", "Head"))
            && guard.operands().stream().anyMatch(operand -> evaluates(operand, part)));
  }

  private boolean differVisibly(Disjunct one, Disjunct other) {
    for (String variable : visibleUpdates(one)) {
      Change change = change(one, variable).orElse(null);
      if (change != null
          && (other.keeps(variable)
              || change(other, variable).filter(second -> differ(change, second)).isPresent())) {
        return true;
      }
    }
    return false;
  }

  private List<String> visibleUpdates(Disjunct step) {
    return step.conjuncts().stream()
        .flatMap(conjunct -> Stream.ofNullable(conjunct.assignedVariable()))
        .filter(visible::showsAllOf)
        .toList();
  }

  private static boolean differ(Change one, Change other) {
    return one.keys().size() == other.keys().size()
        && (differ(one.before(), other.before()) || differ(one.after(), other.after()));
  }

  private static boolean differ(Expression one, Expression other) {
    return one.literal() != null && other.literal() != null && !one.isSame(other);
  }

  private static boolean alwaysDiffers(Expression old, Expression value) {
    if (value.applies("%") && value.last().isNumber(divisor -> divisor > 1)) {
      Expression sum = value.first();
      return sum.applies("+", "-") && sum.first().isSame(old) && sum.last().isNumber(n -> n == 1);
    } else if (value.applies("-") && value.first().isNumber(n -> n % 2 != 0)) {
      return value.last().isSame(old);
    }
    return (value.is(Kind.NOT)
            || value.applies("Append", "Tail")
            || (value.applies("+", "-") && value.last().isNumber(n -> n != 0)))
        && value.first().isSame(old);
  }

  private static boolean impliesChange(Expression guard, Expression old, Expression value) {
    boolean isNegated = guard.is(Kind.NOT);
    Expression test = isNegated ? guard.first() : guard;
    if (test.is(Kind.IN) && value.applies(isNegated ? "\\union" : "\\")) {
      return test.last().isSame(old)
          && value.first().isSame(old)
          && value.last().is(Kind.SET)
          && value.last().operands().stream().anyMatch(test.first()::isSame);
    } else if (isNegated ? test.is(Kind.EQUAL) : test.applies("<", ">")) {
      return (test.first().isSame(old) && test.last().isSame(value))
          || (test.last().isSame(old) && test.first().isSame(value));
    }
    return test.isSame(old) && (isNegated ? "TRUE" : "FALSE").equals(value.literal());
  }

  /** Returns whether an action is true of a step that changes none of its variables. */
  private static boolean allowsStuttering(Expression action) {
    return switch (action.kind()) {
      case AND -> action.operands().stream().allMatch(StepEffects::allowsStuttering);
      case OR -> action.operands().stream().anyMatch(StepEffects::allowsStuttering);
      case FORALL -> allowsStuttering(action.last());
      case IMPLIES ->
          allowsStuttering(action.last())
              || action.first().flattened(Kind.AND).stream()
                  .anyMatch(
                      premise ->
                          premise.isSameWithoutPrimes(action.last())
                              || (premise.is(Kind.NOT) && allowsStuttering(premise.first())));
      default ->
          (action.is(Kind.EQUAL) || action.applies("\\leq", "\\geq", "\\subseteq", "javaIsPrefix"))
              && action.first().isSameWithoutPrimes(action.last());
    };
  }

  private static List<String> listed(Expression subscript) {
    return subscript.flattened(Kind.TUPLE).stream()
        .filter(part -> part.is(Kind.VARIABLE))
        .map(Expression::name)
        .toList();
  }

  /** Splits an action into disjuncts. A part that has too many of them stays a single conjunct. */
  private List<Disjunct> disjuncts(Expression action) {
    List<Disjunct> whole = conjunct(action);
    if (!action.hasPrime() && !action.is(Kind.AND)) {
      return whole;
    }
    List<Disjunct> split =
        switch (action.kind()) {
          case OR -> action.operands().stream().flatMap(each -> disjuncts(each).stream()).toList();
          case EXISTS ->
              product(
                  List.of(new Disjunct(action.boundNames(), List.of())), disjuncts(action.last()));
          case IF -> {
            // Two states with the same view must take the same branch.
            if (!action.first().variables().stream().allMatch(visible::showsAllOf)) {
              yield whole;
            }
            Expression negated =
                new Expression(Kind.NOT, "", List.of(action.first()), action.location(), null);
            List<Disjunct> both =
                new ArrayList<>(product(conjunct(action.first()), disjuncts(action.operand(1))));
            if (action.operands().size() == 3) {
              both.addAll(product(conjunct(negated), disjuncts(action.last())));
            }
            yield both;
          }
          case AND -> {
            List<Disjunct> all = List.of(new Disjunct(List.of(), List.of()));
            for (Expression operand : action.operands()) {
              List<Disjunct> more = disjuncts(operand);
              all =
                  product(all, all.size() * more.size() > MAX_DISJUNCTS ? conjunct(operand) : more);
            }
            yield all;
          }
          default -> whole;
        };
    return split.size() > MAX_DISJUNCTS ? whole : split;
  }

  private static List<Disjunct> conjunct(Expression formula) {
    return List.of(new Disjunct(List.of(), List.of(formula)));
  }

  private static List<Disjunct> product(List<Disjunct> left, List<Disjunct> right) {
    return left.stream().flatMap(first -> right.stream().map(first::and)).toList();
  }
}

package dev.lockstep.tlc.engine.internal.reduction;

import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.reduction.Expression.Kind;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the expressions that may distinguish the model values of a SYMMETRY. If a model has none,
 * permuting a state permutes its successors and preserves its properties, so the symmetry is sound.
 * The initial predicate matters only for the levels of states, because the search keeps only states
 * that it has reached.
 */
final class SymmetryDependence {

  /** An expression, and the sets that have at most one element wherever it is evaluated. */
  private record Visit(Expression expression, List<Expression> singletons) {}

  private final ModelFormulas model;
  private final SymmetricValues values;
  private final Set<Visit> visited = new HashSet<>();
  private final Set<Expression> doubts = new LinkedHashSet<>();

  /**
   * The choices and quantifiers of which an enclosing expression shows that their order is
   * irrelevant.
   */
  private final Set<Expression> harmless = new HashSet<>();

  private SymmetryDependence(ModelFormulas model, SymmetricValues values) {
    this.model = model;
    this.values = values;
  }

  /** Returns the doubtful constants, choices, operators and quantifiers of a model. */
  static Set<Expression> doubts(LoadedSpec spec, ModelFormulas model) {
    SymmetryDependence analysis = new SymmetryDependence(model, new SymmetricValues(spec, model));
    analysis.addEnumerations(model.next());
    analysis.visit(model.next(), List.of());
    analysis.visitAll(model.properties().values(), List.of());
    analysis.visitAll(model.constraints(), List.of());
    if (analysis.visited.stream().map(Visit::expression).anyMatch(ModelFormulas::isLevel)) {
      analysis.visitAll(model.initial(), List.of());
    }
    return analysis.doubts;
  }

  /** Notes the quantifiers that generate steps. They try all elements, whatever their order. */
  private void addEnumerations(Expression action) {
    if (action.hasPrime() && action.hasAssertion()) {
      switch (action.kind()) {
        case AND, OR -> action.operands().forEach(this::addEnumerations);
        case IF -> action.operands().stream().skip(1).forEach(this::addEnumerations);
        case EXISTS -> {
          harmless.add(action);
          addEnumerations(action.last());
        }
        default -> {}
      }
    }
  }

  private void visitAll(Collection<Expression> expressions, List<Expression> singletons) {
    for (Expression expression : expressions) {
      visit(expression, singletons);
    }
  }

  private void visit(Expression expression, List<Expression> singletons) {
    if (!visited.add(new Visit(expression, singletons))) {
      return;
    }
    if (!harmless.contains(expression) && isDoubtful(expression, singletons)) {
      doubts.add(expression);
      if (expression.is(Kind.ASYMMETRIC_OPERATOR) || expression.is(Kind.UNKNOWN)) {
        return;
      }
    }
    switch (expression.kind()) {
      case APPLY ->
          visitAll(
              measuredChoice(expression, expression).orElse(expression).operands(), singletons);
      case AND, IMPLIES, OR -> {
        // In an action, TLC evaluates a disjunct even if an earlier one is true.
        boolean isGuarded =
            !expression.is(Kind.OR) || !(expression.hasPrime() || expression.hasAssertion());
        List<Expression> known = singletons;
        for (Expression operand : expression.operands()) {
          visit(operand, known);
          known = isGuarded ? assuming(operand, !expression.is(Kind.OR), known) : known;
        }
      }
      case IF -> {
        visit(expression.first(), singletons);
        for (int i = 1; i < expression.operands().size(); i++) {
          visit(expression.operand(i), assuming(expression.first(), i == 1, singletons));
        }
      }
      // These operators refer to other states than the guards around them do.
      case PRIME, ENABLED -> visit(expression.first(), List.of());
      case ACTION_OR_STUTTERING, CHANGING_ACTION -> {
        visit(expression.first(), singletons);
        visit(expression.last(), List.of());
      }
      case SET ->
          visitAll(values.isInvariant(expression) ? List.of() : expression.operands(), singletons);
      default -> {
        CommutativeFolds.choiceOf(expression).ifPresent(harmless::add);
        boolean changesState = expression.applies("[]", "<>", "~>", "\\cdot");
        visitAll(
            CommutativeFolds.relevantOperands(expression), changesState ? List.of() : singletons);
      }
    }
  }

  /**
   * Returns the choice in a part of a selection such as {@code (CHOOSE m \in S : \A o \in S :
   * m.term >= o.term).term}, which has the same value for all candidates.
   */
  private static Optional<Expression> measuredChoice(Expression selection, Expression part) {
    if (part.is(Kind.APPLY)) {
      return measuredChoice(selection, part.first())
          .or(() -> measuredChoice(selection, part.last()));
    } else if (!part.is(Kind.CHOOSE)
        || part.hasAssertion()
        || !part.last().is(Kind.FORALL)
        || part.last().boundNames().size() != 1) {
      return Optional.empty();
    }
    Expression name = part.first();
    Expression other = part.last().first();
    Expression test = part.last().last();
    if (!test.applies("\\leq", "\\geq") || !name.first().isSame(other.first())) {
      return Optional.empty();
    }
    int side = test.first().contains(name) ? 0 : 1;
    Expression measure = test.operand(side);
    Expression bound = test.operand(1 - side);
    boolean isExtremum =
        !measure.contains(other)
            && !bound.contains(name)
            && measure.matches(
                bound, new HashMap<>(Map.of(name, other)), /* ignoresPrimes= */ false)
            && measure.matches(
                selection, new HashMap<>(Map.of(name, part)), /* ignoresPrimes= */ false);
    return isExtremum ? Optional.of(part) : Optional.empty();
  }

  private boolean isDoubtful(Expression expression, List<Expression> singletons) {
    return switch (expression.kind()) {
      case CONSTANT -> !values.isInvariant(expression);
      case UNKNOWN -> !ModelFormulas.isLevel(expression);
      case ASYMMETRIC_OPERATOR -> !values.areAbsentFrom(expression);
      case CHOOSE -> !isDetermined(expression, singletons) && !values.areAbsentFrom(expression);
      // A quantifier stops at the first element that decides it, and skips the other assertions.
      case EXISTS, FORALL ->
          expression.last().hasAssertion()
              && !(expression.is(Kind.FORALL) && isTrueUnlessItFails(expression.last()))
              && !expression.boundNames().stream().allMatch(values::areAbsentFrom);
      default -> false;
    };
  }

  private static boolean isTrueUnlessItFails(Expression formula) {
    return switch (formula.kind()) {
      case AND -> formula.operands().stream().allMatch(SymmetryDependence::isTrueUnlessItFails);
      case OR, IMPLIES, FORALL -> isTrueUnlessItFails(formula.last());
      default -> formula.applies("Assert");
    };
  }

  /** Adds the sets that have at most one element if a condition has the given value. */
  private static List<Expression> assuming(
      Expression condition, boolean value, List<Expression> singletons) {
    if (condition.is(Kind.NOT)) {
      return assuming(condition.first(), !value, singletons);
    } else if (condition.is(value ? Kind.AND : Kind.OR)) {
      List<Expression> known = singletons;
      for (Expression operand : condition.operands()) {
        known = assuming(operand, value, known);
      }
      return known;
    }
    boolean isUpperBound =
        value ? condition.is(Kind.EQUAL) || condition.applies("\\leq") : condition.applies(">");
    return isUpperBound
            && condition.first().applies("Cardinality")
            && condition.last().isNumber(size -> size == 1)
        ? Stream.concat(singletons.stream(), Stream.of(condition.first().first())).toList()
        : singletons;
  }

  /** Returns whether a choice has at most one candidate, or its condition admits only numbers. */
  private boolean isDetermined(Expression choice, List<Expression> singletons) {
    Expression name = choice.first();
    Expression set = name.first();
    return !choice.last().hasAssertion()
        && (hasAtMostOneElement(set)
            || assuming(choice.last(), true, singletons).stream().anyMatch(set::isSame)
            || admitsOne(choice)
            || choice.last().flattened(Kind.AND).stream()
                .anyMatch(condition -> needsNumber(condition, name)));
  }

  private boolean hasAtMostOneElement(Expression set) {
    return switch (set.kind()) {
      case SET -> set.operands().size() <= 1;
      case MAP -> set.boundNames().stream().allMatch(name -> hasAtMostOneElement(name.first()));
      case FILTER -> admitsOne(set) || hasAtMostOneElement(set.first().first());
      default -> false;
    };
  }

  /** Returns whether at most one element satisfies the condition of a choice or a filter. */
  private boolean admitsOne(Expression binder) {
    return binder.last().flattened(Kind.AND).stream()
        .anyMatch(
            condition ->
                fixes(condition, binder.first()) || isChangedKey(condition, binder.first()));
  }

  /**
   * Returns whether a condition has a form such as {@code f'[name] # f[name]}, and no step changes
   * {@code f} at two keys. History variables often find the acting process in this way.
   */
  private boolean isChangedKey(Expression condition, Expression name) {
    Expression test = condition.is(Kind.NOT) ? condition.first() : condition;
    if (!(condition.is(Kind.NOT) ? test.is(Kind.EQUAL) : test.applies("<", ">"))
        || !test.first().isSameWithoutPrimes(test.last())) {
      return false;
    }
    Expression part = test.first().hasPrime() ? test.last() : test.first();
    return part.is(Kind.APPLY)
        && part.last().equals(name)
        && part.first().is(Kind.VARIABLE)
        && model.changesOneKey(part.first().name());
  }

  /** Returns whether a condition has a form such as {@code name = e} or {@code S = {name}}. */
  private static boolean fixes(Expression condition, Expression name) {
    if (condition.is(Kind.FORALL)) {
      return condition.boundNames().stream().allMatch(other -> other.first().isSame(name.first()))
          && fixes(condition.last(), name);
    }
    for (int i = 0; condition.is(Kind.EQUAL) && i < 2; i++) {
      Expression side = condition.operand(i);
      if ((side.equals(name) || (side.is(Kind.SET) && side.operands().equals(List.of(name))))
          && !condition.operand(1 - i).contains(name)) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether a condition can be evaluated only if a bound name is no symmetric value. */
  private boolean needsNumber(Expression condition, Expression name) {
    return switch (condition.kind()) {
      case NOT -> needsNumber(condition.first(), name);
      case FORALL, EXISTS ->
          needsNumber(condition.last(), name)
              && condition.boundNames().stream()
                  .allMatch(other -> coversSymmetricElements(other.first(), name.first()));
      default ->
          condition.applies("<", ">", "\\leq", "\\geq") && condition.operands().contains(name);
    };
  }

  private boolean coversSymmetricElements(Expression cover, Expression set) {
    return cover.isSame(set)
        || (set.applies("\\union")
            ? set.operands().stream().allMatch(part -> coversSymmetricElements(cover, part))
            : values.areAbsentFrom(set));
  }
}

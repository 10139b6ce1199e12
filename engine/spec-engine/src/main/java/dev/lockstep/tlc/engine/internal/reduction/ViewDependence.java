package dev.lockstep.tlc.engine.internal.reduction;

import dev.lockstep.tlc.engine.internal.reduction.Expression.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tla2sany.st.Location;

/**
 * Finds the places at which formulas may depend on more than the VIEW shows. If a model has none,
 * two states with the same {@link VisibleParts} satisfy the same properties, and their successors
 * again have the same visible parts. The view is then sound. This class is not thread-safe.
 */
final class ViewDependence {

  /** The reasons to doubt a view, from the strongest to the weakest. */
  enum Cause {
    /** A formula reads a hidden part of a variable. */
    READ,
    /** The visible part of a variable may come to depend on the hidden part of the same one. */
    UPDATE,
    /** A formula reads a computed component of the view, which the steps may not preserve. */
    SUMMARY,
    /** The action of a fairness condition may distinguish steps with the same visible effect. */
    FAIRNESS,
    /** A subscript may change in only one of two steps with the same visible effect. */
    SUBSCRIPT,
    /** The update of a hidden part may fail in only one of two states with the same view. */
    FAILURE,
    /** An operator may depend on more than its operands. */
    OPERATOR
  }

  /** A doubtful place. The name is that of the variable or the operator. */
  record Doubt(Cause cause, String name, Location location) {}

  private record Read(Expression expression, List<Selector> path) {}

  /** The length at which a path is cut, so that the number of paths stays small. */
  private static final int MAX_PATH_LENGTH = 8;

  private final InductiveTypes types;
  private final VisibleParts visible;
  private final StepEffects effects;

  /** The doubts of each read, with only the first for each cause and name. */
  private final Map<Read, List<Doubt>> reads = new HashMap<>();

  private final Map<Expression, List<Doubt>> failures = new HashMap<>();

  ViewDependence(ModelFormulas model) {
    this.types = new InductiveTypes(model);
    this.visible = new VisibleParts(model);
    this.effects = new StepEffects(model, visible);
  }

  VisibleParts visible() {
    return visible;
  }

  /** Returns the doubts about a formula that assigns no variable. */
  List<Doubt> of(Expression formula) {
    return read(formula, List.of());
  }

  List<Doubt> ofAll(List<Expression> formulas) {
    return readAll(formulas, List.of());
  }

  /** Returns the doubts about those conjuncts of an invariant or a property that may be false. */
  List<Doubt> ofProperty(Expression property) {
    return ofAll(
        property.flattened(Kind.AND).stream()
            .filter(conjunct -> !of(conjunct).isEmpty() && !types.isInvariant(conjunct))
            .toList());
  }

  /** Returns the doubts about an action, whose updates of hidden parts may read anything. */
  List<Doubt> ofAction(Expression action) {
    return step(action, new HashMap<>());
  }

  /**
   * Examines an action in TLC's order of evaluation, because only the first equation for a variable
   * is an assignment. A later one is a guard.
   *
   * @param assigned the variables that may have a value, each with whether it is its old value
   */
  private List<Doubt> step(Expression action, Map<String, Boolean> assigned) {
    String variable = action.assignedVariable();
    if (!action.hasPrime()) {
      return of(action);
    } else if (variable != null) {
      return join(assignment(variable, action, assigned), ofFailures(action.last()));
    }
    return switch (action.kind()) {
      case AND -> {
        List<Doubt> doubts = List.of();
        for (Expression conjunct : action.operands()) {
          doubts = join(doubts, step(conjunct, assigned));
        }
        yield doubts;
      }
      case OR -> alternatives(action.operands(), assigned);
      case ACTION_OR_STUTTERING ->
          of(action).isEmpty()
              ? List.of()
              : alternatives(
                  List.of(action.first(), action.last().unchanged(action.location())), assigned);
      case EXISTS -> join(ofAll(action.boundNames()), step(action.last(), assigned));
      case IF, IMPLIES ->
          join(
              onlyUpdatesHiddenVariables(action) ? ofFailures(action) : of(action.first()),
              alternatives(action.operands().subList(1, action.operands().size()), assigned));
      default -> of(action);
    };
  }

  private List<Doubt> alternatives(List<Expression> actions, Map<String, Boolean> assigned) {
    Map<String, Boolean> before = Map.copyOf(assigned);
    List<Doubt> doubts = List.of();
    for (Expression action : actions) {
      Map<String, Boolean> after = new HashMap<>(before);
      doubts = join(doubts, step(action, after));
      after.forEach((variable, isOld) -> assigned.merge(variable, isOld, Boolean::logicalAnd));
    }
    return doubts;
  }

  private List<Doubt> assignment(
      String variable, Expression formula, Map<String, Boolean> assigned) {
    Expression value = formula.last();
    if (visible.showsAllOf(variable)) {
      return of(value);
    }
    boolean isOld = formula.is(Kind.EQUAL) && value.isVariable(variable);
    Boolean wasOld = assigned.put(variable, isOld);
    if (wasOld != null) {
      return wasOld && isOld ? List.of() : of(formula);
    } else if (value.hasAssertion()) {
      return of(value);
    }
    List<Doubt> doubts = List.of();
    if (formula.is(Kind.IN) && !value.is(Kind.SET)) {
      // The set is also a guard, because it may be empty.
      doubts = of(value);
    } else {
      for (List<Selector> path : visible.of(variable)) {
        doubts =
            join(doubts, readAll(formula.is(Kind.IN) ? value.operands() : List.of(value), path));
      }
    }
    return doubts.stream()
        .map(
            doubt ->
                doubt.name().equals(variable)
                    ? new Doubt(Cause.UPDATE, variable, doubt.location())
                    : doubt)
        .toList();
  }

  private boolean onlyUpdatesHiddenVariables(Expression action) {
    String variable = action.assignedVariable();
    return !action.hasAssertion()
        && switch (action.kind()) {
          case AND -> action.operands().stream().allMatch(this::onlyUpdatesHiddenVariables);
          case IF -> action.operands().stream().skip(1).allMatch(this::onlyUpdatesHiddenVariables);
          case EQUAL -> variable != null && visible.of(variable).isEmpty();
          default -> "TRUE".equals(action.literal());
        };
  }

  /**
   * Returns the doubts about partial operators that are applied to hidden parts. An operator under
   * a condition on hidden parts is trusted, because that is how sound specs avoid its failure.
   */
  private List<Doubt> ofFailures(Expression expression) {
    List<Doubt> doubts = failures.get(expression);
    if (doubts == null) {
      doubts =
          restated(
              ofPrecondition(expression).stream()
                  .filter(doubt -> doubt.cause() == Cause.READ)
                  .toList(),
              Cause.FAILURE,
              expression);
      boolean isConditional =
          Stream.of(Kind.IF, Kind.AND, Kind.OR, Kind.IMPLIES).anyMatch(expression::is);
      for (Expression operand : expression.operands()) {
        doubts = join(doubts, ofFailures(operand));
        if (isConditional && !of(operand).isEmpty()) {
          break;
        }
        // Only the first operand of an IF is a condition.
        isConditional &= !expression.is(Kind.IF);
      }
      failures.put(expression, doubts);
    }
    return doubts;
  }

  /** Returns the doubts about the operands that decide whether an operator has a value. */
  private List<Doubt> ofPrecondition(Expression use) {
    if (use.applies("\\div", "%")
        || (use.is(Kind.APPLY) && !use.last().is(Kind.BOUND) && of(use.first()).isEmpty())) {
      return of(use.last());
    } else if (use.applies("Head", "Tail") && !use.first().applies("Append")) {
      return read(use.first(), List.of(new Selector.Domain()));
    } else if (use.is(Kind.CHOOSE)) {
      // A choice with a universal condition is usually a maximum.
      return use.last().is(Kind.FORALL) ? List.of() : of(use);
    }
    return use.is(Kind.IF) && !isComplete(use) ? of(use.first()) : List.of();
  }

  /**
   * Returns whether a conditional always has a branch, and all branches assign the same variables.
   */
  private static boolean isComplete(Expression formula) {
    return !formula.is(Kind.IF)
        || (formula.operands().size() == 3
            && assignedBy(formula.operand(1)).equals(assignedBy(formula.last()))
            && isComplete(formula.operand(1))
            && isComplete(formula.last()));
  }

  private static Set<String> assignedBy(Expression action) {
    return (action.is(Kind.IF) ? action.last() : action)
        .flattened(Kind.AND).stream()
            .flatMap(
                part ->
                    part.is(Kind.IF)
                        ? assignedBy(part).stream()
                        : Stream.ofNullable(part.assignedVariable()))
            .collect(Collectors.toSet());
  }

  /** Returns the doubts about whether the view determines a part of an expression's value. */
  private List<Doubt> read(Expression expression, List<Selector> path) {
    // An assertion can fail in a part of the value that is not needed.
    int length = expression.hasAssertion() ? 0 : Math.min(path.size(), MAX_PATH_LENGTH);
    Read read = new Read(expression, path.subList(0, length));
    List<Doubt> doubts = reads.get(read);
    if (doubts == null) {
      doubts = examine(expression, read.path());
      if (!doubts.isEmpty() && visible.isSummary(expression)) {
        doubts =
            ModelFormulas.isLevel(expression)
                ? List.of()
                : restated(doubts, Cause.SUMMARY, expression);
      }
      reads.put(read, doubts);
    }
    return doubts;
  }

  private List<Doubt> readAll(List<Expression> expressions, List<Selector> path) {
    List<Doubt> doubts = List.of();
    for (Expression expression : expressions) {
      doubts = join(doubts, read(expression, path));
    }
    return doubts;
  }

  private List<Doubt> examine(Expression expression, List<Selector> path) {
    List<Expression> operands = expression.operands();
    Selector selector = Selector.appliedBy(expression);
    if (selector != null) {
      return join(
          read(expression.first(), selector.then(path)),
          ofAll(operands.subList(1, operands.size())));
    }
    return switch (expression.kind()) {
      case VARIABLE ->
          visible.shows(expression.name(), path) ? List.of() : doubt(Cause.READ, expression);
      case UNKNOWN -> join(doubt(Cause.OPERATOR, expression), ofAll(operands));
      case PRIME -> read(expression.first(), path);
      case IF -> join(of(expression.first()), readAll(operands.subList(1, operands.size()), path));
      case EQUAL ->
          expression.last().is(Kind.TUPLE) && expression.last().operands().isEmpty()
              ? read(expression.first(), List.of(new Selector.Domain()))
              : ofAll(operands);
      case ENABLED ->
          expression.first().is(Kind.CHANGING_ACTION)
              ? enabled(expression.first())
              : ofPossibleSteps(expression.first());
      case ACTION_OR_STUTTERING, CHANGING_ACTION ->
          join(
              of(expression.first()),
              effects.isSubscriptHarmless(expression) ? List.of() : ofSubscript(expression));
      case FAIRNESS -> join(enabled(expression), ofFairSteps(expression));
      default -> path.isEmpty() ? ofAll(operands) : examinePart(expression, path);
    };
  }

  /** Examines whether an action with a subscript is enabled. */
  private List<Doubt> enabled(Expression formula) {
    return join(
        ofPossibleSteps(formula.first()),
        effects.changesVisibly(formula.first(), formula.last()) ? List.of() : ofSubscript(formula));
  }

  /**
   * Examines an action under {@code ENABLED}. Its steps need not be those of the model, so {@link
   * StepEffects} cannot show that the subscripts in it are harmless.
   */
  private List<Doubt> ofPossibleSteps(Expression action) {
    return action.subexpressions().stream()
        .filter(part -> part.is(Kind.ACTION_OR_STUTTERING) || part.is(Kind.CHANGING_ACTION))
        .map(this::ofSubscript)
        .reduce(ofAction(action), ViewDependence::join);
  }

  private List<Doubt> ofSubscript(Expression formula) {
    return restated(of(formula.last()), Cause.SUBSCRIPT, formula);
  }

  private List<Doubt> ofFairSteps(Expression fairness) {
    List<Doubt> doubts = of(fairness.first());
    return doubts.isEmpty() || effects.isRecognisable(fairness.first())
        ? List.of()
        : restated(doubts, Cause.FAIRNESS, fairness);
  }

  /** Examines a proper part of the value that an expression constructs. */
  private List<Doubt> examinePart(Expression expression, List<Selector> path) {
    List<Expression> operands = expression.operands();
    Selector selector = path.getFirst();
    List<Selector> rest = Selector.rest(path);
    if (selector instanceof Selector.Remainder) {
      return readAll(operands, expression.applies("+", "-", "*") ? List.of(selector) : List.of());
    }
    Function<List<Expression>, List<Doubt>> values =
        entries -> selector.selectsValues() ? readAll(entries, rest) : List.of();
    if (expression.applies("Append", "Tail", "SubSeq", "\\o")) {
      int count = expression.applies("\\o") ? 2 : 1;
      List<Expression> others = operands.subList(count, operands.size());
      List<Doubt> doubts = readAll(operands.subList(0, count), List.of(new Selector.Domain()));
      if (selector.selectsValues()) {
        doubts = join(doubts, readAll(operands.subList(0, count), Selector.anyKey().then(rest)));
      }
      return join(doubts, expression.applies("Append") ? values.apply(others) : ofAll(others));
    }
    return switch (expression.kind()) {
      case TUPLE -> values.apply(selector.componentsOf(expression));
      case RECORD -> values.apply(selector.fieldsOf(expression));
      case FUNCTION ->
          join(ofAll(expression.boundNames()), values.apply(List.of(expression.last())));
      case EXCEPT ->
          join(
              read(expression.first(), path),
              selector.maySelect(operands.get(1))
                  ? join(of(operands.get(1)), read(expression.last(), rest))
                  : List.of());
      default -> ofAll(operands);
    };
  }

  private static List<Doubt> doubt(Cause cause, Expression place) {
    return List.of(new Doubt(cause, place.name(), place.location()));
  }

  private static List<Doubt> restated(List<Doubt> doubts, Cause cause, Expression place) {
    return doubts.stream()
        .map(
            doubt ->
                doubt.cause() == Cause.OPERATOR
                    ? doubt
                    : new Doubt(cause, doubt.name(), place.location()))
        .toList();
  }

  private static List<Doubt> join(List<Doubt> first, List<Doubt> second) {
    if (first.isEmpty() || second.isEmpty()) {
      return first.isEmpty() ? second : first;
    }
    List<Doubt> both = new ArrayList<>(first);
    for (Doubt doubt : second) {
      if (both.stream()
          .noneMatch(
              known -> known.cause() == doubt.cause() && known.name().equals(doubt.name()))) {
        both.add(doubt);
      }
    }
    return both;
  }
}

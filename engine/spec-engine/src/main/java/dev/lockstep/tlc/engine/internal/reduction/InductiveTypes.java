package dev.lockstep.tlc.engine.internal.reduction;

import dev.lockstep.tlc.engine.internal.reduction.Expression.Kind;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tlc2.module.Integers;
import tlc2.module.Naturals;
import tlc2.value.impl.UserValue;

/**
 * Shows that a value has a type in every reachable state, by following it back through all
 * assignments to the expressions that construct it. Guards are ignored, so all tests are
 * conservative.
 */
final class InductiveTypes {

  private static final int MAX_PATH_LENGTH = 6;

  /** A part of the value of an expression, or of the variable with the given name. */
  private record Part(Object whole, List<Selector> path) {}

  private final ModelFormulas model;
  private final Selector elements = new Selector.Elements();

  InductiveTypes(ModelFormulas model) {
    this.model = model;
  }

  /** Returns whether a formula such as {@code log \in Seq(Node)} is certainly an invariant. */
  boolean isInvariant(Expression formula) {
    if (formula.is(Kind.FORALL)) {
      return formula.boundNames().stream().allMatch(name -> isConstant(name.first()))
          && formula.last().flattened(Kind.AND).stream().allMatch(this::isInvariant);
    }
    return (formula.is(Kind.IN) || formula.applies("\\subseteq"))
        && !formula.hasAssertion()
        && isDefined(formula.first())
        && (formula.is(Kind.IN)
            ? isIn(formula.first(), List.of(), formula.last())
            : isSubset(formula.first(), List.of(), formula.last()));
  }

  /** Returns whether an expression is a variable, or a part of one that always exists. */
  boolean isDefined(Expression part) {
    if (!part.is(Kind.APPLY) || part.hasPrime()) {
      return part.is(Kind.VARIABLE);
    }
    Expression key = part.last();
    Claim hasKey =
        new Claim(
            set -> set.is(Kind.FUNCTION_SET) && isIn(key, List.of(), set.first()),
            (value, claim) ->
                switch (value.kind()) {
                  case EXCEPT -> claim.test(value.first());
                  case FUNCTION ->
                      value.boundNames().size() == 1 && isIn(key, List.of(), value.first().first());
                  case RECORD ->
                      key.literal() != null && !Selector.of(key).fieldsOf(value).isEmpty();
                  case TUPLE -> key.isNumber(i -> i >= 1 && i <= value.operands().size());
                  default -> false;
                });
    return isDefined(part.first()) && hasKey.test(part.first());
  }

  private boolean isIn(Expression whole, List<Selector> path, Expression type) {
    if (type.applies("SUBSET")) {
      return isSubset(whole, path, type.first());
    }
    boolean isFunction = type.applies("Seq") || type.is(Kind.FUNCTION_SET);
    return isConstant(type)
        && new Claim(type::isSame, (value, claim) -> fits(value, type, claim)).holds(whole, path)
        && (!isFunction || isIn(whole, extended(path, Selector.anyKey()), type.last()));
  }

  private boolean isSubset(Expression whole, List<Selector> path, Expression type) {
    // A claim about the elements holds only of expressions that construct sets.
    return isIn(whole, extended(path, elements), type);
  }

  /** Returns whether a value has a type. Of a function, only the domain is tested. */
  private static boolean fits(Expression value, Expression type, Claim claim) {
    if (type.applies("Seq")) {
      return value.is(Kind.TUPLE)
          || ((value.is(Kind.EXCEPT) || value.applies("Append", "Tail", "\\o"))
              && claim.test(value.first()));
    } else if (type.is(Kind.FUNCTION_SET)) {
      return value.is(Kind.EXCEPT)
          ? claim.test(value.first())
          : value.is(Kind.FUNCTION)
              && value.boundNames().size() == 1
              && value.first().first().isSame(type.first());
    } else if (isStandardSet(type, "Nat", Naturals.class)) {
      return value.isNumber(n -> n >= 0)
          || value.applies("Len", "Cardinality", "%")
          || (value.applies("+", "*") && value.operands().stream().allMatch(claim));
    } else if (isStandardSet(type, "Int", Integers.class)) {
      return value.isNumber(n -> true) || value.applies("+", "-", "*", "%", "Len", "Cardinality");
    } else if (type.applies("..")) {
      return value.isNumber(
          n -> type.first().isNumber(low -> low <= n) && type.last().isNumber(high -> n <= high));
    }
    return value.literal() != null && hasLiteral(type, value);
  }

  private static boolean hasLiteral(Expression set, Expression literal) {
    try {
      return set.is(Kind.CONSTANT)
          ? set.constant().value().member(literal.constant().value())
          : set.is(Kind.SET) && set.operands().stream().anyMatch(literal::isSame);
    } catch (RuntimeException e) {
      // TLC cannot compare the literal with the elements.
      return false;
    }
  }

  private static boolean isStandardSet(Expression set, String name, Class<?> module) {
    return set.applies(name)
        || (set.is(Kind.CONSTANT)
            && set.constant().value() instanceof UserValue infinite
            && module.isInstance(infinite.userObj));
  }

  private static boolean isConstant(Expression set) {
    return set.subexpressions().stream()
        .noneMatch(part -> part.is(Kind.VARIABLE) || part.is(Kind.BOUND) || part.is(Kind.UNKNOWN));
  }

  private static List<Selector> extended(List<Selector> path, Selector last) {
    return Stream.concat(path.stream(), Stream.of(last)).toList();
  }

  /** One proof by induction over the steps. A part that it meets again is its hypothesis. */
  private final class Claim implements Predicate<Expression> {
    private final Predicate<Expression> ofAllElements;
    private final BiPredicate<Expression, Claim> ofConstructed;
    private final Set<Part> assumed = new HashSet<>();

    Claim(Predicate<Expression> ofAllElements, BiPredicate<Expression, Claim> ofConstructed) {
      this.ofAllElements = ofAllElements;
      this.ofConstructed = ofConstructed;
    }

    @Override
    public boolean test(Expression value) {
      return holds(value, List.of());
    }

    boolean holds(Expression value, List<Selector> path) {
      if (path.size() > MAX_PATH_LENGTH) {
        return false;
      } else if (!assumed.add(new Part(value.is(Kind.VARIABLE) ? value.name() : value, path))
          || (path.equals(List.of(elements)) && ofAllElements.test(value))) {
        return true;
      }
      List<Expression> operands = value.operands();
      return switch (value.kind()) {
        case VARIABLE ->
            model.allAssignments(
                value.name(),
                each ->
                    each.is(Kind.EQUAL)
                        ? holds(each.last(), path)
                        : each.is(Kind.IN) && holds(each.last(), elements.then(path)));
        case BOUND -> !operands.isEmpty() && holds(value.first(), elements.then(path));
        case PRIME, CHOOSE -> holds(value.first(), path);
        case IF -> allHold(operands.subList(1, operands.size()), path);
        case APPLY -> holds(value.first(), Selector.of(value.last()).then(path));
        default -> path.isEmpty() ? ofConstructed.test(value, this) : holdsInside(value, path);
      };
    }

    private boolean holdsInside(Expression value, List<Selector> path) {
      Selector selector = path.getFirst();
      List<Selector> rest = Selector.rest(path);
      if (selector.equals(elements)) {
        return switch (value.kind()) {
          case SET -> allHold(value.operands(), rest);
          case MAP -> holds(value.last(), rest);
          case FILTER -> holds(value.first(), rest);
          default ->
              value.applies("\\union")
                  ? allHold(value.operands(), path)
                  : value.applies("\\", "\\intersect") && holds(value.first(), path);
        };
      }
      List<Selector> anywhere = Selector.anyKey().then(rest);
      return switch (value.kind()) {
        case TUPLE -> allHold(selector.componentsOf(value), rest);
        case RECORD -> allHold(selector.fieldsOf(value), rest);
        case FUNCTION -> holds(value.last(), rest);
        case EXCEPT ->
            holds(value.first(), path)
                && (!selector.maySelect(value.operand(1)) || holds(value.last(), rest));
        default ->
            value.applies("Append")
                ? holds(value.first(), path) && holds(value.last(), rest)
                : value.applies("Tail", "\\o") && allHold(value.operands(), anywhere);
      };
    }

    private boolean allHold(List<Expression> values, List<Selector> path) {
      return values.stream().allMatch(value -> holds(value, path));
    }
  }
}

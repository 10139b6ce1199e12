package dev.lockstep.tlc.engine.internal.reduction;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.SymbolNode;
import tla2sany.st.Location;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;

/**
 * An expression of a model after {@link ExpressionExpander} has replaced its names by their
 * meanings. Expressions share subexpressions, and {@code equals} compares them by identity.
 */
final class Expression {

  /** The forms of expressions, with their operands where these are not obvious. */
  enum Kind {
    VARIABLE,
    /** A literal, a constant, or a definition whose value TLC has computed. */
    CONSTANT,
    /** A bound name. Its operand is the set over which it ranges, if it has one. */
    BOUND,
    PRIME,
    AND,
    OR,
    NOT,
    IMPLIES,
    /** An {@code IF} or an arm of a {@code CASE}. The last arm has no third operand. */
    IF,
    EQUAL,
    IN,
    /** The operands of this and the next six kinds are the bound names and then the body. */
    EXISTS,
    FORALL,
    CHOOSE,
    FILTER,
    MAP,
    FUNCTION,
    LAMBDA,
    /** A function and its argument, or a record and the name of a field. */
    APPLY,
    DOMAIN,
    /** A function, one key and the new value. */
    EXCEPT,
    /** The names and values of the fields, in turn. */
    RECORD,
    TUPLE,
    SET,
    /** The domain and the range of a set of functions. */
    FUNCTION_SET,
    ENABLED,
    /** The operands of this and the next two kinds are the action and the subscript. */
    ACTION_OR_STUTTERING,
    CHANGING_ACTION,
    FAIRNESS,
    /** A {@link #LAMBDA} for a recursive operator, and then the arguments. */
    RECURSION,
    /** The arguments of a call of an enclosing {@link #RECURSION}. */
    RECURSIVE_CALL,
    /** Any other operator that is a function of its operands, and treats all model values alike. */
    OPERATOR,
    /** A function of its operands that may depend on the order or the names of model values. */
    ASYMMETRIC_OPERATOR,
    /** An operator that may depend on more than its operands, or an unsupported construct. */
    UNKNOWN
  }

  private final Kind kind;
  private final String name;
  private final List<Expression> operands;
  private final Location location;
  private final @Nullable Constant constant;
  private final boolean hasAssertion;
  private final boolean hasPrime;

  /** The value of a constant expression, and the name that has this value, if there is one. */
  record Constant(Value value, @Nullable SymbolNode symbol) {}

  Expression(
      Kind kind,
      String name,
      List<Expression> operands,
      Location location,
      @Nullable Constant constant) {
    this.kind = kind;
    this.name = name;
    this.operands = operands;
    this.location = location;
    this.constant = constant;
    boolean asserts =
        (kind == Kind.OPERATOR && name.equals("Assert"))
            || (kind == Kind.UNKNOWN && name.equals("TLCSet"));
    boolean primes = kind == Kind.PRIME;
    for (Expression operand : operands) {
      asserts |= operand.hasAssertion;
      primes |= operand.hasPrime;
    }
    this.hasAssertion = asserts;
    this.hasPrime = primes;
  }

  Kind kind() {
    return kind;
  }

  /** Returns the name of a variable, a constant or an operator. */
  String name() {
    return name;
  }

  List<Expression> operands() {
    return operands;
  }

  Expression operand(int index) {
    return operands.get(index);
  }

  Expression first() {
    return operands.getFirst();
  }

  Expression last() {
    return operands.getLast();
  }

  /** Returns the names that a quantifier or a similar expression binds. */
  List<Expression> boundNames() {
    return operands.subList(0, operands.size() - 1);
  }

  /** Returns the position in the spec. Inside a standard module, it is that of the call. */
  Location location() {
    return location;
  }

  Constant constant() {
    return Objects.requireNonNull(constant);
  }

  /**
   * Returns whether this expression has an {@code Assert}, or a {@code TLCSet} whose register a
   * postcondition may test. Both matter even if the value is not used.
   */
  boolean hasAssertion() {
    return hasAssertion;
  }

  boolean hasPrime() {
    return hasPrime;
  }

  Expression at(Location other) {
    return new Expression(kind, name, operands, other, constant);
  }

  /** Returns {@code UNCHANGED} of this expression, as a conjunction of equations. */
  Expression unchanged(Location place) {
    List<Expression> equations = new ArrayList<>();
    for (Expression part : flattened(Kind.TUPLE)) {
      Expression old = part.is(Kind.VARIABLE) ? part.at(place) : part;
      Expression primed = new Expression(Kind.PRIME, "", List.of(old), place, null);
      equations.add(new Expression(Kind.EQUAL, "", List.of(primed, old), place, null));
    }
    return new Expression(Kind.AND, "", equations, place, null);
  }

  boolean is(Kind other) {
    return kind == other;
  }

  /** Returns whether this expression applies one of the given built-in or standard operators. */
  boolean applies(String... operators) {
    return (is(Kind.OPERATOR) || is(Kind.ASYMMETRIC_OPERATOR) || is(Kind.UNKNOWN))
        && Arrays.asList(operators).contains(name);
  }

  /** Returns the text of a number, a string, a Boolean or a model value, and otherwise null. */
  @Nullable String literal() {
    Value value = constant == null ? null : constant.value();
    return value instanceof IntValue
            || value instanceof StringValue
            || value instanceof BoolValue
            || value instanceof ModelValue
        ? value.toString()
        : null;
  }

  /** Returns whether this expression is a constant number that passes a test. */
  boolean isNumber(IntPredicate test) {
    return constant != null && constant.value() instanceof IntValue number && test.test(number.val);
  }

  boolean isVariable(String variable) {
    return is(Kind.VARIABLE) && name.equals(variable);
  }

  /** Returns {@code x} if this expression is {@code x' = e} or {@code x' \in S}, or else null. */
  @Nullable String assignedVariable() {
    return (is(Kind.EQUAL) || is(Kind.IN))
            && first().is(Kind.PRIME)
            && first().first().is(Kind.VARIABLE)
        ? first().first().name
        : null;
  }

  /** Returns the operands of nested expressions of one kind, such as all conjuncts. */
  List<Expression> flattened(Kind nested) {
    return is(nested)
        ? operands.stream().flatMap(operand -> operand.flattened(nested).stream()).toList()
        : List.of(this);
  }

  /** Returns this expression and all that it contains. */
  Set<Expression> subexpressions() {
    Set<Expression> found = new LinkedHashSet<>();
    addTo(found);
    return found;
  }

  private void addTo(Set<Expression> found) {
    if (found.add(this)) {
      for (Expression operand : operands) {
        operand.addTo(found);
      }
    }
  }

  boolean contains(Expression other) {
    return subexpressions().contains(other);
  }

  Set<String> variables() {
    return subexpressions().stream()
        .filter(part -> part.is(Kind.VARIABLE))
        .map(Expression::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns whether two expressions differ at most in the names that they bind. */
  boolean isSame(Expression other) {
    return matches(other, new HashMap<>(), /* ignoresPrimes= */ false);
  }

  /** Returns whether two expressions are the same in a step that changes nothing. */
  boolean isSameWithoutPrimes(Expression other) {
    return matches(other, new HashMap<>(), /* ignoresPrimes= */ true);
  }

  /**
   * Compares two expressions.
   *
   * @param matched the bound names and other expressions that are known to correspond
   */
  boolean matches(Expression other, Map<Expression, Expression> matched, boolean ignoresPrimes) {
    if (other.equals(matched.getOrDefault(this, this))) {
      return true;
    } else if (ignoresPrimes && (is(Kind.PRIME) || other.is(Kind.PRIME))) {
      return is(Kind.PRIME)
          ? first().matches(other, matched, ignoresPrimes)
          : matches(other.first(), matched, ignoresPrimes);
    } else if (kind != other.kind || is(Kind.BOUND)) {
      return false;
    } else if (is(Kind.CONSTANT)) {
      return hasSameValue(other);
    }
    return name.equals(other.name) && matchesOperands(other, matched, ignoresPrimes);
  }

  private boolean matchesOperands(
      Expression other, Map<Expression, Expression> matched, boolean ignoresPrimes) {
    int names =
        switch (kind) {
          case EXISTS, FORALL, CHOOSE, FILTER, MAP, FUNCTION, LAMBDA -> operands.size() - 1;
          default -> 0;
        };
    boolean isSame = operands.size() == other.operands.size();
    for (int i = 0; isSame && i < operands.size(); i++) {
      isSame =
          i < names
              ? operand(i).matchesOperands(other.operand(i), matched, ignoresPrimes)
              : operand(i).matches(other.operand(i), matched, ignoresPrimes);
    }
    if (isSame) {
      matched.put(this, other);
    }
    return isSame;
  }

  @SuppressWarnings("ReferenceEquality") // TLC's equals fails for infinite or unlike values.
  private boolean hasSameValue(Expression other) {
    String text = literal();
    return constant().value() == other.constant().value()
        || (text != null && text.equals(other.literal()));
  }
}

package dev.lockstep.tlc.engine.internal.reduction;

import dev.lockstep.tlc.engine.internal.reduction.Expression.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One step from a value to a part of it. A list of selectors is a path, such as that from {@code
 * log} to {@code log[i].term}. The empty path selects the whole value.
 */
sealed interface Selector {

  /** The value of a function at the key with the given text. */
  record Key(String literal) implements Selector {}

  /** The values of a function at all keys but the given ones. */
  record OtherKeys(Set<String> excluded) implements Selector {}

  /** The domain of a function, or the length of a sequence. */
  record Domain() implements Selector {}

  /** The elements of a set. */
  record Elements() implements Selector {}

  /** The remainder of a number after a division by a constant. */
  record Remainder(String divisor) implements Selector {}

  static Selector anyKey() {
    return new OtherKeys(Set.of());
  }

  /** Returns a selector that includes every value that a key may have. */
  static Selector of(Expression key) {
    String literal = key.literal();
    return literal == null ? anyKey() : new Key(literal);
  }

  /** Returns what an expression selects from its first operand, or null if it is no selection. */
  static @Nullable Selector appliedBy(Expression expression) {
    if (expression.is(Kind.APPLY)) {
      return of(expression.last());
    } else if (expression.applies("Head")) {
      return new Key("1");
    } else if (expression.is(Kind.DOMAIN) || expression.applies("Len")) {
      return new Domain();
    }
    String divisor = expression.applies("%") ? expression.last().literal() : null;
    return divisor == null ? null : new Remainder(divisor);
  }

  static List<Selector> rest(List<Selector> path) {
    return path.isEmpty() ? path : path.subList(1, path.size());
  }

  default List<Selector> then(List<Selector> path) {
    List<Selector> longer = new ArrayList<>(path);
    longer.addFirst(this);
    return longer;
  }

  default boolean selectsValues() {
    return this instanceof Key || this instanceof OtherKeys;
  }

  default boolean includes(Selector other) {
    if (this instanceof OtherKeys keys) {
      return other instanceof Key key
          ? !keys.excluded().contains(key.literal())
          : other instanceof OtherKeys fewer && fewer.excluded().containsAll(keys.excluded());
    }
    return equals(other);
  }

  /** Returns whether this selector may select the value of a function at the given key. */
  default boolean maySelect(Expression key) {
    return selectsValues() && (key.literal() == null || includes(of(key)));
  }

  /** Returns those components of a tuple constructor that this selector includes. */
  default List<Expression> componentsOf(Expression tuple) {
    return IntStream.range(0, tuple.operands().size())
        .filter(i -> includes(new Key(String.valueOf(i + 1))))
        .mapToObj(tuple::operand)
        .toList();
  }

  /** Returns the values of those fields of a record constructor that this selector includes. */
  default List<Expression> fieldsOf(Expression record) {
    return IntStream.range(0, record.operands().size() / 2)
        .filter(i -> maySelect(record.operand(2 * i)))
        .mapToObj(i -> record.operand(2 * i + 1))
        .toList();
  }
}

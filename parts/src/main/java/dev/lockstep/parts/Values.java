package dev.lockstep.parts;

import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Copies and compares the values of an application by their content. A record with a {@code byte[]}
 * looks like a value, but whoever has the array can change it, and it is not equal to its copy.
 */
final class Values {

  /**
   * Whether a class is one of the application without {@code equals}. Those of the platform that
   * have none are mostly constants, such as a {@link java.util.Currency}.
   */
  private static final ClassValue<Boolean> LACKS_EQUALS =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return !type.isArray()
              && !type.getName().startsWith("java.")
              && equalsOf(type).getDeclaringClass() == Object.class;
        }
      };

  /** Whether a record compares all its components: the compiler's {@code equals} is final. */
  private static final ClassValue<Boolean> COMPARES_COMPONENTS =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return Modifier.isFinal(equalsOf(type).getModifiers());
        }
      };

  /** Stands for a value that is not equal to its copy. */
  private record Content(Class<?> type, Object parts) {}

  private Values() {}

  private static Method equalsOf(Class<?> type) {
    try {
      return type.getMethod("equals", Object.class);
    } catch (NoSuchMethodException e) {
      throw new LinkageError(type + " is no Object", e);
    }
  }

  /**
   * Returns a value that stays as {@code value} is now; the same object if nothing in it is known
   * to be mutable. {@link DeepCopy} says what is copied.
   */
  @SuppressWarnings("unchecked") // a copy has each type that its original can be declared with
  static <T> T copy(T value) {
    return DeepCopy.isNeeded(value) ? (T) new DeepCopy().of(value) : value;
  }

  /** Says whether two values are equal, or would be if arrays were compared by their elements. */
  static boolean same(Object one, Object other) {
    return Objects.equals(one, other) || Objects.equals(content(one), content(other));
  }

  /**
   * Says whether two values are known to differ. Those with a part that has no {@code equals} are
   * not: one may be the other one after a trip through the network.
   */
  static boolean differ(Object one, Object other) {
    return !same(one, other) && hasEquals(one);
  }

  private static boolean hasEquals(@Nullable Object value) {
    return value == null
        || (!LACKS_EQUALS.get(value.getClass())
            && comparedParts(value).stream().allMatch(Values::hasEquals));
  }

  /** Says whether both are one object, as an immutable value is with its copy and its content. */
  @SuppressWarnings("ReferenceEquality") // equals is what cannot be relied on
  static boolean isIdentical(@Nullable Object one, @Nullable Object other) {
    return one == other;
  }

  /**
   * Returns what stands for {@code key} in a hash map, whatever becomes of its arrays.
   *
   * @throws IllegalArgumentException if its class has no {@code equals}, or that of a part of it
   */
  static Object key(Object key) {
    checkKey(key);
    return content(key);
  }

  private static void checkKey(@Nullable Object key) {
    if (key == null) {
      return;
    }
    requireEquals(key, "a key");
    comparedParts(key).forEach(Values::checkKey);
  }

  private static List<@Nullable Object> comparedParts(Object value) {
    boolean comparesParts =
        value instanceof Record
            ? COMPARES_COMPONENTS.get(value.getClass())
            : DeepCopy.isNeeded(value);
    return comparesParts ? parts(value) : List.of();
  }

  /**
   * Refuses a value that would not be recognized when it comes again.
   *
   * @param what what the value is to the caller
   * @throws IllegalArgumentException if its class has no {@code equals}
   */
  static void requireEquals(Object value, String what) {
    if (LACKS_EQUALS.get(value.getClass())) {
      throw new IllegalArgumentException(
          ("%s has no equals, so %s with it is not recognized when it comes again: make it a"
                  + " record, or give it equals and hashCode")
              .formatted(value.getClass().getName(), what));
    }
  }

  /** Returns something immutable that is equal to the content of each value that is the same. */
  @SuppressWarnings("ReferenceEquality") // what needs no copy has no array
  static Object content(Object value) {
    Object copy = copy(value);
    if (copy == value || (copy.equals(value) && copy.hashCode() == value.hashCode())) {
      return copy;
    }
    if (copy instanceof byte[] bytes) {
      return new Content(byte[].class, ByteBuffer.wrap(bytes));
    }
    List<Optional<Object>> parts = new ArrayList<>();
    parts(copy).forEach(part -> parts.add(Optional.ofNullable(part).map(Values::content)));
    return switch (copy) {
      case Map<?, ?> map -> {
        Map<Object, Object> byKey = new HashMap<>();
        for (int n = 0; n < parts.size(); n += 2) {
          byKey.put(parts.get(n), parts.get(n + 1));
        }
        yield new Content(Map.class, byKey);
      }
      case Set<?> set -> new Content(Set.class, new HashSet<>(parts));
      case List<?> list -> new Content(List.class, parts);
      default -> new Content(copy.getClass(), parts);
    };
  }

  /** Returns what a value consists of: for a map each key, followed by its value. */
  private static List<@Nullable Object> parts(Object value) {
    List<@Nullable Object> parts = new ArrayList<>();
    switch (value) {
      case byte[] bytes -> {}
      case Record record -> parts.addAll(RecordType.of(record).components(record));
      case Optional<?> optional -> optional.ifPresent(parts::add);
      case Collection<?> collection -> parts.addAll(collection);
      case Map<?, ?> map ->
          map.forEach(
              (key, item) -> {
                parts.add(key);
                parts.add(item);
              });
      default -> {
        int length = value.getClass().isArray() ? Array.getLength(value) : 0;
        for (int n = 0; n < length; n++) {
          parts.add(Array.get(value, n));
        }
      }
    }
    return parts;
  }
}

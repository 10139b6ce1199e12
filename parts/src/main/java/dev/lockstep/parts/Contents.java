package dev.lockstep.parts;

import java.lang.reflect.Array;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Makes the arrays in an application's keys and values behave like values. Java compares an array
 * by identity, also in a record, and cannot keep it from being changed.
 *
 * <p>What has no array in it is returned as it is. A class that is no record is not looked into.
 */
final class Contents {

  /** A value may be a long chain of records, and must cost neither time nor stack for that. */
  private static final int DEPTH = 8;

  /** Stands for something with an array in it, and is equal to no object of an application. */
  private record Key(Class<?> kind, Object parts) {}

  private record Bytes(@SuppressWarnings("ArrayRecordComponent") byte[] bytes) {

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Bytes that && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
      return Arrays.hashCode(bytes);
    }
  }

  private Contents() {}

  /** Returns a value that shares no array with this one, also in records and other arrays. */
  @SuppressWarnings("unchecked") // a copy has the class of its original
  static <T> T copy(T value) {
    return (T) copy(value, DEPTH);
  }

  private static Object copy(Object value, int depth) {
    if (value == null || depth == 0) {
      return value;
    }
    if (value instanceof Record record) {
      RecordShape shape = RecordShape.of(record).orElse(null);
      if (shape == null) {
        return value;
      }
      @Nullable Object[] parts = shape.components(record);
      if (!replace(parts, part -> copy(part, depth - 1))) {
        return value;
      }
      Object copy = shape.with(parts);
      // An equals of its own may want the very same arrays.
      return !shape.hasOwnEquals() || copy.equals(value) ? copy : value;
    }
    if (!value.getClass().isArray()) {
      return value;
    }
    int length = Array.getLength(value);
    Object copy = Array.newInstance(value.getClass().getComponentType(), length);
    System.arraycopy(value, 0, copy, 0, length);
    if (copy instanceof Object[] parts) {
      replace(parts, part -> copy(part, depth - 1));
    }
    return copy;
  }

  /**
   * Returns what to compare and to hash in the place of a value. It has the present contents of the
   * arrays, also of those in records, lists, sets, maps and optionals.
   */
  static Object key(Object value) {
    return key(value, DEPTH);
  }

  private static Object key(Object value, int depth) {
    if (value instanceof String || value instanceof Number || depth == 0) {
      return value;
    }
    if (value instanceof byte[] bytes) {
      return new Bytes(bytes.clone());
    }
    @Nullable Object[] parts = parts(value);
    if (parts == null) {
      return copy(value, depth);
    }
    if (!replace(parts, part -> key(part, depth - 1)) && !value.getClass().isArray()) {
      return value;
    }
    List<@Nullable Object> keys = Arrays.asList(parts);
    return switch (value) {
      case List<?> list -> new Key(List.class, keys);
      case Set<?> set -> new Key(Set.class, new HashSet<>(keys));
      case Map<?, ?> map -> new Key(Map.class, new HashSet<>(keys));
      default -> new Key(value instanceof Object[] ? Object[].class : value.getClass(), keys);
    };
  }

  /** Says whether both are one object, as a value without arrays is with its copy and its key. */
  @SuppressWarnings("ReferenceEquality") // equals is what cannot be relied on
  static boolean isSame(@Nullable Object one, @Nullable Object other) {
    return one == other;
  }

  /**
   * Says whether two values are known to differ. Objects without an {@code equals} of their own are
   * not: one may be the other one after a trip through the network.
   */
  static boolean differ(Object one, Object other) {
    return !isSame(one, other) && !key(one).equals(key(other)) && hasEquals(one, DEPTH);
  }

  private static boolean hasEquals(@Nullable Object value, int depth) {
    if (value == null || value instanceof Enum<?>) {
      return true;
    }
    @Nullable Object[] parts = parts(value);
    if (parts != null) {
      return depth > 0 && Arrays.stream(parts).allMatch(part -> hasEquals(part, depth - 1));
    }
    try {
      return value.getClass().getMethod("equals", Object.class).getDeclaringClass() != Object.class;
    } catch (NoSuchMethodException e) {
      throw new LinkageError("each class has equals", e);
    }
  }

  /** Returns, in a new array, what decides whether a value is equal; null if that is not known. */
  private static @Nullable Object @Nullable [] parts(Object value) {
    if (value instanceof Record record) {
      return RecordShape.of(record)
          .filter(shape -> !shape.hasOwnEquals())
          .map(shape -> shape.components(record))
          .orElse(null);
    }
    if (value instanceof List<?> || value instanceof Set<?>) {
      return ((Collection<?>) value).toArray(new Object[0]);
    }
    if (value instanceof Map<?, ?> map) {
      return map.entrySet().stream()
          .map(entry -> Arrays.<Object>asList(entry.getKey(), entry.getValue()))
          .toArray();
    }
    if (value instanceof Optional<?> optional) {
      return optional.stream().toArray();
    }
    if (!value.getClass().isArray()) {
      return null;
    }
    @Nullable Object[] elements = new Object[Array.getLength(value)];
    Arrays.setAll(elements, i -> Array.get(value, i));
    return elements;
  }

  /** Changes each part, and says whether one is another object now. */
  private static boolean replace(@Nullable Object[] parts, UnaryOperator<Object> change) {
    boolean changed = false;
    for (int i = 0; i < parts.length; i++) {
      Object part = parts[i];
      if (part != null) {
        parts[i] = change.apply(part);
        changed |= !isSame(parts[i], part);
      }
    }
    return changed;
  }
}

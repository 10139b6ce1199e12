package dev.lockstep.parts;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Takes the records of a class apart, and makes new ones. A record of a module that is not open to
 * this one, or whose accessor throws, seems to have no components.
 */
final class RecordType {

  private static final ClassValue<RecordType> ALL =
      new ClassValue<>() {
        @Override
        protected RecordType computeValue(Class<?> type) {
          return new RecordType(type);
        }
      };

  private final Constructor<?> constructor;
  private final List<Method> accessors;

  private RecordType(Class<?> type) {
    List<Method> all =
        Arrays.stream(type.getRecordComponents()).map(RecordComponent::getAccessor).toList();
    try {
      constructor =
          type.getDeclaredConstructor(
              all.stream().map(Method::getReturnType).toArray(Class<?>[]::new));
    } catch (NoSuchMethodException e) {
      throw new LinkageError(type + " has no canonical constructor", e);
    }
    boolean isOpen =
        constructor.trySetAccessible() && all.stream().allMatch(AccessibleObject::trySetAccessible);
    accessors = isOpen ? all : List.of();
  }

  static RecordType of(Record record) {
    return ALL.get(record.getClass());
  }

  List<@Nullable Object> components(Record record) {
    List<@Nullable Object> components = new ArrayList<>(accessors.size());
    try {
      for (Method accessor : accessors) {
        components.add(accessor.invoke(record));
      }
    } catch (ReflectiveOperationException e) {
      components.clear();
    }
    return components;
  }

  /** Returns a record with these components; none if its constructor refuses or changes them. */
  Optional<Record> create(List<@Nullable Object> components) {
    try {
      Record record = (Record) constructor.newInstance(components.toArray());
      return Objects.deepEquals(components(record).toArray(), components.toArray())
          ? Optional.of(record)
          : Optional.empty();
    } catch (ReflectiveOperationException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}

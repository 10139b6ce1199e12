package dev.lockstep.parts;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Takes the records of one class apart, and puts them together. Safe for several threads. */
final class RecordShape {

  private static final ClassValue<Optional<RecordShape>> SHAPES =
      new ClassValue<>() {
        @Override
        protected Optional<RecordShape> computeValue(Class<?> type) {
          try {
            return Optional.of(new RecordShape(type)).filter(RecordShape::open);
          } catch (NoSuchMethodException e) {
            return Optional.empty();
          }
        }
      };

  private final List<Method> accessors;
  private final Constructor<?> constructor;
  private final boolean hasOwnEquals;

  private RecordShape(Class<?> type) throws NoSuchMethodException {
    accessors =
        Arrays.stream(type.getRecordComponents()).map(RecordComponent::getAccessor).toList();
    constructor =
        type.getDeclaredConstructor(
            accessors.stream().map(Method::getReturnType).toArray(Class<?>[]::new));
    // The one that the compiler adds is final.
    hasOwnEquals = !Modifier.isFinal(type.getMethod("equals", Object.class).getModifiers());
  }

  /**
   * Returns the shape of a record. There is none if its module hides it, or if it has only
   * primitives and strings, so that no look inside is needed.
   */
  static Optional<RecordShape> of(Record record) {
    return SHAPES.get(record.getClass());
  }

  private boolean open() {
    return accessors.stream()
            .map(Method::getReturnType)
            .anyMatch(type -> !type.isPrimitive() && type != String.class)
        && constructor.trySetAccessible()
        && accessors.stream().allMatch(Method::trySetAccessible);
  }

  boolean hasOwnEquals() {
    return hasOwnEquals;
  }

  @Nullable Object[] components(Object record) {
    @Nullable Object[] components = new Object[accessors.size()];
    try {
      for (int i = 0; i < components.length; i++) {
        components[i] = accessors.get(i).invoke(record);
      }
      return components;
    } catch (ReflectiveOperationException e) {
      throw failure(e);
    }
  }

  Object with(@Nullable Object[] components) {
    try {
      return constructor.newInstance(components);
    } catch (ReflectiveOperationException e) {
      throw failure(e);
    }
  }

  private IllegalArgumentException failure(ReflectiveOperationException e) {
    return new IllegalArgumentException(
        constructor.getName() + " cannot be copied: let its constructor take its own components",
        e instanceof InvocationTargetException ? e.getCause() : e);
  }
}

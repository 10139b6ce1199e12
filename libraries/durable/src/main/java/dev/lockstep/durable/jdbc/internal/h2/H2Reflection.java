package dev.lockstep.durable.jdbc.internal.h2;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/** Looks up and uses members of H2, including private ones. Class names omit {@code org.h2}. */
record H2Reflection(ClassLoader loader) {
  Class<?> type(String name) throws ClassNotFoundException {
    return Class.forName("org.h2." + name, false, loader);
  }

  int minorVersion() throws ReflectiveOperationException {
    return field("engine.Constants", "VERSION_MINOR").getInt(null);
  }

  Method method(String type, String name, Class<?>... parameters)
      throws ReflectiveOperationException {
    Method method = type(type).getDeclaredMethod(name, parameters);
    method.setAccessible(true);
    return method;
  }

  /** Returns a method that only some versions of H2 have, or null. */
  @Nullable Method optionalMethod(String type, String name, Class<?>... parameters) {
    try {
      return method(type, name, parameters);
    } catch (ReflectiveOperationException otherVersion) {
      return null;
    }
  }

  Constructor<?> constructor(String type, Class<?>... parameters)
      throws ReflectiveOperationException {
    Constructor<?> constructor = type(type).getDeclaredConstructor(parameters);
    constructor.setAccessible(true);
    return constructor;
  }

  Field field(String type, String name) throws ReflectiveOperationException {
    Field field = type(type).getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  /** Implements the interface that is the type of a field. */
  static Object proxyFor(Field field, InvocationHandler handler) {
    Class<?> type = field.getType();
    return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
  }

  static Object call(Method method, @Nullable Object target, Object... arguments) {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      // H2 handles its own exceptions by their types.
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  static void run(Method method, Object target, Object... arguments) {
    Object unused = call(method, target, arguments);
  }

  static void write(Field field, Object target, Object value) {
    try {
      field.set(target, value);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  static Object read(Field field, Object target) {
    try {
      return field.get(target);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }
}

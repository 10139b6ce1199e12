package dev.lockstep.calls.internal.model;

import dev.lockstep.driver.internal.FutureResults;
import dev.lockstep.driver.internal.ObservedValues;
import dev.lockstep.driver.internal.ParameterValues;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An instance method of a class that is not private, with the types that the class gives to its
 * type variables.
 *
 * @param declarations the accessible declarations, from that of the class to those of interfaces
 * @param types the resolver of the class's type variables
 */
record MethodSignature(List<Method> declarations, ParameterValues types) {

  /** Returns the methods of a class and of its supertypes but {@code Object}, in a fixed order. */
  static List<MethodSignature> allOf(Class<?> type) {
    ParameterValues types = new ParameterValues(new ObservedValues(Set.of()), type);
    Set<Class<?>> owners = ParameterValues.hierarchy(type);
    owners.remove(Object.class);
    Map<String, MethodSignature> all = new TreeMap<>();
    for (Class<?> owner : owners) {
      for (Method method : owner.getDeclaredMethods()) {
        if ((method.getModifiers() & (Modifier.STATIC | Modifier.PRIVATE)) == 0
            && !method.isSynthetic()
            && method.trySetAccessible()) {
          all.computeIfAbsent(
                  new MethodSignature(List.of(method), types).key(),
                  key -> new MethodSignature(new ArrayList<>(), types))
              .declarations
              .add(method);
        }
      }
    }
    return List.copyOf(all.values());
  }

  Method method() {
    return declarations.getFirst();
  }

  String name() {
    return method().getName();
  }

  List<Class<?>> parameters() {
    return Stream.of(method().getGenericParameterTypes()).<Class<?>>map(types::erasure).toList();
  }

  /** Returns the type of the result, which for a future is the type of its value. */
  Class<?> result() {
    Class<?> awaited = FutureResults.resultType(method());
    return awaited == method().getReturnType()
        ? types.erasure(method().getGenericReturnType())
        : awaited;
  }

  /** Returns a text that identifies this method in its class, whichever loader has loaded that. */
  String key() {
    return name() + parameters().stream().map(Class::getName).toList();
  }

  /** Returns whether a text is the name or the signature, as in {@code remove(Object)}. */
  boolean isNamed(String text) {
    return text.equals(name()) || text.replace(" ", "").equals(toString().replace(" ", ""));
  }

  @Override
  public String toString() {
    return parameters().stream()
        .map(Class::getSimpleName)
        .collect(Collectors.joining(", ", name() + "(", ")"));
  }
}

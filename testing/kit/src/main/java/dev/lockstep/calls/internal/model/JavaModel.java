package dev.lockstep.calls.internal.model;

import java.lang.invoke.MethodType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The user's description of a model in Java. A method is named as {@link MethodSignature#isNamed}
 * describes, and a domain is a collection of values or an arbitrary of jqwik. Instances are
 * immutable and thread-safe.
 *
 * @param factory creates the model, unless the driver is its own model
 * @param methods the methods of the driver to call, or none for all of them
 * @param blocking the methods whose model may wait
 * @param domainsByMethod for a method, the domain of each parameter
 * @param domainsByType for a class that is not primitive, the domain of its other parameters
 */
public record JavaModel(
    Optional<Supplier<?>> factory,
    List<String> methods,
    List<String> blocking,
    Map<String, List<Object>> domainsByMethod,
    Map<Class<?>, Object> domainsByType) {

  /** Creates a description with the default domains. */
  public JavaModel(Optional<Supplier<?>> factory, List<String> methods) {
    this(factory, methods, List.of(), Map.of(), Map.of());
  }

  /** Returns a copy with further methods that may wait. */
  public JavaModel withBlocking(List<String> names) {
    List<String> all = Stream.concat(blocking.stream(), names.stream()).toList();
    return new JavaModel(factory, methods, all, domainsByMethod, domainsByType);
  }

  /** Returns a copy with the domains of a method's parameters. */
  public JavaModel withDomains(String method, List<Object> domains) {
    Map<String, List<Object>> all = new LinkedHashMap<>(domainsByMethod);
    all.put(method, domains);
    return new JavaModel(factory, methods, blocking, all, domainsByType);
  }

  /** Returns a copy with the domain of a type. */
  public JavaModel withDomain(Class<?> type, Object domain) {
    Map<Class<?>, Object> all = new LinkedHashMap<>(domainsByType);
    all.put(boxed(type), domain);
    return new JavaModel(factory, methods, blocking, domainsByMethod, all);
  }

  static Class<?> boxed(Class<?> type) {
    return MethodType.methodType(type).wrap().returnType();
  }

  /** Returns the name of a class for a message. An anonymous one is named after its supertype. */
  public static String nameOf(Class<?> type) {
    if (!type.isAnonymousClass() && !type.isHidden()) {
      return type.getSimpleName();
    }
    return nameOf(type.getInterfaces().length > 0 ? type.getInterfaces()[0] : type.getSuperclass());
  }
}

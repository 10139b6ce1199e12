package dev.lockstep.tlc.engine.internal.loading;

import dev.lockstep.tlc.SpecSource;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Warns about TLA+ operators that are implemented in Java, but that TLC would silently ignore. Only
 * Java code that uses TLC's value classes causes a warning. A Java class that does not use them may
 * be named after a module merely because it implements the system that the module specifies.
 */
public final class IgnoredOperators {

  private static final String VALUE_PACKAGE = "tlc2.value.";

  private IgnoredOperators() {}

  /** Warns if a module has a Java source file with operators, but no compiled class. */
  public static void warnOfSource(String module, ModuleResolver resolver) throws IOException {
    File source = resolver.resolve(module + ".java", /* isModule= */ false);
    if (text(source).contains(VALUE_PACKAGE)) {
      resolver.warn(
          ("%s is not used, so the definitions in TLA+ are used instead: compile it, without a"
                  + " package, to %s.class beside the module or on the path")
              .formatted(source, module));
    }
  }

  /** Warns about methods that have the name of a definition but are not public and static. */
  public static void warnOfMethods(String module, Class<?> type, ModuleResolver resolver)
      throws IOException {
    Set<String> ignored = new HashSet<>();
    Set<String> used = new HashSet<>();
    for (Method method : type.getDeclaredMethods()) {
      if (Modifier.isPublic(method.getModifiers()) && Modifier.isStatic(method.getModifiers())) {
        used.add(method.getName());
      } else if (method.getReturnType().getName().startsWith(VALUE_PACKAGE)) {
        ignored.add(method.getName());
      }
    }
    ignored.removeAll(used);
    for (String name : ignored) {
      if (defines(module, name, resolver)) {
        resolver.warn(
            "the Java method %s.%s is not used, so the definition in TLA+ is used instead: declare the method public static"
                .formatted(module, name));
      }
    }
  }

  /**
   * Returns whether a class cannot implement operators, because it neither refers to TLC nor can
   * return its values. Warns about methods that TLC would nevertheless call, since they may be
   * meant as operators.
   */
  public static boolean isOtherCode(String module, Class<?> type, ModuleResolver resolver)
      throws IOException {
    List<Method> methods =
        Stream.of(type.getDeclaredMethods())
            .filter(method -> Modifier.isPublic(method.getModifiers()))
            .filter(method -> Modifier.isStatic(method.getModifiers()))
            .toList();
    if (methods.stream().anyMatch(method -> method.getReturnType() == Object.class)
        || LinkageCheck.refersToTlc(type.getResource(type.getSimpleName() + ".class"))) {
      return false;
    }
    for (String name : methods.stream().map(Method::getName).distinct().sorted().toList()) {
      if (defines(module, name, resolver)) {
        resolver.warn(
            "the Java method %s.%s has the name of an operator, but does not use TLC's values, so the definition in TLA+ is used instead: move the class into a package, or use the types of tlc2.value.impl"
                .formatted(module, name));
      }
    }
    return true;
  }

  private static boolean defines(String module, String name, ModuleResolver resolver)
      throws IOException {
    String text = text(resolver.resolve(module + ".tla", /* isModule= */ false));
    String definition = "\\b" + Pattern.quote(name) + "\\s*(\\([^=≜]*\\)\\s*)?(==|≜)";
    return Pattern.compile(definition).matcher(text).find();
  }

  private static String text(File file) throws IOException {
    return file.isFile() && file.canRead() ? SpecSource.text(file.toPath()) : "";
  }
}

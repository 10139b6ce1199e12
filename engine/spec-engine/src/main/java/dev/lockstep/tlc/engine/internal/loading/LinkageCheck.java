package dev.lockstep.tlc.engine.internal.loading;

import dev.lockstep.tlc.engine.internal.ConstantPool;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodType;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks in advance whether a user's class links against the release of TLC that is in use. The JVM
 * links lazily, so without this class, a missing class or method would be reported only in the
 * middle of model checking.
 */
public final class LinkageCheck {

  private static final List<String> TLC_PACKAGES = List.of("tlc2/", "tla2sany/", "util/");

  private final ClassLoader loader;
  private final Object[] constants;

  private LinkageCheck(ClassLoader loader, Object[] constants) {
    this.loader = loader;
    this.constants = constants;
  }

  /**
   * Returns the name of the first class or method that {@code type} needs and that does not exist.
   */
  public static Optional<String> findMissing(Class<?> type) throws IOException {
    try {
      if (type.getDeclaredMethods().length == 0) {
        return Optional.empty();
      }
    } catch (LinkageError e) {
      return Optional.of(toBinaryName(String.valueOf(e.getMessage())));
    }
    return new LinkageCheck(
            type.getClassLoader(), ConstantPool.of(type.getClassLoader(), type.getName()))
        .findMissing();
  }

  /**
   * Returns whether a class file refers to TLC, as every class with operators does. If it does not,
   * and cannot be loaded under the name of a module, it is other code that lies beside the module
   * in the folder of its package.
   */
  public static boolean refersToTlc(@Nullable URL classFile) {
    if (classFile == null) {
      return false;
    }
    try (InputStream content = classFile.openStream()) {
      return new String(content.readAllBytes(), StandardCharsets.ISO_8859_1).contains("tlc2/");
    } catch (IOException unreadable) {
      // Ignoring operators could change a verdict.
      return true;
    }
  }

  private Optional<String> findMissing() {
    return Arrays.stream(constants)
        .filter(int[].class::isInstance)
        .map(constant -> findMissing((int[]) constant))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private Optional<String> findMissing(int[] constant) {
    return switch (constant[0]) {
      case ConstantPool.CLASS -> {
        String name = text(constant[1]);
        yield isTlcClass(name) && loadClassOrNull(name) == null
            ? Optional.of(toBinaryName(name))
            : Optional.empty();
      }
      case ConstantPool.METHOD, ConstantPool.INTERFACE_METHOD -> {
        String owner = text(((int[]) constants[constant[1]])[1]);
        int[] named = (int[]) constants[constant[2]];
        yield findMissing(owner, text(named[1]), text(named[2]));
      }
      default -> Optional.empty();
    };
  }

  private Optional<String> findMissing(String owner, String method, String descriptor) {
    Class<?> type = isTlcClass(owner) ? loadClassOrNull(owner) : null;
    if (type == null || !LinkageCheck.class.getClassLoader().equals(type.getClassLoader())) {
      // The owner is a class of the user, or it is missing, which is reported for its own pool
      // entry.
      return Optional.empty();
    }
    try {
      Class<?>[] parameters =
          MethodType.fromMethodDescriptorString(descriptor, loader).parameterArray();
      boolean known =
          method.equals("<init>")
              ? Arrays.stream(type.getDeclaredConstructors())
                  .anyMatch(
                      constructor -> Arrays.equals(constructor.getParameterTypes(), parameters))
              : supertypes(type)
                  .flatMap(supertype -> Arrays.stream(supertype.getDeclaredMethods()))
                  .anyMatch(
                      declared ->
                          declared.getName().equals(method)
                              && Arrays.equals(declared.getParameterTypes(), parameters));
      return known ? Optional.empty() : Optional.of(toBinaryName(owner) + "." + method);
    } catch (TypeNotPresentException e) {
      return Optional.of(e.typeName());
    } catch (LinkageError e) {
      return Optional.of(toBinaryName(String.valueOf(e.getMessage())));
    }
  }

  private static Stream<Class<?>> supertypes(@Nullable Class<?> type) {
    return type == null
        ? Stream.of(Object.class)
        : Stream.concat(
            Stream.of(type),
            Stream.concat(
                supertypes(type.getSuperclass()),
                Arrays.stream(type.getInterfaces()).flatMap(LinkageCheck::supertypes)));
  }

  private String text(int index) {
    return (String) constants[index];
  }

  private static boolean isTlcClass(String name) {
    return TLC_PACKAGES.stream().anyMatch(name::startsWith);
  }

  private @Nullable Class<?> loadClassOrNull(String name) {
    try {
      return Class.forName(name.replace('/', '.'), /* initialize= */ false, loader);
    } catch (ClassNotFoundException | LinkageError e) {
      return null;
    }
  }

  private static String toBinaryName(String name) {
    return name.replace('/', '.');
  }
}

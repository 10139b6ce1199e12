package dev.lockstep.scheduler.internal.host;

import java.io.Serializable;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The description of a process.
 *
 * @param name the words by which events name the process
 * @param body the code of the main thread
 * @param properties the system properties that the process has besides the fixed ones
 * @param environment all of its environment variables
 * @param classPath the absolute paths of real jars and folders, in which the process looks for
 *     classes and resources before it looks in the task's class path
 * @param sharesClasses whether the process uses the task's classes and static fields. That is
 *     faster, but a failure may then be a false alarm
 */
public record Command(
    String name,
    Callback<?> body,
    Map<String, String> properties,
    Map<String, String> environment,
    List<String> classPath,
    boolean sharesClasses)
    implements Serializable {

  public Command {
    if (sharesClasses && !classPath.isEmpty()) {
      throw new IllegalArgumentException("A process with shared classes has no own class path.");
    }
  }

  /** Returns a command that runs a class as the JDK's launcher does. */
  public static Command main(String className, List<String> arguments) {
    String[] words = arguments.toArray(new String[0]);
    return of(className, () -> runMain(className, words));
  }

  /** Returns a command whose main thread runs a callback. */
  public static Command of(String name, Callback<?> body) {
    return new Command(name, body, Map.of(), Map.of(), List.of(), false);
  }

  /** Returns a command for a process that does nothing until it is called, and does not end. */
  public static Command idle(String name) {
    return of(
        name,
        () -> {
          while (true) {
            Thread.interrupted();
            LockSupport.park();
          }
        });
  }

  public Command withProperties(Map<String, String> properties) {
    return new Command(name, body, Map.copyOf(properties), environment, classPath, sharesClasses);
  }

  public Command withEnvironment(Map<String, String> environment) {
    return new Command(name, body, properties, Map.copyOf(environment), classPath, sharesClasses);
  }

  public Command withClassPath(List<String> classPath) {
    return new Command(name, body, properties, environment, List.copyOf(classPath), sharesClasses);
  }

  public Command withSharedClasses(boolean sharesClasses) {
    return new Command(name, body, properties, environment, classPath, sharesClasses);
  }

  private static String runMain(String className, String[] arguments) throws Throwable {
    Class<?> type = Class.forName(className, true, Thread.currentThread().getContextClassLoader());
    Method main = findMain(type, String[].class);
    main = main != null ? main : findMain(type);
    if (main == null) {
      throw new NoSuchMethodException(
          className + " has no method main. Name a class that has one, or use a callback.");
    }
    main.setAccessible(true);
    try {
      Object receiver = null;
      if (!Modifier.isStatic(main.getModifiers())) {
        Constructor<?> constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        receiver = constructor.newInstance();
      }
      main.invoke(receiver, Arrays.copyOf(new Object[] {arguments}, main.getParameterCount()));
      return className;
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  /** Returns a method {@code main} that a class declares or inherits, and that is not private. */
  private static @Nullable Method findMain(Class<?> type, Class<?>... parameters) {
    for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
      try {
        Method main = owner.getDeclaredMethod("main", parameters);
        return Modifier.isPrivate(main.getModifiers()) ? null : main;
      } catch (NoSuchMethodException notHere) {
        // The superclass may have one.
      }
    }
    try {
      return type.getMethod("main", parameters);
    } catch (NoSuchMethodException notInAnInterface) {
      return null;
    }
  }
}

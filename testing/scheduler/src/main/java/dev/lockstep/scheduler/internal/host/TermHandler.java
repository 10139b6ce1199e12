package dev.lockstep.scheduler.internal.host;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/**
 * The reaction of a process to SIGTERM, which a program can replace through {@code
 * sun.misc.Signal}. This class uses reflection, because javac warns of each use of that API.
 */
final class TermHandler {
  /** The exit status of a JVM that SIGTERM has ended. */
  private static final int TERMINATED = 143;

  private static final String HANDLER = "sun.misc.SignalHandler";

  private final SimulatedProcess process;

  /** The program's handler, or null for the JVM's, which runs the shutdown hooks. */
  private @Nullable Object handler;

  TermHandler(SimulatedProcess process) {
    this.process = process;
  }

  static Object constant(String name) throws ReflectiveOperationException {
    return Class.forName(HANDLER).getField(name).get(null);
  }

  /** Installs a handler, and returns the previous one, which the new one often calls last. */
  Object replace(Object next) throws ReflectiveOperationException {
    Object previous = handler;
    handler = next;
    if (previous != null) {
      return previous;
    }
    InvocationHandler standard =
        (_, method, arguments) -> {
          if (method.getDeclaringClass() == Object.class) {
            return method.invoke(this, arguments);
          }
          process.shutDown(TERMINATED);
          return null;
        };
    return Proxy.newProxyInstance(
        process.loader, new Class<?>[] {Class.forName(HANDLER)}, standard);
  }

  /** Handles the signal on the calling thread, which belongs to the process. */
  void run() {
    try {
      if (handler == null) {
        process.shutDown(TERMINATED);
      } else if (constant("SIG_DFL").equals(handler)) {
        process.halt(TERMINATED);
      } else if (!constant("SIG_IGN").equals(handler)) {
        Class<?> signal = Class.forName("sun.misc.Signal");
        Class.forName(HANDLER)
            .getMethod("handle", signal)
            .invoke(handler, signal.getConstructor(String.class).newInstance("TERM"));
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("The handler of SIGTERM has failed", e);
    }
  }
}

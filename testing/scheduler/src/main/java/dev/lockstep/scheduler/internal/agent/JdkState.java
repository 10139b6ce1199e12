package dev.lockstep.scheduler.internal.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.scheduler.internal.jdk.FieldReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.logging.Handler;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The settings and registries that a program can change in the JDK, as they were before the first
 * run. They are restored whenever the program's static fields are.
 */
public final class JdkState {
  /** The classes whose static variables are restored. */
  private static final List<String> CLASSES =
      List.of(
          "java.lang.System",
          "java.lang.management.ManagementFactory",
          "java.net.Authenticator",
          "java.net.CookieHandler",
          "java.net.HttpURLConnection",
          "java.net.ProxySelector",
          "java.net.ResponseCache",
          "java.net.ServerSocket",
          "java.net.Socket",
          "java.net.URL",
          "java.net.URLConnection",
          "java.security.Security",
          "java.sql.DriverManager",
          "java.util.Locale",
          "java.util.TimeZone",
          "javax.management.MBeanServerFactory",
          "javax.naming.spi.NamingManager",
          "javax.net.ssl.HttpsURLConnection",
          "javax.net.ssl.SSLContext",
          "javax.security.auth.login.Configuration",
          "sun.security.jca.Providers");

  /** The fields of these classes whose contents are restored too. */
  private static final Set<String> REGISTRIES =
      Set.of("props", "handlers", "registeredDrivers", "mBeanServerList");

  private final List<Saved> saved = new ArrayList<>();
  private final OutputStream printed;

  /** The standard output, whose large buffers the runs share until one of them closes it. */
  private PrintStream output;

  private record Saved(
      Field field, FieldReader reader, @Nullable Object value, @Nullable Object contents) {
    /** Returns whether the field needs a write, which takes far longer than this test. */
    @SuppressWarnings("ReferenceEquality") // The program's equals must not run.
    boolean mayHaveChanged() {
      return field.getType().isPrimitive() || reader.reference(field.getDeclaringClass()) != value;
    }
  }

  /** Saves the state. Each run has no standard input, and prints to the given stream. */
  public JdkState(OutputStream printed) {
    this.printed = printed;
    output = new PrintStream(printed, true, UTF_8);
    resetStreams();
    for (String name : CLASSES) {
      try {
        save(Class.forName(name));
      } catch (ClassNotFoundException e) {
        // A runtime image need not have all modules.
      } catch (IllegalAccessException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  private void save(Class<?> type) throws IllegalAccessException {
    JdkAgent.instrumentation()
        .redefineModule(
            type.getModule(),
            Set.of(),
            Map.of(),
            Map.of(type.getPackageName(), Set.of(JdkState.class.getModule())),
            Set.of(),
            Map.of());
    for (Field field : type.getDeclaredFields()) {
      boolean isRegistry = REGISTRIES.contains(field.getName());
      if (Modifier.isStatic(field.getModifiers())
          && (isRegistry || !Modifier.isFinal(field.getModifiers()))) {
        field.setAccessible(true);
        Object value = field.get(null);
        saved.add(new Saved(field, new FieldReader(field), value, isRegistry ? copy(value) : null));
      }
    }
  }

  private static Object copy(Object registry) {
    return registry instanceof Map<?, ?> map
        ? new HashMap<>(map)
        : new ArrayList<>((Collection<?>) registry);
  }

  /**
   * Restores the state, and calls no code of the program. A JDBC driver stays if its class is
   * {@code lasting}, because its initialiser will not register it again.
   */
  @SuppressWarnings("unchecked")
  public void restore(Predicate<Class<?>> lasting) {
    resetStreams();
    try {
      for (Saved state : saved) {
        if (state.mayHaveChanged() && !Modifier.isFinal(state.field().getModifiers())) {
          state.field().set(null, state.value());
        }
        if (state.contents() instanceof Map<?, ?> contents
            && state.value() instanceof Map<?, ?> map
            && !contents.equals(map)) {
          map.clear();
          ((Map<Object, Object>) map).putAll(contents);
        } else if (state.contents() instanceof List<?> contents
            && state.value() instanceof List<?> list) {
          list.removeIf(entry -> !contents.contains(entry) && !lasting.test(driverClass(entry)));
        }
      }
      if (JdkAgent.hasLoadedLogging()) {
        Logging.reset();
      }
    } catch (IllegalAccessException | IOException e) {
      throw new IllegalStateException("The JDK's state could not be restored: " + e, e);
    }
  }

  private static Class<?> driverClass(Object entry) {
    try {
      Field driver = entry.getClass().getDeclaredField("driver");
      driver.setAccessible(true);
      return driver.get(entry).getClass();
    } catch (ReflectiveOperationException noDriver) {
      return entry.getClass();
    }
  }

  private void resetStreams() {
    // Flushing a closed stream is an error.
    output.flush();
    if (output.checkError()) {
      output = new PrintStream(printed, true, UTF_8);
    }
    System.setOut(output);
    System.setErr(output);
    System.setIn(InputStream.nullInputStream());
  }

  /** This class is loaded only if the program has used {@code java.util.logging}. */
  private static final class Logging {
    static void reset() throws IOException {
      LogManager manager = LogManager.getLogManager();
      if (manager.getClass() != LogManager.class) {
        // The program's own manager stays for good, because the JDK keeps it in a constant.
        return;
      }
      for (String name : Collections.list(manager.getLoggerNames())) {
        Logger logger = manager.getLogger(name);
        if (logger != null) {
          // Reading the configuration would close the handlers.
          for (Handler handler : logger.getHandlers()) {
            logger.removeHandler(handler);
          }
          logger.setFilter(null);
          logger.setUseParentHandlers(true);
        }
      }
      manager.readConfiguration();
    }
  }
}

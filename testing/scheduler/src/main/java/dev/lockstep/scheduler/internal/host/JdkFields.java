package dev.lockstep.scheduler.internal.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.scheduler.internal.run.Event;
import dev.lockstep.scheduler.internal.runtime.Hooks;
import dev.lockstep.scheduler.internal.runtime.Simulation;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import javax.management.JMException;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The values that some of the JDK's static fields have in one process, or in the task. The real
 * fields never change in a run, so nothing reaches another process or a later run.
 */
final class JdkFields {
  /** The properties that a process takes from the real JVM. */
  private static final List<String> INHERITED =
      List.of(
          ("java.class.path java.class.version java.home java.library.path java.runtime.name"
                  + " java.runtime.version java.specification.name java.specification.vendor"
                  + " java.specification.version java.vendor java.vendor.url java.version"
                  + " java.vm.info java.vm.name java.vm.specification.name"
                  + " java.vm.specification.vendor java.vm.specification.version java.vm.vendor"
                  + " java.vm.version file.encoding native.encoding sun.jnu.encoding"
                  + " file.separator line.separator path.separator os.arch os.name os.version"
                  + " sun.arch.data.model sun.cpu.endian java.net.preferIPv4Stack")
              .split(" ", -1));

  static final String PROPERTIES = "java/lang/System.props";

  /** The fields of {@link JdkStatics#classes} for real threads, which use them only by the way. */
  static final JdkFields REAL = new JdkFields(null, Collections.synchronizedMap(new HashMap<>()));

  /** The number of the JDK's initialisers that are running. */
  int initializers;

  private final @Nullable SimulatedProcess process;
  private final Map<String, @Nullable Object> values;
  private final List<Output> outputs = new ArrayList<>();

  JdkFields(@Nullable SimulatedProcess process) {
    this(process, new HashMap<>());
  }

  private JdkFields(@Nullable SimulatedProcess process, Map<String, @Nullable Object> values) {
    this.process = process;
    this.values = values;
  }

  /** Returns the fields of the simulated thread that calls. */
  static JdkFields current() {
    SimulatedProcess process = SimulatedProcess.current();
    return process == null ? Hosts.current().taskFields : process.fields;
  }

  /**
   * Returns the fields that hold the caller's value of a field. A class registers itself only once,
   * so processes that share the task's classes share its fields too, except for those that are
   * bound to a host. They share their properties only with each other, because the task has the
   * real ones.
   */
  static JdkFields holding(String field) {
    if (!Hooks.isSimulated()) {
      return REAL;
    }
    SimulatedProcess process = SimulatedProcess.current();
    if (process == null || !process.command.sharesClasses()) {
      return current();
    }
    Hosts hosts = Hosts.current();
    if (field.equals(PROPERTIES)) {
      if (hosts.sharedProperties == null) {
        hosts.sharedProperties = process.fields;
      }
      return hosts.sharedProperties;
    }
    return JdkStatics.isBoundToHost(field) ? process.fields : hosts.taskFields;
  }

  /**
   * Returns whether the caller must now run the initialiser of one of {@link JdkStatics#classes}.
   */
  boolean claimInitializer(String type) {
    return values.putIfAbsent(type, type) == null;
  }

  @Nullable Object get(String field, @Nullable Object real) {
    Object value = values.get(field);
    if (value == null && !values.containsKey(field)) {
      // The field is null while its value is being made, as it is in a static initialiser.
      values.put(field, null);
      try {
        value =
            switch (JdkStatics.start(field)) {
              case UNSET -> null;
              case SAME -> real;
              case NEW -> newInstance(Objects.requireNonNull(real));
              case COPY -> copy(Objects.requireNonNull(real));
              case COMPUTED -> compute(field.substring(field.lastIndexOf('/') + 1), real);
            };
      } catch (IOException
          | GeneralSecurityException
          | JMException
          | ReflectiveOperationException e) {
        values.remove(field);
        throw new IllegalStateException("The process cannot initialise " + field + ": " + e, e);
      }
      values.put(field, value);
    }
    if (value instanceof Properties own && initializers > 0 && field.equals(PROPERTIES)) {
      // A property that the JDK reads once may also be set on the test's JVM.
      var both = new Properties((Properties) real);
      both.putAll(own);
      return both;
    }
    return value;
  }

  void put(String field, @Nullable Object value) {
    values.put(field, value);
  }

  private static Object newInstance(Object real) throws ReflectiveOperationException {
    var constructor = real.getClass().getDeclaredConstructor();
    constructor.setAccessible(true);
    return constructor.newInstance();
  }

  private static Object copy(Object real) {
    return switch (real) {
      case Properties properties -> properties.clone();
      case Map<?, ?> map -> new ConcurrentHashMap<>(map);
      default -> new CopyOnWriteArrayList<>((List<?>) real);
    };
  }

  private @Nullable Object compute(String field, @Nullable Object real)
      throws IOException, GeneralSecurityException, JMException, ReflectiveOperationException {
    return switch (field) {
      case "System.props" -> properties((Properties) real);
      case "System.out", "System.err" ->
          process == null ? real : new PrintStream(output(field.endsWith("err")), true, UTF_8);
      case "System.in" -> InputStream.nullInputStream();
      case "Locale.defaultLocale", "Locale.defaultDisplayLocale", "Locale.defaultFormatLocale" ->
          Locale.US;
      case "LogManager.manager" -> logManager();
      case "Logger.global" -> new Logger(Logger.GLOBAL_LOGGER_NAME, null) {};
      case "ManagementFactory.platformMBeanServer" -> PlatformBean.newServer();
      case "Monitor.scheduler" ->
          Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());
      case "SSLContext.defaultContext" -> sslContext();
      case "HttpClientImpl.ASYNC_POOL" -> ForkJoinPool.commonPool();
      default -> throw new IllegalArgumentException(field);
    };
  }

  private Properties properties(@Nullable Properties real) {
    var properties = new Properties();
    if (process == null || real == null) {
      return real == null ? properties : (Properties) real.clone();
    }
    for (String name : INHERITED) {
      properties.setProperty(name, real.getProperty(name, ""));
    }
    List<String> classPath = new ArrayList<>(process.command.classPath());
    classPath.add(properties.getProperty("java.class.path"));
    properties.setProperty("java.class.path", String.join(File.pathSeparator, classPath));
    properties.setProperty("user.dir", process.host.folder().toString());
    properties.setProperty("user.home", process.host.folder().toString());
    properties.setProperty("java.io.tmpdir", "/tmp");
    properties.setProperty("user.name", "lockstep");
    properties.setProperty("user.language", "en");
    properties.setProperty("user.country", "US");
    properties.setProperty("user.timezone", "UTC");
    properties.putAll(new TreeMap<>(process.command.properties()));
    return properties;
  }

  private static Object logManager() throws ReflectiveOperationException {
    String name = System.getProperty("java.util.logging.manager");
    return name == null
        ? new LogManager() {}
        : ClassLoader.getSystemClassLoader().loadClass(name).getConstructor().newInstance();
  }

  /** Reads the key store that the properties name, which the JDK does only once in a JVM. */
  private static SSLContext sslContext() throws IOException, GeneralSecurityException {
    String file = System.getProperty("javax.net.ssl.keyStore", "");
    char[] password = System.getProperty("javax.net.ssl.keyStorePassword", "").toCharArray();
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(file.isEmpty() ? null : KeyStore.getInstance(new File(file), password), password);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    return context;
  }

  /** Returns the stream below the process's first standard output or error. */
  OutputStream output(boolean isError) {
    while (outputs.size() < 2) {
      outputs.add(new Output(Objects.requireNonNull(process).host));
    }
    return outputs.get(isError ? 1 : 0);
  }

  /** Reports the lines that have no end yet. */
  void flushOutput() {
    outputs.stream().filter(output -> output.line.size() > 0).forEach(Output::endLine);
  }

  /** Turns each line into an event. */
  private static final class Output extends OutputStream {
    private final Host owner;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    Output(Host owner) {
      this.owner = owner;
    }

    @Override
    public void write(int next) {
      write(new byte[] {(byte) next}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      if (!Hooks.isSimulated()) {
        return;
      }
      int start = offset;
      for (int at = offset; at < offset + length; at++) {
        if (bytes[at] == '\n') {
          line.write(bytes, start, at - start);
          start = at + 1;
          endLine();
        }
      }
      line.write(bytes, start, offset + length - start);
    }

    private void endLine() {
      String text = line.toString(UTF_8);
      line.reset();
      if (text.contains("/0x")) {
        // The name of a lambda's class ends with an address.
        text = text.replaceAll("(?<=\\$Lambda)/0x\\p{XDigit}+", "");
      }
      // Processes that share their classes also share the loggers that hold this stream.
      SimulatedProcess writer = SimulatedProcess.current();
      Host host = writer != null && writer.command.sharesClasses() ? writer.host : owner;
      Simulation.report(Event.Kind.OUTPUT, host.name(), text);
    }
  }
}

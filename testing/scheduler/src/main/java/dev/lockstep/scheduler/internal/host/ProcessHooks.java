package dev.lockstep.scheduler.internal.host;

import dev.lockstep.scheduler.internal.run.RunOptions;
import dev.lockstep.scheduler.internal.runtime.Coroutine;
import dev.lockstep.scheduler.internal.runtime.Hooks;
import dev.lockstep.scheduler.internal.runtime.NativeWrites;
import dev.lockstep.scheduler.internal.runtime.Simulation;
import dev.lockstep.scheduler.internal.runtime.StaticState;
import java.io.FileDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.ref.WeakReference;
import java.lang.reflect.Executable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The methods that rewritten classes call in a JVM that simulates hosts. A parameter named {@code
 * real} is the value that the unchanged code would have used, and real threads get it back.
 */
public final class ProcessHooks {
  private static final String SCHEDULER = "dev.lockstep.scheduler.internal.";
  private static final long MEMORY_BYTES = 1L << 30;

  /** This is no lambda, because linking a lambda may list the methods of a class. */
  private static final Comparator<Executable> BY_SIGNATURE =
      new Comparator<>() {
        @Override
        public int compare(Executable one, Executable other) {
          int byName = one.getName().compareTo(other.getName());
          return byName != 0 ? byName : one.toString().compareTo(other.toString());
        }
      };

  static {
    sort(Object.class.getDeclaredMethods());
  }

  private ProcessHooks() {}

  /** Returns the number in the name of a proxy class, which is a hash of its interfaces' names. */
  public static long proxyNumber(List<Class<?>> interfaces) {
    long hash = 0;
    for (Class<?> type : interfaces) {
      for (char next : type.getName().concat(";").toCharArray()) {
        hash = (hash + next) * 0x9E3779B97F4A7C15L;
      }
    }
    return hash >>> 1;
  }

  // The JDK's static fields

  private static boolean usesReal(String field) {
    return !Hooks.isSimulated() && JdkStatics.fields().contains(field);
  }

  /** Returns whether one of {@link JdkStatics#classes} needs no initialisation by the caller. */
  public static boolean isInitialized(String type) {
    return !JdkFields.holding(type).claimInitializer(type);
  }

  /** Counts the beginning or the end of the initialiser of one of {@link JdkStatics#classes}. */
  public static void countInitializer(int change) {
    JdkFields.holding(JdkFields.PROPERTIES).initializers += change;
  }

  public static @Nullable Object get(@Nullable Object real, String field) {
    return usesReal(field) ? real : JdkFields.holding(field).get(field, real);
  }

  public static long get(long real, String field) {
    return get((Object) real, field) instanceof Long value ? value : 0;
  }

  public static int get(int real, String field) {
    return (int) get((long) real, field);
  }

  /** Returns the value that the real field must get. */
  public static @Nullable Object put(@Nullable Object value, @Nullable Object real, String field) {
    if (usesReal(field)) {
      return value;
    }
    JdkFields.holding(field).put(field, value);
    return real;
  }

  public static long put(long value, long real, String field) {
    return put((Object) value, (Object) real, field) instanceof Long stored ? stored : 0;
  }

  public static int put(int value, int real, String field) {
    return (int) put((long) value, (long) real, field);
  }

  public static void setOut(PrintStream stream) {
    JdkFields.current().put("java/lang/System.out", stream);
  }

  public static void setErr(PrintStream stream) {
    JdkFields.current().put("java/lang/System.err", stream);
  }

  public static void setIn(InputStream stream) {
    JdkFields.current().put("java/lang/System.in", stream);
  }

  // These four return whether a file stream is the standard output or error of a process.

  public static boolean write(FileDescriptor file, byte[] bytes, int offset, int length)
      throws IOException {
    SimulatedProcess process = SimulatedProcess.current();
    if (process == null || !close(file)) {
      return false;
    }
    process.fields.output(FileDescriptor.err.equals(file)).write(bytes, offset, length);
    return true;
  }

  public static boolean write(FileDescriptor file, byte[] bytes) throws IOException {
    return write(file, bytes, 0, bytes.length);
  }

  public static boolean write(FileDescriptor file, int next) throws IOException {
    return close(file) && write(file, new byte[] {(byte) next});
  }

  public static boolean close(FileDescriptor file) {
    return (FileDescriptor.out.equals(file) || FileDescriptor.err.equals(file))
        && SimulatedProcess.current() != null;
  }

  public static Map<String, String> getenv() {
    SimulatedProcess process = SimulatedProcess.current();
    if (process != null) {
      return process.command.environment();
    }
    Hooks.leave();
    try {
      return System.getenv();
    } finally {
      Hooks.reenter();
    }
  }

  public static @Nullable String getenv(String name) {
    return getenv().get(name);
  }

  // The life of a process

  public static void exit(int status) {
    process("ends the JVM").shutDown(status);
  }

  public static void halt(int status) {
    process("ends the JVM").halt(status);
  }

  private static SimulatedProcess process(String action) {
    SimulatedProcess process = SimulatedProcess.current();
    if (process == null) {
      Hooks.escape(action);
      throw new IllegalStateException("The run has ended");
    }
    return process;
  }

  /** Precedes the handling of an exception by a thread's group, which asks its parents first. */
  public static void uncaughtException(Thread thread, Throwable thrown) {
    SimulatedProcess process = SimulatedProcess.current();
    if (process != null) {
      process.reportUncaught(thread, thrown);
    }
  }

  /** Follows the first reading of an exception's stack, which is how a logger prints it. */
  public static void readStack(Throwable thrown) {
    SimulatedProcess process = SimulatedProcess.current();
    // Loggers and Thread.getStackTrace create these two classes only to find their callers.
    if (process != null
        && thrown.getClass() != Throwable.class
        && thrown.getClass() != Exception.class) {
      process.lastRead = new SimulatedProcess.Thrown(thrown, Simulation.nowNanos());
    }
  }

  /** Replaces {@code sun.misc.Signal.handle}, because a real handler would outlive the process. */
  public static Object handle(Object signal, Object handler) throws ReflectiveOperationException {
    SimulatedProcess process = SimulatedProcess.current();
    return process != null && signal.toString().equals("SIGTERM")
        ? process.termHandler.replace(handler)
        : TermHandler.constant("SIG_DFL");
  }

  public static long pid() {
    SimulatedProcess process = SimulatedProcess.current();
    return process == null ? 1 : process.pid;
  }

  public static String getVmId() {
    SimulatedProcess process = SimulatedProcess.current();
    return pid() + "@" + (process == null ? "localhost" : process.host.name());
  }

  public static Optional<Instant> startInstant() {
    return Optional.of(Instant.ofEpochMilli(measure(0L, "getStartTime")));
  }

  public static Optional<Duration> totalCpuDuration() {
    return Optional.of(Duration.ZERO);
  }

  public static List<String> getVmArguments() {
    return List.of();
  }

  // Native code

  /** Returns the file that {@code System.load} must load. */
  public static String load0(Class<?> caller, String file) throws IOException {
    if (isInJdk(caller)) {
      return file;
    }
    Path path = Path.of(file);
    loadLibrary0(caller, String.valueOf(path.getFileName()));
    if (SimulatedProcess.current() == null || !Files.isRegularFile(path)) {
      return file;
    }
    // The JVM binds a file to one class loader, and each process needs its own native state.
    byte[] library = Files.readAllBytes(path);
    Hooks.leave();
    try {
      Path copy =
          Files.createTempDirectory(Hosts.current().folder, "native").resolve(path.getFileName());
      return Files.write(copy, library).toString();
    } finally {
      Hooks.reenter();
    }
  }

  public static void loadLibrary0(Class<?> caller, String name) {
    if (!isInJdk(caller)) {
      // A library may load its native code outside the simulation, as SQLite does. The seed
      // does not decide the file's name then.
      String shown = Hooks.isSimulated() ? name : "a library that " + caller.getName() + " loads";
      Hooks.inside(() -> noteLibrary(shown));
      NativeWrites.observe();
    }
  }

  private static void noteLibrary(String name) {
    SimulatedProcess process = SimulatedProcess.current();
    if (process != null) {
      if (name.contains("netty_")) {
        throw new UnsatisfiedLinkError(
            name
                + " is not loaded on a simulated host, so that Netty uses the JDK's sockets and"
                + " TLS");
      }
      process.hasLoadedLibrary = true;
      process.reportNativeCode(name);
    }
  }

  public static void downcallHandle() {
    SimulatedProcess process = SimulatedProcess.current();
    if (process != null) {
      String caller =
          Arrays.stream(new Throwable().getStackTrace())
              .filter(frame -> frame.getModuleName() == null)
              .map(StackTraceElement::getClassName)
              .filter(name -> !name.startsWith(SCHEDULER))
              .findFirst()
              .orElse("the program");
      NativeWrites.observe();
      process.reportNativeCode("a function that " + caller + " has linked with java.lang.foreign");
    }
  }

  private static boolean isInJdk(@Nullable Class<?> caller) {
    return caller == null || ModuleLayer.boot().equals(caller.getModule().getLayer());
  }

  // Results that would differ between runs

  /**
   * Returns the action that a cleaner must keep instead of the given one. The collector must not
   * run a process's code, and an action must not keep a process that has ended in memory.
   */
  public static Runnable register(Object watched, Runnable action) {
    if (!Hooks.isSimulated()
        || (isInJdk(action.getClass())
            && !action.getClass().getName().startsWith("java.util.Timer")
            && !action.getClass().getName().startsWith("java.util.concurrent"))) {
      return action;
    }
    // The scheduler keeps the target of a weak reference until the end of the run.
    var reference = new WeakReference<>(action);
    return () -> {
      Runnable kept = reference.get();
      if (kept != null && Hooks.isSimulated()) {
        kept.run();
      }
    };
  }

  /** Returns the stack that an exception would have in a JVM without the scheduler. */
  public static StackTraceElement[] trim(StackTraceElement[] stack) {
    if (!Hooks.isSimulated()) {
      return stack;
    }
    List<StackTraceElement> frames = new ArrayList<>();
    for (StackTraceElement frame : stack) {
      String type = frame.getClassName();
      if (type.equals(Coroutine.OnCarrier.class.getName())) {
        break;
      }
      // Only a reused class calls its own initialiser.
      boolean isCallOfInitializer =
          !frames.isEmpty()
              && frames.getLast().getMethodName().equals("<clinit>")
              && frames.getLast().getClassName().equals(type);
      if (!type.startsWith(SCHEDULER) && !isCallOfInitializer) {
        frames.add(rename(frame));
      }
    }
    return frames.toArray(new StackTraceElement[0]);
  }

  /** Returns a frame with the method's {@link #originalName}. */
  public static StackTraceElement rename(StackTraceElement frame) {
    String name = originalName(frame.getMethodName());
    return name.equals(frame.getMethodName())
        ? frame
        : new StackTraceElement(
            frame.getClassName(), name, frame.getFileName(), frame.getLineNumber());
  }

  /** Returns the name that a method has in the class file. Netty looks for {@code <clinit>}. */
  public static String originalName(String method) {
    return method.equals(StaticState.INITIALIZER) ? "<clinit>" : method;
  }

  /** Sorts the members that the JVM lists in the order of the addresses of their names. */
  public static void sort(Executable[] members) {
    Arrays.sort(members, BY_SIGNATURE);
  }

  /** Returns the figure of a JVM that has half of its memory free, and that is never busy. */
  public static long measure(long real, String method) {
    if (!Hooks.isSimulated()) {
      return real;
    }
    SimulatedProcess process = SimulatedProcess.current();
    long startMillis = process == null ? 0 : process.startNanos / 1_000_000;
    return switch (method) {
      case "getUptime" -> Simulation.nowNanos() / 1_000_000 - startMillis;
      case "getStartTime" -> RunOptions.EPOCH_MILLIS + startMillis;
      case "freeMemory", "getUsed" -> MEMORY_BYTES / 2;
      case "getMax", "getInit", "getCommitted", "getMaxFileDescriptorCount" -> MEMORY_BYTES;
      default -> method.contains("Memory") ? MEMORY_BYTES : 0;
    };
  }

  public static int measure(int real, String method) {
    return Hooks.isSimulated() ? 1 : real;
  }

  public static double measure(double real, String method) {
    return Hooks.isSimulated() ? 0 : real;
  }
}

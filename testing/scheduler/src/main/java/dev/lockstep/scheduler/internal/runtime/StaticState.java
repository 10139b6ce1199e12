package dev.lockstep.scheduler.internal.runtime;

import dev.lockstep.scheduler.internal.jdk.JdkAccess;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Initialises classes again in each run, at their first use, as section 12.4 of the Java Language
 * Specification does once. Rewritten classes name each other by numbers.
 */
public final class StaticState {
  /** The method that clears the static fields of a class and runs its initialiser. */
  public static final String INITIALIZER = "lockstep$initialize";

  private static final Map<String, Integer> NUMBERS = new HashMap<>();
  private static final List<String> NAMES = new ArrayList<>();

  private final ClassLoader loader;
  private final List<Entry> used = new ArrayList<>();
  private @Nullable Entry[] entries = new Entry[0];
  private boolean[] initialized = new boolean[0];

  /** A class loader whose classes can be initialised again. */
  public interface Owner {
    /**
     * Returns the state of the loader's classes, or null if they have not been rewritten for it.
     */
    @Nullable StaticState staticState();
  }

  private static final class Entry {
    final String name;

    /** The error that the next use throws, if the initialiser has failed. */
    @Nullable Error failure;

    /** The value of an interface's constant, for which the entry stands instead of a class. */
    @Nullable Object value;

    @Nullable Class<?> type;
    @Nullable MethodHandle initializer;

    Entry(String name) {
      this.name = name;
    }
  }

  public StaticState(ClassLoader loader) {
    this.loader = loader;
  }

  /**
   * Returns the number of a class that has an {@link #INITIALIZER}, or of an interface's constant.
   */
  public static int register(String name) {
    if (NUMBERS.putIfAbsent(name, NAMES.size()) == null) {
      NAMES.add(name);
    }
    return Objects.requireNonNull(NUMBERS.get(name));
  }

  /** Makes all classes of a loader uninitialised. */
  public static void reset(ClassLoader classes) {
    StaticState state = Objects.requireNonNull(((Owner) classes).staticState());
    for (Entry entry : state.used) {
      entry.failure = null;
      if (entry.type != null && entry.type.isEnum()) {
        JdkAccess.forgetEnumConstants(entry.type);
      }
    }
    state.used.clear();
    Arrays.fill(state.initialized, false);
  }

  private Entry entry(int number) {
    Entry entry = number < entries.length ? entries[number] : null;
    return entry != null ? entry : addEntry(number);
  }

  private Entry addEntry(int number) {
    if (number >= entries.length) {
      entries = Arrays.copyOf(entries, 2 * NAMES.size());
      initialized = Arrays.copyOf(initialized, entries.length);
    }
    var entry = new Entry(NAMES.get(number));
    entries[number] = entry;
    return entry;
  }

  public @Nullable Object get(int constant) {
    return entry(constant).value;
  }

  public void set(@Nullable Object value, int constant) {
    entry(constant).value = value;
  }

  // Rewritten code calls these methods wherever the JVM would initialise a class.

  public void use(int number) {
    // This method is small enough for the JVM's simple compiler to inline it.
    boolean[] flags = initialized;
    if (number >= flags.length || !flags[number]) {
      initializeOrThrow(number);
    }
  }

  private void initializeOrThrow(int number) {
    Entry entry = entry(number);
    initialize(number);
    Error failure = entry.failure;
    if (failure != null) {
      entry.failure = new NoClassDefFoundError("Could not initialize class " + entry.name);
      throw failure;
    }
  }

  public static void use(@Nullable Class<?> type) {
    for (; type != null; type = type.getSuperclass()) {
      StaticState state = type.getClassLoader() instanceof Owner owner ? owner.staticState() : null;
      Integer number = NUMBERS.get(type.getName());
      if (state != null && number != null) {
        state.use(number);
        return;
      }
    }
  }

  /** Takes the place of the real initialiser. It must not throw, or the class is lost for good. */
  public void initialize(int number) {
    Entry entry = entry(number);
    if (initialized[number] || entry.failure != null) {
      return;
    }
    initialized[number] = true;
    used.add(entry);
    Hooks.beginInitializer(StaticState.class);
    try {
      if (entry.type == null || entry.initializer == null) {
        entry.type = Class.forName(entry.name, false, loader);
        entry.initializer = initializer(entry.type);
      }
      MethodHandle initializer = entry.initializer;
      use(entry.type.getSuperclass());
      initializer.invokeExact();
    } catch (Throwable e) {
      initialized[number] = false;
      entry.failure = e instanceof Error error ? error : new ExceptionInInitializerError(e);
    } finally {
      Hooks.endInitializer();
    }
  }

  private static MethodHandle initializer(Class<?> type) throws IllegalAccessException {
    MethodType noArguments = MethodType.methodType(void.class);
    try {
      return MethodHandles.privateLookupIn(type, MethodHandles.lookup())
          .findStatic(type, INITIALIZER, noArguments);
    } catch (NoSuchMethodException e) {
      // The class has a number because another class path has a version with static fields.
      return MethodHandles.empty(noArguments);
    }
  }
}

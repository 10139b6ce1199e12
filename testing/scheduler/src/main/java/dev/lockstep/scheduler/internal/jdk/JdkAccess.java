package dev.lockstep.scheduler.internal.jdk;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import org.jspecify.annotations.Nullable;

/**
 * The private members of the JDK that the scheduler uses. The class fails to initialise if one of
 * them is missing.
 */
public final class JdkAccess {
  private static final int STATUS_RUNNABLE = 5;
  private static final int STATUS_TERMINATED = 2;

  private static final Object SCOPE;
  private static final Class<?> SYSTEM_THREAD;
  private static final Constructor<ForkJoinPool> NEW_COMMON_POOL;
  private static final MethodHandle NEW_CONTINUATION;
  private static final MethodHandle RUN;
  private static final MethodHandle YIELD;
  private static final MethodHandle STACK;
  private static final MethodHandle SET_CURRENT;
  private static final MethodHandle START;
  private static final MethodHandle EXIT;
  private static final Field ID;
  private static final Field HOLDER;
  private static final Field STATUS;
  private static final Field INTERRUPTED;
  private static final Field SEED;
  private static final Field PROBE;
  private static final Field SECONDARY_SEED;
  private static final Field LOCK_OWNER;
  private static final Field ENUM_CONSTANTS;
  private static final Field ENUM_DIRECTORY;

  static {
    try {
      Class<?> scope = Class.forName("jdk.internal.vm.ContinuationScope");
      Class<?> continuation = Class.forName("jdk.internal.vm.Continuation");
      SCOPE = scope.getConstructor(String.class).newInstance("lockstep");
      SYSTEM_THREAD = Class.forName("jdk.internal.misc.InnocuousThread");
      NEW_COMMON_POOL = ForkJoinPool.class.getDeclaredConstructor(byte.class);
      NEW_COMMON_POOL.setAccessible(true);
      NEW_CONTINUATION =
          erase(
              MethodHandles.lookup()
                  .unreflectConstructor(continuation.getConstructor(scope, Runnable.class)));
      RUN = erase(method(continuation, "run"));
      YIELD = erase(method(continuation, "yield", scope));
      STACK = erase(method(continuation, "getStackTrace"));
      SET_CURRENT = method(Thread.class, "setCurrentThread", Thread.class);
      START = method(Thread.class, "start0");
      EXIT = method(Thread.class, "exit");
      ID = field(Thread.class, "tid");
      HOLDER = field(Thread.class, "holder");
      STATUS = field(HOLDER.getType(), "threadStatus");
      INTERRUPTED = field(Thread.class, "interrupted");
      SEED = field(Thread.class, "threadLocalRandomSeed");
      PROBE = field(Thread.class, "threadLocalRandomProbe");
      SECONDARY_SEED = field(Thread.class, "threadLocalRandomSecondarySeed");
      LOCK_OWNER = field(AbstractOwnableSynchronizer.class, "exclusiveOwnerThread");
      ENUM_CONSTANTS = field(Class.class, "enumConstants");
      ENUM_DIRECTORY = field(Class.class, "enumConstantDirectory");
    } catch (ReflectiveOperationException e) {
      throw failure(e);
    }
  }

  private JdkAccess() {}

  public static Object newContinuation(Runnable body) {
    try {
      return (Object) NEW_CONTINUATION.invokeExact(SCOPE, (Object) body);
    } catch (Throwable e) {
      throw failure(e);
    }
  }

  /** Runs a continuation until it suspends itself or ends. */
  public static void resume(Object continuation) {
    try {
      RUN.invokeExact(continuation);
    } catch (Throwable e) {
      throw failure(e);
    }
  }

  /**
   * Suspends the current continuation. Returns false at once if a native frame or a real monitor
   * pins it.
   */
  public static boolean suspend() {
    try {
      return (boolean) YIELD.invokeExact(SCOPE);
    } catch (IllegalStateException pinned) {
      return false;
    } catch (Throwable e) {
      throw failure(e);
    }
  }

  /** Returns the stack of a suspended continuation. */
  public static StackTraceElement[] stack(Object continuation) {
    try {
      Object stack = STACK.invokeExact(continuation);
      return (StackTraceElement[]) stack;
    } catch (Throwable e) {
      throw failure(e);
    }
  }

  /** Sets the result of {@link Thread#currentThread} on the carrier, which must be the caller. */
  public static void setCurrentThread(Thread carrier, Thread thread) {
    try {
      SET_CURRENT.invokeExact(carrier, thread);
    } catch (Throwable e) {
      throw failure(e);
    }
  }

  /** Returns whether the JDK uses a thread for its own housekeeping. Such threads stay real. */
  public static boolean isSystemThread(Thread thread) {
    return SYSTEM_THREAD.isInstance(thread);
  }

  public static void startRealThread(Thread thread) {
    try {
      START.invokeExact(thread);
    } catch (Throwable e) {
      throw failure(e);
    }
  }

  public static void markStarted(Thread thread, long id) {
    try {
      ID.setLong(thread, id);
      STATUS.setInt(HOLDER.get(thread), STATUS_RUNNABLE);
    } catch (IllegalAccessException e) {
      throw failure(e);
    }
  }

  /** Cleans up after the current thread, as the JVM does when a thread ends. */
  public static void markTerminated(Thread thread) {
    try {
      EXIT.invokeExact(thread);
      STATUS.setInt(HOLDER.get(thread), STATUS_TERMINATED);
    } catch (Throwable e) {
      throw failure(e);
    }
  }

  /** Returns the interrupt status without calling a method that a subclass may override. */
  public static boolean isInterrupted(Thread thread) {
    try {
      return INTERRUPTED.getBoolean(thread);
    } catch (IllegalAccessException e) {
      throw failure(e);
    }
  }

  public static void seedThreadLocalRandom(Thread thread, long seed) {
    try {
      SEED.setLong(thread, seed);
      PROBE.setInt(thread, (int) seed | 1);
      SECONDARY_SEED.setInt(thread, (int) (seed >>> 32) | 1);
    } catch (IllegalAccessException e) {
      throw failure(e);
    }
  }

  public static @Nullable Thread owner(AbstractOwnableSynchronizer lock) {
    try {
      return (Thread) LOCK_OWNER.get(lock);
    } catch (IllegalAccessException e) {
      throw failure(e);
    }
  }

  /** Returns the entries that options have appended to the boot class path. */
  public static String bootClassPath() {
    try {
      return (String)
          Class.forName("jdk.internal.misc.VM")
              .getMethod("getSavedProperty", String.class)
              .invoke(null, "jdk.boot.class.path.append");
    } catch (ReflectiveOperationException e) {
      throw failure(e);
    }
  }

  /** Makes the JDK ask an enum for its constants again. */
  public static void forgetEnumConstants(Class<?> type) {
    try {
      ENUM_CONSTANTS.set(type, null);
      ENUM_DIRECTORY.set(type, null);
    } catch (IllegalAccessException e) {
      throw failure(e);
    }
  }

  /** Returns a new pool that behaves like the common pool: for example, it cannot be shut down. */
  public static ForkJoinPool newCommonPool() {
    try {
      return NEW_COMMON_POOL.newInstance((byte) 0);
    } catch (ReflectiveOperationException e) {
      throw failure(e);
    }
  }

  /**
   * Returns whether a stack is that of a pool's or a timer's thread that waits for its next task.
   */
  public static boolean awaitsTask(StackTraceElement[] stack) {
    for (StackTraceElement frame : stack) {
      switch (frame.getClassName() + "." + frame.getMethodName()) {
        case "java.util.concurrent.ThreadPoolExecutor.getTask",
            "java.util.concurrent.ForkJoinPool.awaitWork",
            "java.util.TimerThread.mainLoop" -> {
          return true;
        }
        default -> {
          if (frame.getMethodName().equals("run")) {
            return false;
          }
        }
      }
    }
    return false;
  }

  private static MethodHandle method(Class<?> owner, String name, Class<?>... parameters)
      throws ReflectiveOperationException {
    Method method = owner.getDeclaredMethod(name, parameters);
    method.setAccessible(true);
    return MethodHandles.lookup().unreflect(method);
  }

  private static MethodHandle erase(MethodHandle handle) {
    return handle.asType(handle.type().erase());
  }

  private static Field field(Class<?> owner, String name) throws NoSuchFieldException {
    Field field = owner.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  private static Error failure(Throwable cause) {
    return cause instanceof Error error
        ? error
        : new InternalError("The scheduler cannot use this JDK: " + cause, cause);
  }
}

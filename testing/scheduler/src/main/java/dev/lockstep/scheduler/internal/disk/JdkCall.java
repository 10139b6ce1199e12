package dev.lockstep.scheduler.internal.disk;

import dev.lockstep.scheduler.internal.runtime.SystemCalls;
import java.io.IOException;
import java.io.SyncFailedException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An intercepted call of one of the JDK's file methods. A method is named by its class, its name
 * and its descriptor, as in {@code java/io/FileDescriptor.sync()V}.
 */
final class JdkCall {
  private static final Map<String, MethodHandle> METHODS = new HashMap<>();
  private static final Map<String, Field> FIELDS = new HashMap<>();

  final @Nullable Object receiver;
  final String name;
  final long nanos;
  String method;
  Object[] arguments;

  /** The actions that follow the call, when the thread is simulated again and may wait or die. */
  final List<Runnable> afterwards = new ArrayList<>();

  JdkCall(String method, @Nullable Object receiver, Object[] arguments, long nanos) {
    this.method = method;
    this.receiver = receiver;
    this.arguments = arguments;
    this.nanos = nanos;
    name = method.substring(method.indexOf('.') + 1, method.indexOf('('));
  }

  long number(int index) {
    return ((Number) arguments[index]).longValue();
  }

  /** Runs the real method with the current arguments. */
  @Nullable Object proceed() throws IOException {
    return invoke(method, receiver, arguments);
  }

  /** Ends the run, instead of doing what is not simulated. */
  @Nullable Object refuse(String reason) {
    afterwards.add(() -> SystemCalls.refuse(reason));
    return null;
  }

  /** Returns the exception by which the JDK reports ENOSPC to this kind of caller. */
  IOException noSpace() throws ReflectiveOperationException {
    if (method.startsWith("sun/nio/fs/")) {
      var constructor = Class.forName("sun.nio.fs.UnixException").getDeclaredConstructor(int.class);
      constructor.setAccessible(true);
      throw JdkCall.<RuntimeException>unchecked((Throwable) constructor.newInstance(28));
    }
    return new IOException("No space left on device");
  }

  /** Throws the exception by which the JDK reports EIO to this kind of caller. */
  RuntimeException inputOutputError() {
    IOException error =
        name.equals("sync")
            ? new SyncFailedException("sync failed")
            : new IOException("Input/output error");
    boolean isMapping = method.startsWith("java/nio/MappedMemoryUtils");
    throw JdkCall.<RuntimeException>unchecked(isMapping ? new UncheckedIOException(error) : error);
  }

  /** Calls exactly the given method, and no override. It may throw the JDK's own exceptions. */
  static @Nullable Object invoke(String method, @Nullable Object receiver, Object... arguments)
      throws IOException {
    try {
      MethodHandle handle = METHODS.get(method);
      if (handle == null) {
        handle = lookUp(method, receiver == null);
        METHODS.put(method, handle);
      }
      return (Object) handle.invokeExact(receiver, arguments);
    } catch (Throwable thrown) {
      throw JdkCall.<IOException>unchecked(thrown);
    }
  }

  private static MethodHandle lookUp(String method, boolean isStatic)
      throws ReflectiveOperationException {
    int dot = method.indexOf('.');
    Class<?> owner = Class.forName(method.substring(0, dot).replace('/', '.'));
    String name = method.substring(dot + 1, method.indexOf('('));
    var type = MethodType.fromMethodDescriptorString(method.substring(method.indexOf('(')), null);
    var lookup = MethodHandles.privateLookupIn(owner, MethodHandles.lookup());
    MethodHandle handle =
        isStatic
            ? MethodHandles.dropArguments(lookup.findStatic(owner, name, type), 0, Object.class)
            : lookup.findSpecial(owner, name, type, owner);
    return handle.asType(handle.type().generic()).asSpreader(Object[].class, type.parameterCount());
  }

  @SuppressWarnings("unchecked") // The intercepted method declares the exception.
  private static <T extends Throwable> RuntimeException unchecked(Throwable thrown) throws T {
    throw (T) thrown;
  }

  static Object get(String field, @Nullable Object object) throws ReflectiveOperationException {
    return Objects.requireNonNull(field(field).get(object));
  }

  /** Returns a field that is named like {@code java.io.FileDescriptor.fd}. */
  static Field field(String name) throws ReflectiveOperationException {
    Field field = FIELDS.get(name);
    if (field == null) {
      int dot = name.lastIndexOf('.');
      field = Class.forName(name.substring(0, dot)).getDeclaredField(name.substring(dot + 1));
      field.setAccessible(true);
      FIELDS.put(name, field);
    }
    return field;
  }
}

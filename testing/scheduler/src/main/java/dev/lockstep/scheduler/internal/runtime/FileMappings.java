package dev.lockstep.scheduler.internal.runtime;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.attribute.PosixFilePermission.OWNER_WRITE;

import dev.lockstep.scheduler.internal.jdk.JvmFlags;
import java.io.File;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts how often this JVM maps a real file that is open for writing.
 *
 * <p>A mapping that has ended leaves no reliable trace: Linux counts a written page only if it was
 * clean, and never on tmpfs. So a filter of seccomp_unotify(2) announces each shared mapping of a
 * file to a real thread, which looks at the file and then lets the call go on.
 */
@SuppressWarnings("restricted") // The JDK has no interface for seccomp.
final class FileMappings {
  private static final long PR_SET_NO_NEW_PRIVS = 38;
  private static final long SECCOMP_SET_MODE_FILTER = 1;

  /** The flags {@code TSYNC}, {@code NEW_LISTENER} and {@code TSYNC_ESRCH}, from Linux 5.7 on. */
  private static final long LISTEN_TO_ALL_THREADS = 1 | 8 | 16;

  private static final long SECCOMP_IOCTL_NOTIF_RECV = 0xC0502100L;
  private static final long SECCOMP_IOCTL_NOTIF_SEND = 0xC0182101L;
  private static final int SECCOMP_USER_NOTIF_FLAG_CONTINUE = 1;
  private static final int SECCOMP_RET_USER_NOTIF = 0x7FC00000;
  private static final int SECCOMP_RET_ALLOW = 0x7FFF0000;
  private static final int MAP_SHARED = 0x01;
  private static final int MAP_ANONYMOUS = 0x20;

  // These are the operations of classic BPF.
  private static final int LOAD = 0x20;
  private static final int JUMP_IF_EQUAL = 0x15;
  private static final int JUMP_IF_SET = 0x45;
  private static final int RETURN = 0x06;

  // These are offsets in seccomp_data, in seccomp_notif, and in seccomp_notif_resp.
  private static final int DATA_NUMBER = 0;
  private static final int DATA_FLAGS = 40;
  private static final int REQUEST_THREAD = 8;
  private static final int REQUEST_DESCRIPTOR = 64;
  private static final int RESPONSE_FLAGS = 20;

  private final Linker linker = Linker.nativeLinker();
  private final MethodHandle function =
      linker.downcallHandle(
          FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
          Linker.Option.firstVariadicArg(1));
  private final MemorySegment ioctl = find("ioctl");
  private final AtomicLong count = new AtomicLong(-1);

  /** Begins to count, for the rest of the JVM's life. The caller must have left the simulation. */
  FileMappings() {
    int listener =
        switch (System.getProperty("os.arch")) {
          case "amd64" -> install(317, 9);
          case "aarch64", "riscv64" -> install(277, 222);
          default -> -1;
        };
    if (listener >= 0) {
      count.set(0);
      var thread = new Thread(null, () -> answer(listener), "lockstep-mappings", 0, false);
      thread.setContextClassLoader(null);
      thread.setDaemon(true);
      thread.start();
    }
  }

  /** Returns the count, or -1 if Linux does not announce mappings. */
  long count() {
    return count.get();
  }

  /** Takes the numbers of two system calls, and returns the listener's descriptor, or -1. */
  private int install(int seccomp, int mmap) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment filter =
          arena.allocateFrom(
              JAVA_LONG,
              instruction(LOAD, DATA_NUMBER, 0, 0),
              instruction(JUMP_IF_EQUAL, mmap, 0, 4),
              instruction(LOAD, DATA_FLAGS, 0, 0),
              instruction(JUMP_IF_SET, MAP_ANONYMOUS, 2, 0),
              instruction(JUMP_IF_SET, MAP_SHARED, 0, 1),
              instruction(RETURN, SECCOMP_RET_USER_NOTIF, 0, 0),
              instruction(RETURN, SECCOMP_RET_ALLOW, 0, 0));
      long program =
          arena.allocateFrom(JAVA_LONG, filter.byteSize() / Long.BYTES, filter.address()).address();
      call(find("prctl"), PR_SET_NO_NEW_PRIVS, 1, 0, 0);
      return call(
          find("syscall"), seccomp, SECCOMP_SET_MODE_FILTER, LISTEN_TO_ALL_THREADS, program);
    }
  }

  /** Returns a sock_filter in little-endian order. A jump skips the given number of them. */
  private static long instruction(int operation, long operand, int ifTrue, long ifFalse) {
    return operand << 32 | ifFalse << 24 | ifTrue << 16 | operation;
  }

  private void answer(int listener) {
    MemorySegment request = Arena.global().allocate(JAVA_LONG, 10);
    MemorySegment response = Arena.global().allocate(JAVA_LONG, 3);
    response.set(JAVA_INT, RESPONSE_FLAGS, SECCOMP_USER_NOTIF_FLAG_CONTINUE);
    while (true) {
      // A call fails only if a signal has interrupted one of the two threads.
      if (call(ioctl, listener, SECCOMP_IOCTL_NOTIF_RECV, request.fill((byte) 0).address(), 0)
          == 0) {
        int thread = request.get(JAVA_INT, REQUEST_THREAD);
        if (isWritableRealFile(thread, request.get(JAVA_INT, REQUEST_DESCRIPTOR))) {
          count.incrementAndGet();
        }
        response.set(JAVA_LONG, 0, request.get(JAVA_LONG, 0));
        call(ioctl, listener, SECCOMP_IOCTL_NOTIF_SEND, response.address(), 0);
      }
    }
  }

  /** The simulation maps files in the hosts' folder, and a deleted file outlasts no process. */
  private static boolean isWritableRealFile(int thread, int descriptor) {
    Path link = Path.of("/proc/" + thread + "/fd/" + descriptor);
    try {
      Path file = Files.readSymbolicLink(link);
      return Files.getPosixFilePermissions(link, NOFOLLOW_LINKS).contains(OWNER_WRITE)
          && !file.toString().endsWith(" (deleted)")
          && !file.startsWith(
              new File(System.getProperty(JvmFlags.HOSTS_FOLDER)).getCanonicalPath());
    } catch (IOException e) {
      return true;
    }
  }

  private MemorySegment find(String name) {
    return linker.defaultLookup().findOrThrow(name);
  }

  private int call(MemorySegment address, long first, long second, long third, long fourth) {
    try {
      return (int) function.invokeExact(address, first, second, third, fourth, 0L);
    } catch (Throwable e) {
      throw new AssertionError("A function of C throws nothing", e);
    }
  }
}

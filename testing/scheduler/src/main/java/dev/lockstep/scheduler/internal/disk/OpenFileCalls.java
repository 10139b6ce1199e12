package dev.lockstep.scheduler.internal.disk;

import dev.lockstep.scheduler.internal.disk.ProcessFiles.Lock;
import dev.lockstep.scheduler.internal.disk.ProcessFiles.Mapping;
import dev.lockstep.scheduler.internal.disk.ProcessFiles.OpenFile;
import dev.lockstep.scheduler.internal.runtime.Simulation;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Handles the calls of the JDK that use an open file, an open directory or a mapping. */
@SuppressWarnings("ReferenceEquality") // Nodes are compared by identity.
final class OpenFileCalls {
  private static final String DISPATCHER = "sun/nio/ch/UnixFileDispatcherImpl.";
  private static final String FD = "(Ljava/io/FileDescriptor;";

  // These are constants of the JDK's IOStatus, FileDispatcher and FileChannelImpl.
  private static final int UNSUPPORTED_CASE = -6;
  private static final int LOCKED = 0;
  private static final int NO_LOCK = -1;
  private static final int INTERRUPTED = 2;
  private static final int MAP_READ_WRITE = 1;

  private static final List<String> INODE_CHANGES =
      List.of("futimens", "fchmod", "fchown", "fsetxattr", "fremovexattr");
  private static final long LOCK_POLL_NANOS = 10_000_000;

  private OpenFileCalls() {}

  static @Nullable Object handle(@Nullable ProcessFiles process, JdkCall call)
      throws IOException, ReflectiveOperationException {
    switch (call.name) {
      // The JDK then copies by reading and writing.
      case "transferTo", "transferFrom", "directCopy" -> {
        return UNSUPPORTED_CASE;
      }
      // The real number of an inode must not decide the order in the table of locks.
      case "hashCode" -> {
        return process == null ? call.proceed() : 0;
      }
      case "readdir", "closeImpl" -> {
        return process == null ? call.proceed() : list(process, call);
      }
      default -> {}
    }
    if (call.method.startsWith("java/nio/MappedMemoryUtils")) {
      return process == null ? call.proceed() : forceMapping(process, call);
    }
    Object descriptor =
        switch (call.receiver) {
          case FileOutputStream stream -> stream.getFD();
          case RandomAccessFile file -> file.getFD();
          case FileDescriptor own when !call.name.equals("set") -> own;
          case null, default -> call.arguments[0];
        };
    OpenFile open = ProcessFiles.find(number(descriptor));
    if (open == null) {
      // These calls change a file even through a descriptor that was opened for reading.
      return process != null && INODE_CHANGES.contains(call.name)
          ? call.refuse(
              "changes the attributes of a file of the real machine. Use a copy on the host.")
          : call.proceed();
    }
    open.process.disk.journal.nowNanos = call.nanos;
    return handle(open, descriptor, call);
  }

  static int number(Object descriptor) throws ReflectiveOperationException {
    return (Integer)
        (descriptor instanceof Integer
            ? descriptor
            : JdkCall.get("java.io.FileDescriptor.fd", descriptor));
  }

  private static @Nullable Object handle(OpenFile open, Object descriptor, JdkCall call)
      throws IOException, ReflectiveOperationException {
    Disk disk = open.process.disk;
    switch (call.name) {
      case "set" -> open.object = (FileDescriptor) call.receiver;
      case "close" -> ProcessFiles.closed(number(descriptor));
      case "futimens", "fchmod", "fchown", "fsetxattr", "fremovexattr" -> {
        if (call.name.equals("futimens")) {
          open.node.modifiedNanos = call.number(2);
        }
        disk.announce(call, service -> service.onModification(open.node));
      }
      case "fstat" -> {
        call.proceed();
        PathCalls.describe(disk, open.node, call.arguments[1]);
        return null;
      }
      case "sync", "force" -> {
        boolean isDataOnly = call.name.equals("force") && !(Boolean) call.arguments[1];
        sync(open, 0, Long.MAX_VALUE, isDataOnly, call);
        return 0;
      }
      case "lock" -> {
        return lock(open, call);
      }
      case "release" -> {
        open.process.locks.removeIf(
            lock -> lock.node() == open.node && lock.from() == call.number(1));
        return null;
      }
      default -> {
        boolean writes = (open.flags & PathCalls.O_WRITE) != 0;
        if (open.node instanceof RegularFile file && (writes || call.name.equals("map"))) {
          return switch (call.name) {
            case "setLength" -> resize(open.process, file, call.number(0), call);
            case "truncate" -> resize(open.process, file, call.number(1), call);
            case "map" -> map(open, file, call);
            default -> write(open, file, descriptor, call);
          };
        }
      }
    }
    return call.proceed();
  }

  private static @Nullable Object list(ProcessFiles process, JdkCall call)
      throws IOException, ReflectiveOperationException {
    if (call.receiver != null) {
      process.listings.remove(
          (Long) JdkCall.get("sun.nio.fs.UnixDirectoryStream.dp", call.receiver));
      return call.proceed();
    }
    Iterator<String> names = process.listings.get(call.number(0));
    if (names == null) {
      return call.proceed();
    }
    return names.hasNext() ? names.next().getBytes(FileTree.NAMES) : null;
  }

  private static int lock(OpenFile open, JdkCall call) {
    long from = call.number(2);
    var lock = new Lock(open.node, from, from + call.number(3), (Boolean) call.arguments[4]);
    if (open.process.tryLock(lock)) {
      return LOCKED;
    } else if (!(Boolean) call.arguments[1]) {
      return NO_LOCK;
    }
    // The JDK tries again for as long as the channel is open.
    call.afterwards.add(() -> Simulation.stall(LOCK_POLL_NANOS));
    return INTERRUPTED;
  }

  static @Nullable Object resize(ProcessFiles process, RegularFile file, long size, JdkCall call)
      throws IOException {
    long oldSize = file.size;
    if (size < 0 || size == oldSize) {
      return call.proceed();
    }
    process.disk.scan(file, size, oldSize);
    var write = new Write(size, 0, file.readTail(Math.min(size, oldSize)), oldSize);
    Object result = call.proceed();
    file.isReplacedByTruncation |= size == 0;
    record(process, file, write, oldSize, call);
    return result;
  }

  private static @Nullable Object write(
      OpenFile open, RegularFile file, Object descriptor, JdkCall call)
      throws IOException, ReflectiveOperationException {
    long length = length(call);
    if (length <= 0) {
      return call.proceed();
    }
    Disk disk = open.process.disk;
    long position = position(open, file, descriptor, call);
    long room = disk.room(file, position, length);
    if (room < length) {
      if (room == 0 || call.name.equals("bufferedCopy")) {
        throw call.noSpace();
      }
      room = shorten(call, (int) room);
    }
    disk.scan(file, position, position + room);
    long oldSize = file.size;
    byte[] old = file.read(position, position + room);
    Object result = call.proceed();
    int written = Math.toIntExact(result instanceof Number count ? count.longValue() : room);
    if (written > 0) {
      record(
          open.process, file, new Write(position, written, old, oldSize), position + written, call);
      if ((open.flags & PathCalls.O_DSYNC) != 0) {
        boolean isDataOnly = (open.flags & PathCalls.O_SYNC) != PathCalls.O_SYNC;
        sync(open, position, position + written, isDataOnly, call);
      }
    }
    // A channel reports a short write, and a stream tries to write the rest.
    if (result == null && room < length) {
      throw call.noSpace();
    }
    return result;
  }

  private static long position(OpenFile open, RegularFile file, Object descriptor, JdkCall call)
      throws IOException {
    if ((open.flags & PathCalls.O_APPEND) != 0 || call.name.equals("bufferedCopy")) {
      return file.size;
    }
    return call.name.equals("pwrite")
        ? call.number(3)
        : invokeForLong(DISPATCHER + "seek0" + FD + "J)J", null, descriptor, -1L);
  }

  private static long length(JdkCall call) throws IOException, ReflectiveOperationException {
    if (call.name.equals("bufferedCopy")) {
      var source = new FileDescriptor();
      JdkCall.field("java.io.FileDescriptor.fd").set(source, call.arguments[1]);
      return invokeForLong(DISPATCHER + "size0" + FD + ")J", null, source);
    } else if (call.name.equals("writev")) {
      long sum = 0;
      for (int i = 0; i < call.number(2); i++) {
        sum += vectorWord(call, 2 * i + 1);
      }
      return sum;
    } else if (call.arguments.length == 1) {
      return call.arguments[0] instanceof byte[] bytes ? bytes.length : 1;
    }
    return call.number(2);
  }

  /** Makes a call write at most the given number of bytes, and returns their number. */
  private static int shorten(JdkCall call, int room)
      throws IOException, ReflectiveOperationException {
    if (call.name.equals("writev")) {
      room = (int) Math.min(room, vectorWord(call, 1));
      call.arguments[1] = vectorWord(call, 0);
      call.method = DISPATCHER + "write" + FD + "JI)I";
    } else if (call.arguments.length == 1) {
      call.arguments = new Object[] {call.arguments[0], 0, room};
      call.method = call.method.replace("[B", "[BII");
    }
    call.arguments[2] = room;
    return room;
  }

  /** Reads from the argument of writev(2), which has an address and a length for each buffer. */
  private static long vectorWord(JdkCall call, int index)
      throws IOException, ReflectiveOperationException {
    Object unsafe = JdkCall.get("jdk.internal.misc.Unsafe.theUnsafe", null);
    long address = call.number(1) + (long) Long.BYTES * index;
    return invokeForLong("jdk/internal/misc/Unsafe.getLong(J)J", unsafe, address);
  }

  private static long invokeForLong(String method, @Nullable Object receiver, Object... arguments)
      throws IOException {
    return (Long) Objects.requireNonNull(JdkCall.invoke(method, receiver, arguments));
  }

  private static void record(
      ProcessFiles process, RegularFile file, Write write, long end, JdkCall call)
      throws IOException {
    process.disk.record(file, write, call.nanos);
    // The next scan must not take this change for one through a mapping.
    file.scan(write.position, end);
    process.disk.announce(call, service -> service.onModification(file));
    Consumer<byte[]> watcher = file.watcher;
    if (watcher == null) {
      String change = (write.isResize() ? "the resizing of " : "a write to ") + file.path;
      call.afterwards.add(() -> process.disk.onChange(process, change));
    } else if (!write.isResize()) {
      byte[] bytes = file.read(write.position, end);
      call.afterwards.add(() -> watcher.accept(bytes));
    }
  }

  private static @Nullable Object map(OpenFile open, RegularFile file, JdkCall call)
      throws IOException {
    long address = (Long) Objects.requireNonNull(call.proceed());
    long end = call.number(2) + call.number(3);
    Disk.uncollectedMappings++;
    // The system may reuse the addresses of a mapping that the collector has removed.
    open.process.mappings.subMap(address, address + call.number(3)).clear();
    if (call.number(1) == MAP_READ_WRITE) {
      Disk disk = open.process.disk;
      open.process.mappings.put(address, new Mapping(open, call.number(2), call.number(3)));
      call.afterwards.add(disk::startScanning);
      long known = file.mappedEnd;
      file.scanNanos = known == 0 ? call.nanos : file.scanNanos;
      disk.scan(file, Math.max(0, known - 1), known);
      file.mappedEnd = Math.max(known, end);
      file.scan(known, Math.min(end, (long) file.pages.length() * RegularFile.PAGE_BYTES));
    }
    return address;
  }

  private static @Nullable Object forceMapping(ProcessFiles process, JdkCall call)
      throws IOException {
    long address = call.number(1) + call.number(3);
    Map.Entry<Long, Mapping> entry = process.mappings.floorEntry(address);
    if (entry == null || address >= entry.getKey() + entry.getValue().length()) {
      return call.proceed();
    }
    Mapping mapping = entry.getValue();
    long from = mapping.position() + address - entry.getKey();
    process.disk.journal.nowNanos = call.nanos;
    sync(mapping.open(), from, from + call.number(4), /* isDataOnly= */ true, call);
    return null;
  }

  /** Covers the changes before the call, and takes time in which the host may fail. */
  private static void sync(OpenFile open, long start, long end, boolean isDataOnly, JdkCall call)
      throws IOException {
    Disk disk = open.process.disk;
    boolean coversFile = end == Long.MAX_VALUE || disk.journal.model == DiskModel.EXT4_PREFIX;
    int unit = disk.journal.model == DiskModel.EXT4 ? RegularFile.PAGE_BYTES : 1;
    long from = coversFile ? 0 : start - start % unit;
    long to = coversFile ? Long.MAX_VALUE : Math.ceilDiv(end, unit) * unit;
    if (open.node instanceof RegularFile file) {
      if (file.watcher != null) {
        return;
      }
      disk.scan(file, from, to);
    }
    long last = disk.journal.serial;
    long nanos = disk.drawSyncNanos(open.process);
    call.afterwards.add(
        () -> {
          Simulation.stall(nanos);
          disk.finishSync(open.node, from, to, isDataOnly, last);
          if (open.takeSyncError()) {
            throw call.inputOutputError();
          }
        });
  }
}

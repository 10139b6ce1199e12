package dev.lockstep.parts.internal.sql;

import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Locks on messages for databases that have no advisory locks. This class is thread-safe. */
final class LocalLocks {

  private record Key(String outbox, long number) {}

  /** A channel that threads share, because closing one releases all locks of the process. */
  private static final class SharedChannel {
    final AsynchronousFileChannel channel;
    int locks;

    SharedChannel(Path file) throws IOException {
      // An interrupt does not close this kind of channel.
      channel =
          AsynchronousFileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }
  }

  private static final Set<Key> HELD = ConcurrentHashMap.newKeySet();
  private static final Map<Path, SharedChannel> CHANNELS = new HashMap<>();

  private LocalLocks() {}

  /** Locks a message against other threads, or returns null if it is locked. */
  static @Nullable MessageLock tryLockInProcess(String outbox, long number) {
    Key key = new Key(outbox, number);
    return HELD.add(key) ? () -> HELD.remove(key) : null;
  }

  /**
   * Locks a message against other threads and processes, or returns null if it is locked. The lock
   * covers the byte at the message's number, beyond the end of an empty file.
   */
  static synchronized @Nullable MessageLock tryLockInFile(Path file, long number)
      throws IOException {
    SharedChannel open = CHANNELS.get(file);
    SharedChannel shared = open == null ? new SharedChannel(file) : open;
    CHANNELS.put(file, shared);
    try {
      FileLock lock = shared.channel.tryLock(Math.floorMod(number, Long.MAX_VALUE), 1, false);
      if (lock == null) {
        return null;
      }
      shared.locks++;
      return () -> release(file, shared, lock);
    } catch (OverlappingFileLockException heldByThisProcess) {
      return null;
    } finally {
      closeIfUnused(file, shared);
    }
  }

  private static synchronized void release(Path file, SharedChannel shared, FileLock lock)
      throws SQLException {
    try {
      shared.locks--;
      lock.release();
      closeIfUnused(file, shared);
    } catch (IOException e) {
      throw new SQLException("the lock on " + file + " cannot be released: " + e, e);
    }
  }

  private static void closeIfUnused(Path file, SharedChannel shared) throws IOException {
    if (shared.locks == 0) {
      CHANNELS.remove(file);
      shared.channel.close();
    }
  }
}

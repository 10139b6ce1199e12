package dev.lockstep.durable.jdbc.internal.h2;

import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.call;
import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.read;
import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.run;
import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.write;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the file header of H2 2.5 point to the newest chunk. This class is thread-safe.
 *
 * <p>H2 rewrites the header when it puts a chunk where recovery would not look for it. Version 2.5
 * does so before it has updated its reference to the last chunk, so a crash loses the commits in
 * that chunk and in the following ones.
 */
final class FileHeaderPatch {
  private static final int AFFECTED_MINOR_VERSION = 5;

  /** H2 removes this entry after it has written a chunk, and before it writes the header. */
  private static final String CLEAN_SHUTDOWN = "clean";

  private final Method getFileStore;
  private final Method isReadOnly;
  private final Method writeHeader;
  private final Field header;
  private final Field writeLock;
  private final Field chunks;
  private final Field lastChunk;
  private final Field chunkId;
  private final Field buffer;
  private final Method isAllocated;

  private FileHeaderPatch(H2Reflection classes) throws ReflectiveOperationException {
    getFileStore = classes.method("mvstore.MVStore", "getFileStore");
    isReadOnly = classes.method("mvstore.FileStore", "isReadOnly");
    writeHeader = classes.method("mvstore.RandomAccessStore", "writeStoreHeader");
    header = classes.field("mvstore.FileStore", "storeHeader");
    writeLock = classes.field("mvstore.FileStore", "saveChunkLock");
    chunks = classes.field("mvstore.FileStore", "chunks");
    lastChunk = classes.field("mvstore.FileStore", "lastChunk");
    chunkId = classes.field("mvstore.Chunk", "id");
    buffer = classes.field("mvstore.Chunk", "buffer");
    isAllocated = classes.method("mvstore.Chunk", "isAllocated");
  }

  /** Returns the patch, or null if this version of H2 does not need it. */
  static @Nullable FileHeaderPatch of(H2Reflection classes) throws ReflectiveOperationException {
    return classes.minorVersion() == AFFECTED_MINOR_VERSION ? new FileHeaderPatch(classes) : null;
  }

  void install(Object store) {
    Object file = call(getFileStore, store);
    if (file == null || (Boolean) call(isReadOnly, file)) {
      return;
    }
    Lock lock = (Lock) read(writeLock, file);
    lock.lock();
    try {
      write(header, file, new Header(file));
      // The header may already point to an outdated chunk, so recovery would miss earlier commits.
      run(writeHeader, file);
    } finally {
      lock.unlock();
    }
  }

  private void updateLastChunk(Object file) {
    Map<?, ?> chunksById = (Map<?, ?>) read(chunks, file);
    Object previous = read(lastChunk, file);
    // The new chunk usually has the next id, so try that id before searching all chunks.
    Object next = previous == null ? null : chunksById.get((Integer) read(chunkId, previous) + 1);
    Stream.concat(Stream.ofNullable(next), chunksById.values().stream())
        // Only the chunk that has just been written has both a buffer and a place in the file.
        .filter(chunk -> read(buffer, chunk) != null && (Boolean) call(isAllocated, chunk))
        .findFirst()
        .ifPresent(chunk -> write(lastChunk, file, chunk));
  }

  @SuppressWarnings("serial")
  private final class Header extends HashMap<Object, Object> {
    private final Object file;

    Header(Object file) {
      super((Map<?, ?>) read(header, file));
      this.file = file;
    }

    @Override
    public @Nullable Object remove(Object key) {
      if (key.equals(CLEAN_SHUTDOWN)) {
        updateLastChunk(file);
      }
      return super.remove(key);
    }
  }
}

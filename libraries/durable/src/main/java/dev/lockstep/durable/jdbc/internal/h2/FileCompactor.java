package dev.lockstep.durable.jdbc.internal.h2;

import dev.lockstep.durable.jdbc.internal.DurableLogger;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Compacts the file of an H2 database that writes to the file at every commit. This class is
 * thread-safe.
 *
 * <p>Each commit adds a chunk to the file. H2 reuses the space of a chunk only when the chunk has
 * no live pages and is 45 seconds old (the {@code RETENTION_TIME}). After that delay, H2 assumes
 * that the newer versions of the chunk's pages have reached the disk. Normally, a background thread
 * of H2 moves the last live pages out of a chunk, but that thread does not run when H2 writes at
 * every commit. This class therefore periodically syncs the file, frees the unused chunks and moves
 * live pages.
 *
 * <p>To free chunks, this class lowers {@code RETENTION_TIME} for a moment, right after a sync. It
 * does so by calling H2's {@code MVStore} directly. An SQL statement could lower the setting only
 * permanently, so the lower value would also apply between two syncs.
 */
final class FileCompactor {

  /** The number of new chunks after which the file is compacted. */
  private static final int CHUNKS_PER_COMPACTION = 128;

  /**
   * The number of versions to keep. After a crash, H2 follows the chunks from the one in the file
   * header, which may be up to 21 commits old.
   */
  private static final int KEPT_VERSIONS = 32;

  /** Pages are moved if the live share of the chunks is below this percentage. */
  private static final int FILL_PERCENT = 50;

  private static final int MAX_MOVED_BYTES = 2 << 20;

  private final H2Internals h2;
  private final AtomicLong compactedAt = new AtomicLong();
  private volatile boolean hasFailed;

  private FileCompactor(H2Internals h2) {
    this.h2 = h2;
  }

  /** Returns a compactor, or null if this version of H2 cannot be told to free chunks. */
  static @Nullable FileCompactor of(H2Reflection classes, H2Internals h2) {
    try {
      Method unused = classes.type("mvstore.FileStore").getMethod("dropUnusedChunks");
      return new FileCompactor(h2);
    } catch (ReflectiveOperationException e) {
      return null;
    }
  }

  /**
   * Compacts the file if enough chunks have been added. This method never throws, because the
   * caller has already committed.
   */
  void compactIfDue(Connection connection) {
    if (hasFailed) {
      return;
    }
    try {
      Object database = h2.database(connection);
      if (database == null) {
        return;
      }
      Object store = h2.store(database);
      long version = (Long) call(store, "getCurrentVersion");
      long last = compactedAt.get();
      if (Math.abs(version - last) >= CHUNKS_PER_COMPACTION
          && compactedAt.compareAndSet(last, version)) {
        Runnable compaction = () -> compact(store);
        store
            .getClass()
            .getMethod("executeFilestoreOperation", Runnable.class)
            .invoke(store, compaction);
      }
    } catch (ReflectiveOperationException | SQLException | RuntimeException e) {
      onFailure(e);
    }
  }

  /** Compacts the file. This method must not throw, because H2 would then close the file. */
  private void compact(Object store) {
    try {
      int retention = (Integer) call(store, "getRetentionTime");
      int versions = ((Number) call(store, "getVersionsToKeep")).intValue();
      run(store, "sync");
      try {
        run(store, "setRetentionTime", 0);
        run(store, "setVersionsToKeep", Math.max(versions, KEPT_VERSIONS));
        run(call(store, "getFileStore"), "dropUnusedChunks");
        run(store, "compact", FILL_PERCENT, MAX_MOVED_BYTES);
      } finally {
        run(store, "setRetentionTime", retention);
        run(store, "setVersionsToKeep", versions);
      }
    } catch (ReflectiveOperationException | RuntimeException e) {
      onFailure(e);
    }
  }

  private void onFailure(Exception e) {
    // An exception from H2 itself may be transient, such as an interrupt or a full disk. The next
    // commit reports the latter.
    if (!(e instanceof InvocationTargetException || e instanceof SQLException)) {
      hasFailed = true;
      DurableLogger.error("the file of H2 is not compacted any more until it is closed", e);
    }
  }

  private static Object call(Object target, String method) throws ReflectiveOperationException {
    return target.getClass().getMethod(method).invoke(target);
  }

  private static void run(Object target, String method, Integer... arguments)
      throws ReflectiveOperationException {
    Class<?>[] types = new Class<?>[arguments.length];
    Arrays.fill(types, int.class);
    target.getClass().getMethod(method, types).invoke(target, (Object[]) arguments);
  }
}

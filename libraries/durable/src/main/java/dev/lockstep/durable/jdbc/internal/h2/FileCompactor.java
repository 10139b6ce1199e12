package dev.lockstep.durable.jdbc.internal.h2;

import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.call;
import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.run;

import dev.lockstep.durable.jdbc.internal.DurableLogger;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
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
  private final AtomicBoolean hasLoggedFailure = new AtomicBoolean();
  private final AtomicLong compactedAt = new AtomicLong();
  private final Method getCurrentVersion;
  private final Method executeFilestoreOperation;
  private final Method getRetentionTime;
  private final Method setRetentionTime;
  private final Method getVersionsToKeep;
  private final Method setVersionsToKeep;
  private final Method sync;
  private final Method compact;
  private final Method getFileStore;
  private final Method dropUnusedChunks;

  private FileCompactor(H2Reflection classes, H2Internals h2) throws ReflectiveOperationException {
    this.h2 = h2;
    getCurrentVersion = classes.method("mvstore.MVStore", "getCurrentVersion");
    executeFilestoreOperation =
        classes.method("mvstore.MVStore", "executeFilestoreOperation", Runnable.class);
    getRetentionTime = classes.method("mvstore.MVStore", "getRetentionTime");
    setRetentionTime = classes.method("mvstore.MVStore", "setRetentionTime", int.class);
    getVersionsToKeep = classes.method("mvstore.MVStore", "getVersionsToKeep");
    setVersionsToKeep = classes.method("mvstore.MVStore", "setVersionsToKeep", int.class);
    sync = classes.method("mvstore.MVStore", "sync");
    compact = classes.method("mvstore.MVStore", "compact", int.class, int.class);
    getFileStore = classes.method("mvstore.MVStore", "getFileStore");
    dropUnusedChunks = classes.method("mvstore.FileStore", "dropUnusedChunks");
  }

  /** Returns a compactor, or null if this version of H2 cannot be told to free chunks. */
  static @Nullable FileCompactor of(H2Reflection classes, H2Internals h2) {
    try {
      return new FileCompactor(classes, h2);
    } catch (ReflectiveOperationException e) {
      return null;
    }
  }

  /**
   * Compacts the file if enough chunks have been added. This method never throws, because the
   * caller has already committed.
   */
  void compactIfDue(Connection connection) {
    try {
      Object database = h2.database(connection);
      if (database == null) {
        return;
      }
      Object store = h2.store(database);
      long version = (Long) call(getCurrentVersion, store);
      long last = compactedAt.get();
      if (Math.abs(version - last) >= CHUNKS_PER_COMPACTION
          && compactedAt.compareAndSet(last, version)) {
        Runnable compaction = () -> compact(store);
        run(executeFilestoreOperation, store, compaction);
      }
    } catch (SQLException | RuntimeException e) {
      // The database has been closed since the commit. It is compacted again once it is reopened.
    }
  }

  /** Compacts the file. This method must not throw, because H2 would then close the file. */
  private void compact(Object store) {
    try {
      int retention = (Integer) call(getRetentionTime, store);
      int versions = ((Number) call(getVersionsToKeep, store)).intValue();
      run(sync, store);
      try {
        run(setRetentionTime, store, 0);
        run(setVersionsToKeep, store, Math.max(versions, KEPT_VERSIONS));
        run(dropUnusedChunks, call(getFileStore, store));
        run(compact, store, FILL_PERCENT, MAX_MOVED_BYTES);
      } finally {
        run(setRetentionTime, store, retention);
        run(setVersionsToKeep, store, versions);
      }
    } catch (RuntimeException e) {
      // The cause may be transient, such as an interrupt. The next commit reports a full disk.
      if (!hasLoggedFailure.getAndSet(true)) {
        DurableLogger.error("the H2 file could not be compacted; the library will try again", e);
      }
    }
  }
}

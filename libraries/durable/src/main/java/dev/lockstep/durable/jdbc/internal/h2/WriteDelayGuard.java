package dev.lockstep.durable.jdbc.internal.h2;

import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the write delay of an H2 database at 0. With a delay, a crash can lose recent commits, and
 * in H2 2.5 it can corrupt the file. This class is thread-safe.
 *
 * <p>The guard replaces the map in which the database keeps its settings. {@code SET WRITE_DELAY}
 * looks up its entry there right after it has changed the delay, so the guard can revert the change
 * before the statement returns. H2 runs the same statement for a setting in a URL.
 */
@SuppressWarnings("serial")
final class WriteDelayGuard extends ConcurrentHashMap<String, Object> {
  private final H2Internals h2;
  private final Object database;

  private WriteDelayGuard(H2Internals h2, Object database) {
    super(h2.settings(database));
    this.h2 = h2;
    this.database = database;
  }

  /** Turns off the write delay and installs a guard, unless the database already has one. */
  static void install(H2Internals h2, Object database) {
    if (H2Internals.isReplacement(h2.settings(database))) {
      return;
    }
    // H2 changes its settings only while it holds this monitor.
    synchronized (database) {
      if (!H2Internals.isReplacement(h2.settings(database))) {
        h2.disableWriteDelay(database);
        h2.replaceSettings(database, new WriteDelayGuard(h2, database));
      }
    }
  }

  @Override
  public @Nullable Object get(Object name) {
    if (name.equals("WRITE_DELAY")) {
      DeferredInterrupt interrupt = DeferredInterrupt.begin();
      try (interrupt) {
        h2.disableWriteDelay(database);
      }
    }
    return super.get(name);
  }
}

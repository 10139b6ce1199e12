package dev.lockstep.design.internal;

import java.lang.ref.Cleaner;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * A value that is loaded on first use. Designs live in static fields and are never closed, so the
 * value is released when this holder becomes unreachable. A caller must therefore keep the holder
 * reachable while it uses the value. This class is thread-safe.
 */
public final class Cached<T> {
  private static final Cleaner CLEANER = Cleaner.create();

  private final Callable<T> loader;
  private @Nullable T value;

  /** Creates a holder. If the loader fails, the next use calls it again. */
  public Cached(Callable<T> loader) {
    this.loader = loader;
  }

  /** Returns the value, or throws as {@link Failures#unchecked} does. */
  public synchronized T get() {
    if (value == null) {
      value = Failures.onLargeStack(loader);
      if (value instanceof AutoCloseable resource) {
        CLEANER.register(
            this,
            () ->
                Failures.unchecked(
                    () -> {
                      resource.close();
                      return resource;
                    }));
      }
    }
    return value;
  }
}

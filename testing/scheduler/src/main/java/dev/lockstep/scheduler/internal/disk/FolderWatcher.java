package dev.lockstep.scheduler.internal.disk;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;
import static java.nio.file.StandardWatchEventKinds.OVERFLOW;

import dev.lockstep.scheduler.internal.runtime.Simulation;
import dev.lockstep.scheduler.internal.runtime.SystemCalls;
import dev.lockstep.scheduler.internal.runtime.WaitQueue;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A {@link WatchService} of a process, which reports changes as the JDK does with inotify. */
@SuppressWarnings("ReferenceEquality") // Nodes are compared by identity.
final class FolderWatcher implements WatchService {
  /** The JDK's default for the number of events that a key keeps. */
  private static final int MAX_EVENTS = 512;

  private final List<Key> keys = new ArrayList<>();
  private final ArrayDeque<Key> signalled = new ArrayDeque<>();
  private final WaitQueue waiters = new WaitQueue();
  private boolean isClosed;

  private record Change<T>(WatchEvent.Kind<T> kind, @Nullable T context, int count)
      implements WatchEvent<T> {}

  private final class Key implements WatchKey {
    private final Node directory;
    private final Path path;
    private List<WatchEvent.Kind<?>> kinds = List.of();
    private List<WatchEvent<?>> events = new ArrayList<>();
    private boolean isSignalled;

    Key(Node directory, Path path) {
      this.directory = directory;
      this.path = path;
    }

    private <T> void add(WatchEvent.Kind<T> kind, @Nullable T name) {
      WatchEvent<?> last = events.isEmpty() ? null : events.getLast();
      if (last != null && last.kind() == kind && Objects.equals(last.context(), name)) {
        events.set(events.size() - 1, new Change<>(kind, name, last.count() + 1));
      } else if (events.size() >= MAX_EVENTS && kind != OVERFLOW) {
        add(OVERFLOW, null);
      } else {
        events.add(new Change<>(kind, name, 1));
      }
      signal();
    }

    private void signal() {
      if (!isSignalled) {
        isSignalled = true;
        signalled.add(this);
        waiters.wakeAll();
      }
    }

    @Override
    public boolean isValid() {
      return keys.contains(this);
    }

    @Override
    public List<WatchEvent<?>> pollEvents() {
      List<WatchEvent<?>> taken = events;
      events = new ArrayList<>();
      return taken;
    }

    @Override
    public boolean reset() {
      if (isValid() && isSignalled) {
        isSignalled = false;
        if (!events.isEmpty()) {
          signal();
        }
      }
      return isValid();
    }

    @Override
    public void cancel() {
      keys.remove(this);
    }

    @Override
    public Path watchable() {
      return path;
    }
  }

  /** Returns the one key of a directory, which gets the given kinds in place of its old ones. */
  WatchKey register(Node directory, Path path, List<WatchEvent.Kind<?>> kinds) {
    requireOpen();
    if (!List.of(ENTRY_CREATE, ENTRY_DELETE, ENTRY_MODIFY, OVERFLOW).containsAll(kinds)) {
      throw new UnsupportedOperationException(kinds.toString());
    } else if (List.of(OVERFLOW).containsAll(kinds)) {
      throw new IllegalArgumentException("No events to register");
    }
    Key key = keys.stream().filter(old -> old.directory == directory).findAny().orElse(null);
    if (key == null) {
      key = new Key(directory, path);
      keys.add(key);
    }
    key.kinds = kinds;
    return key;
  }

  /** Reports the change of an entry. A key ends with its directory. */
  void onEdit(Journal.Edit edit) {
    for (Key key : List.copyOf(keys)) {
      var kind = edit.node() == null ? ENTRY_DELETE : ENTRY_CREATE;
      if (key.directory == edit.directory() && key.kinds.contains(kind)) {
        key.add(kind, Path.of(edit.name()));
      } else if (key.directory == edit.old() && key.directory.links == 0) {
        key.cancel();
        key.signal();
      }
    }
  }

  /** Reports a change of a node's bytes or attributes. */
  void onModification(Node node) {
    String name = node.path.substring(node.path.lastIndexOf('/') + 1);
    for (Key key : keys) {
      if (key.directory.entries.get(name) == node && key.kinds.contains(ENTRY_MODIFY)) {
        key.add(ENTRY_MODIFY, Path.of(name));
      }
    }
  }

  @Override
  public @Nullable WatchKey poll() {
    SystemCalls.spendTime();
    SystemCalls.step();
    requireOpen();
    return signalled.poll();
  }

  @Override
  public @Nullable WatchKey poll(long timeout, TimeUnit unit) throws InterruptedException {
    long start = Simulation.nowNanos();
    long nanos = Math.max(0, unit.toNanos(timeout));
    SystemCalls.step();
    while (true) {
      requireOpen();
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      long left = nanos - (Simulation.nowNanos() - start);
      if (!signalled.isEmpty() || left <= 0) {
        return signalled.poll();
      }
      waiters.await(nanos == Long.MAX_VALUE ? WaitQueue.FOR_EVER : left);
    }
  }

  @Override
  public WatchKey take() throws InterruptedException {
    return Objects.requireNonNull(poll(Long.MAX_VALUE, TimeUnit.NANOSECONDS));
  }

  @Override
  public void close() {
    isClosed = true;
    keys.clear();
    waiters.wakeAll();
  }

  boolean isClosed() {
    return isClosed;
  }

  private void requireOpen() {
    if (isClosed) {
      throw new ClosedWatchServiceException();
    }
  }
}

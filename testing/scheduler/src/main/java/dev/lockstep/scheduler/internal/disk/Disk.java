package dev.lockstep.scheduler.internal.disk;

import dev.lockstep.scheduler.internal.run.Event;
import dev.lockstep.scheduler.internal.runtime.Hooks;
import dev.lockstep.scheduler.internal.runtime.NativeWrites;
import dev.lockstep.scheduler.internal.runtime.SimulatedGroup;
import dev.lockstep.scheduler.internal.runtime.Simulation;
import dev.lockstep.scheduler.internal.runtime.WaitQueue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The disk of one host, with its faults. Only simulated threads may use it, except to close it. */
public final class Disk {
  /** The real file beside the hosts' real folders that all of them see as {@code /etc/hosts}. */
  public static final String HOSTS_FILE = "hosts.txt";

  private static final long MIN_SYNC_NANOS = 200_000;
  private static final long MAX_SYNC_NANOS = 4_000_000;
  private static final long MAX_SLOW_SYNC_NANOS = 100_000_000;
  private static final int ONE_SLOW_SYNC_IN = 100;
  private static final int ONE_SLOW_CHANGE_IN = 10;
  private static final int MAX_UNCOLLECTED_MAPPINGS = 100;

  /** The default of Linux's {@code vm.dirty_writeback_centisecs}. */
  private static final long SCAN_INTERVAL_NANOS = 5_000_000_000L;

  /** A disk that is not full always has 100 of its 200 GiB free. */
  static final long TOTAL_PAGES = (200L << 30) / RegularFile.PAGE_BYTES;

  private static final String NATIVE_WRITES =
      "The power fails after native code has written or mapped files of the real machine, where the"
          + " simulation cannot lose anything, or Linux does not tell whether it has. Use a store"
          + " that is written in Java, or leave power failures out with without(\"power\").";

  static int uncollectedMappings;

  final String host;
  final FileTree tree;
  final Journal journal = new Journal();
  final Countdown syncs = new Countdown();
  final Countdown changes = new Countdown();
  private final Map<Path, Consumer<byte[]>> watchers = new HashMap<>();
  final List<ProcessFiles> processes = new ArrayList<>();
  final SplittableRandom randomDevice;
  long freePages = TOTAL_PAGES / 2;

  private final NativeWrites nativeWrites = new NativeWrites();
  private final SplittableRandom random;
  private final long startEpochNanos;
  private final long hashSeed;
  private long clockOffsetNanos;
  private long maxDelayNanos;
  private boolean failsNextSync;
  private boolean isFull;
  private boolean isScanning;

  private record Armed(long count, Runnable action) {}

  /** Counts events, and runs each action after its number of them. */
  final class Countdown {
    private final List<Armed> armed = new ArrayList<>();
    private long count;

    void count(String event) {
      count++;
      // A thread that died in a static initialiser would block the class for ever.
      for (int i = 0; i < armed.size() && Simulation.isPreemptible(); i++) {
        if (armed.get(i).count <= count) {
          Simulation.report(Event.Kind.FAULT, host, "the disk is at " + event);
          armed.remove(i--).action.run();
        }
      }
    }
  }

  /** Work on the real files. */
  interface Work {
    void run() throws IOException;
  }

  /** Creates an empty disk. The caller deletes the real folder after {@link #close}. */
  public Disk(String host, Path realFolder) throws IOException {
    this.host = host;
    random = Simulation.random("disk of " + host);
    randomDevice = Simulation.random("random device of " + host);
    hashSeed = Simulation.random("listings of " + host).nextLong();
    startEpochNanos = (Hooks.currentTimeMillis() - Simulation.nowNanos() / 1_000_000) * 1_000_000;
    Hooks.leave();
    try {
      tree = new FileTree(realFolder, Path.of("/hosts", host), startEpochNanos);
    } finally {
      Hooks.reenter();
    }
  }

  /** Returns the working folder of the host's processes, which exists only for them. */
  public Path folder() {
    return tree.workingFolder;
  }

  /** Syncs everything, and sets the rules for later changes. The default is ext4. */
  public void setModel(DiskModel model) {
    syncAll();
    journal.model = model;
  }

  /** Gives this disk to the threads of a new process. */
  public ProcessFiles attach(SimulatedGroup group) {
    var files = new ProcessFiles(this);
    processes.add(files);
    group.attach(ProcessFiles.class, files);
    nativeWrites.add(group);
    return files;
  }

  /** Lets the host read a real folder of classes, even if that is in a place such as /tmp. */
  public void showClassFolder(Path folder) {
    tree.programFolders.add(folder.normalize());
  }

  /**
   * Runs an action on the calling thread, which sees the host's files meanwhile. A slow disk does
   * not delay it.
   */
  public <T extends @Nullable Object> T access(Callable<T> action) throws Exception {
    SimulatedGroup group = Simulation.newGroup(host);
    ProcessFiles files = attach(group);
    files.isDelayed = false;
    SimulatedGroup own = Simulation.moveTo(group);
    try {
      return action.call();
    } finally {
      files.close();
      Simulation.moveTo(own);
    }
  }

  /**
   * Passes each write to a file at or below a path to a listener that must not block. No fault
   * affects such a file, and its changes and syncs are not counted.
   */
  public void watch(Path file, Consumer<byte[]> listener) {
    watchers.put(folder().resolve(file).normalize(), listener);
    tree.files.forEach(existing -> existing.watcher = watcher(Path.of(existing.path)));
  }

  /** Returns the text that the processes have written to the JDK's buffers, and not flushed. */
  public List<String> unflushedTexts() {
    List<String> texts = new ArrayList<>();
    outside(() -> processes.forEach(process -> process.buffers.addTextsTo(texts)));
    return texts;
  }

  /** Runs an action on the thread of the nth sync from now, before that sync stores anything. */
  public void atSync(int n, Runnable action) {
    syncs.armed.add(new Armed(syncs.count + n, action));
  }

  /**
   * Runs an action on the thread of the nth change from now, before its call returns. A change is a
   * write, a truncation, or the creation, renaming or deletion of a file or a directory.
   */
  public void afterChange(int n, Runnable action) {
    changes.armed.add(new Armed(changes.count + n, action));
  }

  /** Forgets the actions that have not run. */
  public void disarm() {
    syncs.armed.clear();
    changes.armed.clear();
  }

  public long syncs() {
    return syncs.count;
  }

  public long changes() {
    return changes.count;
  }

  /**
   * Takes all free space away, or gives it back. On a full disk, a write fails if it needs a new
   * page, unless deletions or truncations have freed one.
   */
  public void setFull(boolean full) {
    if (full != isFull) {
      isFull = full;
      freePages = full ? 0 : TOTAL_PAGES / 2;
      Simulation.report(Event.Kind.FAULT, host, full ? "the disk is full" : "the disk has space");
    }
  }

  /**
   * Makes each sync, and one change in ten, take up to the given time longer. Zero ends the fault,
   * but not the waits that have begun.
   */
  public void setSlow(Duration max) {
    if (max.toNanos() != maxDelayNanos) {
      maxDelayNanos = max.toNanos();
      String slow = "the disk is slow, by up to " + max.toMillis() + " ms";
      Simulation.report(Event.Kind.FAULT, host, max.isZero() ? "the disk is fast again" : slow);
    }
  }

  /**
   * Makes the next sync that has bytes to write fail, as on Linux. Each open descriptor of the file
   * reports the error once. Reads still show the bytes, but no later sync stores them unless their
   * page is written again, so that a power failure loses them.
   */
  public void failNextSync() {
    failsNextSync = true;
  }

  /** Takes back {@link #failNextSync} if no sync has failed yet. */
  public void cancelSyncFailure() {
    failsNextSync = false;
  }

  /** Shifts the times that files get from now on, as the host's clock is shifted. */
  public void setClockOffset(long millis) {
    clockOffsetNanos = millis * 1_000_000;
  }

  /** Stores all changes at once, as the command {@code sync} does. */
  public void syncAll() {
    outside(
        () -> {
          scanMappings();
          journal.commit(journal.serial);
          tree.files.forEach(file -> file.unsynced.clear());
        });
  }

  /** Closes all files, loses unsynced changes as the model allows, and reports each loss. */
  public void failPower() {
    if (nativeWrites.isFound()) {
      Simulation.report(Event.Kind.REFUSAL, host, NATIVE_WRITES);
    }
    List.copyOf(processes).forEach(ProcessFiles::close);
    List<String> losses = new ArrayList<>();
    outside(
        () -> {
          scanMappings();
          if (journal.failPower(tree.files, random, losses)) {
            tree.rebuild();
          }
        });
    losses.forEach(loss -> Simulation.report(Event.Kind.LOST_WRITE, host, "lost " + loss));
  }

  /** Closes the files of a run that has ended. Only the collector can safely unmap a buffer. */
  public void close() {
    try {
      for (ProcessFiles process : List.copyOf(processes)) {
        process.release();
      }
      for (RegularFile file : tree.files) {
        file.closeHandle();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (uncollectedMappings >= MAX_UNCOLLECTED_MAPPINGS) {
      uncollectedMappings = 0;
      System.gc();
    }
  }

  void outside(Work work) {
    journal.nowNanos = Simulation.nowNanos();
    Hooks.leave();
    try {
      work.run();
    } catch (IOException e) {
      throw new UncheckedIOException("The real files of " + host + " cannot be changed.", e);
    } finally {
      Hooks.reenter();
    }
  }

  @Nullable Consumer<byte[]> watcher(Path path) {
    for (Path at = path; at != null && !watchers.isEmpty(); at = at.getParent()) {
      if (watchers.containsKey(at)) {
        return watchers.get(at);
      }
    }
    return null;
  }

  long epochNanos() {
    return startEpochNanos + clockOffsetNanos + journal.nowNanos;
  }

  long drawSyncNanos(ProcessFiles caller) {
    boolean isSlow = random.nextInt(ONE_SLOW_SYNC_IN) == 0;
    long nanos = random.nextLong(MIN_SYNC_NANOS, isSlow ? MAX_SLOW_SYNC_NANOS : MAX_SYNC_NANOS);
    return isSlowFor(caller) ? nanos + random.nextLong(maxDelayNanos) : nanos;
  }

  private boolean isSlowFor(ProcessFiles caller) {
    return maxDelayNanos > 0 && caller.isDelayed;
  }

  /** Follows each change. Most changes only reach the cache, so that a slow disk delays few. */
  void onChange(ProcessFiles caller, String change) {
    changes.count(change);
    if (isSlowFor(caller) && random.nextInt(ONE_SLOW_CHANGE_IN) == 0) {
      Simulation.stall(random.nextLong(maxDelayNanos));
    }
  }

  /** Tells the watch services of all processes of a change, after its call. */
  void announce(JdkCall call, Consumer<FolderWatcher> change) {
    for (ProcessFiles process : processes) {
      for (FolderWatcher service : process.watchServices) {
        call.afterwards.add(() -> change.accept(service));
      }
    }
  }

  /** Ends a sync that covers the changes up to the given one. */
  void finishSync(Node node, long from, long to, boolean isDataOnly, long last) {
    syncs.count("a sync of " + node.path);
    boolean mayFail = failsNextSync;
    outside(
        () -> {
          long covered = last;
          if (mayFail && node instanceof RegularFile file) {
            scan(file, from, to);
            if (new DirtyPages(file, random).dropSome(from, to)) {
              failsNextSync = false;
              file.syncErrors++;
              covered = journal.serial;
            }
          }
          journal.sync(node, from, to, isDataOnly, covered);
        });
    if (mayFail && !failsNextSync) {
      Simulation.report(Event.Kind.FAULT, host, "a sync of " + node.path + " fails");
    }
  }

  /** Returns the names in a directory. Like ext4, it orders them by a hash with a random seed. */
  List<String> list(FileTree.Place place) {
    List<String> names = new ArrayList<>(tree.list(place));
    if (!place.isShared() && !journal.model.isOfFirstRelease()) {
      names.sort(
          Comparator.comparingLong(
              name -> new SplittableRandom(hashSeed + name.hashCode()).nextLong()));
    }
    return names;
  }

  /** Returns how many bytes of a write fit on the disk. */
  long room(RegularFile file, long position, long length) {
    if (!isFull || file.watcher != null) {
      return length;
    }
    int page = file.pages.nextClearBit((int) (position / RegularFile.PAGE_BYTES));
    for (long free = freePages; free > 0; free--) {
      page = file.pages.nextClearBit(page + 1);
    }
    return Math.clamp((long) page * RegularFile.PAGE_BYTES - position, 0, length);
  }

  void free(int pages) {
    freePages = isFull ? Math.max(0, freePages + pages) : freePages;
  }

  /** Accounts for a write that the real file has received. */
  void record(RegularFile file, Write write, long earliestNanos) {
    long end = write.end();
    int pages = isFull ? file.pages.cardinality() : 0;
    if (write.isResize()) {
      file.size = end;
      file.pages.clear(RegularFile.pagesFor(end), Integer.MAX_VALUE);
    } else {
      file.size = Math.max(file.size, end);
      int first = (int) (write.position / RegularFile.PAGE_BYTES);
      write.allocates = file.pages.nextClearBit(first) < RegularFile.pagesFor(end);
      file.pages.set(first, RegularFile.pagesFor(end));
    }
    file.modifiedNanos = epochNanos();
    if (file.watcher == null) {
      free(isFull ? pages - file.pages.cardinality() : 0);
      journal.add(file, write, earliestNanos);
    }
  }

  /** Records the writes through mappings. Their age counts from now. */
  void scan(RegularFile file, long from, long to) throws IOException {
    for (Write write : file.scan(from, to)) {
      record(file, write, file.scanNanos);
    }
    if (from == 0 && to >= file.mappedEnd) {
      file.scanNanos = journal.nowNanos;
    }
  }

  /** Scans periodically while a file is mapped, because a write to a mapping makes no call. */
  void startScanning() {
    if (!isScanning) {
      isScanning = true;
      var thread = new Thread(null, this::scanWhileMapped, "disk", 0, false);
      thread.setDaemon(true);
      Simulation.newGroup(host).start(thread);
    }
  }

  private void scanWhileMapped() {
    while (isScanning) {
      new WaitQueue().await(SCAN_INTERVAL_NANOS);
      outside(this::scanMappings);
      isScanning = processes.stream().anyMatch(process -> !process.mappings.isEmpty());
    }
  }

  private void scanMappings() throws IOException {
    for (RegularFile file : tree.files) {
      scan(file, 0, Long.MAX_VALUE);
    }
  }
}

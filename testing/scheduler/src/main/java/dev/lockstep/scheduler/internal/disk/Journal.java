package dev.lockstep.scheduler.internal.disk;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The changes that a disk may not have stored yet, and the rules of the {@link DiskModel} for them.
 *
 * <p>Under ext4, changes of directories and truncations are committed in order, by a sync that
 * needs one of them or after five seconds. {@link DirtyPages} are stored in any order, within 30
 * seconds. Under POSIX, a sync covers one file or one directory, and time stores nothing. The
 * sources of the rules are in {@code docs/dev/disk-model.md}.
 */
@SuppressWarnings("ReferenceEquality") // Nodes are compared by identity.
final class Journal {
  /** The default of ext4's option {@code commit}. */
  private static final long COMMIT_NANOS = 5_000_000_000L;

  /** The default of Linux's {@code vm.dirty_expire_centisecs}. */
  private static final long WRITE_BACK_NANOS = 30_000_000_000L;

  /** The change of one entry of a directory. Null stands for no entry. */
  record Edit(Node directory, String name, @Nullable Node old, @Nullable Node node) {}

  /** An atomic change. Under ext4, its commit also stores what {@code onCommit} stores. */
  private record Metadata(
      long serial, long nanos, String text, List<Edit> edits, Runnable onCommit) {
    /** Returns keys for the entries and the directories that this change modifies. */
    Stream<Object> modified() {
      return Stream.concat(sharedKeys(), edits.stream().map(Edit::directory));
    }

    /**
     * Returns the keys whose earlier changes this change depends on. Without that order, a file
     * could vanish under both of its names, or a directory could come to contain itself.
     */
    Stream<Object> needed() {
      Stream<Node> removed = edits.stream().flatMap(edit -> Stream.ofNullable(edit.old));
      return Stream.concat(sharedKeys(), removed.filter(old -> old != edits.getLast().node));
    }

    private Stream<Object> sharedKeys() {
      Stream<Object> entries = edits.stream().map(edit -> List.of(edit.directory, edit.name));
      boolean movesDirectory = edits.size() > 1 && !(edits.getLast().node instanceof RegularFile);
      return movesDirectory ? Stream.concat(entries, Stream.of("any directory's parent")) : entries;
    }
  }

  private final ArrayDeque<Metadata> metadata = new ArrayDeque<>();
  DiskModel model = DiskModel.EXT4;

  /** The number of the latest change. */
  long serial;

  /** The virtual time of the current call. */
  long nowNanos;

  void add(RegularFile file, Write write, long earliestNanos) {
    if (!file.droppedPages.isEmpty()) {
      // A page that is dirty again is written as a whole.
      long end = write.isResize() ? Long.MAX_VALUE : write.end();
      for (Write page : file.takeDroppedPages(write.position, end, write.oldSize)) {
        append(file, page, earliestNanos);
      }
    }
    append(file, write, earliestNanos);
    if (write.isResize() && model == DiskModel.EXT4) {
      metadata.add(new Metadata(++serial, nowNanos, "", List.of(), write::store));
    } else if (write.isResize()) {
      flushAtNextCommit(file);
    }
    writeBack(file);
  }

  private void append(RegularFile file, Write write, long earliestNanos) {
    write.serial = ++serial;
    write.nanos = nowNanos;
    write.earliestNanos = earliestNanos;
    file.unsynced.add(write);
  }

  /** Adds a change of directories, before which ext4 stores the new blocks of {@code flushed}. */
  void add(String text, List<Edit> edits, @Nullable RegularFile flushed) {
    long own = ++serial;
    boolean flushes =
        flushed != null
            && (model == DiskModel.EXT4_PREFIX
                || (model == DiskModel.EXT4
                    && flushed.unsynced.stream().anyMatch(write -> write.allocates)));
    Runnable flush =
        flushed != null && flushes ? () -> store(flushed, 0, Long.MAX_VALUE, own) : () -> {};
    metadata.add(new Metadata(own, nowNanos, text, edits, flush));
  }

  void flushAtNextCommit(RegularFile file) {
    if (model.hasJournal()) {
      add("", List.of(), file);
    }
  }

  /** Stores the changes that the kernel has written by now without being asked. */
  private void writeBack(RegularFile file) {
    if (model.hasJournal()) {
      while (!file.unsynced.isEmpty() && file.unsynced.peek().nanos < nowNanos - WRITE_BACK_NANOS) {
        file.unsynced.remove();
      }
      while (!metadata.isEmpty() && metadata.peek().nanos < nowNanos - COMMIT_NANOS) {
        commit(metadata.peek().serial);
      }
    }
  }

  /** Stores all metadata up to the given change. */
  void commit(long last) {
    while (!metadata.isEmpty() && metadata.peek().serial <= last) {
      metadata.remove().onCommit.run();
    }
  }

  private void store(RegularFile file, long from, long to, long last) {
    for (Write write : file.unsynced) {
      if (write.serial > last) {
        break;
      } else if (model == DiskModel.EXT4 && !write.isResize()) {
        write.store(from, to);
      } else if (write.isResize() || (write.position < to && write.end() > from)) {
        write.store();
      }
    }
    while (!file.unsynced.isEmpty() && file.unsynced.peek().isStored()) {
      file.unsynced.remove();
    }
  }

  /**
   * Returns whether ext4 commits its journal for the sync of a file, which it does only if the
   * file's inode has changed. A sync of the data alone ignores the inode's times.
   */
  private boolean needsCommit(RegularFile file, boolean isDataOnly) {
    for (Write write : file.unsynced) {
      boolean changesLayout = write.allocates || write.isAppend() || write.isResize();
      if ((changesLayout || !isDataOnly) && !write.isStored()) {
        return true;
      }
    }
    for (Metadata change : metadata) {
      boolean isRenaming = change.edits.size() > 1;
      if (!(isRenaming && isDataOnly) && change.edits.stream().anyMatch(e -> e.node == file)) {
        return true;
      }
    }
    return false;
  }

  /** Stores a directory, or a range of a file, as it was after the given change. */
  void sync(Node node, long from, long to, boolean isDataOnly, long last) {
    boolean commits = model.hasJournal();
    if (model == DiskModel.EXT4 && node instanceof RegularFile file) {
      commits = needsCommit(file, isDataOnly);
    }
    if (commits) {
      commit(last);
    }
    if (node instanceof RegularFile file) {
      store(file, from, to, last);
      return;
    }
    Set<Object> needed = new HashSet<>();
    for (var changes = metadata.descendingIterator(); changes.hasNext(); ) {
      Metadata change = changes.next();
      if ((change.serial <= last && change.edits.stream().anyMatch(edit -> edit.directory == node))
          || change.modified().anyMatch(needed::contains)) {
        change.needed().forEach(needed::add);
        changes.remove();
      }
    }
  }

  /**
   * Undoes a random choice of the unsynced changes, and describes them in {@code losses}. Returns
   * whether a directory has changed.
   */
  boolean failPower(List<RegularFile> files, SplittableRandom random, List<String> losses)
      throws IOException {
    files.forEach(this::writeBack);
    List<Metadata> lost =
        model.hasJournal() ? loseLastCommits(files, random) : loseAnything(files, random);
    metadata.clear();
    lost.removeIf(change -> change.edits.isEmpty());
    for (Metadata change : lost.reversed()) {
      change.edits.reversed().forEach(edit -> edit.directory.put(edit.name, edit.old));
    }
    lost.forEach(change -> losses.add(change.text + " at " + seconds(change.nanos)));
    for (RegularFile file : files) {
      if (file.links > 0) {
        describeLostWrites(file, losses);
      }
      for (Write page : file.takeDroppedPages(0, Long.MAX_VALUE, file.size)) {
        losses.add(page.length + " bytes of " + file.path + ", which a failed sync has dropped");
        file.unsynced.add(page);
      }
      file.revert();
    }
    return !lost.isEmpty();
  }

  private List<Metadata> loseLastCommits(List<RegularFile> files, SplittableRandom random) {
    for (int kept = prefix(metadata.size(), random); kept > 0; kept--) {
      commit(metadata.element().serial);
    }
    long firstLost = metadata.isEmpty() ? Long.MAX_VALUE : metadata.peek().serial;
    for (RegularFile file : files) {
      if (model == DiskModel.EXT4_PREFIX) {
        storePrefix(file, firstLost, random);
      } else if (!file.unsynced.isEmpty()) {
        new DirtyPages(file, random).storeSome(firstLost);
      }
    }
    return new ArrayList<>(metadata);
  }

  private static void storePrefix(RegularFile file, long firstLost, SplittableRandom random) {
    List<Write> writes =
        file.unsynced.stream()
            .takeWhile(write -> write.serial < firstLost && !write.isResize())
            .toList();
    int kept = prefix(writes.size(), random);
    writes.subList(0, kept).forEach(Write::store);
    if (kept < writes.size() && random.nextBoolean()) {
      Write torn = writes.get(kept);
      torn.store(0, RegularFile.pageStart(torn.position + random.nextInt(torn.length)));
    }
  }

  /** Returns how many changes survive. Losing all of them is the most likely case. */
  static int prefix(int changes, SplittableRandom random) {
    return changes == 0 || random.nextInt(3) == 0 ? 0 : random.nextInt(changes + 1);
  }

  private List<Metadata> loseAnything(List<RegularFile> files, SplittableRandom random) {
    List<Metadata> lost = new ArrayList<>();
    Set<Object> lostKeys = new HashSet<>();
    double share = lostShare(random);
    for (Metadata change : metadata) {
      if (random.nextDouble() < share || change.needed().anyMatch(lostKeys::contains)) {
        lost.add(change);
        change.modified().forEach(lostKeys::add);
      }
    }
    for (RegularFile file : files) {
      share = lostShare(random);
      for (Write write : file.unsynced) {
        if (random.nextDouble() >= share) {
          write.store();
        } else if (share < 1 && random.nextBoolean()) {
          if (random.nextBoolean() && !write.isResize()) {
            write.storeSize(write.end());
          }
          for (int sector = 0; sector < write.sectors(); sector++) {
            if (!write.stored.get(sector) && random.nextBoolean()) {
              write.stored.set(sector);
              write.storeSize(write.position + write.offset(sector + 1));
            }
          }
        }
      }
    }
    return lost;
  }

  static double lostShare(SplittableRandom random) {
    return random.nextInt(3) == 0 ? 1 : random.nextDouble();
  }

  private static void describeLostWrites(RegularFile file, List<String> losses) {
    List<Write> lost = new ArrayList<>();
    long storedSize = file.storedSize();
    long bytes = 0;
    for (Write write : file.unsynced) {
      if (!write.isStored() && write.isResize()) {
        String text = "the resizing of " + file.path + " to " + write.position + " bytes";
        losses.add(text + " at " + seconds(write.nanos));
      } else if (write.lostBytes(storedSize) > 0) {
        lost.add(write);
        bytes += write.lostBytes(storedSize);
      }
    }
    if (!lost.isEmpty()) {
      String first =
          seconds(lost.stream().mapToLong(write -> write.earliestNanos).min().orElseThrow());
      String last = seconds(lost.getLast().nanos);
      String when = first.equals(last) ? "at " + first : "from " + first + " to " + last;
      losses.add(bytes + " bytes of " + file.path + ", written " + when);
    }
  }

  private static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
  }
}

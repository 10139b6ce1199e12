package dev.lockstep.scheduler.internal.disk;

import static dev.lockstep.scheduler.internal.disk.RegularFile.PAGE_BYTES;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * The unsynced writes of a file by page, which is the unit in which Linux writes them back. The
 * sources of the rules are in {@code docs/dev/disk-model.md}.
 */
final class DirtyPages {
  private final RegularFile file;
  private final SplittableRandom random;

  /** The writes to each page in their order, by the position of the page. */
  private final TreeMap<Long, List<Write>> pages = new TreeMap<>();

  DirtyPages(RegularFile file, SplittableRandom random) {
    this.file = file;
    this.random = random;
    for (Write write : file.unsynced) {
      long first = RegularFile.pageStart(write.position);
      for (long page = first; page < write.end() && !write.isResize(); page += PAGE_BYTES) {
        if (!write.stored.get(write.sectorAt(page))) {
          pages.computeIfAbsent(page, _ -> new ArrayList<>()).add(write);
        }
      }
    }
  }

  /**
   * Chooses what ext4 has stored when the power fails. A file can get a block or a new size only
   * through the journal, and so only by a write before the first change that was not committed.
   */
  void storeSome(long firstLostSerial) {
    List<Write> appends =
        file.unsynced.stream()
            .filter(write -> write.isAppend() && write.serial < firstLostSerial)
            .toList();
    int kept = Journal.prefix(appends.size(), random);
    appends.subList(0, kept).forEach(write -> write.storeSize(write.end()));
    List<Write> rest = appends.subList(kept, appends.size());
    if (!rest.isEmpty() && random.nextBoolean()) {
      Write torn = rest.getFirst();
      long size = RegularFile.pageStart(torn.position + random.nextInt(torn.length));
      torn.storeSize(size > Math.max(torn.position, torn.oldSize) ? size : 0);
    }
    storeSomePages(firstLostSerial);
    // An append to a block that the file has already changes the size without waiting for its
    // bytes, so that the file can end in zeros.
    long size = file.storedSize();
    long blockEnd = (long) RegularFile.pagesFor(size) * PAGE_BYTES;
    List<Write> inBlock =
        rest.stream()
            .takeWhile(write -> write.oldSize >= size && write.position < blockEnd)
            .toList();
    int grown = Journal.prefix(inBlock.size(), random);
    inBlock.subList(0, grown).forEach(write -> write.storeSize(blockEnd));
  }

  /** Stores each page as it was at some moment, whatever happens to the other pages. */
  private void storeSomePages(long firstLostSerial) {
    List<Map.Entry<Long, List<Write>>> byAge = new ArrayList<>(pages.entrySet());
    byAge.sort(Comparator.comparingLong(page -> page.getValue().getLast().serial));
    // A missing sync between two writes shows only if the later one survives alone.
    boolean keepsNewest = byAge.size() > 1 && random.nextInt(3) > 0;
    int firstKept = keepsNewest ? random.nextInt(1, byAge.size()) : 0;
    double lostShare = keepsNewest ? 0 : Journal.lostShare(random);
    for (int i = 0; i < byAge.size(); i++) {
      List<Write> writes = byAge.get(i).getValue();
      int possible =
          (int) writes.stream().takeWhile(w -> !w.allocates || w.serial < firstLostSerial).count();
      int kept = keepsNewest || random.nextBoolean() ? possible : random.nextInt(possible + 1);
      boolean isLost = i < firstKept || random.nextDouble() < lostShare;
      storeVersion(byAge.get(i).getKey(), writes, isLost ? 0 : kept);
    }
  }

  /** Stores at least the given number of writes to a page. */
  private void storeVersion(long page, List<Write> writes, int least) {
    int kept = least;
    for (int i = least; i < writes.size(); i++) {
      // The file has grown by writing this page back.
      Write write = writes.get(i);
      if (Math.min(write.storedSize, page + PAGE_BYTES) > Math.max(write.oldSize, page)) {
        kept = i + 1;
      }
    }
    writes.subList(0, kept).forEach(write -> write.storeBytes(page, page + PAGE_BYTES));
  }

  /**
   * Lets the device fail to write some of the pages in a range, and returns false if the range has
   * none. The kernel marks them as clean all the same, so that no later sync writes them.
   */
  boolean dropSome(long from, long to) throws IOException {
    long end = Math.max(from, Math.min(to, file.size));
    List<Long> dirty = List.copyOf(pages.subMap(RegularFile.pageStart(from), end).keySet());
    if (dirty.isEmpty()) {
      return false;
    }
    long certain = dirty.get(random.nextInt(dirty.size()));
    double share = Journal.lostShare(random);
    for (long page : dirty) {
      if (page == certain || random.nextDouble() < share) {
        file.droppedPages.put(page, bytesOnDisk(page));
      }
    }
    return true;
  }

  private byte[] bytesOnDisk(long page) throws IOException {
    byte[] bytes = Arrays.copyOf(file.read(page, page + PAGE_BYTES), PAGE_BYTES);
    for (Write write : pages.getOrDefault(page, List.of()).reversed()) {
      if (write.oldSize <= page) {
        return new byte[PAGE_BYTES];
      }
      byte[] old = write.old.getFirst().bytes();
      long end = Math.min(write.end(), page + PAGE_BYTES);
      for (long at = Math.max(write.position, page); at < end; at++) {
        int offset = (int) (at - write.position);
        bytes[(int) (at - page)] = offset < old.length ? old[offset] : 0;
      }
    }
    return bytes;
  }
}

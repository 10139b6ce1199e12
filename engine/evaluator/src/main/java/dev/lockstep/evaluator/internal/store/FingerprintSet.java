package dev.lockstep.evaluator.internal.store;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A set of fingerprints that spills to disk. Fingerprints must be uniformly distributed and must
 * not be 0. This class is thread-safe.
 *
 * <p>The low bits of a fingerprint select a segment, which is a hash table with linear probing.
 * Segments grow independently, so resizing needs little extra memory. Whenever a segment has used
 * up its share of memory, it moves its contents to a {@link SortedRun} on disk.
 *
 * <p>Every fingerprint in a hash table is a member of the set, even while the table is being sorted
 * or after it has been replaced. A lookup that finds its fingerprint therefore needs no lock and no
 * write. Only a lookup that does not find it locks the segment.
 *
 * <p>Growing or spilling a segment takes so long that all threads would soon be waiting for it. All
 * segments become full at about the same time, so a thread that finds its segment busy makes room
 * in other segments instead of waiting.
 */
public final class FingerprintSet implements AutoCloseable {

  private static final int MIN_SEGMENTS = 64;
  private static final int MAX_SEGMENTS = 1024;
  private static final int SEGMENTS_PER_THREAD = 16;
  private static final int MIN_SLOTS = 16;
  private static final int MAX_SLOTS = 1 << 30;

  /** Tables below this size grow fourfold, which saves rehashing and costs little memory. */
  private static final int SMALL_SLOTS = 1 << 13;

  /**
   * The size of a G1 region in a small heap. G1 allocates whole regions for an array that is larger
   * than half a region.
   */
  private static final int REGION_BYTES = 1 << 20;

  private static final int ARRAY_HEADER_BYTES = 64;

  /** A segment is nearly full if at most one in this many of its places is free. */
  private static final int NEARLY_FULL_DIVISOR = 16;

  /**
   * The table of each segment. These references are kept outside the segment objects, because
   * writes to a segment's lock and size would evict them from the caches of reading threads.
   */
  private final long[][] tables;

  /**
   * The Bloom filter of each segment that has spilled to disk. The filters are kept outside the
   * segments for the same reason as the tables.
   */
  private final long[] @Nullable [] filters;

  private final Segment[] segments;
  private final long segmentBytes;
  private final boolean isShared;
  private final Path folder;

  /** The counter from which waiting threads take the next segment to look at. */
  private final AtomicInteger nextToInspect = new AtomicInteger();

  /** Creates an empty set that at most {@code threads} threads use concurrently. */
  public FingerprintSet(int threads, long memoryBytes, Path folder) {
    int count =
        Integer.highestOneBit(
            Math.clamp((long) threads * SEGMENTS_PER_THREAD, MIN_SEGMENTS, MAX_SEGMENTS));
    this.tables = new long[count][MIN_SLOTS];
    this.filters = new long[count][];
    this.segments = new Segment[count];
    this.segmentBytes = memoryBytes / count;
    this.isShared = threads > 1;
    this.folder = folder;
    for (int i = 0; i < count; i++) {
      segments[i] = new Segment(i);
    }
  }

  /**
   * Loads the slots of the given fingerprints into the processor's cache. The loop does not branch
   * on the values that it reads, so the cache misses overlap.
   *
   * @return a number that the caller must store, to prevent the JIT compiler from eliminating the
   *     reads
   */
  public long prefetch(long[] fingerprints, int count) {
    long sum = 0;
    for (int i = 0; i < count; i++) {
      long[] table = tables[segmentOf(fingerprints[i])];
      sum += table[scale(fingerprints[i], table.length)];
      long[] filter = filters[segmentOf(fingerprints[i])];
      if (filter != null) {
        sum += filter[scale(fingerprints[i], filter.length)];
      }
    }
    return sum;
  }

  /**
   * Returns whether a fingerprint is in the in-memory table. This method takes no lock and does not
   * read the disk, so it can return false for a member.
   */
  public boolean containsInMemory(long fingerprint) {
    return find(tables[segmentOf(fingerprint)], fingerprint) >= 0;
  }

  /** Adds a fingerprint, and returns whether it was new. */
  public boolean add(long fingerprint) {
    Segment segment = segments[segmentOf(fingerprint)];
    if (!isShared) {
      return segment.add(fingerprint);
    }
    if (containsInMemory(fingerprint)) {
      return false;
    }
    for (int left = segments.length; segment.isMakingRoom && left > 0; left--) {
      segments[nextToInspect.getAndIncrement() & (segments.length - 1)].makeRoomIfNearlyFull();
    }
    synchronized (segment) {
      return segment.add(fingerprint);
    }
  }

  private int segmentOf(long fingerprint) {
    return (int) fingerprint & (tables.length - 1);
  }

  /** Maps a fingerprint to a number from 0 to {@code bound - 1}. The mapping preserves order. */
  static int scale(long fingerprint, int bound) {
    return (int) ((((fingerprint ^ Long.MIN_VALUE) >>> 32) * bound) >>> 32);
  }

  /**
   * Returns the slot that holds a fingerprint. If it is absent, returns the bitwise complement of
   * the free slot where it belongs.
   */
  private static int find(long[] table, long fingerprint) {
    int slot = scale(fingerprint, table.length);
    for (long found = table[slot]; found != fingerprint; found = table[slot]) {
      if (found == 0) {
        return ~slot;
      }
      if (++slot == table.length) {
        slot = 0;
      }
    }
    return slot;
  }

  private static int slotsIn(long bytes) {
    long usable =
        bytes < REGION_BYTES ? Math.min(bytes, REGION_BYTES / 2) : bytes - bytes % REGION_BYTES;
    return Math.clamp((usable - ARRAY_HEADER_BYTES) / Long.BYTES, MIN_SLOTS, MAX_SLOTS);
  }

  /** Frees the memory and the files of this set. No thread may still be using it. */
  @Override
  public void close() {
    Arrays.fill(tables, null);
    Arrays.fill(filters, null);
    for (Segment segment : segments) {
      if (segment.run != null) {
        segment.run.close();
        segment.run = null;
      }
    }
  }

  private final class Segment {
    private final int index;
    private int size;
    private int maxSize = MIN_SLOTS / 2;
    private @Nullable SortedRun run;
    private volatile boolean isMakingRoom;

    Segment(int index) {
      this.index = index;
    }

    boolean add(long fingerprint) {
      if (size >= maxSize) {
        makeRoom();
      }
      long[] table = tables[index];
      int slot = find(table, fingerprint);
      if (slot >= 0) {
        return false;
      }
      // Insert it even if it is on disk: a fingerprint that was seen twice is likely to recur.
      table[~slot] = fingerprint;
      size++;
      return run == null || !run.contains(fingerprint);
    }

    void makeRoomIfNearlyFull() {
      if (!isMakingRoom) {
        synchronized (this) {
          if (size >= maxSize - maxSize / NEARLY_FULL_DIVISOR) {
            makeRoom();
          }
        }
      }
    }

    private void makeRoom() {
      long start = SerialProfile.now();
      long[] table = tables[index];
      int maxSlots = slotsIn(segmentBytes);
      isMakingRoom = true;
      try {
        if (run == null && table.length < maxSlots) {
          grow(table, maxSlots);
        } else {
          spill(table);
        }
      } finally {
        isMakingRoom = false;
      }
      SerialProfile.add(SerialProfile.Part.FINGERPRINTS, start);
    }

    private void grow(long[] table, int maxSlots) {
      int slots = Math.min(table.length * (table.length < SMALL_SLOTS ? 4 : 2), maxSlots);
      long[] larger = new long[slots];
      for (long fingerprint : table) {
        if (fingerprint != 0) {
          larger[~find(larger, fingerprint)] = fingerprint;
        }
      }
      tables[index] = larger;
      maxSize = slots / 8 * (slots == maxSlots ? 7 : 5);
    }

    /**
     * Moves the contents of the table to disk. From the first spill on, half of the segment's
     * memory is used for the Bloom filter.
     */
    private void spill(long[] table) {
      int slots = slotsIn(segmentBytes / 2);
      if (run == null) {
        long[] filter = new long[slots];
        filters[index] = filter;
        run = new SortedRun(filter, folder);
      }
      run.addAll(table, sort(table));
      if (table.length == slots) {
        Arrays.fill(table, 0);
      } else {
        tables[index] = new long[slots];
      }
      size = 0;
      maxSize = slots / 4 * 3;
    }
  }

  /**
   * Sorts the members of a table into its first slots, and returns their number. Insertion sort
   * takes linear time here, because each member is already near its final position. The few members
   * whose probe sequence wrapped around are inserted last.
   */
  private static int sort(long[] table) {
    List<Long> wrapped = new ArrayList<>();
    int count = 0;
    for (int slot = 0; slot < table.length; slot++) {
      long fingerprint = table[slot];
      if (fingerprint != 0) {
        table[slot] = 0;
        if (scale(fingerprint, table.length) > slot) {
          wrapped.add(fingerprint);
        } else {
          insert(table, count++, fingerprint);
        }
      }
    }
    for (long fingerprint : wrapped) {
      insert(table, count++, fingerprint);
    }
    return count;
  }

  private static void insert(long[] sorted, int count, long fingerprint) {
    int position = count;
    for (; position > 0 && sorted[position - 1] > fingerprint; position--) {
      sorted[position] = sorted[position - 1];
    }
    sorted[position] = fingerprint;
  }
}

package dev.lockstep.raft.internal.storage;

import dev.lockstep.parts.internal.LogFormat;
import dev.lockstep.parts.internal.LogFormat.Cursor;
import dev.lockstep.raft.internal.io.LogPosition;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * The list of the segments that make up the log. Without this list, a log that has lost its first
 * or last segment would look like an intact, shorter log.
 *
 * @param salt a random number that distinguishes the files of this folder from those of other
 *     folders
 * @param first the number of the first segment
 * @param sizes the synced size of each segment; only the last segment can grow beyond its synced
 *     size
 * @param lost an upper bound on the log that the node had before an unfinished repair, or {@link
 *     LogPosition#START} if the folder is not under repair
 */
record Manifest(long salt, long first, List<Long> sizes, LogPosition lost) {

  static final String NAME = "manifest";
  private static final String DRAFT = NAME + ".new";

  /** The size of a segment of which only the existence of its first group is known. */
  static final int UNKNOWN_SIZE = LogFormat.HEADER_BYTES + 1;

  /** The format version, which applies to all files in the folder. */
  private static final int VERSION = 1;

  /** The version of a folder under repair. A release that would ignore the bound rejects it. */
  private static final int REPAIR_VERSION = 2;

  Manifest {
    sizes = List.copyOf(sizes);
  }

  Manifest(long salt, long first, List<Long> sizes) {
    this(salt, first, sizes, LogPosition.START);
  }

  static Manifest read(FolderReader folder) throws IOException {
    if (!folder.list().contains(NAME)) {
      throw CorruptStorageException.missing(folder, NAME);
    }
    LogFormat format = RecordFiles.readFormat(folder, NAME);
    OptionalLong salt = saltOfSegments(folder);
    if (salt.isPresent()
        && salt.getAsLong() != format.salt()
        && IdentityCopy.read(folder).filter(copy -> copy.salt() == salt.getAsLong()).isPresent()) {
      throw CorruptStorageException.foreign(folder, NAME);
    }
    ByteBuffer record;
    try (Cursor cursor = RecordFiles.open(folder, NAME, format, folder.size(NAME))) {
      record = ByteBuffer.wrap(RecordFiles.next(folder, NAME, cursor));
    }
    int version = record.getInt();
    if (version != VERSION && version != REPAIR_VERSION) {
      throw new IOException(
          "%s has version %s of the format, but this library reads only versions %s and %s: use the library that wrote it"
              .formatted(folder.describe(NAME), version, VERSION, REPAIR_VERSION));
    }
    LogPosition lost =
        version == VERSION
            ? LogPosition.START
            : new LogPosition(record.getLong(), record.getLong());
    long first = record.getLong();
    List<Long> sizes = new ArrayList<>();
    while (record.hasRemaining()) {
      sizes.add(record.getLong());
    }
    return new Manifest(format.salt(), first, sizes, lost);
  }

  /** Returns the folder's salt according to the first segment that has an intact header. */
  static OptionalLong saltOfSegments(FolderReader folder) throws IOException {
    for (long number : NumberedFile.SEGMENT.numbers(folder)) {
      try {
        String name = NumberedFile.SEGMENT.name(number);
        return OptionalLong.of(RecordFiles.readFormat(folder, name).salt() - number);
      } catch (CorruptStorageException | FileNotFoundException | NoSuchFileException ignored) {
        // Reading the log reports this damage, if the log still includes the segment.
      }
    }
    return OptionalLong.empty();
  }

  /**
   * Returns whether the log has a later segment, so that a later manifest must have been lost. A
   * segment gets its first mark, and appears in the watermark, only after a manifest lists it.
   */
  boolean isOutdated(FolderReader folder, Watermark watermark) throws IOException {
    for (long number : NumberedFile.SEGMENT.numbers(folder)) {
      try {
        if (number > last() && LogSegment.isMarked(folder, salt, number, LogFormat.HEADER_BYTES)) {
          return true;
        }
      } catch (CorruptStorageException unreadable) {
        if (watermark.equals(Watermark.UNKNOWN)) {
          return true;
        }
      }
    }
    return watermark.segment() > last();
  }

  /** Replaces the manifest on disk atomically. */
  void write(StorageFolder folder) throws IOException {
    int numbers = (isUnderRepair() ? 3 : 1) + sizes.size();
    ByteBuffer record = ByteBuffer.allocate(Integer.BYTES + Long.BYTES * numbers);
    if (isUnderRepair()) {
      record.putInt(REPAIR_VERSION).putLong(lost.term()).putLong(lost.index());
    } else {
      record.putInt(VERSION);
    }
    record.putLong(first);
    sizes.forEach(record::putLong);
    folder.delete(DRAFT);
    try (RecordWriter draft = new RecordWriter(folder, DRAFT, RecordFiles.format(salt), 0)) {
      draft.append(record.array());
      draft.sync();
    }
    folder.rename(DRAFT, NAME);
    folder.sync();
  }

  boolean isUnderRepair() {
    return !lost.equals(LogPosition.START);
  }

  Manifest withLost(LogPosition bound) {
    return new Manifest(salt, first, sizes, bound);
  }

  long last() {
    return first + sizes.size() - 1;
  }

  long size(long segment) {
    return sizes.get((int) (segment - first));
  }

  /**
   * Returns a manifest with the final size of the last segment, if there is one, and with one more
   * segment.
   */
  Manifest withNext(long sizeOfLast, long sizeOfNext) {
    List<Long> longer = new ArrayList<>(sizes);
    if (!longer.isEmpty()) {
      longer.set(longer.size() - 1, sizeOfLast);
    }
    longer.add(sizeOfNext);
    return new Manifest(salt, first, longer, lost);
  }

  Manifest startingAt(long segment) {
    return new Manifest(salt, segment, sizes.subList((int) (segment - first), sizes.size()), lost);
  }
}

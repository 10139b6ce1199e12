package dev.lockstep.raft.internal.storage;

import dev.lockstep.parts.internal.LogFormat;
import dev.lockstep.parts.internal.LogFormat.Cursor;
import dev.lockstep.raft.internal.io.LogPosition;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A position up to which the log is known to be synced. Sync marks inside a log segment also record
 * such positions, but those marks are lost if the end of the segment is cut off. The watermark is
 * written to a separate file after each sync of the log. That file itself is synced only when a
 * segment begins, and when the storage is opened or closed. After a power failure, the watermark
 * may therefore be unreadable, or it may lag behind the position up to which the log was really
 * synced. It is never ahead of that position.
 *
 * <p>Two files hold the watermark, so that the end of the log stays known if one is damaged.
 * Earlier releases write only the first file.
 *
 * <p>Each file has a second record, which repeats the position. A release without the {@link
 * IdentityCopy} overwrites only the first record. If the records agree, no such release has written
 * to the log since the copy was last brought up to date.
 *
 * @param last the end of the Raft log at this position, or empty unless the two records agree
 * @param term the node's term at this position, or 0 unless the two records agree
 * @param closed whether the storage was closed at this position, so that the watermark does not lag
 */
record Watermark(long segment, long offset, Optional<LogPosition> last, long term, boolean closed) {

  static final String NAME = "watermark";
  static final String COPY = "watermark.copy";

  /**
   * The files, in the order of writing. The copy is first, because an upgrade has yet to add it.
   */
  static final List<String> NAMES = List.of(COPY, NAME);

  static final Watermark UNKNOWN = new Watermark(0, 0, Optional.empty(), 0, false);

  private static final int FIRST_BYTES = 2 * Long.BYTES;
  private static final int SECOND_BYTES = 5 * Long.BYTES + 1;

  private static final int SECOND_OFFSET = LogFormat.PREFIX_BYTES + FIRST_BYTES;
  private static final int FILE_BYTES = SECOND_OFFSET + LogFormat.PREFIX_BYTES + SECOND_BYTES;

  private static final Comparator<Watermark> RECENCY =
      Comparator.comparingLong(Watermark::segment)
          .thenComparingLong(Watermark::offset)
          .thenComparing(each -> each.last().isPresent())
          .thenComparing(each -> !each.closed());

  /** Returns the latest watermark that one of the files shows. */
  static Watermark read(FolderReader folder, long salt) throws IOException {
    return Collections.max(List.of(read(folder, NAME, salt), read(folder, COPY, salt)), RECENCY);
  }

  private static Watermark read(FolderReader folder, String name, long salt) throws IOException {
    byte[] file = content(folder, name);
    ByteBuffer first = record(file, 0, FIRST_BYTES, salt);
    ByteBuffer second = record(file, SECOND_OFFSET, SECOND_BYTES, salt);
    ByteBuffer position = first != null ? first : second;
    if (position == null) {
      return UNKNOWN;
    }
    long segment = position.getLong();
    long offset = position.getLong();
    if (first != null
        && second != null
        && second.getLong() == segment
        && second.getLong() == offset) {
      LogPosition last = new LogPosition(second.getLong(), second.getLong());
      return new Watermark(segment, offset, Optional.of(last), second.getLong(), second.get() != 0);
    }
    return new Watermark(segment, offset, Optional.empty(), 0, false);
  }

  /**
   * Returns the damage if the watermark is unknown, and no crash explains that. The log may then
   * have lost its end, even if it ends with a complete group.
   */
  Optional<CorruptStorageException> findLoss(FolderReader folder, Manifest manifest)
      throws IOException {
    if (!equals(UNKNOWN)
        || (isWellFormed(folder, NAME) && isWellFormed(folder, COPY))
        || manifest.sizes().isEmpty()
        || IdentityCopy.read(folder).filter(IdentityCopy::isBlank).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        new CorruptStorageException(
            folder,
            NAME,
            "is missing or unreadable and has no intact copy, so the log may have lost its end"));
  }

  /**
   * Opens one of the files for writing. An unreadable file is replaced, because its sector may be
   * bad.
   */
  static StorageFolder.Editor open(StorageFolder folder, String name) throws IOException {
    if (content(folder, name).length == 0) {
      folder.delete(name);
    }
    return folder.edit(name);
  }

  /** Returns whether a file has its size and its length fields, which no torn write changes. */
  private static boolean isWellFormed(FolderReader folder, String name) throws IOException {
    ByteBuffer file = ByteBuffer.wrap(content(folder, name));
    return file.capacity() == FILE_BYTES
        && file.getInt(0) == FIRST_BYTES
        && file.getInt(SECOND_OFFSET) == SECOND_BYTES;
  }

  /** Returns the bytes of a file, or none if it is missing or cannot be read. */
  private static byte[] content(FolderReader folder, String name) throws IOException {
    if (!folder.list().contains(name)) {
      return new byte[0];
    }
    try (InputStream in = folder.read(name, 0)) {
      return in.readNBytes(FILE_BYTES);
    } catch (CorruptStorageException e) {
      return new byte[0];
    }
  }

  private static @Nullable ByteBuffer record(byte[] file, int offset, int length, long salt)
      throws IOException {
    InputStream in = new ByteArrayInputStream(file, offset, file.length);
    try (Cursor cursor = new Cursor(in, RecordFiles.format(salt), offset, file.length)) {
      return cursor.next() && cursor.record().length == length
          ? ByteBuffer.wrap(cursor.record())
          : null;
    }
  }

  void write(StorageFolder.Editor file, long salt) throws IOException {
    LogFormat format = RecordFiles.format(salt);
    LogPosition end = last.orElseThrow();
    byte[] first =
        format.record(0, ByteBuffer.allocate(FIRST_BYTES).putLong(segment).putLong(offset).array());
    ByteBuffer fields = ByteBuffer.allocate(SECOND_BYTES).putLong(segment).putLong(offset);
    fields.putLong(end.term()).putLong(end.index()).putLong(term).put((byte) (closed ? 1 : 0));
    byte[] second = format.record(first.length, fields.array());
    file.write(0, ByteBuffer.allocate(first.length + second.length).put(first).put(second).array());
  }
}

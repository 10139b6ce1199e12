package dev.lockstep.raft.internal.storage;

import dev.lockstep.parts.internal.LogFormat;
import dev.lockstep.parts.internal.LogFormat.Cursor;
import dev.lockstep.raft.internal.io.LogPosition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A second copy of the few values that no other node can supply. The copy is synced before the log,
 * so its term is never lower than a term in which the node has acted. It is overwritten in place,
 * which takes one sync. If that write is torn, the next start restores the copy from the log.
 *
 * @param lost the same bound as in {@link Manifest#lost}
 * @param identity the identity, or no bytes if none has been saved
 */
record IdentityCopy(long salt, long term, LogPosition lost, ByteBuffer identity) {

  static final String NAME = "identity";

  private static final String DRAFT = NAME + ".new";
  private static final int NUMBERS_BYTES = 3 * Long.BYTES;

  IdentityCopy(long salt, long term, LogPosition lost, byte[] identity) {
    this(salt, term, lost, ByteBuffer.wrap(identity));
  }

  /** Returns the copy, or an empty result if it is missing or damaged. */
  static Optional<IdentityCopy> read(FolderReader folder) throws IOException {
    if (!folder.list().contains(NAME)) {
      return Optional.empty();
    }
    try {
      LogFormat format = RecordFiles.readFormat(folder, NAME);
      try (Cursor cursor = RecordFiles.open(folder, NAME, format, folder.size(NAME))) {
        ByteBuffer record = ByteBuffer.wrap(RecordFiles.next(folder, NAME, cursor));
        if (record.remaining() < NUMBERS_BYTES) {
          return Optional.empty();
        }
        long term = record.getLong();
        LogPosition lost = new LogPosition(record.getLong(), record.getLong());
        byte[] identity = new byte[record.remaining()];
        record.get(identity);
        return Optional.of(new IdentityCopy(~format.salt(), term, lost, identity));
      }
    } catch (CorruptStorageException e) {
      return Optional.empty();
    }
  }

  /** Returns whether the node has saved nothing yet, as after a crash during its first start. */
  boolean isBlank() {
    return term == 0 && !identity.hasRemaining();
  }

  byte[] identityBytes() {
    byte[] bytes = new byte[identity.remaining()];
    identity.get(0, bytes);
    return bytes;
  }

  /** Writes and syncs the copy. */
  void write(StorageFolder folder) throws IOException {
    if (read(folder).isPresent()) {
      write(folder, NAME);
    } else {
      // A write in place would fail if the file has a bad sector.
      replace(folder);
    }
  }

  /** Replaces the copy atomically, which is necessary while the log cannot restore it. */
  void replace(StorageFolder folder) throws IOException {
    write(folder, DRAFT);
    folder.rename(DRAFT, NAME);
    folder.sync();
  }

  private void write(StorageFolder folder, String name) throws IOException {
    ByteBuffer fields = ByteBuffer.allocate(NUMBERS_BYTES + identity.remaining());
    fields.putLong(term).putLong(lost.term()).putLong(lost.index()).put(identityBytes());
    // The salt differs from the manifest's, so that neither file can be mistaken for the other.
    LogFormat format = RecordFiles.format(~salt);
    byte[] record = format.record(LogFormat.HEADER_BYTES, fields.array());
    ByteBuffer content = ByteBuffer.allocate(LogFormat.HEADER_BYTES + record.length);
    try (StorageFolder.Editor file = folder.edit(name)) {
      file.write(0, content.put(format.header()).put(record).array());
      file.truncate(content.capacity());
      file.sync();
    }
  }
}

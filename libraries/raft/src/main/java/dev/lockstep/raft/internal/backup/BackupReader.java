package dev.lockstep.raft.internal.backup;

import dev.lockstep.parts.internal.ForcibleFile;
import dev.lockstep.raft.internal.io.FrameTransport;
import dev.lockstep.raft.internal.wire.BackupPart;
import dev.lockstep.raft.internal.wire.BackupSink;
import dev.lockstep.raft.internal.wire.EntryPayload;
import dev.lockstep.raft.internal.wire.MalformedDataException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads a backup file once, and verifies its checksums and its structure. */
public final class BackupReader implements BackupSource {

  private final InputStream in;
  private final String name;
  private final MessageDigest digest = BackupFormat.newDigest();
  private @Nullable Instant created;
  private BackupPart.@Nullable Start start;
  private long offset;
  private long recordOffset;
  private boolean hasSnapshot;
  private long index;
  private long term;

  /** Creates a reader for a stream, which messages call {@code name}. */
  public BackupReader(InputStream in, String name) {
    this.in = in;
    this.name = name;
  }

  /** Returns a source that reads a file. */
  public static BackupSource of(Path file) {
    return sink -> {
      try (InputStream in = open(file)) {
        return new BackupReader(in, file.toString()).readInto(sink);
      }
    };
  }

  static InputStream open(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException(
          file + " is a folder, but a backup is a file: use recover for the folder of a node");
    }
    if (!Files.exists(file)) {
      throw new IOException(file + " does not exist");
    }
    return ForcibleFile.readFrom(file, 0);
  }

  /** Returns when the backup began, if the header has been read. */
  Optional<Instant> created() {
    return Optional.ofNullable(created);
  }

  /** Returns the first part, if it has been read. */
  Optional<BackupPart.Start> start() {
    return Optional.ofNullable(start);
  }

  @Override
  public byte[] readInto(BackupSink sink) throws IOException {
    readHeader();
    BackupPart part;
    do {
      part = readPart();
      sink.accept(part);
    } while (!(part instanceof BackupPart.End));
    recordOffset = offset;
    byte[] expected = digest.digest();
    check(Arrays.equals(expected, read(expected.length)), "its digest is wrong");
    recordOffset = offset;
    check(readUpTo(1).length == 0, "more bytes follow its end");
    return expected;
  }

  private void readHeader() throws IOException {
    byte[] magic = ByteBuffer.allocate(Long.BYTES).putLong(BackupFormat.MAGIC).array();
    byte[] header = readUpTo(BackupFormat.HEADER_BYTES);
    int known = Math.min(header.length, magic.length);
    if (!Arrays.equals(header, 0, known, magic, 0, known)) {
      throw new IOException(
          name
              + " is not a backup of lockstep-raft, or its first bytes are damaged. If it is"
              + " compressed, unpack it first");
    }
    count(header, BackupFormat.HEADER_BYTES);
    check(
        ByteBuffer.wrap(read(Integer.BYTES)).getInt() == BackupFormat.checksum(0, header),
        "the checksum of its header is wrong");
    int version = ByteBuffer.wrap(header).getInt(Long.BYTES);
    if (version != BackupFormat.VERSION) {
      throw new IOException(
          "the backup %s has version %s of the format: use a newer lockstep-raft"
              .formatted(name, version));
    }
    created = Instant.ofEpochMilli(ByteBuffer.wrap(header).getLong(Long.BYTES + Integer.BYTES));
  }

  private BackupPart readPart() throws IOException {
    recordOffset = offset;
    ByteBuffer prefix = ByteBuffer.wrap(read(2 * Integer.BYTES));
    int length = prefix.getInt();
    check(length > 0 && length <= FrameTransport.MAX_FRAME_BYTES, "a record has a wrong length");
    byte[] bytes = read(length);
    check(
        prefix.getInt() == BackupFormat.checksum(recordOffset, bytes),
        "the checksum of a record is wrong");
    try {
      BackupPart part = BackupPart.decode(bytes);
      check(continuesWith(part), "its parts do not form a log");
      return part;
    } catch (MalformedDataException e) {
      throw new IOException(
          "the backup %s needs a newer lockstep-raft: %s".formatted(name, e.getMessage()), e);
    }
  }

  /** Advances past a part, and returns whether the part may follow the earlier ones. */
  private boolean continuesWith(BackupPart part) {
    BackupPart.Start first = start;
    if (first == null) {
      if (part instanceof BackupPart.Start found) {
        start = found;
        index = found.snapshotIndex();
        term = found.snapshotTerm();
      }
      return start != null;
    }
    boolean lacksSnapshot = first.snapshotIndex() > 0 && !hasSnapshot;
    return switch (part) {
      case BackupPart.Start ignored -> false;
      case BackupPart.Chunk ignored -> {
        hasSnapshot = true;
        yield index > 0 && index == first.snapshotIndex();
      }
      case BackupPart.Entries(var entries) ->
          !lacksSnapshot && entries.stream().allMatch(this::continuesWith);
      case BackupPart.End() ->
          !lacksSnapshot && index == first.lastIndex() && term == first.lastTerm();
    };
  }

  private boolean continuesWith(BackupPart.Entry entry) {
    EntryPayload.decode(entry.payload());
    boolean isInOrder = entry.term() >= term;
    index++;
    term = entry.term();
    return isInOrder;
  }

  private byte[] read(int length) throws IOException {
    return count(readUpTo(length), length);
  }

  private byte[] readUpTo(int length) throws IOException {
    try {
      return in.readNBytes(length);
    } catch (IOException e) {
      throw new DamagedBackupException(name, offset, "cannot be read: " + e.getMessage());
    }
  }

  private byte[] count(byte[] bytes, int expectedLength) throws IOException {
    offset += bytes.length;
    if (bytes.length < expectedLength) {
      throw new DamagedBackupException(name, offset, "is truncated");
    }
    digest.update(bytes);
    return bytes;
  }

  private void check(boolean holds, String problem) throws IOException {
    if (!holds) {
      throw new DamagedBackupException(name, recordOffset, "is damaged, because " + problem);
    }
  }
}

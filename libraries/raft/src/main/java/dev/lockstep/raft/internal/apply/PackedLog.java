package dev.lockstep.raft.internal.apply;

import dev.lockstep.raft.internal.io.RaftStorage;
import dev.lockstep.raft.internal.runtime.TaskRunner;
import dev.lockstep.raft.internal.wire.ClientFrame;
import dev.lockstep.raft.internal.wire.EntryPayload;
import dev.lockstep.raft.internal.wire.WireEncoder;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * A snapshot that consists of an earlier snapshot and the entries after it. It can be written
 * without the state machine and under any index, and its commands keep their own indexes. A log can
 * skip indexes only with a snapshot, so a restored cluster begins with one of this kind.
 */
public final class PackedLog {

  /**
   * The first byte of such a snapshot. Other snapshots begin with the version of their sessions.
   */
  static final int VERSION = 2;

  private PackedLog() {}

  /** Packs the snapshot and the entries of a storage into a snapshot with a new index. */
  public static void write(RaftStorage storage, long snapshotIndex, long lastIndex, long newIndex)
      throws IOException {
    long snapshotBytes;
    try (InputStream in = open(storage, snapshotIndex)) {
      snapshotBytes = in.transferTo(OutputStream.nullOutputStream());
    }
    try (RaftStorage.SnapshotWriter out = storage.createSnapshot(newIndex);
        InputStream in = open(storage, snapshotIndex)) {
      append(
          out,
          new WireEncoder()
              .tag(VERSION)
              .number(snapshotIndex)
              .number(lastIndex)
              .number(snapshotBytes));
      byte[] chunk = new byte[1 << 16];
      for (int count = in.read(chunk); count > 0; count = in.read(chunk)) {
        out.write(chunk, 0, count);
      }
      for (long index = snapshotIndex + 1; index <= lastIndex; index++) {
        append(out, new WireEncoder().bytes(storage.read(index)));
      }
      out.finish();
    }
  }

  private static InputStream open(RaftStorage storage, long index) throws IOException {
    return index == 0 ? InputStream.nullInputStream() : storage.openSnapshot(index);
  }

  private static void append(RaftStorage.SnapshotWriter out, WireEncoder fields)
      throws IOException {
    byte[] bytes = fields.toBytes();
    out.write(bytes, 0, bytes.length);
  }

  /** Restores a state from the bytes after the version. See {@link ReplicatedState#restore}. */
  static void restore(DataInputStream in, ReplicatedState state, TaskRunner.Action makeEmpty)
      throws IOException {
    long snapshotIndex = in.readLong();
    long lastIndex = in.readLong();
    InputStream snapshot = new Section(in, in.readLong());
    if (snapshotIndex == 0) {
      makeEmpty.run();
    } else {
      state.restore(snapshot, makeEmpty);
      snapshot.transferTo(OutputStream.nullOutputStream());
    }
    for (long index = snapshotIndex + 1; index <= lastIndex; index++) {
      EntryPayload entry = EntryPayload.decode(in.readNBytes(in.readInt()));
      if (entry instanceof EntryPayload.SessionReset(long sessionBase)) {
        state.resetSessions(sessionBase);
      } else if (entry instanceof EntryPayload.Requests(List<byte[]> frames)) {
        for (byte[] frame : frames) {
          state.apply(index, (ClientFrame.Request) ClientFrame.decode(frame), response -> {});
        }
      }
    }
  }

  /** The next bytes of a stream, which look like a whole file to the state machine. */
  private static final class Section extends InputStream {
    private final DataInputStream in;
    private long remaining;

    Section(DataInputStream in, long size) {
      this.in = in;
      this.remaining = size;
    }

    @Override
    public int read() throws IOException {
      if (remaining == 0) {
        return -1;
      }
      remaining--;
      return in.readUnsignedByte();
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      int count = (int) Math.min(length, remaining);
      in.readFully(bytes, offset, count);
      remaining -= count;
      return count == 0 && length > 0 ? -1 : count;
    }

    @Override
    public int available() {
      return Math.clamp(remaining, 0, Integer.MAX_VALUE);
    }
  }
}

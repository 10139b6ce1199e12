package dev.lockstep.evaluator.internal.store;

import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Queue;

/**
 * The states that one level of the queue had at some moment. Blocks are immutable, so one thread
 * can write a snapshot while the search goes on. This class is not thread-safe.
 */
public final class LevelSnapshot implements AutoCloseable {

  private final Queue<QueueLevel.Entry> entries;
  private final List<ScratchFile> files;

  LevelSnapshot(Queue<QueueLevel.Entry> entries, List<ScratchFile> files) {
    this.entries = entries;
    this.files = files;
  }

  /**
   * Writes the number of blocks, and then the blocks for {@link BlockCodec#read}. Each block is
   * released once it is written, so this method can be called only once.
   */
  public void write(DataOutput out, BlockCodec codec) throws IOException {
    out.writeInt(entries.size());
    for (QueueLevel.Entry entry; (entry = entries.poll()) != null; ) {
      ByteBuffer bytes =
          switch (entry) {
            case StateBlock block -> codec.encode(block);
            case QueueLevel.Spilled spilled -> spilled.bytes(codec);
          };
      out.write(bytes.array(), bytes.arrayOffset(), bytes.limit());
    }
  }

  @Override
  public void close() {
    entries.clear();
    files.forEach(ScratchFile::close);
    files.clear();
  }
}

package dev.lockstep.evaluator.internal.store;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A FIFO queue of the states at one depth of the search. The states are stored in blocks. The first
 * blocks are kept in memory. The others are written to one file for each thread, and no thread
 * holds the lock while it reads or writes. This class is thread-safe, but all blocks must be added
 * before any is taken.
 */
final class QueueLevel implements AutoCloseable {

  /** A block of states in memory or in a file. */
  sealed interface Entry permits StateBlock, Spilled {
    int size();
  }

  /** A block that a {@link BlockCodec} has encoded into {@code length} bytes of a file. */
  record Spilled(ScratchFile file, long position, int length, int size) implements Entry {

    static Spilled of(StateBlock block, BlockCodec codec, ScratchFile file) {
      ByteBuffer bytes = codec.encode(block);
      int length = bytes.remaining();
      return new Spilled(file, file.append(bytes), length, block.size());
    }

    ByteBuffer bytes(BlockCodec codec) {
      ByteBuffer bytes = codec.buffer(length);
      file.read(position, bytes);
      return bytes.flip();
    }

    StateBlock read(BlockCodec codec) {
      return codec.decode(bytes(codec));
    }
  }

  private final Deque<Entry> entries = new ArrayDeque<>();

  /** The file of each thread, by the thread's codec. */
  private final IdentityHashMap<BlockCodec, ScratchFile> files = new IdentityHashMap<>();

  private final long memoryBytes;
  private final Path folder;
  private long addedBytes;
  private volatile long size;

  QueueLevel(long memoryBytes, Path folder) {
    this.memoryBytes = memoryBytes;
    this.folder = folder;
  }

  long size() {
    return size;
  }

  void add(StateBlock block, long bytes, BlockCodec codec) {
    ScratchFile file;
    synchronized (this) {
      addedBytes += bytes;
      if (addedBytes <= memoryBytes) {
        add(block);
        return;
      }
      file = files.computeIfAbsent(codec, absent -> new ScratchFile(folder));
    }
    add(Spilled.of(block, codec, file));
  }

  private synchronized void add(Entry entry) {
    long start = SerialProfile.now();
    entries.add(entry);
    size += entry.size();
    SerialProfile.add(SerialProfile.Part.QUEUE, start);
  }

  /** Removes and returns at most {@code wanted} states, or returns null if none are left. */
  @Nullable StateBlock take(int wanted, BlockCodec codec) {
    return switch (takeEntry(wanted)) {
      case null -> null;
      case StateBlock block -> block;
      case Spilled spilled -> split(spilled.read(codec), wanted);
    };
  }

  private synchronized @Nullable Entry takeEntry(int wanted) {
    long start = SerialProfile.now();
    Entry entry = entries.poll();
    if (entry != null) {
      if (entry instanceof StateBlock block && block.size() > wanted) {
        entries.addFirst(block.slice(block.from() + wanted, block.to()));
        entry = block.slice(block.from(), block.from() + wanted);
      }
      size -= entry.size();
    }
    SerialProfile.add(SerialProfile.Part.QUEUE, start);
    return entry;
  }

  /** Returns the first {@code wanted} states of a block that was taken, and puts the rest back. */
  private StateBlock split(StateBlock block, int wanted) {
    if (block.size() <= wanted) {
      return block;
    }
    putBack(block.slice(block.from() + wanted, block.to()));
    return block.slice(block.from(), block.from() + wanted);
  }

  /** Returns states that were taken to the front of this level. */
  synchronized void putBack(StateBlock block) {
    entries.addFirst(block);
    size += block.size();
  }

  /** Returns the current blocks, whose files stay open until the result is closed. */
  synchronized LevelSnapshot snapshot() {
    List<ScratchFile> retained = new ArrayList<>(files.values());
    retained.forEach(ScratchFile::retain);
    return new LevelSnapshot(new ArrayDeque<>(entries), retained);
  }

  /** Empties this level, which can then be reused for another depth. */
  @Override
  public synchronized void close() {
    entries.clear();
    addedBytes = 0;
    size = 0;
    if (!files.isEmpty()) {
      files.values().forEach(ScratchFile::close);
      files.clear();
    }
  }
}

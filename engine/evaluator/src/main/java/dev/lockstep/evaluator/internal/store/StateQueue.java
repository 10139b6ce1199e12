package dev.lockstep.evaluator.internal.store;

import dev.lockstep.evaluator.internal.value.Sets;
import dev.lockstep.evaluator.internal.value.Value;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The queue of a breadth-first search. States are taken from the current level and added to the
 * next level. Each thread takes and adds states through its own {@link Handle}, one block of states
 * at a time. If there is only one handle, the order of the states is preserved.
 */
public final class StateQueue implements AutoCloseable {

  private static final int MAX_BLOCK_STATES = 1024;
  private static final long MAX_BLOCK_BYTES = 16 << 20;

  /**
   * The memory that a state needs in addition to its variables: its fingerprint, and unused array
   * capacity.
   */
  private static final int STATE_BYTES = 2 * Long.BYTES;

  /**
   * The memory that is added for each unshared variable. An integer may be a separate object, even
   * though its weight counts only a reference.
   */
  private static final int ATOM_BYTES = 40;

  private final int variables;
  private final long blockBytes;
  private final PredecessorLog log;
  private final AtomTable atoms = new AtomTable();
  private final List<Handle> handles = new CopyOnWriteArrayList<>();
  private QueueLevel current;
  private QueueLevel next;

  /** The states that were added before a checkpoint, or through handles that were released. */
  private long earlierCount;

  /** Creates an empty queue that records the origin of each added state in {@code log}. */
  public StateQueue(int variables, int threads, long memoryBytes, Path folder, PredecessorLog log) {
    this.variables = variables;
    this.log = log;
    // Each level gets a third of the memory. The handles share the last third, and each needs room
    // for two blocks and a codec.
    this.blockBytes = Math.min(memoryBytes / 3 / threads / 3, MAX_BLOCK_BYTES);
    this.current = new QueueLevel(memoryBytes / 3, folder);
    this.next = new QueueLevel(memoryBytes / 3, folder);
  }

  public Handle newHandle() {
    Handle handle = new Handle();
    handles.add(handle);
    return handle;
  }

  /** Returns the number of states that were ever added. It may be stale while others add states. */
  public synchronized long added() {
    long sum = earlierCount;
    for (Handle handle : handles) {
      sum += handle.added;
    }
    return sum;
  }

  /** Includes the states of a checkpoint in {@link #added}. */
  public synchronized void countEarlier(long states) {
    earlierCount += states;
  }

  /** Returns the table to which the blocks of a {@link #snapshot} refer. */
  public AtomTable atoms() {
    return atoms;
  }

  /** Returns the current and the next level. All handles must be flushed and idle. */
  public List<LevelSnapshot> snapshot() {
    return List.of(current.snapshot(), next.snapshot());
  }

  /** Returns the number of states in the current level that have not been taken. */
  public long remaining() {
    return current.size();
  }

  /**
   * Moves to the next level, and returns whether it has any states. All handles must be flushed and
   * idle.
   */
  public boolean advance() {
    QueueLevel finished = current;
    finished.close();
    current = next;
    next = finished;
    return remaining() > 0;
  }

  @Override
  public synchronized void close() {
    earlierCount = added();
    handles.clear();
    current.close();
    next.close();
  }

  /** One thread's access point to the queue. It buffers added states until they fill a block. */
  public final class Handle {
    private final BlockCodec codec = new BlockCodec(variables, atoms, blockBytes / 2);
    private final long[] origins = new long[MAX_BLOCK_STATES];
    private Value[] values = new Value[variables];
    private long[] fingerprints = new long[1];
    private int size;
    private long bytes;
    private long added;

    private Handle() {}

    /**
     * Takes at most {@code wanted} states from the current level, or returns null if none are left.
     */
    public @Nullable StateBlock take(int wanted) {
      return current.take(wanted, codec);
    }

    /** Returns states that were taken to the front of the current level. */
    public void putBack(StateBlock block) {
      current.putBack(block);
    }

    /** Adds states from a checkpoint to the next level. They keep their numbers. */
    public void restore(StateBlock block) {
      long sum = 0;
      for (int i = block.from(); i < block.to(); i++) {
        sum += bytesOf(block.values(), i * variables);
      }
      next.add(block, sum, codec);
    }

    /**
     * Copies a state into the next level. {@code origin} is encoded as in {@link PredecessorLog}.
     */
    public void add(Value[] state, int offset, long fingerprint, long origin) {
      if (size == fingerprints.length) {
        fingerprints = Arrays.copyOf(fingerprints, Math.min(2 * size, MAX_BLOCK_STATES));
        values = Sets.copy(values, fingerprints.length * variables);
      }
      int start = size * variables;
      System.arraycopy(state, offset, values, start, variables);
      bytes += bytesOf(values, start);
      fingerprints[size] = fingerprint;
      origins[size] = origin;
      added++;
      if (++size == MAX_BLOCK_STATES || bytes >= blockBytes) {
        flush();
      }
    }

    /**
     * Estimates the memory of a state, assuming that it shares only whole variables with the
     * preceding state.
     */
    private long bytesOf(Value[] states, int start) {
      long sum = STATE_BYTES + (long) variables * Integer.BYTES;
      for (int i = start; i < start + variables; i++) {
        if (start == 0 || states[i] != states[i - variables]) {
          sum += ATOM_BYTES + (long) states[i].weight() * Integer.BYTES;
        }
      }
      return sum;
    }

    /** Moves the buffered states to the next level of the queue. */
    public void flush() {
      if (size > 0) {
        long first = log.append(origins, fingerprints, size);
        next.add(new StateBlock(values, fingerprints, first, 0, size), bytes, codec);
        values = new Value[size * variables];
        fingerprints = new long[size];
        size = 0;
        bytes = 0;
      }
    }
  }
}

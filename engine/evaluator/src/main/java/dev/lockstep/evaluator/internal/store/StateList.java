package dev.lockstep.evaluator.internal.store;

import dev.lockstep.common.internal.LruMap;
import dev.lockstep.evaluator.internal.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * An append-only list of states in a temporary file. The most recently used blocks are cached, so
 * reading is fast if it follows a few ascending sequences of indexes. This class is not
 * thread-safe.
 */
public final class StateList implements AutoCloseable {

  private static final int BLOCK_STATES = 64;

  private final int variables;
  private final BlockCodec codec;
  private final ScratchFile file;
  private final List<QueueLevel.Spilled> blocks = new ArrayList<>();
  private final Map<Integer, StateBlock> cache;
  private final Value[] tail;
  private int tailSize;

  /** Creates an empty list that keeps at most {@code cachedBlocks} blocks in memory. */
  public StateList(int variables, int cachedBlocks, Path folder) {
    this.variables = variables;
    this.codec = new BlockCodec(variables, new AtomTable());
    this.file = new ScratchFile(folder);
    this.tail = new Value[BLOCK_STATES * variables];
    this.cache = new LruMap<>(cachedBlocks);
  }

  public void add(Value[] state) {
    if (tailSize == BLOCK_STATES) {
      StateBlock block = new StateBlock(tail, new long[BLOCK_STATES], 0, 0, BLOCK_STATES);
      blocks.add(QueueLevel.Spilled.of(block, codec, file));
      tailSize = 0;
    }
    System.arraycopy(state, 0, tail, tailSize++ * variables, variables);
  }

  public Value[] get(long index) {
    int block = (int) (index / BLOCK_STATES);
    int offset = (int) (index % BLOCK_STATES) * variables;
    Value[] values =
        block == blocks.size()
            ? tail
            : cache.computeIfAbsent(block, absent -> blocks.get(block).read(codec)).values();
    return Arrays.copyOfRange(values, offset, offset + variables);
  }

  @Override
  public void close() {
    file.close();
  }
}

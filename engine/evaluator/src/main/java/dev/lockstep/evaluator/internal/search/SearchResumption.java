package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.search.SearchCheckpoints.MismatchException;
import dev.lockstep.evaluator.internal.store.AtomTable;
import dev.lockstep.evaluator.internal.store.BlockCodec;
import dev.lockstep.evaluator.internal.store.LongLog;
import dev.lockstep.evaluator.internal.store.StateBlock;
import dev.lockstep.evaluator.internal.store.StateQueue;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Fills the empty stores of a search from the files of a {@link SearchSnapshot}. The stored
 * fingerprints and the stored state graph are used only if the same build has written them, and if
 * every stored state still has its stored fingerprint. Otherwise a {@link SearchReplay} recomputes
 * them.
 */
final class SearchResumption {

  private static final int PREFETCHED_FINGERPRINTS = 64;

  private final int variables;
  private final SearchCheckpoints checkpoints;
  private final SearchStores stores;
  private final SearchLogs logs;
  private final SearchObserver.@Nullable Factory observers;
  private final SearchReplay replay;
  private final int[] storedIndexes;
  private boolean needsReplay;

  SearchResumption(
      SplitModel split,
      SearchOptions options,
      SearchCheckpoints checkpoints,
      SearchStores stores,
      SearchLogs logs,
      SearchObserver.@Nullable Factory observers) {
    this.variables = split.model().variables();
    this.checkpoints = checkpoints;
    this.stores = stores;
    this.logs = logs;
    this.observers = observers;
    this.replay = new SearchReplay(split, options, stores.seen(), logs);
    this.storedIndexes = IntStream.range(0, variables).map(checkpoints::storedIndex).toArray();
    this.needsReplay = checkpoints.start() == SearchCheckpoints.Start.MIGRATE;
  }

  static SearchCursor readCursor(SearchCheckpoints checkpoints) throws IOException {
    try (DataInputStream in = open(checkpoints, SearchSnapshot.SEARCH_FILE)) {
      return SearchCursor.read(in);
    }
  }

  /** Fills the stores, and returns whether the derived files were recomputed. */
  boolean restore() throws IOException {
    BlockCodec codec;
    try (DataInputStream in = open(checkpoints, SearchSnapshot.ATOMS_FILE)) {
      codec =
          new BlockCodec(
              variables, AtomTable.read(in, checkpoints::string, checkpoints::modelValue));
    }
    SearchCursor cursor;
    Map<Long, SampledState> sample = new LinkedHashMap<>();
    try (DataInputStream in = open(checkpoints, SearchSnapshot.SEARCH_FILE)) {
      cursor = SearchCursor.read(in);
      StateQueue.Handle queue = stores.queue().newHandle();
      readLevel(in, codec, queue);
      stores.queue().advance();
      readLevel(in, codec, queue);
      for (int left = in.readInt(); left > 0; left--) {
        StateBlock one = rehash(codec.read(in));
        sample.put(
            one.fingerprint(0),
            new SampledState(one.values(), in.readInt(), in.readInt(), in.readLong()));
      }
      for (int left = in.readInt(); left > 0; left--) {
        stores.sample().offerWarned(reorder(codec.read(in).values()), 0);
      }
    }
    logs.origins().load();
    if (needsReplay) {
      checkpoints.discard(SearchLogs.DERIVED_FILES);
      recordGraph();
      replay.run(observers);
      sample.replaceAll((fingerprint, sampled) -> replay.sample(sampled.state(), sampled.level()));
    } else {
      loadFingerprints();
      logs.graph().load();
      recordGraph();
    }
    sample.forEach(stores.sample()::add);
    long distinct = cursor.progress().distinct();
    if (logs.origins().size() != distinct || logs.fingerprints().size() != distinct) {
      throw new MismatchException();
    }
    return needsReplay;
  }

  private void recordGraph() {
    if (observers != null) {
      observers.recordIn(logs.graph());
    }
  }

  private void readLevel(DataInputStream in, BlockCodec codec, StateQueue.Handle queue)
      throws IOException {
    for (int left = in.readInt(); left > 0; left--) {
      EvaluationException.throwIfInterrupted();
      StateBlock block = rehash(codec.read(in));
      replay.expectUnexpanded(block);
      queue.restore(block);
    }
  }

  /** Returns a stored block with today's order of variables and today's fingerprints. */
  private StateBlock rehash(StateBlock stored) {
    Value[] values = reorder(stored.values());
    long[] fingerprints = new long[stored.size()];
    for (int i = 0; i < fingerprints.length; i++) {
      fingerprints[i] = replay.fingerprint(values, i * variables);
      needsReplay |= fingerprints[i] != stored.fingerprint(i);
    }
    return new StateBlock(values, fingerprints, stored.number(0), 0, fingerprints.length);
  }

  private Value[] reorder(Value[] stored) {
    Value[] values = new Value[stored.length];
    for (int offset = 0; offset < values.length; offset += variables) {
      for (int i = 0; i < variables; i++) {
        values[offset + i] = stored[offset + storedIndexes[i]];
      }
    }
    return values;
  }

  private void loadFingerprints() {
    logs.fingerprints().load();
    long[] batch = new long[PREFETCHED_FINGERPRINTS + 1];
    for (LongLog.Reader stored = logs.fingerprints().reader(); stored.hasNext(); ) {
      EvaluationException.throwIfInterrupted();
      int count = 0;
      while (count < PREFETCHED_FINGERPRINTS && stored.hasNext()) {
        batch[count++] = stored.next();
      }
      // The last element only keeps the JIT compiler from eliminating the reads.
      batch[PREFETCHED_FINGERPRINTS] = stores.seen().prefetch(batch, count);
      for (int i = 0; i < count; i++) {
        if (!stores.seen().add(batch[i])) {
          throw new MismatchException();
        }
      }
    }
  }

  private static DataInputStream open(SearchCheckpoints checkpoints, String name)
      throws IOException {
    return new DataInputStream(
        new BufferedInputStream(
            Files.newInputStream(checkpoints.directory().resolve(name)),
            SearchSnapshot.BUFFER_BYTES));
  }
}

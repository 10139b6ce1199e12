package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.store.AtomTable;
import dev.lockstep.evaluator.internal.store.BlockCodec;
import dev.lockstep.evaluator.internal.store.LevelSnapshot;
import dev.lockstep.evaluator.internal.store.StateBlock;
import dev.lockstep.evaluator.internal.value.Value;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The state of a search at a moment at which its workers were idle. Taking a snapshot copies no
 * states. One thread can write it while the search goes on, and {@link SearchResumption} reads it.
 * Decision 0020 describes the format.
 */
public final class SearchSnapshot implements AutoCloseable {

  static final String SEARCH_FILE = "search.chkpt";
  static final String ATOMS_FILE = "atoms.chkpt";
  static final int BUFFER_BYTES = 1 << 16;

  /** The files that {@link #write} creates. A running search does not read them. */
  public static final List<String> FILES = List.of(SEARCH_FILE, ATOMS_FILE);

  private final SearchCursor cursor;
  private final Map<String, Long> logLengths;
  private final AtomTable atoms;
  private final BlockCodec codec;
  private final Map<Long, SampledState> sample;
  private final List<Value[]> warnedStates;
  private final List<LevelSnapshot> levels;

  SearchSnapshot(int variables, SearchCursor cursor, SearchStores stores, SearchLogs logs) {
    this.cursor = cursor;
    this.logLengths = logs.flush();
    this.atoms = stores.queue().atoms();
    this.codec = new BlockCodec(variables, atoms);
    this.sample = stores.sample().byFingerprint();
    this.warnedStates = stores.sample().warnedStates();
    this.levels = stores.queue().snapshot();
  }

  public SearchProgress progress() {
    return cursor.progress();
  }

  /**
   * Returns the lengths that the append-only files had, by name. The bytes that the search appends
   * later do not belong to this snapshot.
   */
  public Map<String, Long> logLengths() {
    return logLengths;
  }

  /** Writes the files other than the append-only ones. This method can be called only once. */
  public void write(Path directory) throws IOException {
    try (DataOutputStream out = replace(directory.resolve(SEARCH_FILE))) {
      cursor.write(out);
      for (LevelSnapshot level : levels) {
        level.write(out, codec);
      }
      out.writeInt(sample.size());
      for (Map.Entry<Long, SampledState> entry : sample.entrySet()) {
        SampledState sampled = entry.getValue();
        write(sampled.state(), entry.getKey(), out);
        out.writeInt(sampled.level());
        out.writeInt(sampled.successors());
        out.writeLong(sampled.fingerprintSum());
      }
      out.writeInt(warnedStates.size());
      for (Value[] state : warnedStates) {
        write(state, 0, out);
      }
    } catch (UncheckedIOException e) {
      throw new IOException(e.getMessage(), e);
    }
    // The table is written last, because encoding the states adds to it.
    try (DataOutputStream out = replace(directory.resolve(ATOMS_FILE))) {
      atoms.write(out);
    }
  }

  private void write(Value[] state, long fingerprint, DataOutputStream out) throws IOException {
    ByteBuffer bytes = codec.encode(new StateBlock(state, new long[] {fingerprint}, 0, 0, 1));
    out.write(bytes.array(), bytes.arrayOffset(), bytes.limit());
  }

  /** Opens a new file, because the existing one may be hard-linked into a checkpoint. */
  private static DataOutputStream replace(Path file) throws IOException {
    Files.deleteIfExists(file);
    return new DataOutputStream(
        new BufferedOutputStream(Files.newOutputStream(file), BUFFER_BYTES));
  }

  @Override
  public void close() {
    levels.forEach(LevelSnapshot::close);
  }
}

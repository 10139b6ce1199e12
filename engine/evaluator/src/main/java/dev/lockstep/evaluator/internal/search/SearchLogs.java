package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.store.LongLog;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The append-only files of a search with checkpoints. The workers write them all the time, so a
 * checkpoint needs only their lengths.
 *
 * @param origins the origin of each state, by its number
 * @param fingerprints the fingerprint of each state, by its number
 * @param graph the records of the {@link SearchObserver observers}
 */
record SearchLogs(LongLog origins, LongLog fingerprints, LongLog graph) implements AutoCloseable {

  private static final String ORIGINS = "origins.st";
  private static final String FINGERPRINTS = "fingerprints.st";
  private static final String GRAPH = "graph.st";

  /** The files that only the build that wrote them can use. Another build recomputes them. */
  static final List<String> DERIVED_FILES = List.of(FINGERPRINTS, GRAPH);

  static SearchLogs in(Path directory) {
    return new SearchLogs(
        LongLog.at(directory.resolve(ORIGINS)),
        LongLog.at(directory.resolve(FINGERPRINTS)),
        LongLog.at(directory.resolve(GRAPH)));
  }

  /** Completes the files, and returns their lengths by name. No worker may be running. */
  Map<String, Long> flush() {
    return Map.of(
        ORIGINS, origins.flush(), FINGERPRINTS, fingerprints.flush(), GRAPH, graph.flush());
  }

  @Override
  public void close() {
    origins.close();
    fingerprints.close();
    graph.close();
  }
}

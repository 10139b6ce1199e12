package dev.lockstep.tlc.engine.internal.operators;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tlc2.value.impl.Value;

/**
 * Keeps the values of large JSON files until the files change. A spec often names its log in
 * several definitions, and TLC evaluates each of them once for every worker. This class is
 * thread-safe.
 */
final class JsonFileCache {

  /**
   * The size from which a file is cached. Threads can share a value only after it has been
   * normalised, which loses the order of the keys of its objects. Smaller files keep that order.
   */
  private static final long MIN_BYTES = 16 * 1024;

  private static final int MAX_FILES = 16;

  private record Version(
      Path file, boolean hasLines, long size, FileTime modified, @Nullable Object identity) {}

  private static final Map<Version, Value> VALUES = new ConcurrentHashMap<>();

  private JsonFileCache() {}

  /** Returns the value of a file, which holds either one JSON value or one on each line. */
  static Value read(Path file, boolean hasLines) {
    BasicFileAttributes now;
    try {
      now = Files.readAttributes(file, BasicFileAttributes.class);
    } catch (IOException e) {
      throw DataFiles.failure("read", file, e);
    }
    if (now.size() < MIN_BYTES) {
      return JsonValueReader.read(file, hasLines);
    }
    Version version =
        new Version(file, hasLines, now.size(), now.lastModifiedTime(), now.fileKey());
    if (VALUES.size() > MAX_FILES) {
      clear();
    }
    return VALUES.computeIfAbsent(
        version,
        absent -> {
          Value value = JsonValueReader.read(file, hasLines);
          value.deepNormalize();
          return value;
        });
  }

  @SuppressWarnings("ReferenceEquality") // An equal value may come from another read.
  static boolean contains(Object value) {
    return VALUES.values().stream().anyMatch(cached -> cached == value);
  }

  /** Forgets all values. The time of a file is too coarse to reveal a change by the spec itself. */
  static void clear() {
    VALUES.clear();
  }
}

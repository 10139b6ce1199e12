package dev.lockstep.tlc.engine.internal.recording;

import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * The file of a dump. The text goes to a temporary file, which replaces the target when it is
 * complete. This class is not thread-safe.
 */
final class DumpFile {

  private final Path target;
  private final Path unfinished;
  private final Writer text;

  DumpFile(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException("it is a directory");
    }
    target = Files.isRegularFile(file) ? file.toRealPath() : file.toAbsolutePath();
    unfinished =
        isDevice(target) ? Files.createTempFile("lockstep-dump-", "") : unfinishedNameOf(target);
    text = Files.newBufferedWriter(unfinished, StandardCharsets.UTF_8);
    // The process may be interrupted in the middle of a search.
    unfinished.toFile().deleteOnExit();
  }

  private static boolean isDevice(Path file) {
    return Files.exists(file) && !Files.isRegularFile(file);
  }

  private static Path unfinishedNameOf(Path file) {
    return file.resolveSibling(
        "." + file.getFileName() + "." + ProcessHandle.current().pid() + ".unfinished");
  }

  void write(String part) throws IOException {
    text.write(part);
  }

  /** Writes the text so far, followed by {@code ending}, to the file of TLC's snapshots. */
  void snapshot(String ending) throws IOException {
    text.flush();
    String name = String.valueOf(target.getFileName()).replaceFirst("\\.dot$", "");
    Path snapshot = target.resolveSibling(name + "_snapshot.dot");
    Path copy = unfinishedNameOf(snapshot);
    try {
      Files.copy(unfinished, copy, StandardCopyOption.REPLACE_EXISTING);
      Files.writeString(copy, ending, StandardOpenOption.APPEND);
      Files.move(copy, snapshot, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(copy);
    }
  }

  /** Gives the text its final name. */
  void finish() throws IOException {
    text.close();
    if (isDevice(target)) {
      try (OutputStream device = Files.newOutputStream(target)) {
        Files.copy(unfinished, device);
      }
      Files.delete(unfinished);
    } else {
      Files.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  /** Deletes the temporary file, and leaves the target as it was. */
  void discard() throws IOException {
    try {
      text.close();
    } finally {
      Files.deleteIfExists(unfinished);
    }
  }
}

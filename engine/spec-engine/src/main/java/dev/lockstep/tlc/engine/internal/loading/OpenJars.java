package dev.lockstep.tlc.engine.internal.loading;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The jars on a spec's path, which stay open while the spec is loaded. Each module is looked up in
 * each jar, and opening a jar reads its whole directory. This class is thread-safe.
 */
final class OpenJars {

  private final Map<Path, ZipFile> open = new HashMap<>();
  private boolean isClosed;

  /** Returns the content of an entry, or empty if the jar has no such entry. */
  synchronized Optional<byte[]> read(Path jar, String name) throws IOException {
    ZipFile zip = open.get(jar);
    if (zip == null) {
      zip = new ZipFile(jar.toFile());
      open.put(jar, zip);
    }
    ZipEntry entry = zip.getEntry(name);
    try (InputStream content = entry == null ? null : zip.getInputStream(entry)) {
      return content == null ? Optional.empty() : Optional.of(content.readAllBytes());
    } finally {
      if (isClosed) {
        close();
      }
    }
  }

  /** Closes the jars. A later call of {@link #read} opens its jar only for that call. */
  synchronized void close() throws IOException {
    isClosed = true;
    for (ZipFile zip : open.values()) {
      zip.close();
    }
    open.clear();
  }
}

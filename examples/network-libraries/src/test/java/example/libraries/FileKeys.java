package example.libraries;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A durable store in the working folder. It keeps all values of a key and ignores a repeated one,
 * because some clients retry a write by default. This class is thread-safe.
 */
final class FileKeys implements Keys {
  @Override
  public synchronized String exchange(String key, String value) throws IOException {
    Path file = Path.of("key-" + key);
    List<String> values =
        new ArrayList<>(Files.exists(file) ? Files.readAllLines(file) : List.of());
    if (!value.isEmpty() && !values.contains(value)) {
      values.add(value);
      Path next = Files.write(Path.of("next"), values, CREATE, TRUNCATE_EXISTING, SYNC);
      Files.move(next, file, ATOMIC_MOVE);
    }
    try (FileChannel folder = FileChannel.open(Path.of("."))) {
      folder.force(true);
    }
    return values.isEmpty() ? "" : values.getLast();
  }
}

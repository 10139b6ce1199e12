package example.keys;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** A key-value service that keeps each value in a file of its working folder. */
@SpringBootApplication
@RestController
public class KeyService {
  public static void main(String[] arguments) {
    SpringApplication.run(KeyService.class, arguments);
  }

  /** Returns the value of a key. The response has no body if the key has no value. */
  @GetMapping("/keys/{key:\\w+}")
  synchronized String get(@PathVariable("key") String key) throws IOException {
    Path file = Path.of("key-" + key);
    // An earlier process may have been killed before it synced the folder.
    syncFolder();
    return Files.exists(file) ? Files.readString(file) : null;
  }

  /** Stores the value of a key, and responds when a power failure can no longer lose it. */
  @PutMapping("/keys/{key:\\w+}")
  synchronized void put(@PathVariable("key") String key, @RequestBody String value)
      throws IOException {
    Path next = Files.writeString(Path.of("next"), value, CREATE, TRUNCATE_EXISTING, SYNC);
    Files.move(next, Path.of("key-" + key), ATOMIC_MOVE);
    syncFolder();
  }

  private static void syncFolder() throws IOException {
    try (FileChannel folder = FileChannel.open(Path.of("."))) {
      folder.force(true);
    }
  }
}

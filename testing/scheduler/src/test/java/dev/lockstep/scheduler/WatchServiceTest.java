package dev.lockstep.scheduler;

import static dev.lockstep.scheduler.SocketsTest.background;
import static dev.lockstep.scheduler.SocketsTest.failure;
import static dev.lockstep.scheduler.SocketsTest.list;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;
import static java.nio.file.StandardWatchEventKinds.OVERFLOW;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the watch service of a simulated host with the real one. */
class WatchServiceTest {
  @TempDir private Path real;

  @Test
  void changes_of_a_folder_are_reported_in_their_order() throws Throwable {
    Object seen =
        Scenarios.compare(
            real,
            folder -> {
              try (WatchService service = folder.getFileSystem().newWatchService()) {
                Path sub = Files.createDirectory(folder.resolve("sub"));
                folder.register(service, ENTRY_CREATE, ENTRY_DELETE, ENTRY_MODIFY);
                var events = background(() -> eventsUpTo("ENTRY_CREATE end", service));
                Path file = Files.createFile(folder.resolve("a"));
                Files.writeString(file, "x", APPEND);
                Files.writeString(sub.resolve("unseen"), "x");
                Files.delete(Files.move(file, folder.resolve("b"), ATOMIC_MOVE));
                Files.createDirectory(folder.resolve("end"));
                return String.join(", ", events.get());
              }
            });
    assertThat(seen)
        .isEqualTo(
            "ENTRY_CREATE a, ENTRY_MODIFY a, ENTRY_DELETE a, ENTRY_CREATE b, ENTRY_DELETE b,"
                + " ENTRY_CREATE end");
  }

  private static List<String> eventsUpTo(String last, WatchService service) throws Exception {
    List<String> events = new ArrayList<>();
    while (!events.contains(last)) {
      WatchKey key = service.take();
      for (WatchEvent<?> event : key.pollEvents()) {
        events.add(event.kind() + " " + event.context());
      }
      key.reset();
    }
    return events;
  }

  @Test
  void keys_end_and_calls_fail_as_with_inotify() throws Throwable {
    Object seen =
        Scenarios.compare(
            real,
            folder -> {
              WatchService service = folder.getFileSystem().newWatchService();
              Path sub = Files.createDirectory(folder.resolve("sub"));
              Path file = Files.createFile(folder.resolve("file"));
              WatchKey key = sub.register(service, ENTRY_CREATE);
              String registered =
                  list(
                      key.equals(sub.register(service, ENTRY_DELETE)),
                      service.poll(10, TimeUnit.MILLISECONDS),
                      type(() -> file.register(service, ENTRY_CREATE)),
                      type(() -> folder.resolve("absent").register(service, ENTRY_CREATE)),
                      type(() -> sub.register(service, OVERFLOW)));
              Files.delete(sub);
              String deleted = list(key.equals(service.take()), key.reset());
              Thread.currentThread().interrupt();
              String interrupted = type(service::take);
              var waiting = background(() -> type(service::take));
              Thread.sleep(10);
              service.close();
              return list(registered, deleted, interrupted, waiting.get());
            });
    assertThat(seen)
        .isEqualTo(
            "[[true, null, NotDirectoryException, NoSuchFileException, IllegalArgumentException],"
                + " [true, false], InterruptedException, ClosedWatchServiceException]");
  }

  private static String type(SocketsTest.Action action) {
    return failure(action).replaceFirst(":.*", "");
  }
}

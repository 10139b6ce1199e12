package dev.lockstep.scheduler;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scheduler.internal.host.Command;
import dev.lockstep.scheduler.internal.host.Host;
import dev.lockstep.scheduler.internal.host.SimulatedProcess;
import dev.lockstep.scheduler.internal.run.Event;
import dev.lockstep.scheduler.internal.run.RunResult;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A power failure cannot undo what native code has written, so it must not pass unnoticed. */
class NativeWritesTest {
  @TempDir private Path real;

  @Test
  void only_a_power_failure_of_a_host_whose_native_code_has_written_is_refused() {
    String file = real.resolve("data").toString();
    RunResult result =
        Scenarios.run(
            1,
            hosts -> {
              for (String name : List.of("computes", "writes", "killed", "java")) {
                hosts.add(name).start(Command.of(name, () -> work(name, file)));
              }
              Thread.sleep(1_000);
              for (Host host : hosts.list()) {
                SimulatedProcess next = host.start(Command.idle("next life"));
                host.disk().access(() -> Files.writeString(Path.of("settings"), "x"));
                if (host.name().equals("killed")) {
                  next.kill();
                } else {
                  host.powerOff();
                }
              }
              return 0;
            });
    assertThat(real.resolve("data")).hasContent("x");
    assertThat(result.events()).noneMatch(event -> event.kind() == Event.Kind.EXCEPTION);
    assertThat(result.events())
        .filteredOn(event -> event.kind() == Event.Kind.REFUSAL)
        .extracting(Event::host)
        .containsExactly("writes");
  }

  @ParameterizedTest
  @CsvSource({
    "mapping, true",
    "ended mapping, true",
    "thread, true",
    "mapping to read, false",
    "java mapping, false"
  })
  void writes_through_native_mappings_and_threads_are_found(String way, boolean isRefused)
      throws Exception {
    Path data = Files.writeString(real.resolve("data"), "-");
    String file = data.toString();
    RunResult result =
        Scenarios.run(
            1,
            hosts -> {
              Host host = hosts.add("n1");
              host.start(Command.of(way, () -> writeIndirectly(way, file)));
              Thread.sleep(1_000);
              host.powerOff();
              return 0;
            });
    assertThat(result.events()).noneMatch(event -> event.kind() == Event.Kind.EXCEPTION);
    assertThat(data).hasContent(isRefused ? "x" : "-");
    assertThat(result.events())
        .filteredOn(event -> event.kind() == Event.Kind.REFUSAL)
        .hasSize(isRefused ? 1 : 0);
  }

  @SuppressWarnings("restricted") // The test is about native code.
  private static int writeIndirectly(String way, String file) throws Throwable {
    Arena arena = Arena.global();
    boolean onlyReads = way.equals("mapping to read");
    // The numbers 0 and 2 are O_RDONLY and O_RDWR.
    int fd = call("open", List.of(ADDRESS, JAVA_INT), arena.allocateFrom(file), onlyReads ? 0 : 2);
    Linker linker = Linker.nativeLinker();
    switch (way) {
      case "mapping", "ended mapping", "mapping to read" -> {
        var type =
            FunctionDescriptor.of(
                ADDRESS, JAVA_LONG, JAVA_LONG, JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG);
        // The protections 1 and 3 allow reading, and also writing. The flag 1 is MAP_SHARED.
        var page =
            (MemorySegment)
                linker
                    .downcallHandle(linker.defaultLookup().findOrThrow("mmap"), type)
                    .invokeWithArguments(0L, 1L, onlyReads ? 1 : 3, 1, fd, 0L);
        if (!onlyReads) {
          page.reinterpret(1).fill((byte) 'x');
        }
        if (way.equals("ended mapping")) {
          call("munmap", List.of(ADDRESS, JAVA_LONG), page, 1L);
          call("close", List.of(JAVA_INT), fd);
        }
      }
      case "thread" -> {
        // A new thread runs fclose, which writes the buffer that this thread has filled.
        var stream =
            (MemorySegment)
                linker
                    .downcallHandle(
                        linker.defaultLookup().findOrThrow("fdopen"),
                        FunctionDescriptor.of(ADDRESS, JAVA_INT, ADDRESS))
                    .invokeWithArguments(fd, arena.allocateFrom("r+"));
        call("fputs", List.of(ADDRESS, ADDRESS), arena.allocateFrom("x"), stream);
        MemorySegment id = arena.allocate(JAVA_LONG);
        MemorySegment close = linker.defaultLookup().findOrThrow("fclose");
        call(
            "pthread_create", List.of(ADDRESS, JAVA_LONG, ADDRESS, ADDRESS), id, 0L, close, stream);
        call("pthread_join", List.of(JAVA_LONG, JAVA_LONG), id.get(JAVA_LONG, 0), 0L);
      }
      default -> {
        try (var own = new RandomAccessFile("own", "rw")) {
          own.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, 1).put((byte) 'x');
        }
      }
    }
    Thread.sleep(10_000);
    return 0;
  }

  /** Lets the work of the hosts alternate, with files and output of Java in between. */
  private static int work(String name, String file) throws Throwable {
    try (Arena arena = Arena.ofConfined()) {
      for (int i = 0; i < 3; i++) {
        if (name.equals("computes")) {
          call("strlen", List.of(ADDRESS), arena.allocateFrom(file));
        } else if (!name.equals("java")) {
          int fd = call("creat", List.of(ADDRESS, JAVA_INT), arena.allocateFrom(file), 0600);
          call("write", List.of(JAVA_INT, ADDRESS, JAVA_LONG), fd, arena.allocateFrom("x"), 1L);
          call("close", List.of(JAVA_INT), fd);
        }
        System.out.println(Files.writeString(Path.of("own"), name));
        Thread.sleep(10);
      }
    }
    return 0;
  }

  @SuppressWarnings("restricted") // The test is about native code.
  private static int call(String function, List<MemoryLayout> parameters, Object... arguments)
      throws Throwable {
    Linker linker = Linker.nativeLinker();
    var type = FunctionDescriptor.of(JAVA_INT, parameters.toArray(MemoryLayout[]::new));
    return (int)
        linker
            .downcallHandle(linker.defaultLookup().findOrThrow(function), type)
            .invokeWithArguments(arguments);
  }
}

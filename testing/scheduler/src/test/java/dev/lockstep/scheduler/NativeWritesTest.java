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
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

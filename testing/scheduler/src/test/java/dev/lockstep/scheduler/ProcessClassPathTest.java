package dev.lockstep.scheduler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.Files.createDirectories;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scheduler.internal.host.Command;
import dev.lockstep.scheduler.internal.host.Host;
import dev.lockstep.scheduler.internal.host.SimulatedProcess;
import dev.lockstep.scheduler.internal.run.RunOptions;
import dev.lockstep.scheduler.internal.run.RunResult;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ProcessClassPathTest {
  private static final String NAME = "dev.lockstep.scheduler.ProcessClassPathTest$Release";

  /** Unlike the version that the test compiles, this one has a static field. */
  public static class Release implements Supplier<String> {
    private static int calls;

    @Override
    public String get() {
      return "test " + ++calls;
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"NOTHING", "CODE"})
  @Tag("ci")
  void a_process_finds_classes_and_resources_in_its_own_class_path_first(
      RunOptions.Reuse reuse, @TempDir Path folder) throws Exception {
    Path classes = createDirectories(folder.resolve("classes"));
    Path source =
        Files.writeString(
            folder.resolve("Other.java"),
            """
            package dev.lockstep.scheduler;
            class ProcessClassPathTest$Release implements java.util.function.Supplier<String> {
              public String get() { return "own"; }
            }
            """);
    String own = classes.toString();
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-d", own, "" + source))
        .isZero();
    Files.writeString(createDirectories(classes.resolve("META-INF")).resolve("MANIFEST.MF"), "!");
    RunResult result =
        Scenarios.run(
            RunOptions.forLibrary(1).withReuse(reuse),
            hosts -> {
              Host host = hosts.add("n1");
              var seen = new ArrayList<String>();
              for (List<String> path :
                  List.of(List.<String>of(), List.of(own), List.<String>of())) {
                SimulatedProcess process = host.start(Command.idle("a").withClassPath(path));
                seen.add(process.call(ProcessClassPathTest::describeRelease));
                process.kill();
              }
              return seen;
            });
    assertThat(result.ending()).as(result.message()).isEqualTo(RunResult.Ending.COMPLETED);
    assertThat(result.output(getClass().getClassLoader()))
        .isEqualTo(List.of("test 1 false", "own true", "test 1 false"));
  }

  private static String describeRelease() throws Exception {
    Supplier<?> release =
        Class.forName(NAME).asSubclass(Supplier.class).getDeclaredConstructor().newInstance();
    try (InputStream in = ClassLoader.getSystemResourceAsStream("META-INF/MANIFEST.MF")) {
      return release.get() + " " + new String(in.readAllBytes(), UTF_8).equals("!");
    }
  }
}

package dev.lockstep.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Compiles the examples of the project's README as they are shown, and runs them. */
final class ReadmeProgramsTest {

  private static final Pattern BLOCK = Pattern.compile("(?s)```(\\w+)\n(.*?)```");
  private static final Pattern NAME = Pattern.compile("(?:class|MODULE) (\\w+)");

  @TempDir Path folder;

  @Test
  @Tag("ci")
  void the_counter_has_a_race_and_the_lock_follows_its_spec() throws Exception {
    assertThat(run("CounterTest#counts", "LockTest#specHolds", "LockTest#oneAtATime"))
        .contains("counts(): FAILED", "expected: <2> but was: <1>", "writes count of CounterTest")
        .contains("specHolds(): SUCCESSFUL", "oneAtATime(): SUCCESSFUL");
  }

  @Test
  @Tag("long")
  void the_lock_fails_with_threads_and_on_hosts() throws Exception {
    assertThat(run("LockTest#withThreads", "LockTest#onHosts"))
        .contains("withThreads(): FAILED", "Lock  violated")
        .contains("onHosts(): FAILED", "history: violated");
  }

  /** Compiles all examples, runs the given test methods, and returns their output. */
  private String run(String... methods) throws Exception {
    String classPath = folder + File.pathSeparator + System.getProperty("java.class.path");
    List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", classPath));
    arguments.addAll(saveExamples());
    var errors = new ByteArrayOutputStream();
    int code =
        ToolProvider.getSystemJavaCompiler()
            .run(null, errors, errors, arguments.toArray(String[]::new));
    assertThat(code).as(errors.toString(StandardCharsets.UTF_8)).isZero();

    Path output = folder.resolve("output.txt");
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> command =
        new ArrayList<>(
            List.of(
                java,
                "-cp",
                classPath,
                "-Dlockstep.testbed.seed=1",
                "-Dlockstep.testbed.shrinkSeconds=0",
                Runner.class.getName()));
    command.addAll(List.of(methods));
    Process tests =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(tests.waitFor(5, TimeUnit.MINUTES)).isTrue();
    } finally {
      tests.destroyForcibly();
    }
    return Files.readString(output);
  }

  /** Saves each block under the name of its class or module, and returns the Java files. */
  private List<String> saveExamples() throws IOException {
    List<String> sources = new ArrayList<>();
    String readme = Files.readString(Path.of("../../README.md"));
    for (MatchResult block : BLOCK.matcher(readme).results().toList()) {
      String name = NAME.matcher(block.group(2)).results().findFirst().orElseThrow().group(1);
      Path file = Files.writeString(folder.resolve(name + "." + block.group(1)), block.group(2));
      if (block.group(1).equals("java")) {
        sources.add(file.toString());
      }
    }
    return sources;
  }

  /** Runs the examples in a JVM that has them on its class path, as a user's build would. */
  static final class Runner {
    static void main(String[] methods) {
      EngineTestKit.engine("junit-jupiter")
          .selectors(
              Stream.of(methods)
                  .map(DiscoverySelectors::selectMethod)
                  .toArray(DiscoverySelector[]::new))
          .execute()
          .testEvents()
          .finished()
          .stream()
          .forEach(
              event -> {
                var result = event.getRequiredPayload(TestExecutionResult.class);
                IO.println(event.getTestDescriptor().getDisplayName() + ": " + result.getStatus());
                result.getThrowable().ifPresent(IO::println);
              });
    }
  }
}

package dev.lockstep.cli.internal.jar.entry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.tlc.internal.UserProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class SecondJvmTest {

  @Test
  void a_check_has_the_options_of_the_launcher_before_those_of_the_user() throws IOException {
    String script = Files.readString(Path.of("../../lockstep"));
    String check = script.substring(script.indexOf("check | tlc"), script.indexOf("case \"$*\""));
    List<String> options =
        Pattern.compile("-XX:[^\\s\"]+").matcher(check).results().map(MatchResult::group).toList();

    List<String> command =
        SecondJvm.command(
                Jdk.running(),
                new File("my.jar"),
                List.of("-XX:+UseParallelGC", "-Xss64m"),
                List.of())
            .command();

    assertThat(options).hasSizeGreaterThan(10);
    assertThat(command).containsAll(options).containsSubsequence("-Xss16m", "-Xss64m", "my.jar");
  }

  @Test
  void only_a_check_with_one_worker_delays_the_optimising_compiler() {
    String delay = "-XX:Tier4InvocationThreshold=600000";

    assertThat(command("tlc2.TLC", "Trace")).contains(delay);
    assertThat(command("tlc2.TLC", "-workers", "1", "Trace")).contains(delay);
    assertThat(command("tlc2.TLC", "-workers", "auto", "MC")).doesNotContain(delay);
    assertThat(command("tlc2.TLC", "-workers")).doesNotContain(delay);
  }

  private static List<String> command(String... words) {
    return SecondJvm.command(Jdk.running(), new File("my.jar"), List.of(), List.of(words))
        .command();
  }

  @Test
  void a_spec_sees_the_descriptors_and_variables_of_the_first_jvm() {
    Map<String, String> environment = new HashMap<>(Map.of(Entry.RENAMED + "_JAVA_OPTIONS", "-ea"));
    UserProcess.restoreVariables(environment);
    assertThat(environment).isEqualTo(Map.of("_JAVA_OPTIONS", "-ea"));

    assertThat(UserProcess.fileName("/dev/fd/3")).isEqualTo("/dev/fd/3");
    System.setProperty(Entry.PARENT, "77");
    try {
      assertThat(UserProcess.fileName("/dev/fd/63")).isEqualTo("/proc/77/fd/63");
      assertThat(UserProcess.fileName("/dev/fd/1")).isEqualTo("/dev/fd/1");
    } finally {
      System.clearProperty(Entry.PARENT);
    }
  }
}

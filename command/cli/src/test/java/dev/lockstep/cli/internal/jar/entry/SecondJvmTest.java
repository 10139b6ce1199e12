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
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecondJvmTest {

  @TempDir static Path folder;

  private static File jar() throws IOException {
    Path jar = folder.resolve("my.jar");
    try (var zip = new ZipOutputStream(Files.newOutputStream(jar));
        var files = Files.newDirectoryStream(Path.of("../../.mvn/jvm-options"))) {
      for (Path file : files) {
        zip.putNextEntry(new ZipEntry(Entry.JVM_OPTIONS + file.getFileName()));
        Files.copy(file, zip);
      }
    }
    return jar.toFile();
  }

  @Test
  void a_check_has_the_options_of_the_launcher_before_those_of_the_user() throws IOException {
    String search = Files.readString(Path.of("../../.mvn/jvm-options/search.args"));
    List<String> options =
        Pattern.compile("-XX:\\S+").matcher(search).results().map(MatchResult::group).toList();

    List<String> command =
        SecondJvm.command(Jdk.running(), jar(), List.of(), List.of("-Xss64m"), List.of()).command();

    assertThat(options).hasSizeGreaterThan(10);
    assertThat(command).containsAll(options).containsSubsequence("-Xss16m", "-Xss64m", "-cp");
    assertThat(command.subList(1, command.indexOf("-cp"))).allMatch(word -> word.startsWith("-"));
  }

  @Test
  void only_a_check_with_one_worker_delays_the_optimising_compiler() throws IOException {
    String delay = "-XX:Tier4InvocationThreshold=600000";

    assertThat(command("tlc2.TLC", "Trace")).contains(delay);
    assertThat(command("tlc2.TLC", "-workers", "1", "Trace")).contains(delay);
    assertThat(command("tlc2.TLC", "-workers", "auto", "MC")).doesNotContain(delay);
    assertThat(command("tlc2.TLC", "-workers")).doesNotContain(delay);
  }

  private static List<String> command(String... words) throws IOException {
    return command(SecondJvm.compilerFiles(/* hasProfiles= */ false, List.of(words)));
  }

  private static List<String> command(List<String> files) throws IOException {
    return SecondJvm.command(Jdk.running(), jar(), files, List.of(), List.of()).command();
  }

  @Test
  void stored_profiles_replace_the_options_for_one_worker() throws IOException {
    assertThat(command(SecondJvm.compilerFiles(/* hasProfiles= */ true, List.of("tlc2.TLC"))))
        .contains("-XX:Tier0ProfileDelayFactor=1")
        .doesNotContain("-XX:Tier4InvocationThreshold=600000");
  }

  @Test
  void only_a_plain_command_line_is_read_without_the_management_api() {
    assertThat(OwnOptions.parse("java|-Xmx1g|-cp|a.jar|-Da=b c|tlc2.TLC|-Dx|".replace('|', '\0')))
        .hasValue(List.of("-Xmx1g", "-Da=b c"));
    assertThat(OwnOptions.parse("java|-jar|-Xss9m|a.jar|".replace('|', '\0')))
        .hasValue(List.of("-Xss9m"));
    for (String other :
        List.of("@options", "-javaagent:a.jar", "-XX:VMOptionsFile=a", "-Da=\uFFFD", "-p")) {
      assertThat(OwnOptions.parse("java\0" + other + "\0tlc2.TLC\0")).as(other).isEmpty();
    }
    assertThat(OwnOptions.parse("java\0-Da=first line")).isEmpty();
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

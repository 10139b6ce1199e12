package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A record of sources that passed the linters never covers other sources. */
@Tag("long")
class LintTest {

  private static final String SOURCES = "core/src/main/java/dev/lockstep/core/";

  private static final String WRONG =
      """
      package dev.lockstep.core;

      final class Wrong {
        static int length(@org.jspecify.annotations.Nullable String text) {
          return text.length();
        }
      }
      """;

  @TempDir Path folder;

  private Path clone;

  @BeforeEach
  void cloneTheProject() throws Exception {
    String origin = Path.of("..").toRealPath().toUri().toString();
    OtherProcess.run(folder, folder, List.of("git", "clone", "-q", origin, "clone"), 0);
    clone = folder.resolve("clone");
  }

  @Test
  void a_new_mistake_is_found_and_leaves_no_record() throws Exception {
    Path record = clone.resolve("lint/passed/core-main.txt");
    Files.deleteIfExists(record);
    compileAndKeep(0);
    String passed = Files.readString(record);
    Files.writeString(clone.resolve(SOURCES + "Wrong.java"), WRONG);

    assertThat(compileAndKeep(1)).contains("[NullAway] dereferenced expression");
    assertThat(compileAndKeep(1)).as("a second time").contains("[NullAway]");
    assertThat(record).hasContent(passed);
  }

  @Test
  void a_new_file_that_is_not_formatted_is_found() throws Exception {
    Files.writeString(clone.resolve(SOURCES + "Wrong.java"), WRONG.replace("  ", " "));

    assertThat(OtherProcess.run(folder, clone, OtherProcess.maven("-N", "verify"), 1))
        .contains("These Java files are not formatted", "Wrong.java");
  }

  private String compileAndKeep(int exitCode) throws Exception {
    List<String> command =
        OtherProcess.maven("process-test-classes", "-pl", "core", "-Dlockstep.keep=true");
    return OtherProcess.run(folder, clone, command, exitCode);
  }
}

package dev.lockstep.cli.internal.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CommandRun;
import dev.lockstep.cli.internal.error.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class CheckOptionsTest {

  @TempDir private Path directory;

  private CommandRun check(String next, String... options) throws IOException {
    Path spec =
        Files.writeString(
            directory.resolve("Steps.tla"),
            """
            ---- MODULE Steps ----
            EXTENDS Naturals
            VARIABLE x
            Init == x = 0
            Next == %s
            TypeOK == x \\in Nat
            ====
            """
                .formatted(next));
    Files.writeString(
        directory.resolve("Steps.cfg"), "INIT Init NEXT Next INVARIANT TypeOK CHECK_DEADLOCK TRUE");
    return CommandRun.of(
        Stream.concat(Stream.of("check", "--spec", spec.toString()), Stream.of(options))
            .toArray(String[]::new));
  }

  private CommandRun checkStopping(String... options) throws IOException {
    return check("x < 2 /\\ x' = x + 1", options);
  }

  private String xmlFile() {
    return directory.resolve("junit.xml").toString();
  }

  private String xml() throws IOException {
    return Files.readString(Path.of(xmlFile()));
  }

  @Test
  void no_deadlock_overrides_the_configuration_in_every_search() throws IOException {
    assertThat(checkStopping().out()).contains("violated: deadlock", "--no-deadlock");
    checkStopping("--no-deadlock", "--engine=lockstep", "--workers=auto").assertSucceeded();
    checkStopping("--no-deadlock", "--engine=tlc").assertSucceeded();
    assertThat(checkStopping("--no-deadlock", "--simulate", "--runs=3", "--seed=1").exitCode())
        .isEqualTo(ExitCode.INCONCLUSIVE);
  }

  @Test
  void junit_reports_a_violation_as_a_failure_with_its_counterexample() throws IOException {
    checkStopping("--junit", xmlFile());

    assertThat(xml())
        .contains("tests=\"1\" failures=\"1\" errors=\"0\"", "message=\"deadlock", "Next")
        .contains("A false guard blocks Next", "Step 3 last changed x.");
  }

  @Test
  void junit_reports_an_inconclusive_result_and_a_broken_spec_as_errors() throws IOException {
    check("x' = x", "--simulate", "--runs=1", "--seed=1", "--junit", xmlFile());
    assertThat(xml()).contains("failures=\"0\" errors=\"1\"", "type=\"inconclusive\"");

    check("x' = y", "--junit", xmlFile()).assertBadInput();
    assertThat(xml()).contains("failures=\"0\" errors=\"1\"", "type=\"bad-input\"", "Steps.tla");
  }

  @Test
  void junit_does_not_overwrite_a_module() throws IOException {
    Path module = directory.resolve("Steps.tla");

    check("x' = x", "--junit", module.toString()).assertBadInput();

    assertThat(module).content().contains("MODULE Steps");
  }

  @Test
  void junit_reports_an_expected_violation_of_the_catalog_as_a_success() throws IOException {
    CommandRun.of("check", "two-phase-commit", "--junit", xmlFile()).assertSucceeded();

    assertThat(xml())
        .contains("failures=\"0\" errors=\"0\"", "name=\"blocking\"", "name=\"problem\"");
  }
}

package dev.lockstep.cli.internal.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CommandRun;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.cli.internal.output.TerminalInfo;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

final class PlainCheckTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "check --spec My.tla",
        "check --spec=a=b/My.tla --config=My.cfg --workers=auto --format=text --engine=auto",
        "check --engine lockstep --format json --workers 3 --no-deadlock --spec My.tla",
        "check --spec My.tla --checkpoint states --checkpoint-seconds 5",
        "check --path a --spec My.tla --path b.jar --engine tlc --workers 0"
      })
  void common_options_get_the_values_that_picocli_gives_them(String line) {
    CheckCommand expected =
        CommandRun.verbs()
            .setCaseInsensitiveEnumValuesAllowed(true)
            .parseArgs(line.split(" "))
            .asCommandLineList()
            .getLast()
            .getCommand();

    CheckCommand actual = read(line).orElseThrow().getCommand();

    assertThat(actual).usingRecursiveComparison().ignoringFields("output").isEqualTo(expected);
    assertThat(actual.output.isJson()).isEqualTo(expected.output.isJson());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "validate --spec My.tla",
        "check",
        "check raft",
        "check raft --spec My.tla",
        "check --config My.cfg",
        "check --spec",
        "check --spec=",
        "check --spec --coverage",
        "check --spec @options",
        "check --spec=~/My.tla",
        "check --spec My.tla --spec Other.tla",
        "check --spec My.tla --help",
        "check --spec My.tla --no-deadlock=false",
        "check --spec My.tla --no-deadlock --no-deadlock",
        "check --spec My.tla --workers many",
        "check --spec My.tla --checkpoint-seconds soon",
        "check --spec My.tla --engine other",
        "check --spec My.tla --format xml",
        "check --spec My.tla --budget-seconds 5"
      })
  void other_options_and_mistakes_are_left_to_picocli(String line) {
    assertThat(read(line)).isEmpty();
  }

  private static Optional<CommandLine> read(String line) {
    return PlainCheck.of(List.of(line.split(" ")), new CommandOutput(TerminalInfo.NONE));
  }
}

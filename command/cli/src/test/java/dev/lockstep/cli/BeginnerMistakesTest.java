package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.internal.output.TerminalInfo;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the hints for mistakes that new users make when they first try their own spec and log. */
class BeginnerMistakesTest {

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"check", "paths", "mutants"})
  void a_spec_file_in_place_of_a_protocol_means_the_spec_option(String verb) {
    assertThat(CommandRun.of(verb, "Jobs.tla"))
        .isEqualTo(CommandRun.of(verb, "--spec", "Jobs.tla"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"scenario", "conform", "pin"})
  void a_verb_that_needs_code_names_the_verb_for_a_spec_file(String verb) {
    CommandRun run = CommandRun.of(verb, "Jobs.tla");

    run.assertBadInput().contains("check Jobs.tla", "--simulate").doesNotContain("raft");
  }

  @Test
  void a_custom_log_gets_a_hint_at_the_spec_and_mapping_options() throws IOException {
    String log = Files.writeString(folder.resolve("jobs.log"), "{\"ev\":\"claim\"}\n").toString();

    assertThat(CommandRun.of("validate", log).err()).contains("--spec");
    assertThat(CommandRun.of("validate", "Jobs.tla", log).err())
        .contains("there is no file Jobs.tla");
    CommandRun run = CommandRun.of("validate", "2pc", log);
    assertThat(run.out() + run.err()).contains("--mapping");
  }

  @Test
  void a_note_follows_the_verdict_if_stdout_and_stderr_go_to_one_file() {
    StringWriter file = new StringWriter();
    String history = "../../examples/histories/logs/right.ndjson";

    Main.run(
        Main.verbs(TerminalInfo.NONE),
        TerminalInfo.NONE,
        new PrintWriter(new BufferedWriter(file)),
        new PrintWriter(file),
        List.of(
            "history",
            "--model",
            "key-value",
            "--svg",
            folder.resolve("why.svg").toString(),
            history));

    assertThat(file.toString()).containsSubsequence("holds", "nothing to draw");
  }
}

package dev.lockstep.cli.internal.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.cli.CommandRun;
import dev.lockstep.cli.ShownPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code check --report}. */
@Tag("ci")
class CheckReportTest {

  private static final String COUNTER =
      """
      ---- MODULE Counter ----
      EXTENDS Integers, TLC
      CONSTANT Node
      VARIABLES n, last
      Init == n = 0 /\\ last = {}
      Up(i) == n < 2 /\\ n' = n + 1 /\\ last' = {i}
      Down == n = 2 /\\ n' = 1 /\\ UNCHANGED last
      Upwards == \\E i \\in Node : Up(i)
      Next == (\\E i \\in Node : Up(i)) \\/ Down
      Spec == Init /\\ [][Next]_<<n, last>> /\\ WF_n(Next)
      Small == n < 2
      Positive == n > 0
      Natural == n >= 0
      Undefined == n < 2 \\/ <<"</script>">>[n] = 1
      Grows == [][n' > n]_n
      Returns == []<>(n = 0)
      Same == Permutations(Node)
      Number == n
      ====
      """;

  @TempDir Path directory;

  private Path file() {
    return directory.resolve("report.html");
  }

  private ShownPage page() throws IOException {
    return new ShownPage(file());
  }

  private CommandRun check(String config, String... options) throws IOException {
    Path spec = Files.writeString(directory.resolve("Counter.tla"), COUNTER);
    Files.writeString(directory.resolve("Counter.cfg"), "CONSTANT Node = {a, b}\n" + config);
    return CommandRun.of(
        List.of("check", "--workers=1", "--spec", spec.toString(), "--report", file().toString()),
        options);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SPECIFICATION Spec INVARIANT Small SYMMETRY Same VIEW Number | 3 | Small is violated
          SPECIFICATION Spec INVARIANT Positive | 1 | Positive is violated
          SPECIFICATION Spec PROPERTY Grows | 4 | Grows is violated
          INIT Init NEXT Upwards | 3 | The last state has no next step
          """)
  void the_page_has_the_steps_of_the_checker_and_marks_the_last_one(
      String config, int states, String sentence) throws Exception {
    CommandRun run = check(config, "--format=json");

    run.assertViolated();
    assertThat(run.json().at("/counterexample/steps")).hasSize(states);
    assertThat(page().word()).isEqualTo("violated");
    assertThat(page().rows()).hasSize(states).startsWith("1 initial state");
    assertThat(page().marks())
        .singleElement()
        .asString()
        .startsWith(states + " violation: " + sentence);
  }

  @Test
  void a_loop_is_marked_at_both_ends() throws Exception {
    check("SPECIFICATION Spec PROPERTY Returns").assertViolated();

    assertThat(page().rows())
        .anyMatch(row -> row.endsWith("The loop begins here."))
        .last()
        .asString()
        .contains("This step leads back to the state after step");
  }

  @Test
  void a_random_walk_is_shown_with_its_seed() throws Exception {
    check("SPECIFICATION Spec INVARIANT Small", "--simulate", "--seed=7").assertViolated();

    assertThat(page().rows()).hasSize(3);
    assertThat(page().results().at("/0/notes").toString()).contains("seed 7");
  }

  @Test
  void an_evaluation_error_is_shown_with_its_run_and_keeps_its_exit_code() throws Exception {
    assertThat(check("SPECIFICATION Spec INVARIANT Undefined").exitCode()).isEqualTo(2);

    assertThat(page().word()).isEqualTo("no verdict");
    assertThat(page().marks())
        .containsExactly("3 violation: The spec cannot be evaluated in this state.");
  }

  @Test
  void a_check_without_a_counterexample_replaces_the_earlier_page() throws Exception {
    Files.writeString(file(), "<meta name=\"generator\" content=\"lockstep check\">stale");
    check("SPECIFICATION Spec INVARIANT Natural").assertSucceeded();
    assertThat(page().word()).isEqualTo("holds");
    assertThat(page().rows()).isEmpty();

    check("SPECIFICATION Spec INVARIANT Misspelt").assertBadInput();
    assertThat(page().word()).isEqualTo("no verdict");
    assertThat(page().results().toString()).contains("Misspelt");
  }

  @Test
  void wrong_hints_cost_neither_the_page_nor_the_exit_code() throws Exception {
    Files.writeString(directory.resolve("Counter.view.json"), "{\"nodes\": ");

    check("SPECIFICATION Spec INVARIANT Small").assertViolated();

    assertThat(page().rows()).hasSize(3);
    assertThat(page().results().at("/0/notes").toString()).contains("Counter.view.json");
    // The page's script needs these members, with or without hints.
    assertThat(page().run().findValue("records")).isNotNull();
    assertThat(page().run().findValue("envelope").get("type")).isNotEmpty();
  }

  @Test
  void a_file_that_cannot_be_the_page_is_refused_before_the_check() throws Exception {
    String missing = directory.resolve("missing/report.html").toString();
    String spec = Files.writeString(directory.resolve("My.tla"), COUNTER).toString();

    CommandRun.of("check", "paxos", "--report", missing)
        .assertBadInput()
        .contains("does not exist");
    CommandRun.of("check", "--report", spec).assertBadInput().contains("left alone");
    CommandRun.of("check", "paxos", "--open").assertBadInput().contains("requires --report");
    check("", "--itf", file().toString()).assertBadInput().contains("name the same file");
    assertThat(Path.of(spec)).hasContent(COUNTER);
    assertThat(file()).doesNotExist();
  }

  @Test
  void a_twin_is_marked_and_still_has_the_expected_result() throws Exception {
    CommandRun.of("check", "paxos", "--model", "old-promise", "--report", file().toString())
        .assertSucceeded();

    assertThat(page().marks().getFirst()).startsWith("9 mistake: ").contains("IsCurrent(i, m)");
    assertThat(page().marks().getLast()).isEqualTo("14 violation: Agreement is violated.");
  }

  @Test
  @Tag("long")
  void several_models_are_listed_with_their_counterexamples() throws Exception {
    CommandRun run =
        CommandRun.of("check", "lamport-clock", "--format=json", "--report", file().toString());

    run.assertSucceeded();
    assertThat(page().results()).hasSameSizeAs(run.json().path("models"));
    for (JsonNode result : page().results()) {
      assertThat(result.has("details")).isNotEqualTo(result.path("word").asText().equals("holds"));
    }
  }
}

package dev.lockstep.cli.internal.drive;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.cli.CommandRun;
import dev.lockstep.cli.ShownPage;
import dev.lockstep.cli.internal.error.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DriveCommandTest {

  private static final String SWITCH =
      """
      ---- MODULE Switch ----
      VARIABLE on
      Init == on = FALSE
      TurnOn == ~on /\\ on' = TRUE
      TurnOff == on /\\ on' = FALSE
      Next == TurnOn \\/ TurnOff
      ====
      """;

  /** A driver for a switch, as a shell script. {@code %s} is its handler for {@code TurnOff}. */
  private static final String DRIVER_TEMPLATE =
      """
      answer() { echo "{\\"accepted\\":$1,\\"state\\":{\\"on\\":$on}}"; }
      while read -r line; do
        case $line in
          *'"hello"'*) echo '{"lockstep-drive":1}' ;;
          *'"init"'*) on=false; echo '{"state":{"on":false}}' ;;
          *'"TurnOn"'*) if $on; then answer false; else on=true; answer true; fi ;;
          *'"TurnOff"'*) %s ;;
          *) exit 0 ;;
        esac
      done
      """;

  private static final String CORRECT_DRIVER =
      DRIVER_TEMPLATE.formatted("if $on; then on=false; answer true; else answer false; fi");
  private static final String FAULTY_DRIVER = DRIVER_TEMPLATE.formatted("answer $on");

  @TempDir Path directory;

  @BeforeEach
  void writeSpec() throws Exception {
    Files.writeString(directory.resolve("Switch.tla"), SWITCH);
    Files.writeString(
        directory.resolve("Switch.cfg"), "INIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE\n");
  }

  private CommandRun drive(String code, String... options) {
    List<String> arguments = new ArrayList<>(withSpec("drive"));
    arguments.addAll(List.of(options));
    return CommandRun.of(arguments, "--", "sh", "-c", code);
  }

  /** Validates the log of a run against the spec. */
  private CommandRun validate(Path log) {
    return CommandRun.of(withSpec("validate"), log.toString());
  }

  private List<String> withSpec(String verb) {
    String spec = directory.resolve("Switch.tla").toString();
    return List.of(verb, "--spec", spec, "--config", directory.resolve("Switch.cfg").toString());
  }

  @Test
  void code_that_follows_the_spec_holds_with_exit_code_0() {
    CommandRun run = drive(CORRECT_DRIVER);
    assertThat(run.err()).isEmpty();
    run.assertSucceeded()
        .startsWith(
            """
            Switch  holds
              2 of 2 states and 2 of 2 steps of the spec taken, on 1 path
              all 2 actions taken wherever the spec allows them
              2 steps that the spec forbids tried in 2 states: none taken
            """);
  }

  @Test
  void a_difference_is_violated_with_exit_code_1_and_can_be_replayed() throws Exception {
    Path scenario = directory.resolve("bug.ndjson");
    CommandRun run = drive(FAULTY_DRIVER, "--scenario", scenario.toString());
    run.assertViolated()
        .contains("The code takes the step to another state than the spec: TurnOff")
        .contains("    expected FALSE\n")
        .contains("    observed true\n")
        .contains("by the shortest way:");
    assertThat(Files.readAllLines(scenario)).hasSize(3);
    CommandRun again = drive(FAULTY_DRIVER, "--replay", scenario.toString(), "--step");
    again.assertViolated().startsWith("1/2  TurnOn  taken\n      on: FALSE -> TRUE\n");
    CommandRun right = drive(CORRECT_DRIVER, "--replay", scenario.toString());
    right.assertSucceeded().endsWith("holds: code and spec agree on all 2 steps\n");
  }

  @Test
  @Tag("ci")
  void the_report_shows_the_failing_path_and_is_replaced_when_the_code_is_right() throws Exception {
    Path file = directory.resolve("report.html");

    drive(FAULTY_DRIVER, "--report", file.toString()).assertViolated();
    ShownPage page = new ShownPage(file);
    assertThat(page.rows()).containsExactly("1 initial state", "2 TurnOn", "3 TurnOff");
    assertThat(page.marks())
        .containsExactly("3 violation: The code takes the step to another state than the spec.");
    assertThat(page.run().at("/marks/0/parts/0/table/1"))
        .hasToString("[\"on\",\"FALSE\",\"true\"]");

    drive(
            DRIVER_TEMPLATE.formatted("on=true; answer true"),
            "--report",
            file.toString(),
            "--keep-going")
        .assertViolated();
    assertThat(new ShownPage(file).word()).isEqualTo("violated");

    drive(CORRECT_DRIVER, "--report", file.toString()).assertSucceeded();
    assertThat(new ShownPage(file).word()).isEqualTo("holds");

    drive("exit 0", "--report", file.toString()).assertBadInput();
    assertThat(new ShownPage(file).word()).isEqualTo("no verdict");
  }

  @Test
  void a_step_that_the_code_refused_is_marked_as_refused_in_the_log() throws Exception {
    Path scenario = directory.resolve("bug.ndjson");
    CommandRun run =
        drive(DRIVER_TEMPLATE.formatted("answer false"), "--scenario", scenario.toString());
    assertThat(run.out()).contains("The code refuses a step that the spec allows: TurnOff");
    assertThat(Files.readAllLines(scenario))
        .last()
        .isEqualTo("{\"action\":\"TurnOff\",\"args\":[],\"refused\":true}");
    CommandRun valid = validate(scenario);
    assertThat(valid.exitCode()).isEqualTo(ExitCode.OK);
  }

  @Test
  void a_run_that_differs_at_the_start_can_be_validated_and_replayed() throws Exception {
    Path scenario = directory.resolve("bug.ndjson");
    String code = CORRECT_DRIVER.replace("{\"state\":{\"on\":false}}", "{\"state\":{\"on\":true}}");
    CommandRun run = drive(code, "--scenario", scenario.toString());
    assertThat(run.out()).contains("The code does not start as the spec does");
    CommandRun valid = validate(scenario);
    valid.assertViolated().containsPattern("log: +true\\s+spec: FALSE");
    CommandRun again = drive(code, "--replay", scenario.toString());
    again.assertViolated().contains("The code does not start as the spec does");
  }

  @Test
  @Tag("ci")
  void a_verdict_without_observed_variables_gets_a_warning_and_strict_makes_it_inconclusive()
      throws Exception {
    String blind = CORRECT_DRIVER.replaceAll("\\{\\\\?\"on\\\\?\":[^}]*}", "{}");
    CommandRun run = drive(blind);
    run.assertSucceeded()
        .startsWith(
            """
            Switch  holds
              warning: never observed, so anything goes for: on\
            """);
    CommandRun strict = drive(blind, "--strict", "--format=json");
    assertThat(strict.exitCode()).isEqualTo(ExitCode.INCONCLUSIVE);
    JsonNode document = strict.json();
    assertThat(document.path("verdict").asText()).isEqualTo("inconclusive");
    assertThat(document.path("warnings")).hasSize(1);
    assertThat(document.path("reason").asText()).contains("--strict");
    assertThat(drive(CORRECT_DRIVER, "--strict").exitCode()).isEqualTo(ExitCode.OK);

    Path scenario = directory.resolve("bug.ndjson");
    drive(FAULTY_DRIVER, "--scenario", scenario.toString());
    // The code refuses none of these steps, so the replay compares nothing.
    assertThat(drive(blind, "--replay", scenario.toString()).out())
        .contains("inconclusive", "the adapter shows no variable");
  }

  @Test
  void an_adapter_that_shows_nothing_and_accepts_everything_does_not_hold() throws Exception {
    String empty =
        CORRECT_DRIVER
            .replaceAll("\\{\\\\?\"on\\\\?\":[^}]*}", "{}")
            .replace("answer false", "answer true");

    CommandRun run = drive(empty);

    assertThat(run.out())
        .startsWith("Switch  inconclusive")
        .contains("the adapter shows no variable");
    assertThat(run.exitCode()).isEqualTo(ExitCode.INCONCLUSIVE);
  }

  @Test
  void a_dropped_variable_is_inconclusive_in_text_json_and_replays() throws Exception {
    String forgetful =
        DRIVER_TEMPLATE.formatted(
            "if $on; then on=false; echo '{\"accepted\":true,\"state\":{}}'; else answer false;"
                + " fi");
    String warning = "the code showed on before TurnOff, but not after it.*";

    CommandRun text = drive(forgetful, "--more-steps=0");
    text.assertInconclusive().containsPattern(warning).containsOnlyOnce("warning:");
    drive(forgetful, "--more-steps=0", "--accept=lost-value").assertSucceeded();

    CommandRun strict = drive(forgetful, "--more-steps=0", "--strict", "--format=json");
    assertThat(strict.exitCode()).isEqualTo(ExitCode.INCONCLUSIVE);
    assertThat(strict.json().at("/warnings/0").asText()).matches(warning);

    Path scenario = directory.resolve("bug.ndjson");
    drive(FAULTY_DRIVER, "--scenario", scenario.toString());
    CommandRun replayed = drive(forgetful, "--replay", scenario.toString(), "--strict");
    replayed.assertInconclusive().containsPattern(warning);
  }

  @Test
  void paths_names_the_invariants_that_it_does_not_check() throws Exception {
    Path config =
        Files.writeString(directory.resolve("Off.cfg"), "INIT Init NEXT Next INVARIANT Init");
    CommandRun run =
        CommandRun.of(
            "paths", "--spec=" + directory.resolve("Switch.tla"), "--config=" + config, "--strict");

    run.assertInconclusive().containsPattern("warning: not checked.*the invariant Init");
  }

  @Test
  void code_that_takes_no_step_is_inconclusive_with_strict() {
    CommandRun run =
        drive(
            DRIVER_TEMPLATE.formatted("answer false").replace("$on; then", "true; then"),
            "--may-refuse=TurnOn=broken",
            "--strict");
    run.assertInconclusive().contains("the code was not seen to take any step of the spec");
  }

  @Test
  void a_step_without_a_name_in_the_spec_is_reported_as_unnamed() throws Exception {
    Files.writeString(
        directory.resolve("Switch.tla"),
        SWITCH.replace("TurnOn \\/ TurnOff", "(~on /\\ on' = TRUE) \\/ TurnOff"));
    CommandRun run = drive(CORRECT_DRIVER.replace("TurnOn", "Next").replace("on=true;", ""));
    run.assertViolated()
        .contains("to another state than the spec: Next\n  ")
        .contains("Next is the next-state relation: this step is a part of it that has no name");
    CommandRun made =
        CommandRun.of("drive", "--new", "js", directory.resolve("Switch.tla").toString());
    assertThat(made.out()).contains("Next has steps without a name of their own.");
    assertThat(directory.resolve("SwitchDriver.mjs"))
        .content()
        .contains("// Next, the steps that have no name\n", "// TurnOff\n");
  }

  @Test
  void keep_going_reports_one_divergence_and_one_file_per_action() throws Exception {
    String broken =
        DRIVER_TEMPLATE
            .formatted("on=true; answer true")
            .replace("on=true; answer true; fi", "answer false; fi");
    Path scenario = directory.resolve("bug.ndjson");
    CommandRun run = drive(broken, "--keep-going", "--scenario", scenario.toString());
    run.assertViolated()
        .contains("2 differences, the first one of each action: ")
        .contains("The code refuses a step that the spec allows: TurnOn")
        .contains("The code takes a step that the spec forbids: TurnOff")
        .contains("The runs are in ");
    assertThat(directory).isDirectoryContaining("glob:**/bug-Turn{On,Off}.ndjson");
    JsonNode document = drive(broken, "--keep-going", "--format=json").json();
    assertThat(document.path("divergence").path("action").asText()).startsWith("Turn");
    assertThat(document.path("moreDivergences")).hasSize(1);
  }

  @Test
  void json_is_one_document_with_the_divergence() throws Exception {
    JsonNode document = drive(FAULTY_DRIVER, "--format=json").json();
    assertThat(document.path("verdict").asText()).isEqualTo("violated");
    JsonNode divergence = document.path("divergence");
    assertThat(divergence.path("kind").asText()).isEqualTo("other-state");
    assertThat(divergence.path("action").asText()).isEqualTo("TurnOff");
    assertThat(divergence.path("observed").path("on").asBoolean()).isTrue();
    assertThat(divergence.path("run")).hasSize(2);
  }

  @Test
  void a_budget_that_runs_out_ends_with_exit_code_3() {
    CommandRun run = drive(CORRECT_DRIVER, "--budget-steps", "1");
    run.assertInconclusive().contains("not finished: the limit of 1 step was reached");
  }

  @Test
  void a_permitted_refusal_is_reported_with_its_reason() {
    CommandRun run =
        drive(
            DRIVER_TEMPLATE.formatted("answer false"),
            "--may-refuse",
            "TurnOff=the button is stuck");
    run.assertSucceeded()
        .contains("left open: TurnOff may be refused, and was 1 times: the button");
  }

  @Test
  void bad_input_says_what_to_do() {
    CommandRun noCommand = CommandRun.of("drive", "lamport-clock");
    noCommand.assertBadInput().contains("Write it after `--`");
    CommandRun unknown = CommandRun.of("drive", "lamport-clock", "--", "no-such-program-here");
    unknown.assertBadInput().contains("there is no such program");
    CommandRun debug = drive("echo debugging");
    debug.assertBadInput().contains("does not speak the line protocol").contains("debugging");
    assertThat(drive(CORRECT_DRIVER, "--may-refuse", "TurnOf=x").err())
        .contains("did you mean TurnOff?");
    assertThat(drive(CORRECT_DRIVER, "--replay", "no-such-file.ndjson").exitCode())
        .isEqualTo(ExitCode.BAD_INPUT);
    assertThat(drive(CORRECT_DRIVER, "--step").err()).contains("--step requires --replay");
    assertThat(drive(CORRECT_DRIVER, "--step-timeout", "0").err()).contains("--step-timeout needs");
  }

  @Test
  void an_exhausted_state_budget_is_not_mistaken_for_the_bounds_of_the_model() {
    CommandRun run = drive(CORRECT_DRIVER, "--budget-states", "1");
    run.assertInconclusive()
        .contains("2 of the first 2 states")
        .contains("within the budget; it has more states")
        .doesNotContain("all 1 actions")
        .doesNotContain("bounds of the model");
  }

  @Test
  void refused_steps_and_their_successors_are_not_reported_as_never_taken() throws Exception {
    CommandRun run =
        drive(
            DRIVER_TEMPLATE.formatted("answer false").replace("$on; then", "true; then"),
            "--may-refuse",
            "TurnOn=broken");
    run.assertInconclusive()
        .contains("not seen to take any step")
        .contains("1 step was refused, as it may be; 1 more can only be reached through it")
        .doesNotContain("never taken");
  }

  @Test
  void a_protocol_and_a_spec_exclude_each_other() {
    CommandRun run =
        CommandRun.of(
            "drive", "lamport-clock", "--spec", "Switch.tla", "--", "sh", "-c", CORRECT_DRIVER);
    run.assertBadInput().contains("a PROTOCOL and --spec exclude each other: lamport-clock");
  }

  @Test
  void an_invalid_spec_path_is_reported_before_a_missing_configuration() throws Exception {
    CommandRun folder =
        CommandRun.of("drive", "--spec", directory.toString(), "--", "sh", "-c", CORRECT_DRIVER);
    folder.assertBadInput().contains("--spec names a directory").doesNotContain("needs --config");
    String text = Files.writeString(directory.resolve("Switch.txt"), SWITCH).toString();
    CommandRun other = CommandRun.of("drive", "--spec", text, "--", "sh", "-c", CORRECT_DRIVER);
    other.assertBadInput().contains("does not end in .tla").doesNotContain("needs --config");
  }

  @Test
  @Tag("ci")
  void a_step_that_includes_another_holds_once_that_is_declared() throws Exception {
    String blinking = CORRECT_DRIVER.replace("on=true; answer true", "answer true");
    String hello = "\"lockstep-drive\":1";
    Path mapping = directory.resolve("mapping.json");
    Files.writeString(
        mapping, "{\"lockstep-mapping\": 1, \"hidden\": {\"actions\": [\"TurnOff\"], \"max\": 1}}");

    drive(blinking).assertViolated().contains("TurnOn, then TurnOff", "--hidden TurnOff");
    drive(blinking, "--hidden", "TurnOff", "--strict", "--more-steps", "0")
        .assertSucceeded()
        .contains("2 of 2 steps");
    drive(blinking, "--mapping", mapping.toString(), "--more-steps", "0").assertSucceeded();
    drive(blinking.replace(hello, hello + ",\"internal\":[\"TurnOff\"]"), "--more-steps", "0")
        .assertSucceeded();
  }

  @Test
  @Tag("ci")
  void a_refused_step_may_end_as_another_action_once_that_is_declared() {
    String toggling = CORRECT_DRIVER.replace("then answer false", "then on=false; answer false");
    String hello = "\"lockstep-drive\":1";

    drive(toggling).assertViolated().contains("--may-end-as TurnOn=TurnOff");
    drive(toggling, "--may-end-as", "TurnOn=TurnOff", "--strict", "--more-steps", "0")
        .assertSucceeded()
        .contains("2 of 2 steps");
    drive(
            toggling.replace(hello, hello + ",\"mayEndAs\":{\"TurnOn\":[\"TurnOff\"]}"),
            "--more-steps",
            "0")
        .assertSucceeded();
    assertThat(drive(toggling, "--may-end-as", "TurnOn").err()).contains("needs ACTION=OTHER");
  }
}

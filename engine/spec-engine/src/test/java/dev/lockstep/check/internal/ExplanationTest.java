package dev.lockstep.check.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.sessions.InspectableSpec;
import dev.lockstep.tlc.internal.settings.CheckRequest;
import dev.lockstep.tlc.internal.spec.ActionFilter;
import dev.lockstep.tlc.internal.spec.Engine;
import dev.lockstep.tlc.internal.spec.Search;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import pcal.Translator;
import pcal.ValidationCallBack;
import util.ToolIO;

/** Checks the reasons that a result gives for each kind of violation. */
class ExplanationTest {

  private static final String SEATS =
      """
      ---- MODULE M ----
      EXTENDS Integers, TLC
      VARIABLES sold, open
      Shows == {1, 2}
      vars == <<sold, open>>
      Init == sold = [s \\in Shows |-> 0] /\\ open = FALSE
      Toggle == open' = ~open /\\ UNCHANGED sold
      Sell(s) == /\\ open
                 /\\ sold[s] < 2
                 /\\ sold' = [sold EXCEPT ![s] = @ + 1] /\\ UNCHANGED open
      Next == Toggle \\/ \\E s \\in Shows : Sell(s)
      Spec == Init /\\ [][Next]_vars
      Weak == Spec /\\ WF_vars(Toggle) /\\ \\A s \\in Shows : WF_vars(Sell(s))
      Shared == Spec /\\ WF_vars(Next)
      Fits(s) == LET seats == 3 - s IN sold[s] <= seats
      Inv == /\\ open \\in BOOLEAN
             /\\ \\A s \\in Shows : open => Fits(s)
      Slow == [][sold'[1] <= 1]_vars
      SellsOut == \\A s \\in Shows : sold[s] = 0 ~> sold[s] = 2
      Opens == WF_vars(Toggle)
      Toggles == Spec /\\ WF_vars(Toggle)
      Sells == SF_vars(Sell(2))
      Either == <>(sold[1] = 1) \\/ <>(sold[2] = 1)
      StaysOpen == <>[]open
      Counted == TLCGet("level") < 3
      ====
      """;

  private static final String DOORS =
      """
      ---- MODULE M ----
      EXTENDS Integers, TLC
      CONSTANT Limit
      (* --algorithm M {
        variables keys = 1, inside = 0;
        process (Guest \\in 1..2) {
          take: await keys > 0;
                keys := keys - 1;
          open: inside := inside + 1;
                assert inside < Limit;
          wait: await keys + (self % 2) > 5;
        }
      } *)
      ====
      """;

  private static final String QUEUE =
      """
      ---- MODULE M ----
      EXTENDS Integers, Sequences, TLC
      VARIABLES queue, seen
      vars == <<queue, seen>>
      Init == queue = <<>> /\\ seen = [ids |-> {}, idle |-> 0]
      Put == queue = <<>> /\\ queue' = <<0>> /\\ UNCHANGED seen
      Take == queue # <<>> /\\ queue' = Tail(queue) /\\ UNCHANGED seen
      Drop == queue # <<>> /\\ queue' = <<>> /\\ UNCHANGED seen
      Mark(i) == i \\notin seen.ids /\\ seen' = [seen EXCEPT !.ids = @ \\cup {i}] /\\ UNCHANGED queue
      Skip(i, n) == n > i /\\ UNCHANGED vars
      Fair(i) == WF_vars(Skip(i, seen.idle))
      Spec == Init /\\ [][Put \\/ Take \\/ Drop \\/ Mark(1)]_vars
      Lossy == Spec /\\ WF_vars(Put) /\\ WF_vars(Take) /\\ \\A k \\in {7} : Fair(k)
      Both == Lossy /\\ WF_vars(Drop)
      Stuck == Init /\\ [][Put \\/ Mark(1)]_vars
      Marks == <>(1 \\in seen.ids)
      Inv == 1 \\in seen.ids => Len(queue) = seen.idle
      Checked == \\E n \\in 1..3 :
                   /\\ \\/ queue' = <<0>>
                      \\/ queue' = <<n>>
                   /\\ IF n > 1 THEN Assert(n > 0 /\\ queue'[1] < 3, "too large") ELSE TRUE
                   /\\ UNCHANGED seen
      Hidden == queue' = (IF Assert(FALSE, "never") THEN <<>> ELSE <<1>>) /\\ UNCHANGED seen
      ====
      """;

  private static final String LAMPS =
      """
      ---- MODULE Lamps ----
      EXTENDS Integers
      VARIABLE lamp
      Dim(i) == lamp[i] = "on" /\\ lamp' = [lamp EXCEPT ![i] = "dim"]
      Off(i) == lamp[i] = "dim" /\\ lamp' = [lamp EXCEPT ![i] = "off"]
      Init == lamp = [i \\in 1..6 |-> "on"]
      Spec == Init /\\ [][\\E i \\in 1..6 : Dim(i) \\/ Off(i)]_lamp
      Ends == lamp[1] = "on" => <>(lamp[1] = "off")
      Stays == [][lamp'[6] = "on"]_lamp
      ====
      """;

  private static final String SWITCH =
      """
      ---- MODULE M ----
      VARIABLE lamp
      INSTANCE Lamps
      Cut == Init /\\ [][lamp' = [lamp EXCEPT ![6] = "off"]]_lamp
      ====
      """;

  @TempDir Path folder;

  private SpecSource source(String module, String config) throws Exception {
    Path tla = Files.writeString(folder.resolve("M.tla"), module);
    return SpecSource.ofFiles(tla, Files.writeString(folder.resolve("M.cfg"), config), List.of());
  }

  private CheckResult check(String module, String config, CheckRequest.Builder request)
      throws Exception {
    return ModelChecks.run(CheckSubject.of(source(module, config)), request.workers(1).build());
  }

  private CheckResult check(String module, String config) throws Exception {
    return check(module, config, CheckRequest.builder());
  }

  @Test
  void an_invariant_is_traced_to_its_false_conjunct_and_the_steps_that_changed_it()
      throws Exception {
    CheckResult result = check(SEATS, "SPECIFICATION Spec INVARIANT Inv");

    assertThat(result.text())
        .containsPattern("4  Sell\\(2\\) +sold\\[2]: 1 -> 2 +M.tla:8\n")
        .containsSubsequence(
            "Inv is violated. After step 4:",
            "false: sold[s] <= seats  (M.tla:15)",
            "for s = 2, since open holds, in Fits(s)",
            "sold[s] is 2, seats is 1",
            "Step 4 last changed sold[2].",
            "Step 2 last changed open.",
            "The action of step 4 is at M.tla:8.",
            "   9             /\\ sold[s] < 2",
            "The action of step 2 is at M.tla:7.");
    JsonNode json = result.toJson().get("counterexample");
    assertThat(json.at("/steps/3/line").asInt()).isEqualTo(8);
    assertThat(json.at("/explanation/0/conjuncts/0/causes/0/values/seats").asText()).isEqualTo("1");
  }

  @Test
  void an_action_property_shows_the_values_of_both_states() throws Exception {
    var tlc = CheckRequest.builder().engine(Engine.TLC);

    assertThat(check(SEATS, "SPECIFICATION Spec PROPERTY Slow", tlc).text())
        .containsSubsequence(
            "Slow is violated. In step 4:", "sold'[1] <= 1  (M.tla:18)", "sold'[1] is 2");
  }

  @Test
  void a_loop_is_closed_and_names_the_weak_fairness_that_does_not_end_it() throws Exception {
    CheckResult result = check(SEATS, "SPECIFICATION Weak PROPERTY SellsOut");

    assertThat(result.text())
        .containsSubsequence(
            "SellsOut is violated for s = 1: sold[s] = 0 holds after step 1",
            "Weak fairness does not force Sell(1) (disabled after step",
            "false: open  (M.tla:8)",
            "The steps of the loop meet the fairness of Toggle.");
    assertThat(result.toJson().at("/counterexample/lastStep/action").asText()).isEqualTo("Toggle");
  }

  @Test
  @Tag("long")
  void enabled_actions_are_named_if_their_fairness_is_missing_or_shared() throws Exception {
    assertThat(check(SEATS, "SPECIFICATION Spec PROPERTY SellsOut").text())
        .contains(
            "Nothing happens after step",
            "The last state enables Toggle (M.tla:7), but no fairness demands such a step")
        .doesNotContain("loop");
    assertThat(check(SEATS, "SPECIFICATION Shared PROPERTY SellsOut").text())
        .contains("(M.tla:8), but other steps meet the fairness of Next");
  }

  @Test
  void a_deadlock_names_the_guards_in_the_lines_of_the_algorithm() throws Exception {
    assertThat(check(DOORS, "SPECIFICATION Spec CONSTANT Limit = 9").text())
        .contains("A false guard blocks take(2):\n  false: keys > 0  (M.tla:7)")
        .contains("A false guard blocks wait(1):\n  false: keys + (self % 2) > 5  (M.tla:11)")
        .contains("last changed keys.")
        .doesNotContain("false: pc", "The action of step");
  }

  @Test
  void a_false_assertion_has_a_row_and_its_place_also_in_a_simulation() throws Exception {
    var simulation =
        CheckRequest.builder().search(new Search.Simulation(1, 20, OptionalLong.of(50), false));

    assertThat(check(DOORS, "SPECIFICATION Spec CONSTANT Limit = 1", simulation).text())
        .contains("assertion (at ", "M.tla:10:11)", "false: inside' < Limit  (M.tla:10)")
        .contains("inside' is 1, Limit is 1")
        .containsPattern("3  open\\(.\\) +\\(fails an assertion\\) +M.tla:9\n")
        .containsPattern("Step 3 fails the assertion: open\\(.\\) in Guest\\(.\\)");
  }

  @Test
  void guards_in_a_saved_translation_have_the_lines_of_the_algorithm() throws Exception {
    Translator translator = new Translator(DOORS, List.of("-nocfg", "M.tla"));
    translator.translate(new ValidationCallBack.Noop());
    ToolIO.setMode(ToolIO.SYSTEM);
    String reformatted = translator.getOutput().replace("\nopen(self) ==", "\n\n\nopen(self) ==");

    try (var spec =
        (InspectableSpec) Spec.load(source(reformatted, "SPECIFICATION Spec CONSTANT Limit = 9"))) {
      var state = spec.successors(spec.initialStates().getFirst()).getFirst().target();

      assertThat(spec.explainer().sources().get("open")).hasToString("M.tla:9");
      assertThat(spec.modelGuards().attempts(state, ActionFilter.ALL, _ -> false))
          .filteredOn(attempt -> attempt.action().toString().equals("take(2)"))
          .extracting(attempt -> attempt.falseGuard().orElseThrow().line())
          .containsExactly(7);
    }
  }

  @Test
  @Tag("long")
  void a_violation_stays_one_if_it_cannot_be_explained() throws Exception {
    CheckResult result = check(SEATS, "SPECIFICATION Spec INVARIANT Counted");

    assertThat(result.verdict()).isEqualTo(Verdict.VIOLATED);
    assertThat(result.text())
        .contains("invariant Counted", "M.tla:7", "The explanation is incomplete")
        .doesNotContain("false:");
  }

  @Test
  void only_the_spec_of_an_instance_is_a_refinement() throws Exception {
    Files.writeString(folder.resolve("Lamps.tla"), LAMPS);
    CheckResult liveness = check(SWITCH, "SPECIFICATION Cut PROPERTY Ends");

    assertThat(liveness.explanation()).isEqualTo("temporal property Ends");
    assertThat(check(SWITCH, "SPECIFICATION Cut PROPERTY Stays").explanation())
        .isEqualTo("action property Stays");
  }

  @Test
  @Tag("long")
  void the_nearest_alternative_of_a_refined_spec_has_the_effect_of_the_step() throws Exception {
    Files.writeString(folder.resolve("Lamps.tla"), LAMPS);

    assertThat(check(SWITCH, "SPECIFICATION Cut PROPERTY Spec").text())
        .contains("refinement Spec")
        .contains("alternatives:\n    false: lamp[i] = \"dim\"  (Lamps.tla:5)\n      for i = 6");
  }

  @Test
  @Tag("long")
  void a_false_temporal_formula_is_explained_by_the_whole_loop() throws Exception {
    assertThat(check(SEATS, "SPECIFICATION Spec PROPERTY Opens").text())
        .contains(
            "WF_vars(Toggle) (M.tla:20) is false.", "Toggle stays enabled, but is never taken")
        .doesNotContain("false:");
    assertThat(check(SEATS, "SPECIFICATION Toggles PROPERTY Sells").text())
        .contains("Sell(2) is enabled again and again, but is never taken");
    assertThat(check(SEATS, "SPECIFICATION Toggles PROPERTY Either").text())
        .contains("(M.tla:23) is false for this run.");
  }

  @Test
  @Tag("long")
  void a_loop_shows_the_action_that_undoes_the_goal() throws Exception {
    assertThat(check(SEATS, "SPECIFICATION Toggles PROPERTY StaysOpen").text())
        .containsPattern("Step \\d+ last changed open\\.")
        .containsPattern("The action of step \\d+ is at M.tla:7\\.");
  }

  @Test
  @Tag("long")
  void a_step_of_two_actions_counts_for_both() throws Exception {
    assertThat(check(QUEUE, "SPECIFICATION Lossy PROPERTY Marks").text())
        .contains("queue: remove 0", "No step changed whether seen.ids has 1.")
        .contains("Step 3 restores the state after step 1, so steps 2 to 3 repeat for ever.")
        .contains("The loop enables Mark(1) (M.tla:9), but no fairness demands such a step.")
        .contains("The loop never enables Skip(i, seen.idle) for i = 7")
        .doesNotContain("enables Drop", "enables Take", "The action of step", "incomplete");
    assertThat(check(QUEUE, "SPECIFICATION Both PROPERTY Marks").text())
        .contains("meet the fairness of Put, Take, Drop; step 3 counts for more than one.");
  }

  @Test
  @Tag("long")
  void changes_name_the_fields_of_records_and_the_elements_of_sets() throws Exception {
    assertThat(check(QUEUE, "SPECIFICATION Spec INVARIANT Inv").text())
        .contains("last changed whether seen.ids has 1.", "No step changed seen.idle.");
    assertThat(check(QUEUE, "SPECIFICATION Stuck").text())
        .contains("last changed whether seen.ids has 1.", "last changed queue.");
  }

  @Test
  @Tag("long")
  void a_false_assertion_is_found_in_the_branch_that_reaches_it() throws Exception {
    assertThat(check(QUEUE, "INIT Init NEXT Checked").text())
        .contains("assertion (too large, ", "false: queue'[1] < 3  (M.tla:21)", "queue'[1] is 3")
        .doesNotContain("incomplete");
    assertThat(check(QUEUE, "INIT Init NEXT Hidden").text())
        .contains("Step 2 fails the assertion: Hidden.\nThe explanation is incomplete");
  }

  @Test
  @Tag("long")
  void a_long_generated_guard_is_shortened_to_its_quantifier() throws Exception {
    String body = "if (k > inside) { inside := inside + k } else ".repeat(4) + "{ keys := k }";
    String module =
        DOORS.replace("await keys + (self % 2) > 5", "with (k \\in 1..keys) { " + body + " }");

    assertThat(check(module, "SPECIFICATION Spec CONSTANT Limit = 9").text())
        .containsPattern("false: \\\\E k \\\\in 1 ?\\.\\. ?keys ?: …  \\(M.tla:11\\)");
  }
}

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
            "   9             /\\ sold[s] < 2");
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
            "The loop takes the fair steps of Toggle");
    assertThat(result.toJson().at("/counterexample/lastStep/action").asText()).isEqualTo("Toggle");
  }

  @Test
  @Tag("long")
  void enabled_actions_are_named_if_their_fairness_is_missing_or_shared() throws Exception {
    assertThat(check(SEATS, "SPECIFICATION Spec PROPERTY SellsOut").text())
        .contains("Nothing happens after step", "Toggle (M.tla:7), but there is no fairness");
    assertThat(check(SEATS, "SPECIFICATION Shared PROPERTY SellsOut").text())
        .contains("(M.tla:8), but other steps meet the fairness of Next");
  }

  @Test
  void a_deadlock_names_the_guards_in_the_lines_of_the_algorithm() throws Exception {
    assertThat(check(DOORS, "SPECIFICATION Spec CONSTANT Limit = 9").text())
        .contains("A false guard blocks take(2):\n  false: keys > 0  (M.tla:7)")
        .contains("A false guard blocks wait(1):\n  false: keys + (self % 2) > 5  (M.tla:11)")
        .doesNotContain("false: pc");
  }

  @Test
  void a_false_assertion_has_a_row_and_its_place_also_in_a_simulation() throws Exception {
    var simulation =
        CheckRequest.builder().search(new Search.Simulation(1, 20, OptionalLong.of(50), false));

    assertThat(check(DOORS, "SPECIFICATION Spec CONSTANT Limit = 1", simulation).text())
        .contains("M.tla:10:11)")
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
    assertThat(result.text()).contains("invariant Counted", "M.tla:7").doesNotContain("false:");
  }
}

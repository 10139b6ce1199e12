package dev.lockstep.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.tlc.internal.result.Conclusion;
import dev.lockstep.tlc.internal.result.Tally;
import dev.lockstep.tlc.internal.settings.CheckOptions;
import dev.lockstep.tlc.internal.settings.CheckRequest.Flag;
import dev.lockstep.tlc.internal.spec.Engine;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the random walks that run beside an exhaustive search. */
class RandomWalksTest extends SmallModelTestBase {

  /** A model in which a breadth-first search never gets near {@code x = 30}. */
  static final String DEEP =
      """
      VARIABLES x, noise
      Init == x = 0 /\\ noise \\in {<<>>, <<1>>}
      Up == x' = x + 1 /\\ \\E n \\in 1 .. 3 : noise' = Append(noise, n)
      Down == x > 0 /\\ x' = x - 1 /\\ noise' = Append(noise, 0)
      Next == Up \\/ Down
      """;

  private static final String STEPS = "INIT Init NEXT Next ";

  /** Searches so many states that the walks get several turns. */
  static Conclusion search(SpecSource source) throws Exception {
    return search(source, 20_000_000);
  }

  private static Conclusion search(SpecSource source, long maxStates) throws Exception {
    CheckOptions limits = CheckOptions.deterministic().withMaxStates(maxStates);
    return TestSpecs.search(
        source, TestSpecs.request(Flag.WALKS).engine(Engine.LOCKSTEP).options(limits));
  }

  private static Conclusion searchToViolation(SpecSource source) throws Exception {
    return search(source, 200_000_000);
  }

  @Test
  void a_deep_violation_is_found_and_shortened_and_a_simulation_repeats_it() throws Exception {
    SpecSource model =
        source(DEEP + "Natural == x >= 0\nLow == x < 30", STEPS + "INVARIANTS Natural Low");

    Conclusion found = searchToViolation(model);
    Conclusion simulated =
        TestSpecs.search(
            model,
            TestSpecs.request()
                .simulation(1, Optional.empty(), Optional.empty(), Optional.of(Map.of()), false));

    assertThat(found.property()).contains("Low");
    assertThat(found.trace()).hasSize(31);
    assertThat(found.trace().getLast().state()).isEqualTo(simulated.trace().getLast().state());
    long runs = ((Tally.Simulated) simulated.details().tally().orElseThrow()).behaviours();
    assertThat(found.warnings())
        .filteredOn(note -> note.is(ResultCode.FOUND_BY_WALK))
        .singleElement()
        .extracting(Diagnostic::text)
        .asString()
        .contains("may not be the shortest", "--simulate --seed 1 --runs " + runs + " repeats");
  }

  /** A model that grows like {@link #DEEP} until {@code x = 30}, and then goes round in a loop. */
  private SpecSource endingInLoop(String fairness) throws Exception {
    return source(
        DEEP
            + """
            vars == <<x, noise>>
            Climb == x < 30 /\\ Up
            Circle == x \\in {30, 31} /\\ x' = 61 - x /\\ noise' = <<>>
            Leave == x = 31 /\\ x' = 32 /\\ UNCHANGED noise
            Step == Climb \\/ Circle \\/ Leave
            Spec == Init /\\ [][Step]_vars /\\ WF_vars(Step) /\\ %s_vars(Leave)
            Ends == <>(x = 32)
            """
                .formatted(fairness),
        "SPECIFICATION Spec PROPERTY Ends");
  }

  @Test
  @Tag("ci")
  void a_deep_loop_is_found_and_a_simulation_repeats_it() throws Exception {
    SpecSource model = endingInLoop("WF");

    Conclusion found = searchToViolation(model);
    Conclusion simulated =
        TestSpecs.search(
            model,
            TestSpecs.request()
                .simulation(
                    1, Optional.empty(), Optional.of(10_001L), Optional.of(Map.of()), false));

    assertThat(found.property()).contains("Ends");
    assertThat(found.trace()).hasSize(33);
    assertThat(found.trace().stream().map(step -> step.state()))
        .containsExactlyElementsOf(simulated.trace().stream().map(step -> step.state()).toList());
    assertThat(found.warnings())
        .singleElement()
        .extracting(Diagnostic::text)
        .asString()
        .contains("--simulate --seed 1 --runs 10001 repeats");
  }

  @Test
  @Tag("long")
  void an_unfair_loop_does_not_end_the_search() throws Exception {
    Conclusion found = search(endingInLoop("SF"), 5_000_000);

    assertThat(found.assessment().hasReason(ResultCode.BUDGET_EXHAUSTED)).isTrue();
    assertThat(found.warnings()).isEmpty();
  }

  @Test
  @Tag("long")
  void a_walk_finds_a_violated_action_property() throws Exception {
    String body = DEEP + "Calm == [][x < 30 \\/ x' > x]_x";

    Conclusion found = searchToViolation(source(body, STEPS + "PROPERTY Calm"));

    assertThat(found.property()).contains("Calm");
    assertThat(found.trace()).hasSize(32);
  }

  @Test
  @Tag("long")
  void a_walk_finds_a_deadlock() throws Exception {
    String body = "EXTENDS Naturals, Sequences\n" + DEEP + "Ending == x < 30 /\\ Next";

    Conclusion found =
        searchToViolation(TestSpecs.sourceOf(directory, "Model", body, "INIT Init NEXT Ending"));

    assertThat(found.isDeadlock()).isTrue();
    assertThat(found.trace()).hasSize(31);
  }

  @ParameterizedTest
  @Tag("long")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          x < 30                                                | CONSTRAINT Within
          x < 30                                                | ACTION_CONSTRAINT Stays
          x = 30 => <<>>[x]                                     |
          x = 30 => Assert(FALSE, 1)                            |
          x = 30 => \\A a, b, c \\in 0 .. 99999 : a + b + c >= x - 30 |
          x < 30 \\/ ~PrintT(x)                                 |
          TLCGet("level") < 30                                  |
          """)
  void the_search_goes_on_if_a_walk_must_not_or_cannot_reach_a_violation(
      String invariant, String constraint) throws Exception {
    String body = DEEP + "Within == x < 28\nStays == x' < 28\nInv == " + invariant;

    Conclusion found =
        search(source(body, STEPS + "INVARIANT Inv " + (constraint == null ? "" : constraint)));

    assertThat(found.assessment().hasReason(ResultCode.BUDGET_EXHAUSTED)).isTrue();
    assertThat(found.warnings()).isEmpty();
    assertThat(found.details().printed().texts()).isEmpty();
  }

  @Test
  @Tag("long")
  void a_run_ends_the_search_if_it_is_shown_to_extend_to_a_behaviour() throws Exception {
    String body = DEEP + "Low == x < 30\nSpec == Init /\\ [][Next]_<<x, noise>> /\\ <>(x > 30)";

    Conclusion found = searchToViolation(source(body, "SPECIFICATION Spec INVARIANT Low"));

    assertThat(found.property()).contains("Low");
    assertThat(found.trace()).hasSize(31);
  }

  @Test
  @Tag("long")
  void a_run_that_the_specification_rules_out_does_not_end_the_search() throws Exception {
    String body = DEEP + "Low == x < 30\nSpec == Init /\\ [][Next]_<<x, noise>> /\\ [](x < 25)";

    Conclusion found = search(source(body, "SPECIFICATION Spec INVARIANT Low"));

    assertThat(found.assessment().hasReason(ResultCode.BUDGET_EXHAUSTED)).isTrue();
  }
}

package dev.lockstep.validation;

import static dev.lockstep.testing.Logs.assertBadInput;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.observation.internal.Difference;
import dev.lockstep.search.internal.Hidden;
import dev.lockstep.search.internal.SearchOptions;
import dev.lockstep.testing.Logs;
import dev.lockstep.testing.TestSpec;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.trace.internal.LoggedCall;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import dev.lockstep.trace.internal.TraceEvent;
import dev.lockstep.trace.internal.TraceHeader;
import dev.lockstep.trace.internal.TraceReader;
import dev.lockstep.validation.internal.reason.Reason;
import dev.lockstep.validation.internal.run.ValidatedRun;
import dev.lockstep.validation.internal.run.ValidationEngine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Tests the kinds of reasons, the budgets and the warnings, on a small spec with every type of
 * value.
 */
class ValidationEngineTest {

  @Test
  void a_run_that_follows_the_spec_holds_whatever_its_values_look_like_in_json() throws Exception {
    ValidatedRun validation =
        validate(
            """
            {"action":"Order","args":["cup"],"state":{"queue":[{"kind":"cup","nr":0}],"count":1}}
            {"action":"Take","args":["ann"],"state":{"owner/ann":{"kind":"cup","nr":0},"owner/bob":"Nil","queue":[]}}
            {"action":"Finish","state":{"done":[["ann","cup"]],"bag":{"cup":1},"owner":{"ann":"Nil","bob":"Nil"}}}
            {"action":"Scrap","state":{"done":[]}}
            """);

    assertThat(validation.verdict()).isEqualTo(Verdict.HOLDS);
    assertThat(validation.matched()).isEqualTo(4);
    assertThat(validation.search().peakStates()).isEqualTo(1);
    assertThat(validation.assessment().warningTexts())
        .containsExactly(
            "events omit arguments, so any value was accepted: w of Finish in 1 event (line 4)",
            "not checked, because invariants are turned off: the invariant Few");
  }

  @Test
  void an_unknown_action_is_rejected_with_the_nearest_name() throws Exception {
    ValidatedRun validation = validate("{\"action\":\"Ordre\",\"args\":[\"cup\"]}\n");

    Reason.UnknownAction reason = (Reason.UnknownAction) reason(validation);
    assertThat(reason.nearest()).contains("Order");
    assertThat(reason.sentence()).isEqualTo("the spec has no action Ordre");
    assertThat(validation.matched()).isZero();
  }

  @Test
  void the_wrong_number_of_arguments_is_rejected_with_the_parameters() throws Exception {
    Reason reason = reason(validate("{\"action\":\"Take\",\"args\":[\"ann\",1]}\n"));

    assertThat(reason.kind()).isEqualTo("unknown-argument");
    assertThat(reason.sentence())
        .contains("the log gives 2 arguments, but the spec's action takes 1: w");
  }

  @Test
  void an_argument_that_was_not_logged_can_have_any_value() throws Exception {
    assertThat(
            validate(
                    """
                    {"action":"Order","args":[null]}
                    {"action":"Take","args":[null],"state":{"owner/bob":{"kind":"pot","nr":0}}}
                    """)
                .verdict())
        .isEqualTo(Verdict.HOLDS);
  }

  @Test
  void an_action_that_is_not_enabled_is_rejected_with_its_false_guard() throws Exception {
    ValidatedRun validation =
        validate(
            """
            {"action":"Order","args":["cup"]}
            {"action":"Finish","args":["bob"]}
            """);

    Reason.NotEnabled reason = (Reason.NotEnabled) reason(validation);
    assertThat(validation.matched()).isEqualTo(1);
    assertThat(reason.call()).isEqualTo("Finish(\"bob\")");
    assertThat(reason.conjuncts().getFirst().conjunct().text()).isEqualTo("owner[w] # Nil");
    assertThat(validation.stopped().orElseThrow().allowed())
        .extracting(Object::toString)
        .containsExactlyInAnyOrder("Order(\"cup\")", "Order(\"pot\")", "Take(ann)", "Take(bob)");
  }

  @Test
  void values_that_differ_are_shown_against_the_nearest_step() throws Exception {
    ValidatedRun validation =
        validate(
            """
            {"action":"Order","state":{"queue":[{"kind":"cup","nr":7}],"count":1}}
            """);

    Reason.ValuesDiffer reason = (Reason.ValuesDiffer) reason(validation);
    assertThat(reason.steps()).isEqualTo(2);
    assertThat(reason.differences())
        .containsExactly(
            new Difference(
                "queue",
                "[{\"kind\":\"cup\",\"nr\":7}]",
                "[{\"kind\":\"cup\",\"nr\":7}]",
                "<<[kind |-> \"cup\", nr |-> 0]>>",
                List.of()));
  }

  @Test
  void the_first_difference_of_long_values_is_named_by_its_place() throws Exception {
    String state =
        "{\"queue\":[{\"kind\":\"cup\",\"nr\":0},{\"kind\":\"%s\"}]}".formatted("p".repeat(200));
    ValidatedRun validation =
        validate("{\"action\":\"Order\",\"args\":[\"cup\"],\"state\":" + state + "}\n");

    assertThat(((Reason.ValuesDiffer) reason(validation)).differences().getFirst().notes())
        .singleElement()
        .asString()
        .startsWith("where they first differ, at [2], the log has {")
        .endsWith("and the spec has nothing");
  }

  @Test
  void a_place_that_does_not_exist_differs() throws Exception {
    Reason.ValuesDiffer reason =
        (Reason.ValuesDiffer)
            reason(validate("{\"action\":\"Order\",\"state\":{\"owner/carl\":\"Nil\"}}\n"));

    assertThat(reason.differences().getFirst().spec()).contains("no such place");
  }

  @Test
  void a_projection_is_observed_like_a_value() throws Exception {
    String order = "{\"action\":\"Order\",\"args\":[\"cup\"],\"state\":{%s}}\n";

    assertThat(
            validate(
                    order.formatted(
                        "\"length(queue)\":1,\"last(queue)/nr\":0,\"domain(owner)\":[\"bob\",\"ann\"],"
                            + "\"size(done)\":0,\"size(range(owner))\":1"))
                .verdict())
        .isEqualTo(Verdict.HOLDS);
    Reason.ValuesDiffer wrong =
        (Reason.ValuesDiffer) reason(validate(order.formatted("\"length(queue)\":2")));
    assertThat(wrong.differences().getFirst().place()).isEqualTo("length(queue)");
    assertThat(wrong.differences().getFirst().spec()).isEqualTo("1");
  }

  @Test
  void a_projection_that_does_not_apply_is_reported_as_a_difference() throws Exception {
    Reason.ValuesDiffer reason =
        (Reason.ValuesDiffer)
            reason(
                validate(
                    "{\"action\":\"Order\",\"args\":[\"cup\"],\"state\":{\"length(first(queue)/nr)\":1}}\n"));

    assertThat(reason.differences().getFirst().spec())
        .isEqualTo("nothing: length is for a sequence, and first(queue)/nr is 0");
  }

  @Test
  void an_event_without_a_name_is_any_step_that_fits_its_values() throws Exception {
    assertThat(validate("{\"state\":{\"count\":1}}\n").verdict()).isEqualTo(Verdict.HOLDS);
    assertThat(reason(validate("{\"state\":{\"count\":2}}\n")).kind()).isEqualTo("values-differ");
    assertThat(reason(validate("{\"state\":{\"count\":0}}\n")).kind()).isEqualTo("values-differ");
  }

  @Test
  void an_initial_state_that_the_spec_does_not_have_is_rejected() throws Exception {
    Spec spec = TestSpec.workshop();
    TraceHeader header =
        Logs.HEADER.withState(new TreeMap<>(Map.of(Place.of("count"), new LoggedValue.Whole(3))));

    ValidatedRun validation =
        new ValidationEngine(spec, SearchOptions.DEFAULT)
            .validate(Logs.of(List.of(TraceEvent.ANY)), header);

    Reason.InitialStateImpossible reason = (Reason.InitialStateImpossible) reason(validation);
    assertThat(reason.differences().getFirst().spec()).isEqualTo("0");
    assertThat(validation.matched()).isZero();
  }

  @Test
  void a_run_without_events_is_bad_input() {
    assertBadInput(() -> validate(""))
        .withMessage("log:1: this run has no events, so there is nothing to validate");
  }

  @Test
  void a_variable_that_the_spec_does_not_have_is_bad_input_with_the_nearest_name() {
    assertBadInput(() -> validate("{\"state\":{\"ower/ann\":\"Nil\"}}\n"))
        .withMessageContaining("log:2: the spec Workshop has no variable ower")
        .withMessageContaining("did you mean owner?");
  }

  @Test
  void an_exhausted_state_budget_is_reported_as_inconclusive() throws Exception {
    ValidatedRun validation =
        validate("{}\n{}\n{}\n{}\n", SearchOptions.DEFAULT.withBudget(3, Duration.ofMinutes(1)));

    assertThat(validation.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    assertThat(validation.whyInconclusive().orElseThrow())
        .contains("more than 3 states after event")
        .contains("--budget-states");
    assertThat(validation.stopped()).isEmpty();
  }

  @Test
  void an_exhausted_time_budget_is_reported_as_inconclusive() throws Exception {
    ValidatedRun validation =
        validate("{}\n{}\n", SearchOptions.DEFAULT.withBudget(1000, Duration.ZERO));

    assertThat(validation.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    assertThat(validation.whyInconclusive().orElseThrow()).contains("--budget-seconds");
    assertThat(validation.matched()).isZero();
  }

  @Test
  void invariants_are_checked_on_request() throws Exception {
    String log = "{\"action\":\"Order\"}\n{\"action\":\"Take\"}\n".repeat(2) + order(3);
    SearchOptions withInvariants = SearchOptions.DEFAULT.withInvariants(true);
    log = log.replace("{\"action\":\"Take\"}\n" + order(3), order(3));

    assertThat(validate(log).verdict()).isEqualTo(Verdict.HOLDS);
    ValidatedRun validation = validate(log, withInvariants);

    assertThat(reason(validation)).isInstanceOf(Reason.InvariantBroken.class);
    assertThat(reason(validation).sentence()).contains("invariant Few is broken");
    assertThat(validation.stopped().orElseThrow().number()).isEqualTo(4);
    assertThat(validation.matched()).isEqualTo(4);
  }

  @Test
  void an_invariant_counts_only_on_behaviours_that_agree_with_the_whole_log() throws Exception {
    SearchOptions withInvariants = SearchOptions.DEFAULT.withInvariants(true);
    String three = "{\"action\":\"Order\"}\n{\"action\":\"Take\"}\n{\"action\":\"Order\"}\n";
    String broken = three + "{\"action\":\"Take\"}\n{\"action\":\"Order\"}\n";

    ValidatedRun unrelated = validate(broken + "{\"action\":\"Scrap\"}\n", withInvariants);
    ValidatedRun either = validate(three + "{}\n{}\n", withInvariants);

    assertThat(reason(unrelated)).isInstanceOf(Reason.NotEnabled.class);
    assertThat(either.verdict()).isEqualTo(Verdict.HOLDS);
    assertThat(either.assessment().warningTexts())
        .contains(
            "some behaviours that agree with the log break Few, others do not: log more to tell"
                + " which one it was");
  }

  @Test
  void the_state_of_a_run_that_holds_breaks_no_invariant() throws Exception {
    String module =
        """
        ---- MODULE Either ----
        VARIABLE x
        Init == x = 0
        Next == x' \\in {1, 2}
        NotOne == x # 1
        ====
        """;
    SpecSource source = TestSpec.source(module, "INIT Init NEXT Next INVARIANT NotOne");

    try (Spec either = Spec.load(source)) {
      ValidatedRun validation =
          Logs.validate(
              either, SearchOptions.DEFAULT.withInvariants(true), List.of(TraceEvent.ANY));

      assertThat(validation.verdict()).isEqualTo(Verdict.HOLDS);
      assertThat(validation.search().nodes().stream().map(node -> node.state().get("x").toString()))
          .containsExactly("2", "1");
    }
  }

  @Test
  void a_hidden_path_that_breaks_an_invariant_does_not_mask_a_sound_path_to_the_same_state()
      throws Exception {
    String module =
        """
        ---- MODULE Detour ----
        EXTENDS Naturals
        VARIABLE x
        Init == x = 0
        High == x = 0 /\\ x' = 9
        Low == x = 0 /\\ x' = 1
        Meet == x \\in {1, 9} /\\ x' = 5
        End == x = 5 /\\ x' = 6
        Next == High \\/ Low \\/ Meet \\/ End
        Small == x < 9
        ====
        """;
    SpecSource source = TestSpec.source(module, "INIT Init NEXT Next INVARIANT Small");
    Hidden hidden = Logs.hidden(2, "High", "Low", "Meet");
    SearchOptions options = SearchOptions.DEFAULT.withInvariants(true).withHidden(hidden);

    try (Spec spec = Spec.load(source)) {
      ValidatedRun validation =
          Logs.validate(spec, options, List.of(TraceEvent.ANY.with(LoggedCall.of("End"))));

      assertThat(validation.verdict()).isEqualTo(Verdict.HOLDS);
    }
  }

  @Test
  void variables_that_were_never_observed_get_a_warning() throws Exception {
    ValidatedRun validation = validate("{\"state\":{\"count\":1}}\n");

    assertThat(validation.assessment().warningTexts())
        .containsExactly(
            "never observed, so anything goes for: bag, done, owner, queue",
            "no event names its action: any action that fits the values was accepted",
            "not checked, because invariants are turned off: the invariant Few");
  }

  @Test
  void a_file_may_have_several_runs_each_from_the_initial_state() throws Exception {
    String log = HEADER + order(1) + HEADER + order(1) + order(1);
    ValidationEngine validator = new ValidationEngine(TestSpec.workshop(), SearchOptions.DEFAULT);
    try (TraceReader reader = Logs.reader(log)) {
      assertThat(validator.validate(reader, reader.nextRun().orElseThrow()).verdict())
          .isEqualTo(Verdict.HOLDS);
      ValidatedRun second = validator.validate(reader, reader.nextRun().orElseThrow());
      assertThat(second.matched()).isEqualTo(1);
      assertThat(second.stopped().orElseThrow().event().line()).isEqualTo(5);
      assertThat(reader.nextRun()).isEmpty();
    }
  }

  private static final String HEADER =
      "{\"lockstep-trace\":1,\"spec\":\"Workshop\",\"constants\":{}}\n";

  private static String order(int count) {
    return "{\"action\":\"Order\",\"state\":{\"count\":" + count + "}}\n";
  }

  private static ValidatedRun validate(String events) throws Exception {
    return validate(events, SearchOptions.DEFAULT);
  }

  private static ValidatedRun validate(String events, SearchOptions options) throws Exception {
    return Logs.validate(TestSpec.workshop(), options, Logs.reader(HEADER + events));
  }

  private static Reason reason(ValidatedRun validation) {
    assertThat(validation.verdict()).isEqualTo(Verdict.VIOLATED);
    return validation.stopped().orElseThrow().reason();
  }
}

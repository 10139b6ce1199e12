package dev.lockstep.harness.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.conformance.Binding;
import dev.lockstep.conformance.Cluster;
import dev.lockstep.conformance.Comparison;
import dev.lockstep.conformance.ComparisonOptions;
import dev.lockstep.conformance.ComparisonReport;
import dev.lockstep.conformance.Constants;
import dev.lockstep.conformance.Divergence;
import dev.lockstep.conformance.MessageSet;
import dev.lockstep.conformance.Variables;
import dev.lockstep.conformance.World;
import dev.lockstep.core.Action;
import dev.lockstep.core.Core;
import dev.lockstep.core.NodeId;
import dev.lockstep.core.Step;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.trace.internal.LoggedCall;
import dev.lockstep.trace.internal.Scenario;
import dev.lockstep.trace.internal.Steps;
import dev.lockstep.trace.internal.TraceEvent;
import dev.lockstep.trace.internal.TraceHeader;
import dev.lockstep.value.TlaValue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a comparison distinguishes values that have equal hashes or the same text. */
class ExactComparisonTest {

  private static final NodeId NODE = new NodeId("n");

  /** Takes one step, and remembers its argument. */
  private static final String ONCE =
      """
      Init == x = 0 /\\ msgs = {}
      Put(v) == x = 0 /\\ x' = v /\\ msgs' = {v}
      Next == \\E v \\in {1, 2} : Put(v)
      """;

  @TempDir Path folder;

  /** Without messages that record the positions, the worlds differ in nothing but the order. */
  @ParameterizedTest
  @ValueSource(ints = {10, 0})
  void the_order_of_a_set_is_compared_if_a_variable_shows_it(int weight) throws Exception {
    ComparisonReport right = compare(queueSpec("Append(x, v)", weight), queue(weight));
    assertThat(right.verdict()).isEqualTo(Verdict.HOLDS);
    assertThat(right.states()).isEqualTo(5);
    String urgent = queueSpec("IF v = 1 THEN <<v>> \\o x ELSE Append(x, v)", weight);
    assertThat(kind(compare(urgent, queue(weight)))).isEqualTo(Divergence.Kind.OTHER_STATE);
  }

  private static String queueSpec(String extended, int weight) {
    return """
    Init == x = <<>> /\\ msgs = {}
    Put(v) == /\\ \\A i \\in DOMAIN x : x[i] # v
              /\\ x' = %s
              /\\ msgs' = msgs \\cup {%d * Len(x) + v}
    Next == \\E v \\in {1, 2} : Put(v)
    """
        .formatted(extended, weight);
  }

  private record Queue(Set<Integer> items) {}

  private static Code<Queue> queue(int weight) {
    return new Code<>(
        new Queue(Set.of()),
        (state, v) -> {
          Set<Integer> items = new LinkedHashSet<>(state.items());
          List<Integer> sent = List.of(weight * items.size() + v);
          if (!items.add(v)) {
            return Optional.empty();
          }
          Queue extended = new Queue(Collections.unmodifiableSet(items));
          return Optional.of(new Step<>(Action.of("Put", v), extended, sent));
        },
        state -> List.copyOf(state.items()));
  }

  private record Weak(boolean done, int last) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Weak that && done == that.done;
    }

    @Override
    public int hashCode() {
      return Boolean.hashCode(done);
    }
  }

  @Test
  void a_component_that_equals_ignores_is_compared() throws Exception {
    var code =
        new Code<Weak>(
            new Weak(false, 0),
            (state, v) -> putIf(!state.done(), v, new Weak(true, v)),
            Weak::last);
    assertThat(compare(ONCE, code).verdict()).isEqualTo(Verdict.HOLDS);
  }

  @Test
  void a_variable_is_not_converted_like_an_equal_value_with_other_content() throws Exception {
    String spec =
        """
        Init == x = [done |-> FALSE, last |-> 0] /\\ msgs = {}
        Put(v) == ~x.done /\\ x' = [done |-> TRUE, last |-> 1] /\\ msgs' = {v}
        Next == \\E v \\in {1, 2} : Put(v)
        """;
    var code =
        new Code<Weak>(
            new Weak(false, 0),
            (state, v) -> putIf(!state.done(), v, new Weak(true, v)),
            state -> state);
    assertThat(kind(compare(spec, code))).isEqualTo(Divergence.Kind.OTHER_STATE);
  }

  @Test
  void a_variable_that_reads_outside_the_world_is_evaluated_again() throws Exception {
    String spec =
        """
        Init == x = 2 /\\ msgs = {}
        Put(v) == msgs' = msgs \\cup {v} /\\ UNCHANGED x
        Next == \\E v \\in {1, 2} : Put(v)
        """;
    // The first world is expanded twice, with two inputs each time.
    AtomicInteger calls = new AtomicInteger();
    var changing =
        new Code<Integer>(
            0,
            (state, v) -> {
              calls.incrementAndGet();
              return Optional.of(new Step<>(Action.of("Put", v), 0, List.of(v)));
            },
            state -> calls.get() > 4 ? 7 : 2);
    assertThat(kind(compare(spec, changing))).isEqualTo(Divergence.Kind.OTHER_STATE);
  }

  @Test
  void an_argument_does_not_match_another_value_with_the_same_text() throws Exception {
    var code =
        new Code<Integer>(
            0,
            (state, v) ->
                Optional.of(Action.of("Put", new TlaValue.ModelValue(v.toString())))
                    .filter(action -> state == 0)
                    .map(action -> new Step<>(action, v, List.of(v))),
            state -> state);
    assertThat(kind(compare(ONCE, code))).isEqualTo(Divergence.Kind.NOT_ALLOWED);
  }

  @Test
  void code_that_modifies_a_value_in_place_fails() throws Exception {
    var code =
        new Code<List<Integer>>(
            new ArrayList<>(List.of(0, 2, 1)),
            (state, v) -> {
              Collections.sort(state);
              return putIf(state.getFirst() == 0, v, new ArrayList<>(List.of(v)));
            },
            List::getFirst);
    ComparisonReport report = compare(ONCE, code);
    assertThat(kind(report)).isEqualTo(Divergence.Kind.CODE_FAILED);
    assertThat(report.divergence().orElseThrow().message()).contains("in place");
  }

  @Test
  void a_replay_chooses_the_step_after_which_its_event_can_continue() throws Exception {
    String definitions =
        """
        Init == x = 0 /\\ msgs = {}
        Pick == x = 0 /\\ x' \\in {1, 2} /\\ UNCHANGED msgs
        Go == x = 2 /\\ x' = 3 /\\ UNCHANGED msgs
        Next == Pick \\/ Go
        """;
    var code =
        new Code<Integer>(
            0,
            (state, v) ->
                state == 1
                    ? Optional.empty()
                    : Optional.of(
                        new Step<>(
                            Action.of(state == 0 ? "Pick" : "Go"), 2 * state + v, List.of())),
            state -> state);
    List<LoggedCall> calls =
        List.of(LoggedCall.of("Pick", List.of()), LoggedCall.of("Go", List.of()));
    TraceEvent event = TraceEvent.ANY.with(new Steps(calls, Steps.Stuttering.NEVER));
    Scenario scenario = new Scenario("", TraceHeader.of("M", new TreeMap<>()), List.of(event));
    try (Spec spec = load(definitions)) {
      Replay<Integer> replay = new Replay<>(spec, code, code.cluster(), scenario);
      assertThat(replay.next().orElseThrow().same()).isTrue();
      assertThat(replay.next().orElseThrow().action()).isEqualTo("Go");
      assertThat(replay.verdict()).isEqualTo(Verdict.VIOLATED);
    }
  }

  private static <S> Optional<Step<S, Integer>> putIf(boolean enabled, int v, S state) {
    return enabled
        ? Optional.of(new Step<>(Action.of("Put", v), state, List.of(v)))
        : Optional.empty();
  }

  private static Divergence.Kind kind(ComparisonReport report) {
    assertThat(report.verdict()).isEqualTo(Verdict.VIOLATED);
    return report.divergence().orElseThrow().kind();
  }

  private ComparisonReport compare(String definitions, Code<?> code) throws Exception {
    try (Spec spec = load(definitions)) {
      return Comparison.run(spec, code, code.cluster(), ComparisonOptions.DEFAULT.withThreads(1));
    }
  }

  private Spec load(String definitions) throws Exception {
    Path own = Files.createTempDirectory(folder, "spec");
    String header = "---- MODULE M ----\nEXTENDS Naturals, Sequences\nVARIABLES x, msgs\n";
    return Spec.load(
        SpecSource.ofFiles(
            Files.writeString(own.resolve("M.tla"), header + definitions + "====\n"),
            Files.writeString(own.resolve("M.cfg"), "INIT Init\nNEXT Next\n"),
            List.of()));
  }

  /** One node with the inputs 1 and 2. Its messages are never delivered. */
  private record Code<S>(
      S initial, BiFunction<S, Integer, Optional<Step<S, Integer>>> steps, Function<S, Object> x)
      implements Core<S, Integer, Integer>, Binding<Integer> {

    @Override
    public List<Integer> localInputs(S state) {
      return List.of(1, 2);
    }

    @Override
    public Integer delivery(Integer message) {
      return message;
    }

    @Override
    public Optional<Step<S, Integer>> step(S state, Integer input) {
      return steps.apply(state, input);
    }

    @Override
    public String protocol() {
      return "test";
    }

    Cluster<Integer> cluster() {
      return Cluster.on(MessageSet.<Integer>to(message -> List.of())).node(NODE, this).build();
    }

    @Override
    public Cluster<Integer> cluster(Constants constants) {
      return cluster();
    }

    @Override
    @SuppressWarnings("unchecked") // the only node has states of type S
    public SequencedMap<String, Function<World<Integer>, Object>> variables() {
      return new Variables<Integer>()
          .variable("x", world -> x.apply((S) world.status(NODE).held()))
          .network("msgs")
          .build();
    }
  }
}

package dev.lockstep.site.internal.playground;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.site.internal.project.PageFile;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.value.TlaValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks what a playground says about a step: its caption, its kind and its node. */
@Tag("ci")
final class CaptionsTest {

  private static final Catalog CATALOG = Catalog.of(List.of(Path.of("../..", "specs")));
  private static final long SEED = Long.getLong("seed", 1);

  private static final String DOOR =
      """
      ---- MODULE Door ----
      EXTENDS Naturals
      VARIABLE n
      Init == n \\in 0..2
      \\* The door turns small numbers away.
      Knock ==
        IF /\\ n > 0   \\* If false: nobody is there.
           /\\ n > 1
          THEN n' = 3   \\* The door opens.
          \\* The door stays shut.
          ELSE n' = 4
      \\* The bell rings.
      Ring == n' = 5
      \\* The bell is silent.
      Wait == n' = 6
      \\* Rings or waits.
      Press == IF n = 0 THEN Ring ELSE Wait
      \\* Rejects zero.
      DropIn == IF n = 0 THEN n' = 7 ELSE n' = 8   \\* This comment fits either branch.
      Peek ==
        IF n < 2
          \\* THEN: It is dark.
          \\* ELSE: It is light.
          THEN n' = IF n = 0 THEN 9 ELSE 10
          ELSE FALSE
      Next == Knock \\/ Press \\/ DropIn \\/ Peek
      ====
      """;

  private record Taken(TlaValue n, Step step) {}

  @TempDir Path directory;

  static Stream<String> protocols() {
    return CATALOG.protocols().stream().map(Protocol::name);
  }

  @Test
  void a_step_has_the_comment_of_its_branch_or_says_that_the_comment_is_general() throws Exception {
    Map<Integer, Set<String>> captions = new HashMap<>();
    for (Taken edge : stepsOfDoor()) {
      captions
          .computeIfAbsent(((TlaValue.Int) edge.n()).value(), n -> new TreeSet<>())
          .add(edge.step().caption().orElse(""));
    }

    assertThat(captions.get(3)).containsExactly("The door opens.");
    assertThat(captions.get(4))
        .containsExactly("The door stays shut, because nobody is there.", "The door stays shut.");
    assertThat(captions.get(5)).containsExactly("The bell rings.");
    assertThat(captions.get(6)).containsExactly("The bell is silent.");
    assertThat(captions.get(7)).containsExactly("In general: Rejects zero.");
    assertThat(captions.get(9)).containsExactly("It is dark.");
    assertThat(captions.get(10)).containsExactly("It is light.");
    assertThat(captions.get(8)).containsExactly("In general: Rejects zero.");
  }

  @Test
  void a_view_that_declares_actions_replaces_the_guesses() throws Exception {
    assertThat(faults(stepsOfDoor())).containsExactly("DropIn");

    Path view = directory.resolve("Door.view.json");
    Files.writeString(
        view, "{\"actions\": {\"Knock\": \"crash\"}, \"actors\": {\"Knock\": \"guest\"}}");
    List<Taken> edges = stepsOfDoor();
    assertThat(faults(edges)).containsExactly("Knock");
    assertThat(edges.stream().flatMap(edge -> edge.step().call().actor().stream()))
        .containsExactly("guest", "guest", "guest");

    Files.writeString(view, "{\"actions\": {\"Knok\": \"crash\"}}");
    assertThatThrownBy(this::stepsOfDoor).hasMessageContaining("did you mean Knock?");
  }

  @Test
  void a_vote_in_raft_reads_as_granted_exactly_if_it_is_granted() throws Exception {
    Set<String> captions = new TreeSet<>();
    walk(
        "raft",
        (from, edge) -> {
          if (edge.step().call().action().name().equals("RcvRequestVote")) {
            String caption = edge.step().caption().orElseThrow();
            captions.add(caption);
            for (TlaValue sent : ((TlaValue.SetOf) edge.target().get("msgs")).elements()) {
              if (!((TlaValue.SetOf) from.get("msgs")).elements().contains(sent)) {
                assertThat(TlaValue.of(caption.contains("grants")))
                    .as("%s (seed %d)", caption, SEED)
                    .isEqualTo(((TlaValue.RecordOf) sent).fields().get("granted"));
              }
            }
          }
        });

    assertThat(captions)
        .as("seed %d", SEED)
        .contains(
            "Server i grants its vote to m.from.",
            "Server i refuses to vote for m.from, because it has already voted for another server"
                + " in this term.");
  }

  @Test
  void a_late_acknowledgement_and_a_repeated_request_say_that_nothing_changes() throws Exception {
    Set<String> captions = new TreeSet<>();
    for (String protocol : List.of("swim-membership", "shard-handoff")) {
      walk(protocol, (from, edge) -> edge.step().caption().ifPresent(captions::add));
    }

    assertThat(captions)
        .as("seed %d", SEED)
        .contains(
            "Nothing changes, because the probe of o is already over. The message only leaves the"
                + " network.",
            "Nothing changes, because the fence is already at the epoch of this request. The step"
                + " only sends a reply.");
  }

  @ParameterizedTest
  @MethodSource("protocols")
  @Tag("long")
  void every_step_of_a_protocol_has_a_caption_of_its_own_branch(String protocol) throws Exception {
    Map<String, String> captions = new TreeMap<>();
    JsonNode about =
        walk(
            protocol,
            (from, edge) ->
                captions.merge(
                    edge.step().call().action().name(),
                    edge.step().caption().orElse(""),
                    String::concat));

    assertThat(about.at("/settings/hints/actions").isObject()).as("declared actions").isTrue();
    assertThat(captions).isNotEmpty();
    captions.forEach(
        (action, caption) ->
            assertThat(caption + about.at("/actions/" + action + "/meaning").asText())
                .as("%s (seed %d)", action, SEED)
                .isNotEmpty()
                .doesNotContain(Captions.GENERAL));
  }

  /** Visits all steps from the states of some random runs, and returns the description. */
  private static JsonNode walk(String protocol, BiConsumer<SpecState, Choices.Edge> visitor)
      throws Exception {
    try (SpecFiles files = CATALOG.extract(CATALOG.protocol(protocol));
        Playground playground =
            Playground.open(files, PageFile.read(CATALOG, files).playgrounds().getFirst())) {
      Random random = new Random(SEED);
      SpecState state = playground.initialStates().getFirst();
      for (int number = 1; number <= 400; number++) {
        Map<String, List<SpecState>> targets = new TreeMap<>();
        for (Choices.Edge edge : playground.choices(state).possible()) {
          if (!edge.step().isIdle()) {
            visitor.accept(state, edge);
            // Faults share one chance, because a run with many of them gets nowhere.
            Call call = edge.step().call();
            targets
                .computeIfAbsent(
                    call.isFault() ? "" : call.action().name(), name -> new ArrayList<>())
                .add(edge.target());
          }
        }
        state =
            targets.isEmpty() || number % 50 == 0
                ? playground.initialStates().getFirst()
                : any(any(List.copyOf(targets.values()), random), random);
      }
      return playground.describe();
    }
  }

  private static <T> T any(List<T> list, Random random) {
    return list.get(random.nextInt(list.size()));
  }

  private List<Taken> stepsOfDoor() throws SpecException, IOException {
    Files.writeString(directory.resolve("Door.tla"), DOOR);
    SpecSource source = new SpecSource("Door", List.of(directory), "test", "INIT Init NEXT Next");
    try (Playground door = Playground.open("Door", "", source, Optional.empty())) {
      List<Taken> edges = new ArrayList<>();
      for (SpecState state : door.initialStates()) {
        door.choices(state)
            .possible()
            .forEach(edge -> edges.add(new Taken(edge.target().get("n"), edge.step())));
      }
      return edges;
    }
  }

  private static Set<String> faults(List<Taken> edges) {
    return edges.stream()
        .map(edge -> edge.step().call())
        .filter(Call::isFault)
        .map(call -> call.action().name())
        .collect(Collectors.toSet());
  }
}

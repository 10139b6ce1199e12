package dev.lockstep.site.internal.playground;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.site.internal.project.PageFile;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.SpecState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the properties, sentences, captions, goals, cuts and crashes of playgrounds. This needs
 * Node.js.
 */
final class PlaygroundsAsModelsTest {

  private static final Catalog CATALOG = Catalog.of(List.of(Path.of("../..", "specs")));
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final long SEED = Long.getLong("seed", 1);
  private static final int STEPS_OF_SAMPLE = 1_000;

  @TempDir Path folder;

  /** Returns the names of all protocols, or those that the property {@code protocols} lists. */
  static Stream<String> protocols() {
    String chosen = System.getProperty("protocols", "");
    return chosen.isEmpty()
        ? CATALOG.protocols().stream().map(Protocol::name)
        : Stream.of(chosen.split(",", -1));
  }

  @ParameterizedTest
  @MethodSource("protocols")
  @Tag("long")
  void all_that_a_playground_shows_is_true(String protocol) throws Exception {
    int steps = Integer.getInteger("lockstep.playground.steps", 12_000);
    assertThat(problems(protocol, steps, SEED, page -> {})).as("seed %d", SEED).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "paxos",
        "raft",
        "leader-lease",
        "three-phase-commit",
        "percolator",
        "bracha-broadcast",
        "scale-to-zero",
        "consistent-hashing",
        "recovery",
        "saga"
      })
  @Tag("playground")
  void all_that_a_sample_of_playgrounds_shows_is_true(String protocol) throws Exception {
    assertThat(problems(protocol, STEPS_OF_SAMPLE, SEED, page -> {})).as("seed %d", SEED).isEmpty();
  }

  @Test
  @Tag("playground")
  void a_property_that_needs_lost_messages_is_found_without_its_history() throws Exception {
    Consumer<ObjectNode> withoutHistory = page -> firstOnly(page).remove("history");

    assertThat(problems("raft-pre-vote", STEPS_OF_SAMPLE, 1, withoutHistory))
        .anyMatch(problem -> problem.startsWith("run: PreVotesWereSent is violated after"));
  }

  @Test
  @Tag("playground")
  void sentences_that_vanish_lie_or_are_missing_and_silent_cuts_are_found() throws Exception {
    Consumer<ObjectNode> mistakes =
        page -> {
          ObjectNode play = firstOnly(page);
          play.remove("assumes");
          ArrayNode rules = play.putArray("rules");
          rules
              .addObject()
              .put("as", "good")
              .put("say", "In memory:")
              .put("if", "tmState = 'committed'")
              .put("stable", true)
              .put("whenever", "tmLog = 'committed'")
              .put("implies", "AllDecided");
          rules.addObject().put("as", "bad").put("say", "Unchecked:");
          rules.addObject().put("as", "note").put("say", "Aborted:").put("if", "tmLog = 'aborted'");
          rules
              .addObject()
              .put("as", "timeout")
              .put("step", "TMAbort")
              .put("cut", "'tm', r")
              .put("shows", "Given up");
        };

    assertThat(problems("two-phase-commit", STEPS_OF_SAMPLE, 1, mistakes))
        .map(problem -> problem.replaceAll(" (after|\\{).*", ""))
        .containsExactlyInAnyOrder(
            "run: \"In memory:\" disappears",
            "run: \"In memory:\" is false",
            "run: \"In memory:\" is missing",
            "run: the page has a map, but does not say what the protocol assumes of its links",
            "\"Unchecked:\" makes no claim that could be checked",
            "no cut leads to the timeout");
  }

  @Test
  @Tag("playground")
  void a_goal_that_no_run_reaches_is_reported_with_its_stage() throws Exception {
    Consumer<ObjectNode> unreachable =
        page -> {
          firstOnly(page).putArray("rules");
          page.withObject("/playgrounds/0/goal/0").remove("unless");
          page.withArray("/playgrounds/0/goal").addObject().put("if", "~ OneDecision");
        };

    assertThat(problems("two-phase-commit", STEPS_OF_SAMPLE, 1, unreachable))
        .singleElement()
        .asString()
        .contains("passes stage 2 of the goal", "~ OneDecision");
  }

  @ParameterizedTest
  @ValueSource(strings = {"leader-lease", "three-phase-commit"})
  @Tag("playground")
  void the_stored_graph_has_the_runs_in_which_a_node_is_cut_off(String protocol) throws Exception {
    try (SpecFiles files = CATALOG.extract(CATALOG.protocol(protocol));
        Playground playground =
            Playground.open(files, PageFile.read(CATALOG, files).playgrounds().getFirst())) {
      List<String> path = playground.pathToGoal();
      Set<SpecState> stored = storedStates(playground);

      List<ScriptedReader.Cut> cuts =
          new ScriptedReader(playground)
              .play(playground.about(), JSON.writeValueAsString(path), List.of(0.3, 1.0), folder)
              .cuts();

      assertThat(cuts).anyMatch(cut -> !cut.timeouts().isEmpty());
      for (ScriptedReader.Cut cut : cuts) {
        assertThat(playground.statesOf(cut.path())).as("%s", cut).allMatch(stored::contains);
      }
    }
  }

  @Test
  @Tag("long")
  void the_stored_paxos_commit_commits_although_a_leader_or_an_acceptor_stays_down()
      throws Exception {
    try (SpecFiles files = CATALOG.extract(CATALOG.protocol("paxos-commit"));
        Playground playground =
            Playground.open(files, PageFile.read(CATALOG, files).playgrounds().getFirst())) {
      String path = JSON.writeValueAsString(playground.pathToGoal());
      Set<SpecState> stored = storedStates(playground);

      List<ScriptedReader.Crash> crashes =
          new ScriptedReader(playground)
              .play(playground.about(), path, List.of(), folder)
              .crashes();

      assertThat(crashes)
          .filteredOn(crash -> !crash.step().startsWith("RMCrash"))
          .hasSize(5)
          .allMatch(crash -> crash.advice().isEmpty() && crash.end().equals(List.of("goal")));
      for (ScriptedReader.Crash crash : crashes) {
        assertThat(playground.statesOf(crash.path())).as("%s", crash).allMatch(stored::contains);
      }
    }
  }

  @Test
  @Tag("long")
  void a_run_that_ends_in_another_way_after_a_crash_needs_a_reason() throws Exception {
    Consumer<ObjectNode> withoutReason =
        page -> {
          firstOnly(page);
          page.withObject("/playgrounds/0/goal/0").remove("unless");
        };

    assertThat(problems("saga", 0, 1, withoutReason))
        .isNotEmpty()
        .allMatch(problem -> problem.contains("nor says why it cannot after Crash[step=Service"));
  }

  private static Set<SpecState> storedStates(Playground playground) throws SpecException {
    List<SpecState> toGoal = playground.statesOf(playground.pathToGoal());
    return new GraphSearch(playground, List.of(), toGoal, playground.budget())
        .visited().stream().map(node -> node.state).collect(Collectors.toSet());
  }

  /** Removes all playgrounds but the first, and returns the member {@code play}. */
  private static ObjectNode firstOnly(ObjectNode page) {
    ObjectNode first = page.withObject("/playgrounds/0");
    page.putArray("playgrounds").add(first);
    return page.withObject("/play");
  }

  private List<String> problems(String protocol, int steps, long seed, Consumer<ObjectNode> change)
      throws Exception {
    try (SpecFiles files = CATALOG.extract(CATALOG.protocol(protocol))) {
      ObjectNode page =
          (ObjectNode) JSON.readTree(files.directory().resolve(PageFile.NAME).toFile());
      String original = page.toString();
      change.accept(page);
      PlaygroundCheck check = new PlaygroundCheck(CATALOG, files, steps, seed, folder);
      List<String> problems = check.problemsOf(page.toString());
      if (page.toString().equals(original)) {
        Path reports = Files.createDirectories(Path.of("target", "playgrounds"));
        Files.write(reports.resolve(protocol + ".txt"), check.report());
      }
      return problems;
    }
  }
}

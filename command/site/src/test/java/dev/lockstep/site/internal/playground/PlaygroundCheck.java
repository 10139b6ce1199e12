package dev.lockstep.site.internal.playground;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.site.internal.project.PageFile;
import dev.lockstep.site.internal.project.PageFileException;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.value.TlaValue;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks the playgrounds of one page as models. A playground with bounds is checked twice: as the
 * static site stores it, and without its bounds, as {@code lockstep explore} plays it.
 */
final class PlaygroundCheck {

  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * The times at which a node of the first playground is cut off or crashes, on the way to its
   * goal.
   */
  private static final List<Double> MOMENTS = List.of(0.0, 0.3, 0.6, 1.0);

  /** The goal, and the obstacles in {@code progress.js} that the reader cannot remove. */
  private static final List<String> ENDS_AFTER_CRASH = List.of("goal", "outcome", "down", "stage");

  private final Catalog catalog;
  private final SpecFiles files;
  private final int steps;
  private final long seed;
  private final Path folder;
  private final List<String> problems = new ArrayList<>();
  private final List<ScriptedReader.Cut> cuts = new ArrayList<>();
  private final List<String> report = new ArrayList<>();

  /** Creates a check that spends a number of steps on the walks of each playground. */
  PlaygroundCheck(Catalog catalog, SpecFiles files, int steps, long seed, Path folder) {
    this.catalog = catalog;
    this.files = files;
    this.steps = steps;
    this.seed = seed;
    this.folder = folder;
  }

  /** Checks the text of a {@code page.json}, and returns its problems. */
  List<String> problemsOf(String text) throws Exception {
    List<PageFile.Playground> entries =
        PageFile.parse(catalog, files.protocol(), text).playgrounds();
    for (PageFile.Playground entry : entries) {
      try {
        check(entry, entry.equals(entries.getFirst()) ? MOMENTS : List.of(0.3, 0.6));
      } catch (SpecException | PageFileException e) {
        problems.add(entry.name() + ": " + e.getMessage());
      }
    }
    JSON.readTree(text).at("/play/rules").forEach(this::checkRule);
    return problems;
  }

  /** Returns a line for each playground, cut, crash and caption that says what was checked. */
  List<String> report() {
    return report;
  }

  private void check(PageFile.Playground entry, List<Double> moments) throws Exception {
    Claims claims = new Claims(entry);
    try (LivePlayground live = LivePlayground.withoutBounds(files, claims.entry())) {
      if (live.bounded().isPresent()) {
        Playground model = live.bounded().get();
        String path = JSON.writeValueAsString(model.pathToGoal());
        check(entry.name(), model, claims, model.about(), path, moments);
      }
      String name = entry.name() + (live.bounded().isPresent() ? " without bounds" : "");
      check(name, live.playground(), claims, live.about(List.of()), live.pathToGoal(), moments);
    }
  }

  private void check(
      String name,
      Playground playground,
      Claims claims,
      String about,
      String pathToGoal,
      List<Double> moments)
      throws Exception {
    PageFile.Play page = claims.entry().play().orElseThrow();
    ScriptedReader reader = new ScriptedReader(playground);
    ScriptedReader.Runs runs = reader.play(about, pathToGoal, moments, folder);
    List<Choices.Edge> toGoal = reader.stepsOf(runs.toGoal());
    Set<String> found = new LinkedHashSet<>();
    if (page.goal().isEmpty()) {
      found.add("the playground has no goal");
    } else if (!passesAllStages(playground, toGoal)) {
      found.add("Play does not reach the goal, but takes " + ButtonSearch.describe(toGoal));
    }
    if (!runs.cuts().isEmpty() && !page.rules().has("assumes")) {
      found.add("the page has a map, but does not say what the protocol assumes of its links");
    }
    CaptionCheck captions = new CaptionCheck(playground, files.protocol().diagram());
    ButtonSearch search = new ButtonSearch(playground, claims, captions, page.violates());
    search.follow(toGoal);
    report.add("%s: Play takes %s".formatted(name, ButtonSearch.describe(toGoal)));
    for (ScriptedReader.Cut cut : runs.cuts()) {
      search.follow(reader.stepsOf(cut.path()));
      cuts.add(cut);
      Set<String> crossing = new TreeSet<>(cut.unrouted());
      crossing.addAll(unmarkedReceipts(playground, reader.stepsOf(cut.path())));
      crossing.forEach(action -> found.add("a cut link does not stop " + action));
      report.add(
          "%s: %s is cut off in steps %d to %d, timeouts %s: %s"
              .formatted(
                  name,
                  cut.node(),
                  cut.after(),
                  cut.path().size() - 1,
                  cut.timeouts(),
                  cut.atEnd()));
      if (cut.atEnd().stream()
          .noneMatch(text -> text.endsWith(page.rules().path("assumes").asText()))) {
        found.add("the page does not announce that " + cut.node() + " is cut off");
      }
    }
    for (ScriptedReader.Crash crash : runs.crashes()) {
      search.follow(reader.stepsOf(crash.path()));
      report.add(name + ": " + crash);
      problemOf(crash, playground.isUnbounded()).ifPresent(found::add);
    }
    boolean isExhausted = search.exhaust(steps / 2);
    if (!isExhausted) {
      search.walk(toGoal, steps, new Random(seed));
    }
    report.add(name + (isExhausted ? ": all states are checked" : ": walks are checked"));
    captions.report().forEach(line -> report.add(name + ": " + line));
    found.addAll(captions.problems());
    found.addAll(search.problems());
    found.forEach(problem -> problems.add(name + ": " + problem));
  }

  /**
   * Returns what is wrong with a run after a crash.
   *
   * @param mustEnd whether the run must reach the goal, or else have a reason that rules it out. A
   *     playground with bounds may have a goal that needs particular faults at particular times
   */
  private static Optional<String> problemOf(ScriptedReader.Crash crash, boolean mustEnd) {
    String problem = "";
    if (crash.said().contains("")) {
      problem = "Play stops without a word";
    } else if (crash.end().containsAll(List.of("goal", "outcome"))) {
      problem = "Play reaches a goal that it has ruled out";
    } else if (mustEnd && Collections.disjoint(crash.end(), ENDS_AFTER_CRASH)) {
      problem = "Play neither reaches the goal nor says why it cannot";
    }
    return problem.isEmpty() ? Optional.empty() : Optional.of(problem + " after " + crash);
  }

  /** Returns the actions of a run that need a message, although the page shows none for them. */
  private Set<String> unmarkedReceipts(Playground playground, List<Choices.Edge> run)
      throws SpecException {
    Set<String> actions = new TreeSet<>();
    String network = files.protocol().diagram().orElseThrow().network();
    SpecState state = playground.initialStates().getFirst();
    TlaValue empty = state.get(network);
    for (Choices.Edge edge : run) {
      Call call = edge.step().call();
      if (call.message().isEmpty() && !call.isFault()) {
        Map<String, TlaValue> silent = new HashMap<>(state.values());
        silent.put(network, empty);
        if (playground.possible(playground.spec().state(silent)).stream()
            .noneMatch(other -> other.step().call().action().equals(call.action()))) {
          actions.add(call.action().name());
        }
      }
      state = edge.target();
    }
    return actions;
  }

  private static boolean passesAllStages(Playground playground, List<Choices.Edge> run)
      throws SpecException {
    GoalSearch goal = new GoalSearch(playground, playground.goal());
    int stages = 0;
    for (Choices.Edge edge : run) {
      stages = goal.passedAfter(stages, edge);
    }
    return stages == playground.goal().size();
  }

  /** Checks that a verdict makes a claim, and that a rule about cuts takes effect in some run. */
  private void checkRule(JsonNode rule) {
    String kind = rule.path("as").asText();
    String say = rule.path("say").asText();
    if (List.of("good", "bad").contains(kind)
        && !rule.has("stable")
        && !rule.has("implies")
        && !rule.has("whenever")) {
      problems.add("\"%s\" makes no claim that could be checked".formatted(say));
    }
    if (kind.equals("timeout")) {
      List<String> actions =
          Arrays.asList(rule.get("step").asText().replaceAll("\\(.*", "").split("\\|"));
      List<ScriptedReader.Cut> fired =
          cuts.stream().filter(cut -> cut.timeouts().stream().anyMatch(actions::contains)).toList();
      if (!shows(fired, rule.path("shows").asText())) {
        problems.add("no cut leads to the timeout %s and its outcome".formatted(rule));
      }
    } else if (rule.has("cut") && !shows(cuts, say.substring(0, say.indexOf(':')))) {
      problems.add("no cut leads to \"%s\"".formatted(say));
    }
  }

  private static boolean shows(List<ScriptedReader.Cut> runs, String beginning) {
    return runs.stream()
        .flatMap(cut -> cut.shown().stream())
        .anyMatch(text -> text.startsWith(beginning));
  }
}

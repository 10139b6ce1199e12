package dev.lockstep.site.internal.playground;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.report.internal.ViewSettings;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.PackedFile;
import dev.lockstep.tlc.internal.spec.SpecState;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs the scripts of the page in Node.js, where {@code reader.js} presses their buttons. */
final class ScriptedReader {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String PLAYER = "/dev/lockstep/site/internal/player/";

  /**
   * A run in which the reader has cut all links of a node.
   *
   * @param after the number of steps before the cut
   * @param timeouts the actions that Play took because of the cut
   * @param unrouted the actions that received a message for which the map has no link
   * @param shown the announcements that the page showed at any time after the cut
   * @param atEnd the announcements at the end of the run
   */
  record Cut(
      String node,
      int after,
      List<String> path,
      List<String> timeouts,
      List<String> unrouted,
      List<String> shown,
      List<String> atEnd) {}

  /**
   * A run in which the reader has crashed a node, pressed Play, and then followed Play's advice.
   *
   * @param after the number of steps before the crash
   * @param said what Play said each time that it did not go on
   * @param advice the kinds of the obstacles that the reader has removed
   * @param end "goal", or else the kinds of the obstacles that remain
   */
  record Crash(
      String step,
      int after,
      List<String> path,
      List<String> said,
      List<String> advice,
      List<String> end) {}

  /** The path that Play took by itself, and the runs with a node cut off or crashed. */
  record Runs(List<String> toGoal, List<Cut> cuts, List<Crash> crashes) {}

  private final Playground playground;
  private final Map<List<String>, SpecState> states = new HashMap<>();
  private final Map<SpecState, List<Choices.Edge>> edges = new HashMap<>();

  ScriptedReader(Playground playground) {
    this.playground = playground;
  }

  /**
   * Plays to the goal, and then with each node cut off and each node crashed.
   *
   * @param about the description of the playground that the page gets
   * @param pathToGoal the path that the page gets, as JSON
   * @param moments the times of the cuts and crashes, as fractions of the way to the goal
   */
  Runs play(String about, String pathToGoal, List<Double> moments, Path folder) throws Exception {
    Path errors = Files.createTempFile(folder, "errors", ".txt");
    Process node =
        new ProcessBuilder("node", script(folder).toString())
            .redirectError(errors.toFile())
            .start();
    try (BufferedReader questions = node.inputReader(UTF_8);
        Writer answers = node.outputWriter(UTF_8)) {
      for (String line = questions.readLine(); line != null; line = questions.readLine()) {
        if (line.startsWith("{")) {
          return JSON.readValue(line, Runs.class);
        }
        answers.write(
            switch (line) {
              case "about" -> about;
              case "goal" -> pathToGoal;
              case "moments" -> moments.toString();
              default ->
                  line.startsWith("all ")
                      ? playground.position(List.of(line.substring(4).split("\\.")))
                      : position(List.of(line.split("\\.")));
            });
        answers.write('\n');
        answers.flush();
      }
      node.waitFor();
      throw new IllegalStateException("the scripts failed: " + Files.readString(errors));
    } finally {
      node.destroy();
    }
  }

  /** Returns a position without its refused steps, which Play ignores and are slow to find. */
  private String position(List<String> path) throws SpecException, UnknownPathException {
    SpecState before = states.get(path.subList(0, path.size() - 1));
    SpecState state =
        before == null ? playground.start(path) : edge(before, path.getLast()).target();
    states.put(path, state);
    Choices choices = new Choices(edgesOf(state), List.of(), List.of());
    return playground.position(state, playground.violated(before, state), choices);
  }

  /** Returns the steps of a path that the reader has taken. */
  List<Choices.Edge> stepsOf(List<String> path) throws SpecException {
    List<Choices.Edge> steps = new ArrayList<>();
    for (int number = 1; number < path.size(); number++) {
      steps.add(edge(requireNonNull(states.get(path.subList(0, number))), path.get(number)));
    }
    return steps;
  }

  private Choices.Edge edge(SpecState state, String id) throws SpecException {
    return edgesOf(state).stream()
        .filter(edge -> edge.step().id().equals(id))
        .findFirst()
        .orElseThrow();
  }

  private List<Choices.Edge> edgesOf(SpecState state) throws SpecException {
    List<Choices.Edge> known = edges.get(state);
    if (known == null) {
      known = playground.possible(state);
      edges.put(state, known);
    }
    return known;
  }

  private static Path script(Path folder) throws IOException {
    List<String> resources = new ArrayList<>(List.of("/dev/lockstep/report/internal/common.js"));
    resources.addAll(ViewSettings.SCRIPTS);
    resources.add("/dev/lockstep/site/stored-graph.js");
    for (String name :
        List.of(
            "live-engine",
            "game",
            "wording",
            "controls",
            "scheduler",
            "progress",
            "announcements")) {
      resources.add(PLAYER + name + ".js");
    }
    resources.add("reader.js");
    StringBuilder text = new StringBuilder("\"use strict\";\n");
    for (String resource : resources) {
      text.append(PackedFile.text(ScriptedReader.class, resource)).append('\n');
    }
    return Files.writeString(Files.createTempFile(folder, "reader", ".cjs"), text);
  }
}

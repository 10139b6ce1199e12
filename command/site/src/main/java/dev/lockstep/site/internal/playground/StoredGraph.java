package dev.lockstep.site.internal.playground;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.site.internal.project.PageFileException;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.SpecState;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.zip.DeflaterOutputStream;

/**
 * The graph of a playground as a script, from which a static page plays without a server. If the
 * model is too large for the file or for the budget of work, the graph has only a part of it. The
 * same playground always gives the same script.
 *
 * @param script the content of the file, which is ASCII
 * @param states the number of stored states
 * @param stored a sentence that says which part is stored, or empty if the graph is complete
 * @param neverPossible the actions that no stored state lets the reader take
 */
public record StoredGraph(
    String script, int states, Optional<String> stored, List<String> neverPossible) {

  /** The maximum size of a script. */
  public static final int MAX_BYTES = 1_000_000;

  /** Computes the graph of a playground or an exercise. */
  public static StoredGraph of(Playground playground) throws SpecException, IOException {
    return of(playground, playground.budget(), MAX_BYTES);
  }

  /**
   * Computes a graph within other limits.
   *
   * @throws PageFileException if not even the first state or the solution fits into the file
   */
  public static StoredGraph of(Playground playground, long budget, int maxBytes)
      throws SpecException, IOException {
    NormalRun normal = playground.normalRun();
    List<String> pathToGoal = playground.pathToGoal();
    List<SpecState> run = normal.states().isEmpty() ? playground.solution() : normal.states();
    List<SpecState> toGoal = pathToGoal.size() > 1 ? playground.statesOf(pathToGoal) : List.of();
    GraphSearch search = new GraphSearch(playground, run, toGoal, budget);
    ObjectNode description = playground.describe();
    description.set("normalRun", normal.json());
    pathToGoal.forEach(description.putArray("pathToGoal")::add);
    description.set("code", playground.code());
    int least = Math.max(run.size() + toGoal.size(), description.path("opening").size());
    int count = search.visited().size();
    while (true) {
      Optional<String> stored =
          search.firstOmitted(count).map(rank -> describePart(playground, rank));
      ObjectNode about = description.deepCopy();
      stored.ifPresent(
          part ->
              about
                  .put("complete", false)
                  .put("bounds", (description.path("bounds").asText() + " " + part).strip()));
      String script = script(GraphEncoder.encode(playground, search, count, about));
      if (script.length() <= maxBytes) {
        return new StoredGraph(script, count, stored, neverPossible(search, count));
      }
      if (count <= least) {
        throw new PageFileException(
            "the graph of \"%s\" needs more than %d bytes for its first %d states; choose a smaller model"
                .formatted(about.path("title").asText(), maxBytes, count));
      }
      count = Math.max(least, (int) (0.97 * count * maxBytes / script.length()));
    }
  }

  private static String describePart(Playground playground, GraphSearch.Rank omitted) {
    if (playground.isUnbounded()) {
      return "This page stores the normal run, and runs of Play with a few requests and faults.";
    }
    if (!playground.solution().isEmpty()) {
      return omitted.level() > 0
          ? "This page stores all runs up to their first violation."
          : "This page stores only the runs that stay near a shortest solution.";
    }
    return switch (omitted.level()) {
      case 0 ->
          omitted.distance() < 2
              ? "This page stores only a few states."
              : "This page stores only runs without a fault, and all of them up to step %d."
                  .formatted(omitted.distance() - 1);
      case 1 -> "This page stores all runs without a fault, but not all with one.";
      case 2 -> "This page stores all runs with at most one fault, but not all with more.";
      default ->
          "This page stores all runs with at most %d faults, but not all with more."
              .formatted(omitted.level() - 1);
    };
  }

  private static List<String> neverPossible(GraphSearch search, int count) {
    SortedSet<String> names = new TreeSet<>();
    Set<String> taken = new HashSet<>();
    for (GraphSearch.Node node : search.visited().subList(0, count)) {
      node.refused.forEach(refusal -> names.add(refusal.call().action().name()));
      for (GraphSearch.Arc arc : node.arcs) {
        GraphSearch.Node target = arc.target();
        (target != null && target.number < count ? taken : names)
            .add(arc.move().step().call().action().name());
      }
    }
    names.removeAll(taken);
    return List.copyOf(names);
  }

  private static String script(String json) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream deflating = new DeflaterOutputStream(bytes)) {
      deflating.write(json.getBytes(StandardCharsets.UTF_8));
    }
    return "document.currentScript.graph = \"%s\";\n"
        .formatted(Base64.getEncoder().encodeToString(bytes.toByteArray()));
  }

  /** Returns a line that tells the author of a playground what its graph has. */
  public String summary() {
    return String.format(
        Locale.ROOT,
        "%,d states, %,d bytes. %s%s",
        states,
        script.length(),
        stored.orElse("The graph is complete."),
        neverPossible.isEmpty()
            ? ""
            : " Not in the graph: " + String.join(", ", neverPossible) + ".");
  }
}

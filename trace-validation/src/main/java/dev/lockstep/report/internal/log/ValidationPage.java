package dev.lockstep.report.internal.log;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.diagram.internal.ParameterNames;
import dev.lockstep.diagram.internal.Roles;
import dev.lockstep.evidence.internal.CauseEngine;
import dev.lockstep.evidence.internal.Causes;
import dev.lockstep.report.internal.PageJson;
import dev.lockstep.report.internal.RunsPage;
import dev.lockstep.report.internal.ViewSettings;
import dev.lockstep.report.internal.story.Story;
import dev.lockstep.search.internal.SearchOptions;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.trace.internal.TraceException;
import dev.lockstep.validation.internal.reason.RunSpecs;
import dev.lockstep.validation.internal.reason.Stop;
import dev.lockstep.validation.internal.run.SearchSummary;
import dev.lockstep.validation.internal.run.ValidatedRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The HTML page of validated logs. It lists the verdicts of all runs, and draws a limited number of
 * them, violated ones first. The runs must have been validated with paths.
 *
 * <p>Any thread may {@linkplain #draw draw} a run. One thread then {@linkplain #add adds} the logs
 * in their order.
 */
public final class ValidationPage {

  /**
   * The maximum total length of the run details, in characters. The first run is always included.
   */
  private static final long MAX_DETAILS_LENGTH = 16_000_000;

  private record Id(String log, int run) {}

  /** The details of a run. They are sorted by {@code rank}, and then in the order of the runs. */
  private record Details(int log, Id id, int rank, String json) {}

  private record Log(String name, List<ValidatedRun> runs, List<TraceException> errors) {}

  private final RunSpecs specs;
  private final Function<Diagnostic, String> wording;
  private final List<Log> logs = new ArrayList<>();
  private final Map<Id, String> drawn = new HashMap<>();
  private final List<Details> kept = new ArrayList<>();
  private final Set<String> modules = new HashSet<>();
  private ParameterNames names = ParameterNames.NONE;
  private Optional<Story> story = Optional.empty();

  /**
   * Creates an empty page for runs of {@code specs}.
   *
   * @param wording gives the text of a reason or warning, with or without its code
   */
  public ValidationPage(RunSpecs specs, Function<Diagnostic, String> wording) {
    this.specs = specs;
    this.wording = wording;
  }

  /** Sets the narration of a page that has a single run, before that run is drawn. */
  public synchronized void tell(Story about) {
    story = Optional.of(about);
  }

  /**
   * Draws a run, unless the report already has enough runs of the same or a higher priority.
   *
   * @param log the name of the run's log
   */
  public void draw(String log, ValidatedRun run) throws SpecException {
    Spec spec;
    SpecSource source;
    Optional<Story> told;
    try {
      spec = specs.spec(run.header(), log);
      source = specs.source(run.header(), log);
    } catch (TraceException e) {
      throw new IllegalStateException("a run was validated, but its spec is unknown", e);
    }
    ParameterNames ofSpec = new ParameterNames(spec.actions());
    synchronized (this) {
      modules.add(spec.module());
      names = modules.size() == 1 ? ofSpec : ParameterNames.NONE;
      told = story;
      if (kept.size() >= RunsPage.MAX_RUNS && kept.getLast().rank() <= rank(run)) {
        return;
      }
    }
    Roles roles = Roles.of(specs.diagram(), spec, RunTimeline.firstState(run));
    RunTimeline drawing =
        new RunTimeline(run, reason(run), roles, ofSpec, RunsPage.MAX_STEPS, told);
    Optional<Causes> causes = new CauseEngine(SearchOptions.DEFAULT).find(spec, run);
    JsonNode view = ViewSettings.of(spec, source, specs.diagram(), RunTimeline.firstState(run));
    String json = RunJson.of(drawing, run, causes, roles.areKnown(), view);
    synchronized (this) {
      drawn.put(new Id(log, run.number()), json);
    }
  }

  /** Adds a log whose runs have been drawn. */
  public synchronized void add(String log, List<ValidatedRun> runs, List<TraceException> errors) {
    for (ValidatedRun run : runs) {
      Id id = new Id(log, run.number());
      String json = drawn.remove(id);
      if (json != null) {
        kept.add(new Details(logs.size(), id, rank(run), json));
      }
    }
    logs.add(new Log(log, runs, errors));
    kept.sort(Comparator.comparingInt(Details::rank));
    while (kept.size() > RunsPage.MAX_RUNS) {
      kept.removeLast();
    }
  }

  /** Returns the priority of a run. Violated runs come first, followed by inconclusive ones. */
  private static int rank(ValidatedRun run) {
    return switch (run.verdict()) {
      case VIOLATED -> 0;
      case INCONCLUSIVE -> 1;
      case HOLDS -> 2;
    };
  }

  /** Writes the report to {@code file} atomically. */
  public synchronized void write(Path file) throws IOException {
    List<Details> details = new ArrayList<>();
    long size = 0;
    for (Details each : kept) {
      size += each.json().length();
      if (details.isEmpty() || size <= MAX_DETAILS_LENGTH) {
        details.add(each);
      }
    }
    RunsPage.template("validate")
        .write(
            file,
            PageJson.of(json -> overview(json, details)),
            details.stream().map(Details::json).toList());
  }

  private void overview(JsonGenerator json, List<Details> details) throws IOException {
    Map<Integer, Map<Integer, Integer>> numbers = new HashMap<>();
    for (int number = 0; number < details.size(); number++) {
      numbers
          .computeIfAbsent(details.get(number).log(), ignored -> new HashMap<>())
          .put(details.get(number).id().run(), number);
    }
    json.writeStartObject();
    json.writeStringField("spec", String.join(", ", modules.stream().sorted().toList()));
    json.writeNumberField("maxRuns", RunsPage.MAX_RUNS);
    json.writeNumberField("maxSteps", RunsPage.MAX_STEPS);
    if (story.isPresent()) {
      write(json, story.get());
    }
    json.writeArrayFieldStart("logs");
    for (int log = 0; log < logs.size(); log++) {
      write(json, logs.get(log), numbers.getOrDefault(log, Map.of()));
    }
    json.writeEndArray();
    json.writeEndObject();
  }

  private static void write(JsonGenerator json, Story story) throws IOException {
    json.writeObjectFieldStart("story");
    json.writeStringField("title", story.title());
    json.writeStringField("about", story.about());
    json.writeArrayFieldStart("links");
    for (Map.Entry<String, String> link : story.links().entrySet()) {
      json.writeStartObject();
      json.writeStringField("text", link.getKey());
      json.writeStringField("to", link.getValue());
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeEndObject();
  }

  private void write(JsonGenerator json, Log log, Map<Integer, Integer> details)
      throws IOException {
    json.writeStartObject();
    json.writeStringField("name", log.name());
    if (!log.errors().isEmpty()) {
      TraceException error = log.errors().getFirst();
      json.writeStringField(
          "error",
          log.errors().stream()
              .skip(1)
              .map(later -> "; " + later.getMessage())
              .collect(Collectors.joining("", error.problem(), "")));
      json.writeNumberField("line", error.line());
    }
    json.writeArrayFieldStart("runs");
    for (ValidatedRun run : log.runs()) {
      write(json, run, Optional.ofNullable(details.get(run.number())));
    }
    json.writeEndArray();
    json.writeEndObject();
  }

  private void write(JsonGenerator json, ValidatedRun run, Optional<Integer> details)
      throws IOException {
    SearchSummary search = run.search();
    json.writeStartObject();
    json.writeNumberField("run", run.number());
    json.writeNumberField("line", run.header().line());
    json.writeStringField("verdict", word(run.verdict()));
    json.writeNumberField("matched", search.matched());
    json.writeNumberField("states", search.stateCount());
    json.writeNumberField("peakStates", search.peakStates());
    json.writeNumberField("examined", search.examined());
    json.writeNumberField("seconds", search.elapsed().toMillis() / 1000.0);
    if (reason(run).isPresent()) {
      json.writeStringField("budget", reason(run).get());
    }
    if (run.stopped().isPresent()) {
      Stop stop = run.stopped().get();
      json.writeStringField(
          "sentence",
          ReportNotation.forStop(stop, names)
              .shortened(stop.reason().sentence(), stop.event().steps()));
      json.writeNumberField("event", stop.number());
      json.writeNumberField("eventLine", stop.event().line());
    }
    json.writeObjectField("warnings", run.assessment().warnings().stream().map(wording).toList());
    if (details.isPresent()) {
      json.writeNumberField("details", details.get());
    }
    json.writeEndObject();
  }

  private Optional<String> reason(ValidatedRun run) {
    return run.assessment().reason().map(wording);
  }

  private static String word(Verdict verdict) {
    return verdict.name().toLowerCase(Locale.ROOT);
  }
}

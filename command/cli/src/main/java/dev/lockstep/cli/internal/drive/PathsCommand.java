package dev.lockstep.cli.internal.drive;

import static dev.lockstep.cli.internal.option.OptionChecks.rejectIf;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.cli.internal.error.ProgramName;
import dev.lockstep.cli.internal.option.OutputFile;
import dev.lockstep.cli.internal.option.StrictOption;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.cli.internal.output.PhaseTracker;
import dev.lockstep.cli.internal.output.ProgressLine;
import dev.lockstep.cli.internal.shutdown.GracefulStop;
import dev.lockstep.common.internal.OutputKind;
import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.common.internal.text.WarningPrinter;
import dev.lockstep.driver.internal.PathLength;
import dev.lockstep.driver.internal.binding.ActionTree;
import dev.lockstep.driver.internal.contract.DriverException;
import dev.lockstep.driver.internal.summary.DriveWarnings;
import dev.lockstep.paths.internal.BoundedModel;
import dev.lockstep.paths.internal.Cover;
import dev.lockstep.paths.internal.Covering;
import dev.lockstep.paths.internal.PathFile;
import dev.lockstep.paths.internal.StateGraph;
import dev.lockstep.paths.internal.StateGraphBuilder;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.Activity;
import dev.lockstep.tlc.internal.sessions.InspectableSpec;
import dev.lockstep.tlc.internal.sessions.Requirements;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verb {@code paths}, which generates test paths that cover a model. */
@Command(
    name = "paths",
    header = "Generate test paths from a spec: a few runs that take every step of a model.",
    description = {
      "This visits all states of a bounded model and generates runs from its initial states that"
          + " together take every step. It uses as few runs and steps as it can, and shows how"
          + " close this is to the minimum.",
      "With --out, it writes the runs in trace format v1. The header of each run has the initial"
          + " state. Each event has the action, its arguments, and the variables that it changed."
          + " The same model, options and seed always give the same bytes."
    },
    sortOptions = false,
    footer = {
      "  lockstep paths My.tla --out paths.ndjson",
      "  lockstep paths two-phase-commit --model small --out paths.ndjson",
      "  lockstep paths lamport-clock --cover states --max-length 20"
    })
public final class PathsCommand implements Callable<Integer> {

  @Mixin CommandOutput output;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "PROTOCOL",
      description = "A protocol of the catalog, or your .tla file.")
  Optional<String> protocol = Optional.empty();

  @Mixin ModelOptions input;

  @Option(
      names = "--cover",
      paramLabel = "edges|states|actions",
      description = "What the runs must cover together (default: edges, which means all steps).")
  Cover cover = Cover.EDGES;

  @Option(
      names = "--max-length",
      paramLabel = "N",
      description =
          "The maximum number of steps in a run; 0 means no limit (default: 100, or more if the"
              + " model needs it).")
  Optional<Integer> maxLength = Optional.empty();

  @Option(
      names = "--seed",
      paramLabel = "S",
      description =
          "The seed that selects one of the many equally short sets of runs (default:"
              + " ${DEFAULT-VALUE}, which follows the order of the spec).")
  long seed;

  @Option(
      names = "--action",
      paramLabel = "NAME[:CHOICE,...]",
      description =
          "Name steps after this operator, which may stand anywhere below Next, and append the"
              + " values that it chooses with \\E to their arguments. May be repeated.")
  List<String> actions = List.of();

  @Option(names = "--out", paramLabel = "FILE", description = "Write the runs to FILE.")
  Optional<Path> out = Optional.empty();

  @Mixin StrictOption strictness = new StrictOption();

  private boolean isWritten;

  @Override
  public Integer call() throws Exception {
    rejectIf(maxLength.orElse(0) < 0, "--max-length must not be negative");
    OutputFile.check(out, OutputKind.PATHS);
    output.phases().begin(Activity.LOADING);
    try (GracefulStop interruption = GracefulStop.watch();
        BoundedModel loaded = input.load(protocol)) {
      InspectableSpec.refuseErrors(DriveWarnings.ofSpec(loaded), strictness.get());
      BoundedModel model = labelled(loaded);
      output.phases().begin("the states were explored");
      StateGraph graph;
      Covering covering;
      try (ProgressLine line = output.progress()) {
        graph =
            StateGraphBuilder.explore(
                model.spec(),
                input.budget().until(interruption::isStopRequested),
                progress ->
                    line.show(
                        "%s: %s states, %s steps"
                            .formatted(
                                model.name(),
                                TextFormats.number(progress.states()),
                                TextFormats.number(progress.edges()))));
        interruption.extendStopTimeout();
        output.phases().begin("the paths were chosen");
        line.show("finding paths");
        covering = covering(graph);
        if (out.isPresent()) {
          output.phases().begin(PhaseTracker.REPORTING);
          line.show("writing " + out.get());
          isWritten =
              output.save(out.get(), () -> PathFile.write(out.get(), model, covering, seed));
        }
      }
      Assessment assessment =
          strictness.assess(
              graph.exhausted().isPresent() ? Verdict.INCONCLUSIVE : Verdict.HOLDS,
              ResultCode.BUDGET_EXHAUSTED.with(graph.exhausted().orElse("")),
              warnings(model));
      show(model, covering, assessment);
      return assessment.verdict().exitCode();
    }
  }

  private BoundedModel labelled(BoundedModel model) throws InputException {
    if (actions.isEmpty()) {
      return model;
    }
    Map<String, List<String>> given = new TreeMap<>();
    for (String action : actions) {
      List<String> words = List.of(action.strip().split("\\s*[:,]\\s*", -1));
      given.put(words.getFirst(), words.subList(1, words.size()));
    }
    try {
      new ActionTree(model.spec()).check("--action", given);
    } catch (DriverException e) {
      throw InputException.from(e).hint(e.hint());
    }
    given.replaceAll((action, choices) -> ActionTree.appended(choices));
    return model.withActions(given, Set.of());
  }

  /**
   * Returns the warnings about a model. For a user's own spec, one of them lists the formulas of
   * the configuration, which this verb does not check.
   */
  private static List<Diagnostic> warnings(BoundedModel model) {
    Requirements requirements = Requirements.of(model.spec());
    List<String> formulas =
        Stream.concat(
                requirements.checked().stream(),
                requirements.unchecked().stream().map(Requirements.Unchecked::description))
            .distinct()
            .toList();
    List<Diagnostic> warnings = new ArrayList<>(DriveWarnings.ofGraph(model));
    if (!formulas.isEmpty() && !model.isOfCatalog()) {
      warnings.add(
          ResultCode.UNCHECKABLE_PROPERTY.with(
              ProgramName.substitute("not checked on these paths, so use `lockstep check`: ")
                  + String.join(", ", formulas)));
    }
    return warnings;
  }

  private Covering covering(StateGraph graph) throws InputException {
    try {
      int length = maxLength.orElseGet(() -> PathLength.of(graph));
      return Covering.of(graph, cover, length == 0 ? Covering.ANY_LENGTH : length, seed);
    } catch (IllegalArgumentException e) {
      throw InputException.of("--max-length: " + e.getMessage());
    }
  }

  private void show(BoundedModel model, Covering covering, Assessment assessment) {
    StateGraph graph = covering.graph();
    if (output.isJson()) {
      ObjectNode document =
          assessment
              .addTo(output.document())
              .put("model", model.name())
              .put("states", graph.states())
              .put("edges", graph.edges())
              .put("cover", cover.word())
              .put("seed", seed)
              .put("paths", covering.paths().size())
              .put("steps", covering.steps())
              .put("longest", covering.longest())
              .put("minimum", covering.minimum())
              .put("ratio", covering.ratio());

      written().ifPresent(file -> document.put("file", file.toString()));
      output.print(document);
      return;
    }
    output.line(
        output.style().strong(model.name())
            + "  %s, %s"
                .formatted(
                    TextFormats.count(graph.states(), "state"),
                    TextFormats.count(graph.edges(), "step")));
    WarningPrinter.print(output, "", assessment.taggedWarnings());
    lines(covering).forEach(line -> output.line("  " + line));
    written().ifPresent(file -> output.line("  written to " + file));
    if (assessment.verdict() == Verdict.INCONCLUSIVE) {
      output.line("");
      output.line(
          assessment.toShortText(output.style())
              + graph.exhausted().map(": only a part of the spec is covered: "::concat).orElse("")
              + assessment.reasonTag());
    }
  }

  private Optional<Path> written() {
    return out.filter(file -> isWritten);
  }

  private List<String> lines(Covering covering) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s with %s %s all %s; the longest has %s"
            .formatted(
                TextFormats.count(covering.paths().size(), "path"),
                TextFormats.count(covering.steps(), "step"),
                covering.paths().size() == 1 ? "covers" : "cover",
                cover.word(),
                TextFormats.number(covering.longest())));
    long calls = covering.steps() + covering.paths().size();
    lines.add(
        calls == covering.minimum()
            ? "starts and steps add up to %s, which is the minimum"
                .formatted(TextFormats.number(calls))
            : "starts and steps add up to %s; the minimum is at least %s, so this is at most %s times the minimum"
                .formatted(
                    TextFormats.number(calls),
                    TextFormats.number(covering.minimum()),
                    rounded(covering.ratio())));
    return lines;
  }

  /** Formats a ratio, rounding it up so that it remains an upper bound. */
  private static String rounded(double ratio) {
    return String.format(Locale.ROOT, "%.4f", Math.ceil(ratio * 10_000) / 10_000);
  }
}

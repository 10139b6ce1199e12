package dev.lockstep.cli.internal.drive;

import static dev.lockstep.cli.internal.option.OptionChecks.rejectIf;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.cli.internal.option.OutputFile;
import dev.lockstep.cli.internal.option.ReportFile;
import dev.lockstep.cli.internal.option.StrictOption;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.cli.internal.output.PhaseTracker;
import dev.lockstep.cli.internal.output.ProgressLine;
import dev.lockstep.cli.internal.output.StepPrompt;
import dev.lockstep.cli.internal.shutdown.GracefulStop;
import dev.lockstep.common.internal.OutputKind;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.diagram.internal.StepNames;
import dev.lockstep.driver.internal.Declarations;
import dev.lockstep.driver.internal.DriveProgress;
import dev.lockstep.driver.internal.ReplayedStep;
import dev.lockstep.driver.internal.code.CodeUnderTest;
import dev.lockstep.driver.internal.code.PipedImplementation;
import dev.lockstep.driver.internal.contract.CommandLine;
import dev.lockstep.driver.internal.contract.DriverException;
import dev.lockstep.driver.internal.contract.Finding;
import dev.lockstep.driver.internal.contract.FindingText;
import dev.lockstep.driver.internal.contract.Freedom;
import dev.lockstep.driver.internal.run.DriveJson;
import dev.lockstep.driver.internal.run.DriveRequest;
import dev.lockstep.driver.internal.run.DriveResult;
import dev.lockstep.driver.internal.run.ReplayResult;
import dev.lockstep.driver.internal.run.SavedRun;
import dev.lockstep.mapping.internal.Mapping;
import dev.lockstep.paths.internal.BoundedModel;
import dev.lockstep.paths.internal.Cover;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.Activity;
import dev.lockstep.trace.internal.Scenario;
import dev.lockstep.trace.internal.TraceException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The verb {@code drive}, which tests a user's own code by running it along the paths of a spec.
 */
@Command(
    name = "drive",
    header = "Test your own code by making it take every step of a spec.",
    customSynopsis = {
      "lockstep drive [OPTIONS] PROTOCOL -- COMMAND...",
      "lockstep drive [OPTIONS] FILE.tla [--config FILE] -- COMMAND...",
      "lockstep drive --new js|python|java|go FILE.tla"
    },
    description = {
      "This starts COMMAND, a small adapter around your code, and sends it the steps of the spec as"
          + " lines of JSON (docs/reference/drive-protocol.md). After each step, the state that"
          + " COMMAND reports must be one that the spec allows. In each state, your code must also"
          + " reject the steps that the spec forbids.",
      "If code and spec differ, the shortest run that leads to the difference is shown. --scenario"
          + " saves this run in a file, and --replay repeats it. Add --step to replay one step at a"
          + " time."
    },
    sortOptions = false,
    footer = {
      "  lockstep drive --new python My.tla",
      "  lockstep drive My.tla --report bug.html --open -- python3 drive.py",
      "  lockstep drive My.tla --scenario bug.ndjson -- python3 drive.py",
      "  lockstep drive My.tla --replay bug.ndjson --step -- python3 drive.py",
      "  lockstep drive two-phase-commit --model small -- python3 drive.py"
    })
public final class DriveCommand implements Callable<Integer> {

  @Mixin CommandOutput output;

  @Parameters(
      arity = "0..*",
      paramLabel = "PROTOCOL -- COMMAND",
      description =
          "A protocol of the catalog (omit it with --spec), then the command that starts your"
              + " adapter.")
  List<String> words = List.of();

  @Mixin ModelOptions input;

  @Option(
      names = "--budget-steps",
      paramLabel = "N",
      description = "Stop after N steps of the code; the result is then inconclusive.")
  Optional<Long> maxSteps = Optional.empty();

  @Option(
      names = "--cover",
      paramLabel = "edges|states|actions",
      description = "What the test paths must cover (default: edges, which means all steps).")
  Cover cover = Cover.EDGES;

  @Option(
      names = "--max-length",
      paramLabel = "N",
      description =
          "The maximum number of steps in a path (default: 100, or more if the model needs it).")
  Optional<Integer> maxLength = Optional.empty();

  @Option(
      names = "--seed",
      paramLabel = "S",
      description =
          "The seed that selects one of the many possible sets of paths (default:"
              + " ${DEFAULT-VALUE}).")
  long seed;

  @Option(
      names = "--more-steps",
      paramLabel = "N",
      description =
          "After covering the spec, take N more steps along other paths to the same states. This"
              + " finds differences that depend on earlier steps (default: half the steps taken so"
              + " far, but between 2,000 and 100,000).")
  Optional<Long> moreSteps = Optional.empty();

  @Option(
      names = "--keep-going",
      description = "Continue after a difference, and show one difference for each action.")
  boolean keepGoing;

  @Option(
      names = "--no-forbidden-steps",
      description = "Do not try the steps that the spec forbids.")
  boolean noForbiddenSteps;

  @Mixin StrictOption strictness = new StrictOption();

  @Option(
      names = "--may-refuse",
      paramLabel = "ACTION=REASON",
      description =
          "Allow the code to reject this action even if the spec enables it. May be repeated.")
  Map<String, String> mayRefuse = Map.of();

  @Option(
      names = "--may-accept",
      paramLabel = "ACTION=REASON",
      description =
          "Allow the code to take this action even if the spec forbids it. May be repeated.")
  Map<String, String> mayAccept = Map.of();

  @Option(
      names = "--hidden",
      paramLabel = "ACTION",
      split = ",",
      description =
          "Actions that the code takes by itself, within any step. The adapter is not asked for"
              + " them.")
  List<String> hidden = List.of();

  @Option(
      names = "--mapping",
      paramLabel = "FILE",
      description = "Treat the hidden actions of this mapping like those of --hidden.")
  Optional<Path> mapping = Optional.empty();

  @Option(
      names = "--may-end-as",
      paramLabel = "ACTION=OTHER,...",
      description =
          "Allow the code to take one of the other actions when it rejects this one, as a commit"
              + " may abort. May be repeated.")
  List<String> mayEndAs = List.of();

  @Option(
      names = "--start-timeout",
      paramLabel = "SECONDS",
      description =
          "How long COMMAND may take to start and answer the hello request (default:"
              + " ${DEFAULT-VALUE}).")
  double startTimeout = CommandLine.DEFAULT_START.toSeconds();

  @Option(
      names = "--step-timeout",
      paramLabel = "SECONDS",
      description = "How long COMMAND may take to answer a request (default: ${DEFAULT-VALUE}).")
  double stepTimeout = CommandLine.DEFAULT_STEP.toSeconds();

  @Option(
      names = "--restart-each",
      description = "Restart COMMAND for each path, instead of asking it to reset its state.")
  boolean restartEach;

  @Option(
      names = "--scenario",
      paramLabel = "FILE",
      description = "Save the run that leads to a difference in FILE.")
  Optional<Path> scenario = Optional.empty();

  @Option(
      names = "--replay",
      paramLabel = "FILE",
      description = "Take only the steps of the run in FILE.")
  Optional<Path> replay = Optional.empty();

  @Option(
      names = "--step",
      description = "With --replay on a terminal, wait for Enter after each step.")
  boolean step;

  @Mixin ReportFile page = new ReportFile();

  @Mixin NewDriverOptions newDriver = new NewDriverOptions();

  @Override
  public Integer call() throws Exception {
    if (newDriver.isRequested()) {
      rejectIf(page.isGiven(), "--new excludes --report and --open");
      return newDriver.write(words, input, output);
    }
    int first = input.specOptions.isGiven() ? 0 : 1;
    List<String> command = words.subList(Math.min(first, words.size()), words.size());
    if (first == 0 && !words.isEmpty() && Catalog.isProtocol(words.getFirst())) {
      throw InputException.of("a PROTOCOL and --spec exclude each other: " + words.getFirst())
          .hint("Leave one of them out; write the command after `--`.");
    }
    if (command.isEmpty()) {
      throw InputException.of("there is no command to drive")
          .hint("Write it after `--`: lockstep drive two-phase-commit -- python3 drive.py");
    }
    rejectIf(step && replay.isEmpty(), "--step requires --replay");
    OutputFile.check(scenario, OutputKind.SCENARIO);
    DriveRequest.Builder request = request();
    page.begin(
        "drive",
        protocol().or(() -> input.specOptions.spec.map(Path::toString)).orElse("drive"),
        Map.of("--scenario", scenario, "--replay", replay, "--config", input.specOptions.config));
    try {
      return run(command, request);
    } catch (InputException | SpecException e) {
      InputException error =
          e instanceof SpecException failure ? InputException.of(failure) : (InputException) e;
      page.writeWithoutVerdict(error.text(), output);
      throw e;
    }
  }

  private Optional<String> protocol() {
    return input.specOptions.isGiven() ? Optional.empty() : Optional.of(words.getFirst());
  }

  private int run(List<String> command, DriveRequest.Builder request) throws Exception {
    output.phases().begin(Activity.LOADING);
    try (GracefulStop interruption = GracefulStop.watch();
        BoundedModel model = input.load(protocol());
        CodeUnderTest code = new PipedImplementation(commandLine(command))) {
      return replay.isPresent()
          ? replay(model, code, request.build())
          : drive(
              model,
              code,
              request.budget(input.budget().until(interruption::isStopRequested)).build());
    } catch (DriverException e) {
      throw InputException.from(e).hint(e.hint());
    }
  }

  private DriveRequest.Builder request() throws InputException, TraceException {
    rejectIf(moreSteps.orElse(0L) < 0, "--more-steps must not be negative");
    rejectIf(
        maxSteps.orElse(1L) < 1 || maxLength.orElse(1) < 1,
        "--budget-steps and --max-length must be at least 1");
    DriveRequest.Builder request = DriveRequest.builder();
    maxSteps.ifPresent(request::maxSteps);
    moreSteps.ifPresent(request::moreSteps);
    maxLength.ifPresent(request::maxLength);
    return request
        .budget(input.budget())
        .cover(cover)
        .seed(seed)
        .freedom(Freedom.of(mayRefuse, mayAccept))
        .declare(declarations())
        .probe(!noForbiddenSteps)
        .keepGoing(keepGoing)
        .strict(strictness.get());
  }

  private Declarations declarations() throws InputException, TraceException {
    Declarations declared = Declarations.NONE.withInternal(hidden);
    if (mapping.isPresent()) {
      declared = declared.withHidden(Mapping.read(mapping.get()).hidden().actions());
    }
    for (String ending : mayEndAs) {
      rejectIf(
          !ending.matches("[^=,]+=[^=,]+(,[^=,]+)*"),
          "--may-end-as needs ACTION=OTHER, such as Commit=Abort");
      List<String> names = List.of(ending.split("[=,]", -1));
      declared = declared.withEndings(Map.of(names.getFirst(), names.subList(1, names.size())));
    }
    return declared;
  }

  private CommandLine commandLine(List<String> command) throws InputException {
    CommandLine line =
        CommandLine.of(command)
            .within(
                seconds("--start-timeout", startTimeout), seconds("--step-timeout", stepTimeout));
    return restartEach ? line.restartingEach() : line;
  }

  private static Duration seconds(String option, double value) throws InputException {
    if (!(value >= 0.001 && value <= 86_400)) {
      throw InputException.of(option + " needs a number of seconds from 0.001 to 86400");
    }
    return Duration.ofMillis(Math.round(value * 1000));
  }

  private int drive(BoundedModel model, CodeUnderTest code, DriveRequest request)
      throws DriverException, SpecException, InputException, IOException {
    DriveResult result;
    Activity trial = output.phases().follow("the code was started");
    output.phases().onEarlyEnd((cause, members) -> reportEarlyEnd(trial, model, cause, members));
    try (ProgressLine line = output.progress()) {
      result =
          request.run(
              model,
              code,
              progress -> line.show(progress.edges(), progress.allEdges(), progressText(progress)));
    } catch (IllegalArgumentException e) {
      throw InputException.of("--max-length: " + e.getMessage());
    }
    Verdict verdict = result.assessment().verdict();
    output.phases().recordVerdict(verdict);
    output.phases().begin(PhaseTracker.REPORTING);
    List<Path> written = save(result);
    if (output.isJson()) {
      output.print(output.document().<ObjectNode>setAll(result.toJson()));
    } else {
      show(result, written);
    }
    page.write(model.name(), () -> result.shownRuns(input.specOptions.source()), output);
    return verdict.exitCode();
  }

  private void show(DriveResult result, List<Path> written) {
    result.print(output);
    if (result.summary().finding().isPresent()) {
      output.line("");
      output.line(
          scenario.isPresent()
              ? (written.size() > 1 ? "The runs are in " : "The run is in ")
                  + written.stream().map(Path::toString).collect(Collectors.joining(", "))
                  + "; --replay takes "
                  + (written.size() > 1 ? "one" : "it")
                  + " once more."
              : "Add --scenario FILE to save the run, so that you can replay it.");
    }
  }

  /**
   * Reports a difference as it was found, if the verb is terminated before it has a shorter run.
   */
  private void reportEarlyEnd(
      Activity trial, BoundedModel model, Diagnostic cause, ObjectNode members) {
    members.put("reason", output.phases().withCurrentPhase(cause));
    Optional<Finding> found = trial.provisional(Finding.class);
    if (found.isEmpty()) {
      return;
    }
    output.phases().recordVerdict(Verdict.VIOLATED);
    if (output.isJson()) {
      members.set("divergence", DriveJson.finding(found.get()));
    } else {
      FindingText.lines(found.get(), output.columns(), model.stepNames()).forEach(output::line);
    }
  }

  /**
   * Writes the first run to the file of {@code --scenario}. Each further run goes to a file in the
   * same directory, with the name of its action appended.
   */
  private List<Path> save(DriveResult result) throws InputException, IOException {
    List<Path> written = new ArrayList<>();
    if (scenario.isPresent()) {
      for (Finding found : result.summary().findings) {
        Path file = written.isEmpty() ? scenario.get() : siblingFile(scenario.get(), found);
        output.save(file, () -> SavedRun.of(result, found).write(file));
        written.add(file);
      }
    }
    return written;
  }

  private static Path siblingFile(Path file, Finding found) {
    String name = file.getFileName().toString();
    int end = name.lastIndexOf('.') > 0 ? name.lastIndexOf('.') : name.length();
    String action = found.action().map(call -> "-" + call.name()).orElse("-start");
    return file.resolveSibling(name.substring(0, end) + action + name.substring(end));
  }

  private static String progressText(DriveProgress progress) {
    return progress.allEdges() == 0
        ? progress.what() + ": " + TextFormats.number(progress.edges()) + " steps"
        : "%s: %s of %s steps of the spec, %s taken"
            .formatted(
                progress.what(),
                TextFormats.number(progress.edges()),
                TextFormats.number(progress.allEdges()),
                TextFormats.number(progress.steps()));
  }

  private int replay(BoundedModel model, CodeUnderTest code, DriveRequest request)
      throws Exception {
    output.phases().begin("the scenario was replayed");
    if (step) {
      output.phases().end();
    }
    Scenario run = Scenario.read(replay.orElseThrow());
    StepPrompt pause = new StepPrompt(output, step);
    StepNames names = model.stepNames();
    ReplayResult result =
        request.replay(
            model,
            code,
            run,
            shown -> {
              if (!output.isJson()) {
                show(shown, names);
                pause.awaitEnter();
              }
            });
    if (output.isJson()) {
      output.print(output.document().<ObjectNode>setAll(result.toJson()));
    } else {
      output.line("");
      result.print(output);
    }
    page.write(model.name(), () -> result.shownRuns(input.specOptions.source()), output);
    return result.assessment().verdict().exitCode();
  }

  private void show(ReplayedStep shown, StepNames names) {
    String counter = shown.number() + "/" + shown.of() + "  ";
    String outcome = "  " + shown.outcome() + (shown.allowed() ? "" : ", and the spec forbids it");
    int room = output.columns() - counter.length() - outcome.length();
    output.line(counter + output.style().strong(names.of(shown.action(), room)) + outcome);
    shown.changes().forEach(change -> output.line("      " + change));
  }
}

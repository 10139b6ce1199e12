package dev.lockstep.cli.internal.check;

import static dev.lockstep.cli.internal.option.OptionChecks.rejectIf;
import static dev.lockstep.cli.internal.option.OptionChecks.requireAtLeast;
import static dev.lockstep.cli.internal.option.OptionChecks.requireJobCount;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Model;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.SelectedModels;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.catalog.internal.WalkModel;
import dev.lockstep.check.internal.CheckResult;
import dev.lockstep.check.internal.CheckSubject;
import dev.lockstep.check.internal.FailedCheck;
import dev.lockstep.check.internal.FolderResult;
import dev.lockstep.check.internal.ModelChecks;
import dev.lockstep.check.internal.ProtocolCheckResult;
import dev.lockstep.cli.internal.error.ExitCode;
import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.cli.internal.option.ReportFile;
import dev.lockstep.cli.internal.option.SpecOptions;
import dev.lockstep.cli.internal.option.StrictOption;
import dev.lockstep.cli.internal.option.WorkerCount;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.cli.internal.output.PhaseTracker;
import dev.lockstep.cli.internal.output.ProgressLine;
import dev.lockstep.cli.internal.shutdown.GracefulStop;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.Result;
import dev.lockstep.report.internal.check.CheckReport;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.Tlc;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.Activity;
import dev.lockstep.tlc.internal.result.Conclusion;
import dev.lockstep.tlc.internal.settings.CheckOptions;
import dev.lockstep.tlc.internal.settings.CheckRequest;
import dev.lockstep.tlc.internal.settings.CheckRequest.Flag;
import dev.lockstep.tlc.internal.spec.CheckException;
import dev.lockstep.tlc.internal.spec.Engine;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verb {@code check}, which model checks a protocol of the catalog or a user's own spec. */
@Command(
    name = "check",
    header = "Model check a spec: is the design correct?",
    customSynopsis = {
      "lockstep check [OPTIONS] PROTOCOL [--model NAME]",
      "lockstep check [OPTIONS] FILE.tla [--config FILE] [--path DIR]...",
      "lockstep check [OPTIONS] FOLDER [--path DIR]..."
    },
    description = {
      "",
      "With PROTOCOL, this checks the models of a protocol of the catalog. A model holds if the"
          + " check finds exactly the expected verdict and the recorded state counts. Twins"
          + " (deliberately wrong variants) and probes (reachability checks) are expected to"
          + " violate a property, so they hold if that violation is found. With --model, the"
          + " counterexample is also shown.",
      "",
      "With FILE.tla, this checks a spec of your own. With FOLDER, it checks every configuration"
          + " in that folder and below it.",
      ""
    },
    sortOptions = false,
    footerHeading = "%nExamples:%n",
    footer = {
      "  lockstep check My.tla --config Small.cfg --workers 4",
      "  lockstep check My.tla --report bug.html --open",
      "  lockstep check specs --junit junit.xml --report checks.html",
      "  lockstep check two-phase-commit",
      "  lockstep check two-phase-commit --model blocking",
      "  lockstep check My.tla --no-deadlock --junit junit.xml",
      "  lockstep check My.tla --coverage --itf bug.itf.json --dot My.dot",
      "  lockstep check My.tla --simulate --max-length 500 --budget-seconds 600",
      "  lockstep check My.tla --symmetry",
      "  lockstep check My.tla --checkpoint states",
      "  lockstep check My.tla --recover states"
    })
public final class CheckCommand implements Callable<Integer> {

  private static volatile Optional<CheckBackend> backend = Optional.empty();

  @Mixin CommandOutput output;

  @Parameters(
      arity = "0..1",
      paramLabel = "PROTOCOL",
      description = "A protocol of the catalog, your .tla file, or a folder.")
  Optional<String> protocol = Optional.empty();

  @Option(
      names = "--model",
      paramLabel = "NAME",
      description = "Check only this model, and show its counterexample if it has one.")
  Optional<String> model = Optional.empty();

  @Option(names = "--nightly", description = "Also check the models that take minutes.")
  boolean nightly;

  @Mixin SpecOptions specOptions = new SpecOptions();

  @Option(
      names = {"-j", "--workers"},
      paramLabel = "N",
      converter = WorkerCount.class,
      description = {
        "The number of threads, or auto for one per processor (default: auto). For a single model,"
            + " these are the workers of the search. If that model is expected to violate a"
            + " property, the default is one worker, which makes the counterexample and the state"
            + " counts reproducible. For several models, this is the number of models that are"
            + " checked at the same time."
      })
  Optional<Integer> workers = Optional.empty();

  @Option(
      names = "--budget-seconds",
      paramLabel = "N",
      description = "Stop checking a model after N seconds; its result is then inconclusive.")
  Optional<Long> budgetSeconds = Optional.empty();

  @Option(
      names = "--no-deadlock",
      description = "Accept states that have no next step, whatever the configuration says.")
  boolean noDeadlock;

  @Option(
      names = "--no-walks",
      description =
          "Only search breadth first, which finds a shortest run to a safety violation. By default,"
              + " a long search of your own spec also tries random walks.")
  boolean noWalks;

  @Option(
      names = "--allow-programs",
      description = "Allow the spec to start programs with the operators of IOUtils.")
  boolean allowPrograms;

  @Mixin StrictOption strictness = new StrictOption();

  @Option(
      names = "--engine",
      paramLabel = "NAME",
      description =
          "The model checker: auto, lockstep or tlc (default: LOCKSTEP_ENGINE, or else auto). auto"
              + " uses Lockstep's engine, and falls back to TLC for a model that this engine cannot"
              + " check. lockstep rejects such a model. tlc uses only TLC.")
  Optional<Engine> engine = Optional.empty();

  @Mixin CheckSearchOptions searchOptions = new CheckSearchOptions();

  @Mixin SymmetryOption symmetry = new SymmetryOption();

  @Mixin ReportFile page = new ReportFile();

  @Mixin CheckFiles outputFiles = new CheckFiles();

  @SuppressWarnings("NullAway.Init") // set when a verb runs
  private GracefulStop interruption;

  @SuppressWarnings("NullAway.Init") // set when a verb runs
  private CheckXml verdicts;

  @SuppressWarnings("NullAway.Init") // set when a verb runs
  private CheckRequest request;

  /**
   * The tasks that delete checkpoints. They wait until the verdict has been printed, so that a kill
   * or a failure of the output cannot lose both the verdict and the checkpoint.
   */
  private final List<Runnable> cleanups = new CopyOnWriteArrayList<>();

  private List<String> notChecked = List.of();

  /** Makes all checks of this process run on a cluster. */
  public static void useBackend(CheckBackend cluster) {
    backend = Optional.of(cluster);
  }

  /** Returns a check of a user's spec, which another verb runs with its own output. */
  public static CheckCommand of(
      CommandOutput output, SpecOptions spec, StrictOption strictness, int workers) {
    CheckCommand check = new CheckCommand();
    check.output = output;
    check.specOptions = spec;
    check.strictness = strictness;
    check.workers = Optional.of(workers);
    check.noWalks = true;
    return check;
  }

  /** Makes this check a random simulation, and returns it. */
  public CheckCommand simulating(long seed, long runs, Optional<Integer> maxLength) {
    searchOptions.simulate = true;
    searchOptions.seed = Optional.of(seed);
    searchOptions.behaviours = Optional.of(runs);
    searchOptions.maxLength = maxLength;
    return this;
  }

  /** Makes the JSON document of this check list the checks that its verb has left out. */
  public CheckCommand omitting(Collection<String> checks) {
    notChecked = List.copyOf(checks);
    return this;
  }

  @Override
  public Integer call() throws Exception {
    if (backend.isPresent()) {
      rejectLocalOptions(backend.get().name());
    }
    requireJobCount("--workers", workers.orElse(1));
    requireAtLeast("--budget-seconds", budgetSeconds.orElse(1L), 1);
    searchOptions.check();
    outputFiles.check();
    rejectIf(
        symmetry.isGiven && searchOptions.simulate, "--simulate and --symmetry exclude each other");
    rejectIf(
        symmetry.isGiven && protocol.isPresent(),
        "--symmetry requires --spec, because it would change the recorded state counts of a"
            + " protocol");
    try (GracefulStop watching = GracefulStop.watch()) {
      interruption = watching;
      if (searchOptions.checkpoint.isPresent() || searchOptions.recover.isPresent()) {
        watching.extendStopTimeout();
      }
      return checkAndWriteXml();
    }
  }

  private void rejectLocalOptions(String cluster) throws InputException {
    String refusal = " does not work on " + cluster;
    rejectIf(
        workers.isPresent(), "--workers" + refusal + ", which uses all cores that it is given");
    String local = refusal + "; leave it out, or check on one machine";
    rejectIf(searchOptions.coverage, "--coverage" + local);
    rejectIf(allowPrograms, "--allow-programs" + local);
    rejectIf(engine.equals(Optional.of(Engine.TLC)), "--engine tlc" + local);
    rejectIf(!Tlc.current().jars().isEmpty(), "--tlc or LOCKSTEP_TLC" + local);
    rejectIf(
        protocol.isPresent() && model.isEmpty(),
        "a check on " + cluster + " takes a single model, so a PROTOCOL requires --model");
  }

  private int checkAndWriteXml() throws Exception {
    String subject = protocol.or(() -> specOptions.spec.map(Path::toString)).orElse("check");
    page.begin(
        "check",
        subject,
        Map.of(
            "--itf", outputFiles.itf,
            "--dot", outputFiles.dot,
            "--junit", outputFiles.junit,
            "--config", specOptions.config));
    verdicts = new CheckXml(subject, outputFiles.junit.isPresent());
    int code;
    try {
      request = commonRequest();
      code = check();
    } catch (InputException | SpecException e) {
      InputException error =
          e instanceof SpecException failure ? InputException.of(failure) : (InputException) e;
      verdicts.addError(model.orElse(subject), error.text());
      writeXml();
      page.writeWithoutVerdict(error.text(), output);
      throw e;
    }
    writeXml();
    output.afterResult(() -> cleanups.forEach(Runnable::run));
    return code;
  }

  private CheckRequest commonRequest() throws InputException, SpecException {
    CheckRequest.Builder common =
        CheckRequest.builder().strict(strictness.get()).cleanup(cleanups::add);
    engine.ifPresent(common::engine);
    symmetry.addTo(common, output);
    if (noDeadlock) {
      common.flags(Flag.NO_DEADLOCK);
    }
    if (!noWalks) {
      common.flags(Flag.WALKS);
    }
    if (allowPrograms) {
      common.flags(Flag.RUN_PROGRAMS);
    }
    return common.build();
  }

  private void writeXml() {
    outputFiles.junit.ifPresent(file -> verdicts.write(file, output));
  }

  private int check() throws InputException, SpecException, InterruptedException {
    Optional<Path> folder = folder();
    if (folder.isPresent()) {
      return checkFolder(folder.get());
    }
    Optional<SpecSource> source = specOptions.sourceInsteadOf(protocol);
    if (source.isPresent()) {
      rejectIf(
          model.isPresent() || nightly, "--model and --nightly are for a PROTOCOL of the catalog");
      return checkOne(CheckSubject.of(source.get()));
    }
    Catalog catalog = Catalog.load();
    Protocol chosen = catalog.protocol(protocol.get());
    Optional<String> singleModelOption = searchOptions.givenOption().or(outputFiles::givenOption);
    if (model.isEmpty() && singleModelOption.isPresent()) {
      throw InputException.of(
              singleModelOption.get() + " applies to a single model, so it requires --model")
          .hint("`lockstep list %s` shows the models.".formatted(chosen.name()));
    }
    try (SpecFiles files = catalog.extract(chosen)) {
      return model.isPresent()
          ? checkOne(CheckSubject.of(files, model(files, model.get())))
          : checkAll(files);
    }
  }

  /** Returns the folder that the argument names. The name of a protocol takes precedence. */
  private Optional<Path> folder() {
    return protocol
        .filter(name -> new File(name).isDirectory())
        .filter(name -> !Catalog.isProtocol(name))
        .map(Path::of);
  }

  private int checkFolder(Path folder) throws InputException, SpecException, InterruptedException {
    Optional<String> option = searchOptions.givenOption().or(outputFiles::givenOption);
    rejectIf(option.isPresent(), option.orElse("") + " applies to a single model, not to a folder");
    rejectIf(
        specOptions.isGiven() || specOptions.config.isPresent() || model.isPresent(),
        "a folder excludes a .tla file, --config and --model");
    FolderCheck check = new FolderCheck(folder, specOptions.path, nightly, output, verdicts);
    output
        .phases()
        .onEarlyEnd(
            (cause, _) -> {
              check.unfinished().forEach(each -> verdicts.addUnfinished(each.file() + "", cause));
              writeXml();
            });
    FolderResult result =
        check.run(
            request.toBuilder().limits(limits()).build(),
            workers.orElseGet(CheckCommand::processors));
    print(result);
    page.write(folder + ": " + result.total(), () -> CheckReport.of(result), output);
    return result.hasError() ? ExitCode.BAD_INPUT : result.assessment().verdict().exitCode();
  }

  private Model model(SpecFiles files, String name) throws InputException {
    Optional<WalkModel> walk = files.walk(name);
    if (walk.isEmpty()) {
      return files.protocol().model(name);
    }
    if (!searchOptions.simulate) {
      throw InputException.of("the model %s is too large for a complete search".formatted(name))
          .hint("Add --simulate.");
    }
    // The depth of a walk counts states, and --max-length counts steps.
    searchOptions.maxLength = searchOptions.maxLength.or(() -> Optional.of(walk.get().depth() - 1));
    if (budgetSeconds.isEmpty()) {
      searchOptions.behaviours = searchOptions.behaviours.or(() -> walk.map(WalkModel::behaviours));
    }
    return walk.get().model();
  }

  // Checks one model, and returns the exit code.
  private int checkOne(CheckSubject subject)
      throws InputException, SpecException, InterruptedException {
    String name =
        searchOptions.simulate || subject.entry().isEmpty()
            ? subject.title()
            : subject.entry().get().model().name();
    CheckResult result = search(name, subject);
    verdicts.add(name, result);
    ObjectNode document = print(result);
    if (!output.isJson()) {
      symmetry.showSuggestion(result, output);
    }
    output.phases().begin(PhaseTracker.REPORTING);
    outputFiles.write(subject.source(), request, result.found(), output, document);
    page.write(subject.title(), () -> CheckReport.of(result), output);
    return result.verdict().exitCode();
  }

  /** Searches the states of one model, and shows the progress. */
  private CheckResult search(String name, CheckSubject subject)
      throws InputException, SpecException, InterruptedException {
    try (ProgressLine line = output.progress()) {
      CheckRequest.Builder builder = request.toBuilder().limits(limits());
      workers.ifPresent(builder::workers);
      CheckRequest planned = searchOptions.complete(builder, output);
      Optional<Model> pinned = subject.pinnedFor(planned.search());
      long total = pinned.isPresent() ? pinned.get().total().orElse(0) : 0;
      CheckOptions options =
          planned
              .options()
              .withProgress(
                  p ->
                      line.show(
                          p.generated(), total, CheckProgress.text(p, searchOptions.simulate)));
      CheckRequest own = planned.toBuilder().limits(options).build();
      line.show("reading " + subject.source().module());
      Activity check = output.phases().follow("the model was checked");
      // The checker enforces the budget itself, and knows which parts of its work do not count.
      output.phases().end(check);
      output
          .phases()
          .onEarlyEnd(
              (cause, members) ->
                  reportEarlyEnd(name, violationSoFar(check, subject, own), cause, members));
      return backend.isPresent()
          ? backend.get().run(subject, own, searchOptions.directory())
          : ModelChecks.run(subject, own);
    } catch (CheckException e) {
      FailedCheck failed = new FailedCheck(name, subject, e);
      if (output.isJson()) {
        printJson(output.document(), failed.toJson());
      } else {
        failed.print(output);
      }
      page.write(name, () -> CheckReport.of(failed, InputException.of(e).text()), output);
      throw e;
    } finally {
      output.phases().begin(PhaseTracker.REPORTING);
    }
  }

  private static Optional<CheckResult> violationSoFar(
      Activity check, CheckSubject subject, CheckRequest request) {
    return check
        .provisional(Conclusion.class)
        .filter(search -> search.violation().isPresent())
        .map(search -> CheckResult.of(subject, request, search, Optional.empty()));
  }

  /**
   * Reports a violation that was found before the verb was terminated. Omits the counterexample,
   * because building it may be the reason why the verb is stuck.
   */
  private void reportEarlyEnd(
      String name, Optional<CheckResult> found, Diagnostic cause, ObjectNode members) {
    members.put("reason", output.phases().withCurrentPhase(cause));
    found.ifPresentOrElse(
        result -> verdicts.addVerdict(name, result), () -> verdicts.addUnfinished(name, cause));
    writeXml();
    if (found.isEmpty()) {
      return;
    }
    output.phases().recordVerdict(found.get().verdict());
    if (output.isJson()) {
      found.get().addSummaryTo(members);
    } else {
      found.get().printSummary(name, output);
    }
  }

  // Checks all models of a protocol, and returns the exit code.

  private int checkAll(SpecFiles files) throws SpecException, InterruptedException {
    List<Model> models = SelectedModels.toCheck(files.protocol(), nightly);
    int jobs = workers.orElseGet(CheckCommand::processors);
    CheckRunner runner =
        new CheckRunner(request.toBuilder().limits(limits()).build(), jobs, output);
    List<CheckResult> finished = new CopyOnWriteArrayList<>();
    output
        .phases()
        .onEarlyEnd(
            (cause, members) -> {
              ProtocolCheckResult partial = new ProtocolCheckResult(files.protocol(), finished);
              partial.models().forEach(each -> output.phases().recordVerdict(each.verdict()));
              if (output.isJson()) {
                partial.addModelsTo(members);
              } else {
                partial.printModels(output);
              }
              models.forEach(each -> verdicts.addUnfinished(each.name(), cause));
              writeXml();
            });
    ProtocolCheckResult result =
        runner.check(
            files,
            models,
            checked -> {
              finished.add(checked);
              verdicts.add(checked.comparison().orElseThrow().model().name(), checked);
            });
    print(result);
    page.write(
        files.protocol().name() + ": " + result.total(), () -> CheckReport.of(result), output);
    return result.assessment().verdict().exitCode();
  }

  /** Prints a result, and returns the JSON document, to which members can still be added. */
  private ObjectNode print(Result result) {
    Verdict verdict = result.assessment().verdict();
    output.phases().recordVerdict(verdict);
    ObjectNode document = output.document(verdict);
    if (output.isJson()) {
      printJson(document, result.toJson());
    } else {
      result.print(output);
    }
    return document;
  }

  private void printJson(ObjectNode document, ObjectNode members) {
    specOptions.spec.ifPresent(spec -> document.put("spec", spec.toString()));
    document.setAll(members);
    if (!notChecked.isEmpty()) {
      notChecked.forEach(document.putArray("notChecked")::add);
    }
    output.print(document);
  }

  private CheckOptions limits() {
    CheckOptions options = CheckOptions.deterministic().withStop(interruption::isStopRequested);
    return budgetSeconds.map(Duration::ofSeconds).map(options::withBudget).orElse(options);
  }

  private static int processors() {
    return Runtime.getRuntime().availableProcessors();
  }
}

package dev.lockstep.cli.internal.check;

import static dev.lockstep.cli.internal.option.OptionChecks.rejectIf;
import static dev.lockstep.cli.internal.option.OptionChecks.requireAtLeast;
import static dev.lockstep.cli.internal.option.OptionChecks.requireJobCount;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.catalog.Catalog;
import dev.lockstep.catalog.Diagram;
import dev.lockstep.catalog.Model;
import dev.lockstep.catalog.PinnedCheck;
import dev.lockstep.catalog.Protocol;
import dev.lockstep.catalog.SpecFiles;
import dev.lockstep.catalog.WalkModel;
import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.cli.internal.option.ReportFile;
import dev.lockstep.cli.internal.option.SpecOptions;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.cli.internal.output.PhaseTracker;
import dev.lockstep.cli.internal.output.ProgressLine;
import dev.lockstep.cli.internal.shutdown.GracefulStop;
import dev.lockstep.cli.internal.verdict.VerdictRule;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.common.internal.text.TextStyle;
import dev.lockstep.common.internal.text.TextTable;
import dev.lockstep.common.internal.text.WarningPrinter;
import dev.lockstep.diagram.StepNames;
import dev.lockstep.site.internal.run.CheckedModel;
import dev.lockstep.tlc.CheckException;
import dev.lockstep.tlc.Engine;
import dev.lockstep.tlc.EngineResult;
import dev.lockstep.tlc.ModelChecker.Options;
import dev.lockstep.tlc.ModelChecker.Result;
import dev.lockstep.tlc.Search;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.Activity;
import dev.lockstep.tlc.internal.check.AssessedSearch;
import dev.lockstep.tlc.internal.check.Checker;
import dev.lockstep.tlc.internal.output.Verdicts;
import dev.lockstep.tlc.internal.settings.CheckRequest;
import dev.lockstep.tlc.internal.settings.CheckRequest.Flag;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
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
      "lockstep check [OPTIONS] --spec FILE [--config FILE] [--path DIR]..."
    },
    description = {
      "",
      "With PROTOCOL, this checks the models of a protocol of the catalog. A model holds if the"
          + " check finds exactly the expected verdict and the recorded state counts. Twins"
          + " (deliberately wrong variants) and probes (reachability checks) are expected to"
          + " violate a property, so they hold if that violation is found. With --model, the"
          + " counterexample is also shown.",
      "",
      "With --spec, this checks a spec of your own.",
      ""
    },
    sortOptions = false,
    footerHeading = "%nExamples:%n",
    footer = {
      "  lockstep check two-phase-commit",
      "  lockstep check two-phase-commit --model blocking",
      "  lockstep check --spec My.tla --config My.cfg --workers 4",
      "  lockstep check --spec My.tla --report bug.html --open",
      "  lockstep check --spec My.tla --no-deadlock --junit junit.xml",
      "  lockstep check --spec My.tla --coverage --itf bug.itf.json --dot My.dot",
      "  lockstep check --spec My.tla --simulate --depth 200 --budget-seconds 600",
      "  lockstep check --spec My.tla --symmetry",
      "  lockstep check --spec My.tla --checkpoint states",
      "  lockstep check --spec My.tla --recover states",
      "  lockstep check --spec My.tla --distributed"
    })
public final class CheckCommand implements Callable<Integer> {

  @Mixin CommandOutput output;

  @Parameters(arity = "0..1", paramLabel = "PROTOCOL", description = "A protocol of the catalog.")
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
      names = "--workers",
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
      names = "--allow-programs",
      description = "Allow the spec to start programs with the operators of IOUtils.")
  boolean allowPrograms;

  @Mixin VerdictRule rule = new VerdictRule();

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

  @Override
  public Integer call() throws Exception {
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
    if (searchOptions.distributed && workers.isPresent()) {
      throw InputException.of("--distributed and --workers exclude each other")
          .hint("Pass --workers to `lockstep worker` instead.");
    }
    try (GracefulStop watching = GracefulStop.watch()) {
      interruption = watching;
      if (searchOptions.checkpoint.isPresent() || searchOptions.recover.isPresent()) {
        watching.extendStopTimeout();
      }
      return checkAndWriteXml();
    }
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
    verdicts = new CheckXml(subject);
    int code;
    try {
      request = commonRequest();
      code = check();
    } catch (InputException | SpecException e) {
      InputException error =
          e instanceof SpecException failure ? InputException.of(failure) : (InputException) e;
      verdicts.add(model.orElse(subject), error);
      writeXml();
      page.writeWithoutVerdict(error.text(), output);
      throw e;
    }
    writeXml();
    output.afterResult(() -> cleanups.forEach(Runnable::run));
    return code;
  }

  private CheckRequest commonRequest() throws InputException, SpecException {
    CheckRequest.Builder common = CheckRequest.builder().cleanup(cleanups::add);
    engine.ifPresent(common::engine);
    if (protocol.isEmpty()) {
      symmetry.addTo(common, output);
    }
    if (noDeadlock) {
      common.flags(Flag.NO_DEADLOCK);
    }
    if (allowPrograms) {
      common.flags(Flag.RUN_PROGRAMS);
    }
    return searchOptions.secret.addTo(common).build();
  }

  private void writeXml() {
    outputFiles.junit.ifPresent(file -> verdicts.write(file, output));
  }

  /** Writes the page of {@code --report}, for which the spec may not start programs again. */
  private void writePage(String title, ReportFile.Content content) {
    page.write(title, content, output);
  }

  private int check() throws InputException, SpecException, InterruptedException {
    Optional<SpecSource> source = specOptions.sourceInsteadOf(protocol);
    if (source.isPresent()) {
      return checkUserSpec(source.get());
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
      return model.isPresent() ? checkOne(files, model(files, model.get())) : checkAll(files);
    }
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
    searchOptions.depth = searchOptions.depth.or(() -> walk.map(WalkModel::depth));
    if (budgetSeconds.isEmpty()) {
      searchOptions.behaviours = searchOptions.behaviours.or(() -> walk.map(WalkModel::behaviours));
    }
    return walk.get().model();
  }

  // Checks a user's own spec, and returns the exit code.

  private int checkUserSpec(SpecSource source)
      throws InputException, SpecException, InterruptedException {
    rejectIf(
        model.isPresent() || nightly, "--model and --nightly are for a PROTOCOL of the catalog");
    ObjectNode about = JsonNodeFactory.instance.objectNode();
    about.put("spec", String.valueOf(specOptions.spec.orElseThrow()));
    CheckedModel shown = CheckedModel.of(source).numberedFromOne();
    return checkUnpinned(source.module(), source, shown, about, Optional.empty());
  }

  /**
   * Checks a model and reports the checker's verdict, without comparing it with a pinned result.
   *
   * @param about the JSON members that identify the model
   */
  private int checkUnpinned(
      String name,
      SpecSource source,
      CheckedModel shown,
      ObjectNode about,
      Optional<Diagram> diagram)
      throws InputException, SpecException, InterruptedException {
    int threads = workers.orElseGet(CheckCommand::processors);
    EngineResult searched = search(name, source, shown, threads, Optional.empty(), Result::verdict);
    Result result = applyStrict(searched.result());
    EngineResult found = withResult(searched, result);
    output.phases().recordVerdict(result.verdict());
    verdicts.add(name, result);
    ObjectNode document = output.document(result.verdict());
    if (output.isJson()) {
      document.setAll(about);
      CheckJson.add(document, result);
    } else {
      CheckText text = new CheckText(output, StepNames.of(source));
      output.line("%s  %s".formatted(output.style().strong(name), text.verdict(found)));
      text.show(result, diagram);
      text.showDeadlockHint(result);
    }
    finish(source, found, document);
    writePage(name, () -> List.of(CheckReport.of(shown, found)));
    return result.verdict().exitCode();
  }

  /**
   * Searches the states of one model.
   *
   * @param pinned the model of the catalog with which the result will be compared
   * @param verdict maps the checker's result to the verdict of the verb
   */
  private EngineResult search(
      String name,
      SpecSource source,
      CheckedModel shown,
      int threads,
      Optional<Model> pinned,
      Function<Result, Verdict> verdict)
      throws InputException, SpecException, InterruptedException {
    try (ProgressLine line = output.progress()) {
      Search search = searchOptions.search(budgetSeconds.isPresent(), output);
      line.show("reading " + source.module());
      Activity check = output.phases().follow("the model was checked");
      // The checker enforces the budget itself, and knows which parts of its work do not count.
      output.phases().end(check);
      output
          .phases()
          .onEarlyEnd((cause, members) -> reportEarlyEnd(name, check, verdict, cause, members));
      long total = pinned.isPresent() ? pinned.get().total().orElse(0) : 0;
      Options options =
          options(threads)
              .withProgress(
                  p ->
                      line.show(
                          p.generated(), total, CheckProgress.text(p, searchOptions.simulate)));
      CheckRequest own = request.toBuilder().options(options).search(search).build();
      return pinned.isPresent()
          ? CheckRunner.search(source, pinned.get(), own)
          : Checker.search(source, own).found();
    } catch (CheckException e) {
      reportFailure(name, e, source);
      writePage(name, () -> List.of(shown.show(e, InputException.of(e).text())));
      throw e;
    } finally {
      output.phases().begin(PhaseTracker.REPORTING);
    }
  }

  /**
   * Reports a violation that was found before the verb was terminated. Omits the counterexample,
   * because building it may be the reason why the verb is stuck.
   */
  private void reportEarlyEnd(
      String name,
      Activity check,
      Function<Result, Verdict> verdict,
      String cause,
      ObjectNode members) {
    members.put("reason", output.phases().withCurrentPhase(cause));
    Optional<EngineResult> found =
        check
            .provisional(AssessedSearch.class)
            .map(AssessedSearch::found)
            .filter(kept -> kept.result().violation().isPresent());
    found
        .map(EngineResult::result)
        .ifPresentOrElse(
            result -> verdicts.add(name, verdict.apply(result), CheckText.reason(result), result),
            () -> verdicts.addUnfinished(name, cause));
    writeXml();
    if (found.isEmpty()) {
      return;
    }
    output.phases().recordVerdict(verdict.apply(found.get().result()));
    if (output.isJson()) {
      CheckJson.addResult(members, found.get().result());
      CheckJson.addEngine(members, found.get());
    } else {
      output.line(
          "%s  %s"
              .formatted(output.style().strong(name), new CheckText(output).verdict(found.get())));
    }
  }

  /** Prints the reports and writes the files that the user requested in addition to the verdict. */
  private void finish(SpecSource source, EngineResult found, ObjectNode document) {
    if (output.isJson()) {
      CheckJson.addEngine(document, found);
      new SearchReport(found).addTo(document);
      symmetry.addTo(document);
      output.print(document);
    } else {
      new SearchReport(found).show(output);
      symmetry.showSuggestion(output);
    }
    output.phases().begin(PhaseTracker.REPORTING);
    outputFiles.write(source, request, found.result(), output, document);
  }

  /** Prints what is known about a model that cannot be evaluated. */
  private void reportFailure(String name, CheckException failure, SpecSource source) {
    if (output.isJson()) {
      ObjectNode document = output.document();
      specOptions.spec.ifPresent(spec -> document.put("spec", spec.toString()));
      CheckJson.add(document, failure);
      output.print(document);
    } else {
      new CheckText(output, StepNames.of(source)).show(name, failure);
    }
  }

  private static EngineResult withResult(EngineResult found, Result result) {
    return new EngineResult(
        found.search().with(result), found.engine(), found.fallback(), found.steps());
  }

  private Result applyStrict(Result result) {
    return rule.assess(result.verdict(), result.warnings())
        .reason()
        .map(result::inconclusive)
        .orElse(result);
  }

  private PinnedCheck applyStrict(PinnedCheck check) {
    return rule.assess(check.verdict(), check.result().warnings())
        .reason()
        .map(
            reason ->
                new PinnedCheck(check.model(), check.result().inconclusive(reason), List.of()))
        .orElse(check);
  }

  // Checks one model of the catalog, and returns the exit code.

  private int checkOne(SpecFiles files, Model chosen)
      throws InputException, SpecException, InterruptedException {
    SpecSource source = files.withInvariants(chosen);
    try {
      return checkOne(files, chosen, source);
    } catch (SpecException e) {
      // A checkpoint may predate the protocol's invariants. Then resume the check without them.
      if (searchOptions.recover.filter(folder -> folder.toString().equals(e.file())).isPresent()
          && !source.equals(files.model(chosen))) {
        return checkOne(files, chosen, files.model(chosen));
      }
      throw e;
    }
  }

  private int checkOne(SpecFiles files, Model chosen, SpecSource source)
      throws InputException, SpecException, InterruptedException {
    String name = files.protocol().name() + " " + chosen.name();
    CheckedModel shown = CheckedModel.of(name, files, chosen).numberedFromOne();
    if (searchOptions.simulate) {
      // Pinned results apply to exhaustive searches. In a simulation, a violation of a twin must
      // not be reported as holds.
      ObjectNode about = JsonNodeFactory.instance.objectNode();
      about.put("protocol", files.protocol().name()).put("model", chosen.name());
      return checkUnpinned(name, source, shown, about, files.protocol().diagram());
    }
    int threads = workers.orElseGet(() -> chosen.verdict() == Verdict.HOLDS ? processors() : 1);
    Function<Result, PinnedCheck> pinned =
        result -> PinnedCheck.of(chosen, result, threads == 1 && searchOptions.isReproducible());
    EngineResult searched =
        search(
            chosen.name(),
            source,
            shown,
            threads,
            Optional.of(chosen),
            pinned.andThen(PinnedCheck::verdict));
    PinnedCheck check = applyStrict(pinned.apply(searched.result()));
    EngineResult found = withResult(searched, check.result());
    output.phases().recordVerdict(check.verdict());
    verdicts.add(check);
    ObjectNode document = output.document(check.verdict());
    if (output.isJson()) {
      document.put("protocol", files.protocol().name());
      CheckJson.add(document, check, /* withTrace= */ true);
    } else {
      output.line("%s  %s".formatted(output.style().strong(name), chosen.about()));
      CheckText text = new CheckText(output, StepNames.of(source));
      output.line("  " + text.verdict(found));
      output.line("  " + comparisonLine(check));
      check.differences().forEach(difference -> output.line("  " + output.style().bad(difference)));
      text.show(check.result(), files.protocol().diagram());
    }
    finish(source, found, document);
    writePage(name, () -> List.of(CheckReport.of(shown, found, check)));
    return check.verdict().exitCode();
  }

  // Checks all models of a protocol, and returns the exit code.

  private int checkAll(SpecFiles files) throws SpecException, InterruptedException {
    List<Model> models =
        files.protocol().models().stream()
            .filter(candidate -> nightly || candidate.time() == Model.Time.CI)
            .toList();
    int jobs = workers.orElseGet(CheckCommand::processors);
    CheckRunner runner =
        new CheckRunner(request.toBuilder().options(options(1)).build(), jobs, output);
    List<PinnedCheck> finished = new CopyOnWriteArrayList<>();
    output
        .phases()
        .onEarlyEnd(
            (cause, members) -> {
              report(files.protocol(), runner, List.copyOf(finished), members);
              models.forEach(each -> verdicts.addUnfinished(each.name(), cause));
              writeXml();
            });
    List<PinnedCheck> checks =
        runner.check(
            files,
            models,
            check -> {
              PinnedCheck assessed = applyStrict(check);
              finished.add(assessed);
              verdicts.add(assessed);
              return assessed;
            });
    Verdict verdict = Verdict.worstOf(checks.stream().map(PinnedCheck::verdict).toList());
    ObjectNode document = output.document(verdict);
    report(files.protocol(), runner, checks, document);
    long expected = checks.stream().filter(c -> c.verdict() == Verdict.HOLDS).count();
    String total = ": %d of %d models as expected".formatted(expected, checks.size());
    if (output.isJson()) {
      output.print(document);
    } else {
      output.line(Verdicts.text(output.style(), verdict) + total);
    }
    writePage(
        files.protocol().name() + total, () -> CheckReport.of(files, checks, runner::engineResult));
    return verdict.exitCode();
  }

  /** Prints the result of each model, or adds it to the JSON object {@code members}. */
  private void report(
      Protocol checked, CheckRunner runner, List<PinnedCheck> checks, ObjectNode members) {
    checks.forEach(check -> output.phases().recordVerdict(check.verdict()));
    if (!output.isJson()) {
      show(checked, runner, checks);
      return;
    }
    members.put("protocol", checked.name());
    for (PinnedCheck check : checks) {
      ObjectNode entry = members.withArray("models").addObject();
      CheckJson.add(entry, check, /* withTrace= */ false);
      CheckJson.addEngine(entry, runner.engineResult(check));
    }
  }

  private void show(Protocol checked, CheckRunner runner, List<PinnedCheck> checks) {
    TextStyle style = output.style();
    output.line(
        "%s  %s (chapter %d, %s)"
            .formatted(
                style.strong(checked.name()),
                checked.title(),
                checked.chapterNumber(),
                checked.chapter()));
    TextTable table =
        new TextTable("", "model", "expected", "found", "distinct", "total", "time", "engine");
    for (PinnedCheck check : checks) {
      Result result = check.result();
      table.row(
          Verdicts.mark(style, check.verdict()),
          check.model().name(),
          property(check.model().verdict(), check.model().property()),
          property(result.verdict(), result.property()),
          result.distinct(),
          result.generated(),
          TextFormats.duration(result.elapsed()),
          runner.engineResult(check).engine().toString());
    }
    output.table(0, table);
    for (PinnedCheck check : checks) {
      String prefix = check.model().name() + ": ";
      check.differences().forEach(difference -> output.line(prefix + style.bad(difference)));
      if (check.verdict() == Verdict.INCONCLUSIVE) {
        output.line(prefix + style.unsure(check.result().reason()));
      }
      if (runner.engineResult(check).fallback().isPresent()) {
        output.line(prefix + CheckText.engine(runner.engineResult(check)));
      }
      WarningPrinter.print(output, prefix, check.result().warnings());
    }
  }

  // Returns the line that compares the result with the pinned one.

  private String comparisonLine(PinnedCheck check) {
    Model checked = check.model();
    String expected =
        property(checked.verdict(), checked.property())
            + formatCount(", %s distinct", checked.distinct())
            + formatCount(" of %s states", checked.total());
    return switch (check.verdict()) {
      case HOLDS ->
          checked.verdict() == Verdict.VIOLATED
              ? output.style().good("refuted as expected") + ": " + expected
              : output.style().good("as expected") + ": " + expected;
      case VIOLATED -> output.style().bad("not as expected") + ": " + expected;
      case INCONCLUSIVE ->
          output.style().unsure("not compared") + " with what is expected: " + expected;
    };
  }

  private static String formatCount(String format, OptionalLong number) {
    return number.isPresent() ? format.formatted(TextFormats.number(number.getAsLong())) : "";
  }

  private static String property(Verdict verdict, Optional<String> property) {
    return property.orElseGet(() -> TextFormats.word(verdict));
  }

  private Options options(int threads) {
    Options options =
        Options.deterministic().withWorkers(threads).withStop(interruption::isStopRequested);
    return budgetSeconds.map(Duration::ofSeconds).map(options::withBudget).orElse(options);
  }

  private static int processors() {
    return Runtime.getRuntime().availableProcessors();
  }
}

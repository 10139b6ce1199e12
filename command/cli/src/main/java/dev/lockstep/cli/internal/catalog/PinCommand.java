package dev.lockstep.cli.internal.catalog;

import static dev.lockstep.cli.internal.option.OptionChecks.rejectIf;
import static dev.lockstep.cli.internal.option.OptionChecks.requireJobCount;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.catalog.internal.Breakable;
import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Model;
import dev.lockstep.catalog.internal.PinnedCounts;
import dev.lockstep.catalog.internal.PinnedProof;
import dev.lockstep.catalog.internal.PromiseStatus;
import dev.lockstep.catalog.internal.ProofSummary;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.ResultsPage;
import dev.lockstep.catalog.internal.ResultsPage.Part;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.check.internal.CheckResult;
import dev.lockstep.check.internal.PinnedComparison;
import dev.lockstep.check.internal.ProtocolCheckResult;
import dev.lockstep.cli.internal.check.CheckRunner;
import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.cli.internal.mutants.MutationRunner;
import dev.lockstep.cli.internal.option.StrictOption;
import dev.lockstep.cli.internal.option.WorkerCount;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.cli.internal.output.PhaseTracker;
import dev.lockstep.cli.internal.output.ProgressLine;
import dev.lockstep.cli.internal.prove.ProveCommand;
import dev.lockstep.cli.internal.shutdown.GracefulStop;
import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.common.internal.text.TextStyle;
import dev.lockstep.common.internal.text.TextTable;
import dev.lockstep.common.internal.text.WarningPrinter;
import dev.lockstep.mutants.internal.KillMatrixText;
import dev.lockstep.site.internal.drawing.DrawingException;
import dev.lockstep.site.internal.drawing.Drawings;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.settings.CheckOptions;
import dev.lockstep.tlc.internal.settings.CheckRequest;
import dev.lockstep.tlc.internal.spec.Engine;
import dev.lockstep.trace.internal.WholeFile;
import dev.lockstep.verification.internal.Answer;
import dev.lockstep.verification.internal.Question;
import dev.lockstep.verification.internal.Verification;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The verb {@code pin}, which writes the state counts that the model checker finds into the files
 * of the catalog, and generates each protocol's page of results.
 */
@Command(
    name = "pin",
    header = "Record the state counts of models, and generate the page of results.",
    description = {
      "This checks the models that have no state counts in models.json, and writes their counts"
          + " there. Nothing else in the file changes. From then on, `lockstep check` must find"
          + " exactly these counts.",
      "If a model does not have the expected verdict, its counts are not written, and the exit code"
          + " is 1.",
      "The file RESULTS.md in the same folder shows the results of the models. It also shows the"
          + " results of the mutants, once you have run --mutants or --spec-mutants. If a mutant of"
          + " the code survives, the tables of code mutants are not updated, and the exit code is"
          + " 1.",
      "If the protocol has a proof, its theorems are listed in proof.json and in the generated"
          + " pages. The proof itself is checked only by `lockstep prove`.",
      "The runs that page.json lists are drawn into the folder `drawings`. Other drawings in that"
          + " folder are deleted."
    },
    footer = {
      "  lockstep pin two-phase-commit",
      "  lockstep pin two-phase-commit --all --dry-run",
      "  lockstep pin two-phase-commit --model small,large",
      "  lockstep pin two-phase-commit --mutants",
      "  lockstep pin two-phase-commit paxos --drawings"
    })
public final class PinCommand implements Callable<Integer> {

  private static final String MODELS_FILE = "models.json";

  /** The number of nodes in a simulation, which is the default of {@code lockstep verify}. */
  private static final int NODES = 3;

  /**
   * The time limit for one layer's check of one mutant. The tables must not depend on the load of
   * the machine, so a check normally ends at its limits of states and steps. This timeout only
   * stops a check that would never end.
   */
  private static final Duration MUTANT_TIMEOUT = Duration.ofMinutes(10);

  @Mixin CommandOutput output;

  @Parameters(
      arity = "0..*",
      paramLabel = "PROTOCOL",
      description = "Use only these protocols (default: all protocols).")
  List<String> names = List.of();

  @Option(
      names = "--all",
      description =
          "Also check the models that already have state counts. Models that are marked `nightly`"
              + " take minutes.")
  boolean all;

  @Option(
      names = "--model",
      paramLabel = "NAME",
      split = ",",
      description =
          "Check only these models of one protocol, even if they already have state counts.")
  List<String> models = List.of();

  @Option(
      names = "--mutants",
      description =
          "Also check the mutants of the code, as `lockstep verify --matrix` does, and record which"
              + " kind of check finds each mutant. This takes minutes.")
  boolean mutants;

  @Option(
      names = "--spec-mutants",
      description =
          "Also check the mutants of the spec, as `lockstep mutants` does, and write the results."
              + " This takes minutes to hours; --model selects the models.")
  boolean specMutants;

  @Option(
      names = "--drawings",
      description = "Only draw the runs that page.json lists. No state counts or results change.")
  boolean onlyDrawings;

  @Option(
      names = "--engine",
      paramLabel = "NAME",
      description =
          "The engine that counts the states: tlc (default) or lockstep. Use lockstep for large"
              + " models that hold, for which both engines find the same counts.")
  Engine engine = Engine.TLC;

  @Option(names = "--dry-run", description = "Show what would change without writing anything.")
  boolean dryRun;

  @Option(
      names = {"-j", "--workers"},
      converter = WorkerCount.class,
      paramLabel = "N",
      description =
          "The number of checks that run at the same time (default: one for each processor).")
  int jobs = Runtime.getRuntime().availableProcessors();

  @Mixin StrictOption strictness = new StrictOption();

  /** The source of the catalog, which tests can replace. */
  Supplier<Catalog> catalog = Catalog::load;

  /** The name of the protocol whose heading was printed last. */
  private String lastHeading = "";

  /** The files of the drawings that were written or deleted, or would be in a dry run. */
  private final List<Path> changedDrawings = new ArrayList<>();

  /** The results for one protocol. */
  private record ProtocolResult(
      Protocol protocol,
      List<PinnedComparison> checks,
      List<Diagnostic> warnings,
      List<Answer> answers,
      boolean newPage) {

    Verdict verdict() {
      return Verdict.worstOf(
          Stream.concat(checks.stream().map(PinCommand::of), answers.stream().map(Answer::verdict))
              .toList());
    }

    boolean isEmpty() {
      return checks.isEmpty() && answers.isEmpty() && !newPage;
    }
  }

  @Override
  public Integer call() throws Exception {
    requireJobCount("--workers", jobs);
    rejectIf(!models.isEmpty() && names.size() != 1, "--model requires exactly one PROTOCOL");
    rejectIf(
        onlyDrawings && (all || mutants || specMutants || !models.isEmpty()),
        "--drawings cannot be combined with --all, --model, --mutants or --spec-mutants");
    return pin(catalog.get());
  }

  private int pin(Catalog catalog) throws Exception {
    List<Protocol> protocols =
        names.isEmpty()
            ? catalog.protocols()
            : names.stream().map(catalog::protocol).distinct().toList();
    for (Protocol protocol : protocols) {
      folder(catalog, protocol);
    }
    List<ProtocolResult> found = new ArrayList<>();
    List<Verdict> verdicts = new ArrayList<>();
    boolean isInterrupted;
    try (GracefulStop interruption = GracefulStop.watch()) {
      for (Protocol protocol : protocols) {
        if (!interruption.isStopRequested() && !onlyDrawings) {
          found.add(pin(catalog, protocol, interruption));
          verdicts.add(found.getLast().verdict());
        }
        if (!interruption.isStopRequested()) {
          // The catalog is read again, because a drawn model must have its new counts.
          draw(onlyDrawings ? catalog : this.catalog.get(), protocol.name());
        }
      }
      isInterrupted = interruption.isStopRequested();
      verdicts.add(isInterrupted ? Verdict.INCONCLUSIVE : Verdict.HOLDS);
    }

    Assessment assessment =
        strictness.assess(
            Verdict.worstOf(verdicts),
            PhaseTracker.unfinished(isInterrupted),
            found.stream().flatMap(each -> each.warnings().stream()).toList());
    if (output.isJson()) {
      output.print(document(assessment, found));
    } else if (assessment.reason().isPresent()) {
      output.line(assessment.toText(output.style()) + assessment.reasonTag());
    } else if (found.stream().allMatch(ProtocolResult::isEmpty) && changedDrawings.isEmpty()) {
      output.line(
          onlyDrawings
              ? "every drawing is up to date"
              : "every model already has its state counts; --all checks them again");
    }
    return assessment.verdict().exitCode();
  }

  private void draw(Catalog catalog, String name) throws Exception {
    Protocol protocol = catalog.protocol(name);
    Path folder = folder(catalog, protocol);
    Drawings drawings;
    try {
      drawings = Drawings.of(catalog, protocol);
    } catch (DrawingException e) {
      throw InputException.of(String.valueOf(e.getMessage()));
    }
    List<String> outdated = drawings.outdated(folder);
    if (!dryRun) {
      drawings.write(folder);
    }
    for (String file : outdated) {
      changedDrawings.add(folder.resolve(Drawings.FOLDER).resolve(file));
      if (!output.isJson()) {
        name(protocol);
        String verb = drawings.isListed(file) ? "written" : "deleted";
        output.line("  " + Drawings.FOLDER + "/" + file + (dryRun ? " would be " : " ") + verb);
      }
    }
  }

  private static Path folder(Catalog catalog, Protocol protocol) throws InputException {
    return catalog
        .folder(protocol)
        .orElseThrow(
            () ->
                InputException.of("the specs of " + protocol.name() + " are packed in a jar")
                    .hint(
                        "Run ./lockstep in a clone, which has them as files, or give their folder:"
                            + " LOCKSTEP_JAVA_OPTS=-Dlockstep.specs=FOLDER."));
  }

  private ProtocolResult pin(Catalog catalog, Protocol protocol, GracefulStop interruption)
      throws Exception {
    List<Model> wanted =
        models.isEmpty()
            ? protocol.models().stream().filter(model -> all || !isPinned(model)).toList()
            : models.stream().distinct().map(protocol::model).toList();
    if (engine != Engine.TLC
        && wanted.stream().anyMatch(model -> model.verdict() != Verdict.HOLDS)) {
      throw InputException.of("only TLC can pin a model that ends at a counterexample")
          .hint("Name the models that hold with --model, or leave out --engine.");
    }
    List<PinnedComparison> checks;
    List<Diagnostic> warnings = new ArrayList<>();
    Map<String, PinnedCounts> counts;
    Path folder = folder(catalog, protocol);
    try (SpecFiles files = catalog.extract(protocol)) {
      CheckOptions limits = CheckOptions.deterministic().withStop(interruption::isStopRequested);
      CheckRequest request = CheckRequest.builder().engine(engine).options(limits).build();
      ProtocolCheckResult checked =
          new CheckRunner(request, jobs, output).check(files, wanted, _ -> {});
      checks = checked.comparisons();
      for (CheckResult each : checked.models()) {
        String about = protocol.name() + " " + modelName(each) + ": ";
        each.assessment().warnings().forEach(warning -> warnings.add(warning.about(about)));
      }
      showChecks(protocol, checked);
      counts = counts(checks);
      if (!counts.isEmpty() && !dryRun) {
        requireUnchanged(files);
        Path file = folder.resolve(MODELS_FILE);
        writeIfChanged(file, PinnedCounts.write(Files.readString(file), counts));
      }
    }
    List<Answer> answers = mutants ? checkCodeMutants(catalog, protocol, interruption) : List.of();
    showAnswers(protocol, answers);
    Optional<List<String>> ofSpec =
        specMutants && !interruption.isStopRequested()
            ? MutationRunner.resultTables(catalog, protocol, models, jobs, output)
            : Optional.empty();

    Path file = folder.resolve(ResultsPage.FILE);
    boolean isWritten = !counts.isEmpty() && !dryRun;
    Catalog written = isWritten ? this.catalog.get() : catalog;
    ResultsPage page;
    try (SpecFiles files = written.extract(written.protocol(protocol.name()))) {
      List<Breakable> properties = Breakable.of(files);
      page =
          ResultsPage.of(
              files.protocol(), properties, Files.exists(file) ? Files.readString(file) : "");
      Optional<ProofSummary> summary = Optional.empty();
      if (catalog.hasProof(protocol)) {
        PinnedProof proof = ProveCommand.summary(files, properties);
        writeIfChanged(folder.resolve(ProofSummary.FILE), proof.json());
        page.put(proof.summary(), proof.module().orElseThrow());
        summary = Optional.of(proof.summary());
      } else if (!dryRun) {
        Files.deleteIfExists(folder.resolve(ProofSummary.FILE));
      }
      Optional<PromiseStatus> status = PromiseStatus.of(files, properties, summary);
      if (status.isPresent()) {
        update(protocol, folder.resolve(PromiseStatus.FILE), status.get()::inPage);
        update(
            protocol,
            folder.resolve("../..").resolve(PromiseStatus.FILE).normalize(),
            status.get()::inIndex);
      }
    }
    if (!putTables(page, answers) && !output.isJson()) {
      output.line("  the tables of mutants of the code are " + output.style().bad("not written"));
    }
    ofSpec.ifPresent(lines -> page.put(Part.SPEC_MUTANTS, lines));
    boolean newNumbers =
        checks.stream().anyMatch(check -> of(check) == Verdict.HOLDS && !hasPinnedCounts(check));
    boolean newPage = writeIfChanged(file, page.text()) || (dryRun && newNumbers);
    if (newPage && !output.isJson()) {
      name(protocol);
      output.line("  " + ResultsPage.FILE + (dryRun ? " would be written" : " written"));
    }
    return new ProtocolResult(protocol, checks, warnings, answers, newPage);
  }

  /** Updates the generated part of a page that is otherwise written by hand, if it exists. */
  private void update(Protocol protocol, Path page, UnaryOperator<String> change)
      throws IOException {
    if (Files.exists(page)
        && writeIfChanged(page, change.apply(Files.readString(page)))
        && !output.isJson()) {
      name(protocol);
      output.line("  the promise in " + page + (dryRun ? " would be written" : " written"));
    }
  }

  /**
   * Adds the tables of code mutants to the page. Adds none of them if a mutant survived, or if a
   * search failed or was interrupted, because a new table would then contradict an old one.
   *
   * @return false if the tables were not added
   */
  static boolean putTables(ResultsPage page, List<Answer> answers) {
    if (answers.stream().anyMatch(answer -> answer.verdict() != Verdict.HOLDS)) {
      return false;
    }
    for (Answer answer : answers) {
      answer
          .matrix()
          .ifPresent(
              matrix ->
                  page.put(
                      answer.question() == Question.SHARED ? Part.SHARED : Part.MUTANTS,
                      KillMatrixText.lines(matrix, /* times= */ false)));
    }
    return true;
  }

  private List<Answer> checkCodeMutants(
      Catalog catalog, Protocol protocol, GracefulStop interruption) throws InterruptedException {
    try (ProgressLine line = output.progress()) {
      line.show(protocol.name() + ": looking for mutants of the code");
      return Verification.run(
          catalog,
          List.of(protocol),
          new Verification.Options(
                  /* nightly= */ false, /* seed= */ 1, /* runs= */ 1, /* events= */ 1, NODES, jobs)
              .withMutantTimeout(MUTANT_TIMEOUT),
          EnumSet.of(Question.MUTANTS, Question.SHARED),
          (task, done, all) -> line.show(done, all, "looking for mutants of the code: " + task),
          interruption::isStopRequested);
    }
  }

  /**
   * Writes a file if its content would change, except in a dry run. Returns whether the content
   * differs.
   */
  private boolean writeIfChanged(Path file, String text) throws IOException {
    if (Files.exists(file) && Files.readString(file).equals(text)) {
      return false;
    }
    if (!dryRun) {
      WholeFile.write(file, text);
    }
    return true;
  }

  private static Map<String, PinnedCounts> counts(List<PinnedComparison> checks) {
    Map<String, PinnedCounts> counts = new LinkedHashMap<>();
    for (PinnedComparison check : checks) {
      if (of(check) == Verdict.HOLDS) {
        counts.put(
            check.model().name(),
            new PinnedCounts(check.result().distinct(), check.result().generated()));
      }
    }
    return counts;
  }

  private static boolean isPinned(Model model) {
    return model.distinct().isPresent() && model.total().isPresent();
  }

  /**
   * Throws if a file of the protocol was changed during the check. The checker has read copies of
   * the files, so its counts would not apply to the changed ones. A change of only the counts in
   * {@code models.json} is allowed.
   */
  static void requireUnchanged(SpecFiles files) throws IOException, InputException {
    Map<String, PinnedCounts> none = new LinkedHashMap<>();
    files.protocol().models().forEach(model -> none.put(model.name(), new PinnedCounts(0, 0)));
    try (Stream<Path> copies = Files.list(files.directory())) {
      for (Path copy : copies.toList()) {
        Path original = Catalog.origin(copy);
        boolean isSame =
            !Files.exists(original)
                || Files.mismatch(copy, original) < 0
                || (copy.endsWith(MODELS_FILE)
                    && PinnedCounts.write(Files.readString(copy), none)
                        .equals(PinnedCounts.write(Files.readString(original), none)));
        if (!isSame) {
          throw InputException.in(original, "was changed during the check, so nothing is written")
              .hint("Run it again.");
        }
      }
    }
  }

  private static Verdict of(PinnedComparison check) {
    return check.result().verdict() == Verdict.INCONCLUSIVE
        ? Verdict.INCONCLUSIVE
        : check.isExpected() ? Verdict.HOLDS : Verdict.VIOLATED;
  }

  /** Prints the name of a protocol as a heading, unless it is already the current heading. */
  private void name(Protocol protocol) {
    if (!lastHeading.equals(protocol.name())) {
      output.line(output.style().strong(protocol.name()));
      lastHeading = protocol.name();
    }
  }

  /**
   * Prints the results of model checking immediately, because the searches for mutants that follow
   * may take a long time.
   */
  private static String modelName(CheckResult result) {
    return result.comparison().orElseThrow().model().name();
  }

  private void showChecks(Protocol protocol, ProtocolCheckResult checked) {
    List<PinnedComparison> checks = checked.comparisons();
    if (output.isJson() || checks.isEmpty()) {
      return;
    }
    name(protocol);
    output.table(2, table(checks));
    for (CheckResult each : checked.models()) {
      WarningPrinter.print(output, modelName(each) + ": ", each.assessment().taggedWarnings());
    }
    output.out().flush();
  }

  private void showAnswers(Protocol protocol, List<Answer> answers) {
    if (output.isJson() || answers.isEmpty()) {
      return;
    }
    name(protocol);
    for (Answer answer : answers) {
      output.line("  " + answer.question().title() + ": " + answer.summary());
      answer.problems().forEach(problem -> output.line("    " + output.style().bad(problem)));
    }
  }

  private TextTable table(List<PinnedComparison> checks) {
    TextStyle style = output.style();
    TextTable table = new TextTable("model", "distinct", "total", "");
    for (PinnedComparison check : checks) {
      Model model = check.model();
      if (of(check) == Verdict.HOLDS) {
        table.row(
            model.name(),
            change(model.distinct(), check.result().distinct()),
            change(model.total(), check.result().generated()),
            hasPinnedCounts(check)
                ? "as before"
                : dryRun ? "would be written" : style.good("written"));
      } else {
        table.row(model.name(), "", "", style.bad("not written") + ": " + reason(check));
      }
    }
    return table;
  }

  private static boolean hasPinnedCounts(PinnedComparison check) {
    return check.model().distinct().equals(OptionalLong.of(check.result().distinct()))
        && check.model().total().equals(OptionalLong.of(check.result().generated()));
  }

  private static String change(OptionalLong before, long now) {
    return before.isPresent() && before.getAsLong() != now
        ? TextFormats.number(before.getAsLong()) + " -> " + TextFormats.number(now)
        : TextFormats.number(now);
  }

  private static String reason(PinnedComparison check) {
    return of(check) == Verdict.INCONCLUSIVE
        ? check.result().reasonText()
        : String.join("; ", check.differences());
  }

  private ObjectNode document(Assessment assessment, List<ProtocolResult> found) {
    ObjectNode document = assessment.addTo(output.document()).put("dryRun", dryRun);
    ArrayNode list = document.putArray("models");
    for (ProtocolResult result : found) {
      for (PinnedComparison check : result.checks()) {
        Model model = check.model();
        ObjectNode entry =
            list.addObject()
                .put("protocol", result.protocol().name())
                .put("model", model.name())
                .put("verdict", of(check).name().toLowerCase(Locale.ROOT));
        if (of(check) == Verdict.HOLDS) {
          ObjectNode before = entry.putObject("before");
          model.distinct().ifPresent(count -> before.put("distinct", count));
          model.total().ifPresent(count -> before.put("total", count));
          entry.put("distinct", check.result().distinct()).put("total", check.result().generated());
        } else {
          entry.put("reason", reason(check));
        }
      }
    }
    ArrayNode pages = document.putArray("results");
    found.stream()
        .filter(ProtocolResult::newPage)
        .forEach(changed -> pages.add(changed.protocol().name()));
    if (!changedDrawings.isEmpty()) {
      ArrayNode drawings = document.putArray("drawings");
      changedDrawings.forEach(file -> drawings.add(file.toString()));
    }
    return document;
  }
}

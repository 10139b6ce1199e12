package dev.lockstep.cli.internal.validate;

import static dev.lockstep.cli.internal.option.OptionChecks.requireJobCount;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.causality.Order;
import dev.lockstep.cli.internal.error.ExitCode;
import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.cli.internal.option.OpenOption;
import dev.lockstep.cli.internal.option.OutputFile;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.cli.internal.output.PhaseTracker;
import dev.lockstep.cli.internal.output.ProgressLine;
import dev.lockstep.cli.internal.verdict.VerdictRule;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.corpus.Corpus;
import dev.lockstep.corpus.LogFiles;
import dev.lockstep.corpus.LogReport;
import dev.lockstep.corpus.LogValidator;
import dev.lockstep.mapping.Mapping;
import dev.lockstep.report.Report;
import dev.lockstep.report.internal.ViewSettings;
import dev.lockstep.search.SearchOptions;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.Activity;
import dev.lockstep.tlc.internal.output.Verdicts;
import dev.lockstep.trace.TraceException;
import dev.lockstep.trace.TraceHeader;
import dev.lockstep.validation.Explanation;
import dev.lockstep.validation.RunSpecs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verb {@code validate}, which checks whether the logs of runs are behaviours of a spec. */
@Command(
    name = "validate",
    header = "Check the log of a run against a spec: did this run follow the design?",
    customSynopsis = {
      "lockstep validate [OPTIONS] PROTOCOL LOG...",
      "lockstep validate [OPTIONS] --spec FILE [--config FILE] LOG..."
    },
    description = {
      "",
      "Each LOG is a file with one or more runs, a directory with such files, or a quoted pattern."
          + " With PROTOCOL, the spec is from the catalog, and the header of the log gives its"
          + " constants. docs/reference/trace-format.md describes the format of the logs.",
      ""
    },
    sortOptions = false,
    footer = {
      "  lockstep validate two-phase-commit run.ndjson",
      "  lockstep validate two-phase-commit runs/ --junit junit.xml --report runs.html",
      "  lockstep validate two-phase-commit run.ndjson --report run.html --open",
      "  lockstep validate two-phase-commit 'logs/**.ndjson'",
      "  lockstep validate two-phase-commit --merge tm.ndjson rm1.ndjson rm2.ndjson",
      "  lockstep validate --spec My.tla --config My.cfg --mapping my.json run.ndjson",
      "  lockstep validate --spec My.tla --config My.cfg --input-format inria logs/"
    })
public final class ValidateCommand implements Callable<Integer> {

  /** If there are more logs than this, only those that do not hold are printed individually. */
  private static final int MAX_LOGS_PRINTED = 50;

  private static final int SHOWN_LEFT_OUT = 5;

  private static final Pattern EVENT =
      Pattern.compile("((?<run>[1-9][0-9]{0,8}):)?(?<event>[1-9][0-9]{0,17})");

  @Parameters(
      arity = "1..*",
      paramLabel = "PROTOCOL LOG",
      description = "A protocol of the catalog (not with --spec), then the logs.")
  List<String> words = List.of();

  @Mixin TraceOptions input;

  @Mixin VerdictRule rule = new VerdictRule();

  @Option(
      names = "--merge",
      description = "Treat all logs as parts of one run, for example one log for each node.")
  boolean merge;

  @Option(
      names = "--order",
      paramLabel = "auto|vector|messages|lamport|logs",
      description =
          "With --merge, how events in different logs are ordered. The choices are vector clocks,"
              + " sent and received messages, Lamport clocks, or no order between logs (default:"
              + " auto, the first of these that the logs contain).")
  Optional<Order> order = Optional.empty();

  @Option(
      names = "--by-node",
      description =
          "With --merge, use the order of a log's lines only for events of the same node.")
  boolean byNode;

  @Option(
      names = "--all",
      description =
          "Print the result of every log. By default, if there are more than 50 logs, only those"
              + " that do not hold are printed.")
  boolean all;

  @Option(
      names = {"-j", "--jobs"},
      paramLabel = "N",
      description =
          "The number of logs that are validated at the same time (default: one for each"
              + " processor).")
  int jobs = Runtime.getRuntime().availableProcessors();

  @Option(
      names = "--junit",
      paramLabel = "FILE",
      description = "Write the verdicts as JUnit XML, for a build server.")
  Optional<Path> junit = Optional.empty();

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description =
          "Write an HTML page that shows each run as a diagram, with the state after every event.")
  Optional<Path> report = Optional.empty();

  @Mixin OpenOption opening = new OpenOption();

  @Option(
      names = "--explain",
      paramLabel = "[RUN:]EVENT",
      description =
          "Instead of a verdict, show which steps were possible at this event. Events are counted"
              + " from 1 in each run.")
  Optional<String> explain = Optional.empty();

  @Mixin SliceOption slice = new SliceOption();

  @Mixin AnalysisOptions analyses;

  @Mixin CommandOutput output;

  @SuppressWarnings("NullAway.Init") // set when the logs are validated
  private ValidationTracker tracker;

  /** The reports before {@code --strict} is applied. The analyses need them in this form. */
  private final List<LogReport> unassessed = new ArrayList<>();

  private final CauseSearch causes = new CauseSearch();

  @Override
  public Integer call() throws Exception {
    requireJobCount("--jobs", jobs);
    analyses.check();
    if (!merge && (order.isPresent() || byNode)) {
      throw InputException.of("--order and --by-node require --merge")
          .hint("Without --merge, each log is validated separately, in the order of its lines.");
    }
    OutputFile.check(junit);
    opening.check(report, "--report");
    if (report.isPresent()) {
      OutputFile.check(report);
      if (analyses.coverageCollector().isPresent()) {
        throw InputException.of("--report and --coverage do not go together")
            .hint(
                "A report needs every step of a run, but coverage discards them. Use one option at"
                    + " a time.");
      }
    }
    LogFiles files = LogFiles.of(input.logs(words));
    if (explain.isPresent() && slice.wanted) {
      throw InputException.of("--explain and --slice do not go together")
          .hint("Ask for one at a time.");
    }
    if (explain.isPresent()) {
      return explain(files, explain.get());
    }
    if (merge && analyses.areRequested()) {
      throw InputException.of(
              "--mutate, --coverage, --shrink, --engine and --emit are for runs that are in one"
                  + " log")
          .hint("Merge the logs into one first, for example by their Lamport clocks.");
    }
    List<LogReport> reports = Collections.synchronizedList(new ArrayList<>());
    try (RunSpecs specs = input.specs(words)) {
      output.setPartialDocument(
          () -> ValidationJson.addTo(output.document(), List.copyOf(reports), causes));
      try {
        validate(files, specs, reports);
      } catch (CancellationException e) {
        if (!causes.wasInterrupted()) {
          throw e;
        }
        return output.phases().conclude(PhaseTracker.INTERRUPTED);
      } finally {
        output.freezePartialDocument();
      }
    }
    return exitCode(reports);
  }

  private void validate(LogFiles files, RunSpecs specs, List<LogReport> reports) throws Exception {
    Mapping names = input.loadMapping();
    if (report.isPresent() && specs.files().isEmpty()) {
      checkHints(specs);
    }
    SearchOptions options = report.isPresent() ? input.search().withPaths() : input.search();
    LogValidator validator =
        new LogValidator(
                specs,
                names,
                options.withProgress(
                    matched -> Activity.update(activity -> activity.count(matched))),
                analyses.coverageCollector())
            .reportingSpecErrors();
    tracker = new ValidationTracker(output.phases());
    output
        .phases()
        .onEarlyEnd((cause, members) -> reportEarlyEnd(files, specs, reports, cause, members));
    Report page = new Report(specs);
    if (merge) {
      LogReport merged = assess(validateMerged(files, validator, names, page));
      page.add(merged);
      causes.search(
          merged,
          files.logs(),
          (again, log, listener) ->
              again.validateMerged(logs(files, names), order.orElse(Order.AUTO), byNode, listener),
          input,
          specs,
          () -> noteCauseSearch(merged));
      output.phases().begin(PhaseTracker.REPORTING);
      reports.add(merged);
      recordResult(merged);
      if (!output.isJson()) {
        new ValidationText(output, specs.stepNames()).print(merged, causes);
      }
    } else {
      validate(files, validator, names, reports, page, specs);
    }
    output.phases().begin(PhaseTracker.REPORTING);
    boolean isWritten =
        report.isPresent() && output.save(report.get(), () -> page.write(report.get()));
    writeJUnit(reports);
    if (slice.wanted || analyses.areRequested()) {
      cancelIfInterrupted();
    }
    Optional<ObjectNode> document =
        output.isJson() ? Optional.of(document(reports)) : Optional.empty();
    if (document.isEmpty()) {
      noteLeftOut(files);
      ValidationText.printTotal(reports, output);
    }
    output.phases().begin("the runs were analysed");
    slice.run(
        reports,
        (again, log, listener) -> {
          output.phases().follow(Activity.READING);
          return merge
              ? again.validateMerged(logs(files, names), order.orElse(Order.AUTO), byNode, listener)
              : again.validate(log, input.log(Path.of(log), names), listener);
        },
        input,
        specs,
        output,
        document);
    output.phases().begin("the runs were analysed");
    analyses.run(unassessed, validator, input, specs, output, document);
    output.phases().begin(PhaseTracker.REPORTING);
    document.ifPresent(output::print);
    if (isWritten) {
      opening.show(report.get(), output);
    }
  }

  private void noteCauseSearch(LogReport log) {
    output.clearProgress();
    output.note(log.name() + " is violated; searching for the events that caused it");
  }

  /** Skips the remaining work if a signal has ended the search for causes. */
  private void cancelIfInterrupted() {
    if (causes.wasInterrupted()) {
      output.phases().end();
      throw new CancellationException();
    }
  }

  private LogReport assess(LogReport checked) {
    unassessed.add(checked);
    return FinalVerdicts.of(checked, rule);
  }

  private void writeJUnit(List<LogReport> reports) {
    if (junit.isPresent()) {
      output.save(junit.get(), () -> ValidationXml.write(junit.get(), reports));
    }
  }

  /** Reports the partial result of each unfinished log, when the verb is terminated early. */
  private void reportEarlyEnd(
      LogFiles files, RunSpecs specs, List<LogReport> done, String cause, ObjectNode members) {
    List<String> each = files.logs().stream().map(Path::toString).toList();
    List<String> logs = merge ? List.of(String.join(" + ", each)) : each;
    List<LogReport> reports = new ArrayList<>(done);
    List<LogReport> rest =
        logs.stream()
            .skip(reports.size())
            .map(log -> FinalVerdicts.of(tracker.report(log, cause), rule))
            .toList();
    rest.forEach(this::recordResult);
    reports.addAll(rest);
    if (output.isJson()) {
      ValidationJson.addTo(members, reports, causes);
    } else {
      ValidationText text = new ValidationText(output, specs.stepNames());
      rest.forEach(log -> text.print(log, causes));
    }
    writeJUnit(reports);
  }

  private void recordResult(LogReport result) {
    result
        .verdict()
        .ifPresentOrElse(output.phases()::recordVerdict, output.phases()::recordBadInput);
  }

  private void validate(
      LogFiles files,
      LogValidator validator,
      Mapping names,
      List<LogReport> reports,
      Report page,
      RunSpecs specs)
      throws SpecException, IOException, InterruptedException {
    ValidationText text = new ValidationText(output, specs.stepNames());
    int logs = files.logs().size();
    output.phases().end();
    try (ProgressLine progress = output.progress()) {
      Corpus.validate(
          files.logs(),
          jobs,
          log -> validate(validator, log, names, page),
          checked -> {
            LogReport result = assess(checked);
            // The search is in no phase, because it has its own budget and cannot change a verdict.
            output.phases().end();
            causes.search(
                result,
                List.of(Path.of(result.name())),
                (again, log, listener) ->
                    again.validate(log, input.log(Path.of(log), names), listener),
                input,
                specs,
                () -> noteCauseSearch(result));
            output.phases().begin(PhaseTracker.REPORTING);
            reports.add(result);
            recordResult(result);
            page.add(result);
            if (!output.isJson()
                && (all || logs <= MAX_LOGS_PRINTED || exitCode(result) != ExitCode.OK)) {
              progress.clear();
              text.print(result, causes);
            }
            if (reports.size() < logs) {
              cancelIfInterrupted();
            }
            progress.show(
                reports.size(),
                logs,
                TextFormats.number(reports.size()) + " of " + TextFormats.number(logs) + " logs");
            output.phases().end();
          });
    }
  }

  private LogReport validate(LogValidator validator, Path log, Mapping names, Report page)
      throws SpecException, IOException {
    String name = log.toString();
    return tracker.validate(
        name,
        listener -> validator.validate(name, input.log(log, names), listener),
        reportListener(name, page));
  }

  /**
   * Checks the hints for the state view before a long validation. Their names can be checked only
   * if the spec loads without the constants of a log.
   */
  private static void checkHints(RunSpecs specs) throws SpecException, TraceException {
    TraceHeader header = ValidationTracker.noHeader();
    SpecSource source = specs.source(header, "");
    if (!ViewSettings.checkForm(source)) {
      return;
    }
    Spec spec;
    try {
      spec = specs.spec(header, "");
    } catch (SpecException | TraceException e) {
      // The validation reports this error, unless a log supplies what is missing.
      return;
    }
    ViewSettings.of(spec, source, specs.diagram());
  }

  private LogValidator.Listener reportListener(String name, Report page) {
    return run -> {
      if (report.isPresent()) {
        Activity.update(Activity::restart);
        Activity.enter(PhaseTracker.REPORTING);
        page.draw(name, FinalVerdicts.of(run, rule));
      }
      return true;
    };
  }

  private SequencedMap<String, LogValidator.Log> logs(LogFiles files, Mapping names)
      throws InputException {
    SequencedMap<String, LogValidator.Log> logs = new LinkedHashMap<>();
    for (Path log : files.logs()) {
      if (logs.put(log.toString(), input.log(log, names)) != null) {
        throw InputException.of(log + " is named twice; with --merge, each log counts once");
      }
    }
    return logs;
  }

  private LogReport validateMerged(
      LogFiles files, LogValidator validator, Mapping names, Report page)
      throws InputException, SpecException, IOException {
    SequencedMap<String, LogValidator.Log> logs = logs(files, names);
    String name = String.join(" + ", logs.keySet());
    return tracker.validate(
        name,
        listener -> validator.validateMerged(logs, order.orElse(Order.AUTO), byNode, listener),
        reportListener(name, page));
  }

  private int explain(LogFiles files, String eventArgument)
      throws InputException, TraceException, SpecException, IOException {
    Matcher numbers = EVENT.matcher(eventArgument);
    if (!numbers.matches() || files.logs().size() > 1 || merge || output.isJson()) {
      throw InputException.of(
              "--explain takes the number of an event, or of a run and an event, and one log")
          .hint("For example: --explain 8, or --explain 2:8 for event 8 of run 2; as text only.");
    }
    Path log = files.logs().getFirst();
    int run = numbers.group("run") == null ? 1 : Integer.parseInt(numbers.group("run"));
    long event = Long.parseLong(numbers.group("event"));
    Mapping names = input.loadMapping();
    try (RunSpecs specs = input.specs(words)) {
      Activity activity = output.phases().follow(Activity.READING);
      List<Explanation> explanations =
          new LogValidator(specs, names, input.search())
              .explain(log.toString(), input.log(log, names), run, event);
      Optional<Activity.Exhausted> exhausted = activity.provisional(Activity.Exhausted.class);
      if (explanations.isEmpty() && exhausted.isPresent()) {
        output.line(
            Verdicts.text(output.style(), Verdict.INCONCLUSIVE) + ": " + exhausted.get().reason());
        return ExitCode.INCONCLUSIVE;
      }
      if (explanations.isEmpty()) {
        throw InputException.in(
            log, "run " + run + " does not get to event " + event + ": it stops or ends before it");
      }
      ExplanationText text = new ExplanationText(output, specs.stepNames());
      explanations.forEach(found -> text.print(log.toString(), found));
      return ExitCode.OK;
    }
  }

  private void noteLeftOut(LogFiles files) {
    if (!files.leftOut().isEmpty()) {
      output.note(
          "left out, because their names do not look like those of logs: "
              + files.leftOut().stream()
                  .limit(SHOWN_LEFT_OUT)
                  .map(Path::toString)
                  .collect(Collectors.joining(", "))
              + (files.leftOut().size() > SHOWN_LEFT_OUT
                  ? " and " + (files.leftOut().size() - SHOWN_LEFT_OUT) + " more"
                  : ""));
    }
  }

  private static int exitCode(LogReport report) {
    return report.verdict().map(Verdict::exitCode).orElse(ExitCode.BAD_INPUT);
  }

  /**
   * Returns the worst exit code: bad input comes first, then <i>violated</i>, then
   * <i>inconclusive</i>.
   */
  private static int exitCode(List<LogReport> reports) {
    if (reports.stream().anyMatch(report -> report.error().isPresent())) {
      return ExitCode.BAD_INPUT;
    }
    return worst(reports).exitCode();
  }

  private static Verdict worst(List<LogReport> reports) {
    return Verdict.worstOf(reports.stream().flatMap(report -> report.verdict().stream()).toList());
  }

  private ObjectNode document(List<LogReport> reports) {
    boolean readable = reports.stream().allMatch(report -> report.error().isEmpty());
    ObjectNode document = readable ? output.document(worst(reports)) : output.document();
    return ValidationJson.addTo(document, reports, causes);
  }
}

package dev.lockstep.cli.internal.validate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.causality.Order;
import dev.lockstep.cli.internal.error.ExitCode;
import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.cli.internal.output.ProgressLine;
import dev.lockstep.cli.internal.shutdown.GracefulStop;
import dev.lockstep.cli.internal.verdict.VerdictRule;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.corpus.LogReport;
import dev.lockstep.corpus.LogValidator;
import dev.lockstep.corpus.RunReport;
import dev.lockstep.mapping.Mapping;
import dev.lockstep.search.SearchOptions;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.Activity;
import dev.lockstep.trace.TraceException;
import dev.lockstep.trace.TraceSource;
import dev.lockstep.trace.internal.LogTail;
import dev.lockstep.trace.internal.StoppablePipe;
import dev.lockstep.validation.RunSpecs;
import dev.lockstep.validation.Validation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verb {@code watch}, which validates a log while it is being written. */
@Command(
    name = "watch",
    header = "Check a log against a spec while the log is being written.",
    customSynopsis = {
      "lockstep watch [OPTIONS] PROTOCOL LOG",
      "lockstep watch [OPTIONS] --spec FILE [--config FILE] LOG"
    },
    description = {
      "",
      "This reads LOG as it grows, or standard input if LOG is -. It stops with exit code 1 at the"
          + " first event that the spec does not allow or that breaks an invariant. It gives its"
          + " verdict when standard input ends, or when LOG has not grown for --idle-timeout"
          + " seconds. Its memory use does not grow with the log. It follows LOG when it is"
          + " rotated; if lines may have been lost, the verdict is inconclusive.",
      ""
    },
    sortOptions = false,
    footer = {
      "  lockstep watch two-phase-commit run.ndjson",
      "  my-system | lockstep watch --spec My.tla --config My.cfg --mapping my.json -"
    })
public final class WatchCommand implements Callable<Integer> {

  private static final String STANDARD_INPUT = "-";

  @Parameters(
      arity = "1..*",
      paramLabel = "PROTOCOL LOG",
      description = "A protocol of the catalog (not with --spec), then the log.")
  List<String> words = List.of();

  @Mixin TraceOptions input;

  @Mixin VerdictRule rule = new VerdictRule();

  @Option(
      names = {"--idle-timeout", "--patience"},
      paramLabel = "SECONDS",
      description =
          "Stop and give the verdict when the file has not grown for this many seconds (default:"
              + " wait for Ctrl-C).")
  Optional<Long> idleTimeoutSeconds = Optional.empty();

  @Option(
      names = "--merge",
      description =
          "Follow several logs of one run, or a directory of them. Each event needs a Lamport"
              + " clock, and must be written to its log before its messages are sent.")
  boolean merge;

  @Mixin CommandOutput output;

  private Optional<LogTail> tail = Optional.empty();

  @Override
  public Integer call() throws Exception {
    List<String> logs = input.logs(words);
    if (logs.size() > 1 && !merge) {
      throw InputException.of("watch reads one log; start it once for each")
          .hint("If they are logs of one run, add --merge.");
    }
    if (idleTimeoutSeconds.filter(seconds -> seconds < 0).isPresent()) {
      throw InputException.of("--idle-timeout must not be negative");
    }
    String log = logs.getFirst();
    String name = log.equals(STANDARD_INPUT) ? "standard input" : String.join(" + ", logs);
    Mapping names = input.loadMapping();
    if (names.readsWholeRuns()) {
      throw InputException.of(
          "watch cannot use a mapping whose \"start\" has \"byNode\": a node may join at any time,"
              + " so the first state is known only at the end of the log. Use validate");
    }
    AtomicLong matched = new AtomicLong();
    try (GracefulStop interruption = GracefulStop.watch();
        RunSpecs specs = input.specs(words);
        ProgressLine progress = output.progress()) {
      Runnable show =
          () ->
              progress.show(
                  name
                      + ": "
                      + TextFormats.number(matched.get())
                      + " events match so far; waiting");
      // A run may last for days, so it has a time limit only if the user gives one.
      SearchOptions options =
          input
              .search()
              .withBudget(
                  input.budgetStates,
                  output
                      .phases()
                      .budget()
                      .orElse(Duration.ofSeconds(Long.MAX_VALUE / 2_000_000_000L)))
              .withoutLookAhead()
              .withProgress(
                  events -> {
                    matched.set(events);
                    if (events % 1000 == 0) {
                      progress.show(name + ": " + TextFormats.number(events) + " events match");
                    }
                  });
      LogValidator validator = new LogValidator(specs, names, options).reportingSpecErrors();
      ValidationText text = new ValidationText(output, specs.stepNames());
      List<RunReport> runs = new ArrayList<>();
      output.phases().follow(Activity.READING);
      LogValidator.Listener listener =
          found -> {
            RunReport checked = tail.map(file -> afterRotations(found, file)).orElse(found);
            RunReport run = FinalVerdicts.of(checked, rule);
            runs.add(run);
            output.phases().recordVerdict(run.validation().verdict());
            if (!output.isJson()) {
              progress.clear();
              text.print(run.number() == 1 ? name : name + ", run " + run.number(), run);
            }
            // Use the verdict before --strict, so that a warning does not hide a later run's
            // violation.
            return checked.validation().verdict() == Verdict.HOLDS;
          };
      LogReport read =
          merge
              ? followMerged(logs, names, validator, interruption, listener)
              : validator.validate(
                  name, () -> open(log, name, names, show, interruption), listener);
      progress.clear();
      LogReport report = new LogReport(name, runs, read.error());
      if (report.error().isPresent() && !output.isJson()) {
        text.printError(report, report.error().get());
        tail.flatMap(LogTail::doubt)
            .ifPresent(doubt -> output.note("  Before that, " + doubt + "."));
      }
      if (output.isJson()) {
        ObjectNode document = report.verdict().map(output::document).orElseGet(output::document);
        output.print(ValidationJson.addTo(document, List.of(report)));
      }
      return report.verdict().map(Verdict::exitCode).orElse(ExitCode.BAD_INPUT);
    }
  }

  /**
   * Validates growing logs in one order of their events. If that order fails, the run is violated
   * only if no other order is possible either.
   */
  private LogReport followMerged(
      List<String> logs,
      Mapping names,
      LogValidator validator,
      GracefulStop interruption,
      LogValidator.Listener listener)
      throws InputException, SpecException, IOException {
    if (logs.contains(STANDARD_INPUT)
        || input.inputFormat != TraceOptions.InputFormat.LOCKSTEP
        || input.onlyEvents
        || names.hasLayout()) {
      throw InputException.of(
          "watch --merge reads only files in trace format v1, without other text. Use validate");
    }
    while (true) {
      GrowingLogs run =
          new GrowingLogs(
              logs,
              file -> input.log(file, names),
              idleTimeoutSeconds.map(Duration::ofSeconds),
              interruption::isStopRequested);
      LogReport read = validator.validate(run.name(), () -> run);
      if (run.isOutdated()) {
        continue;
      }
      if (read.verdict().equals(Optional.of(Verdict.VIOLATED))) {
        read = validator.validateMerged(run.logsSoFar(), Order.LAMPORT, false, found -> false);
        for (RunReport found : read.runs()) {
          Optional<String> doubt =
              Optional.of("the events fit only in another order than they arrived in; use validate")
                  .filter(reason -> found.validation().verdict() == Verdict.HOLDS);
          listener.goesOn(withDoubt(found, doubt, found.warnings()));
        }
      } else if (!read.runs().isEmpty()) {
        listener.goesOn(read.runs().getFirst());
      }
      return read;
    }
  }

  private TraceSource open(
      String log, String name, Mapping names, Runnable idle, GracefulStop interruption)
      throws TraceException {
    if (log.equals(STANDARD_INPUT)) {
      return input.read(name, new StoppablePipe(System.in, interruption::isStopRequested), names);
    }
    Path file = Path.of(log);
    if (!Files.isRegularFile(file)) {
      return input.open(file, names);
    }
    LogTail stream;
    try {
      stream =
          new LogTail(
              file,
              idleTimeoutSeconds.map(Duration::ofSeconds).orElse(Duration.ofSeconds(-1)),
              idle,
              interruption::isStopRequested);
    } catch (IOException e) {
      throw new TraceException(name, 0, 0, "cannot be opened: " + e.getMessage(), e);
    }
    tail = Optional.of(stream);
    return input.follow(name, stream, names);
  }

  /**
   * Adds a warning about rotations, and makes the verdict inconclusive if lines may have been lost.
   * A lost line may have been the faulty one, or the one that justifies a later line.
   */
  private static RunReport afterRotations(RunReport run, LogTail file) {
    List<String> warnings = new ArrayList<>(run.warnings());
    if (file.rotations() > 0) {
      warnings.add(
          "the log was rotated "
              + (file.rotations() == 1 ? "once" : file.rotations() + " times")
              + "; lines are counted from 1 in each file");
    }
    return withDoubt(run, file.doubt(), warnings);
  }

  private static RunReport withDoubt(RunReport run, Optional<String> doubt, List<String> warnings) {
    Validation found = run.validation();
    Validation validation = doubt.map(found::inconclusive).orElse(found);
    return new RunReport(run.number(), run.header(), validation, warnings, run.order());
  }
}

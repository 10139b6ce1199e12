package dev.lockstep.cli.internal.simulate;

import dev.lockstep.cli.internal.error.ProgramName;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.common.internal.text.TextStyle;
import dev.lockstep.common.internal.text.TextTable;
import dev.lockstep.common.internal.text.WarningPrinter;
import dev.lockstep.conformance.Transition;
import dev.lockstep.scenario.internal.Scenario;
import dev.lockstep.simulation.internal.Disk;
import dev.lockstep.simulation.internal.Fault;
import dev.lockstep.simulation.internal.Faults;
import dev.lockstep.simulation.internal.RunResult;
import dev.lockstep.simulation.internal.ShortestRun;
import dev.lockstep.simulation.internal.Subject;
import dev.lockstep.simulation.internal.Summary;
import dev.lockstep.simulation.internal.Violation;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Formats the results of {@code simulate} as text. */
final class SimulationText {

  private static final String SENDS = "  sends ";

  /**
   * The texts for the outcomes of Raft and its extensions. The keys say too little to a reader, but
   * programs compare them, so the API and the JSON output keep them.
   */
  private static final Map<String, String> RAFT_OUTCOMES =
      Map.of(
          "everything everywhere",
          "fully committed",
          "something",
          "partly committed",
          "nothing",
          "not committed");

  private final CommandOutput output;

  SimulationText(CommandOutput output) {
    this.output = output;
  }

  <M> void show(SimulationReport<M> report, Assessment assessment) {
    Summary<M> summary = report.summary();
    TextStyle style = output.style();
    output.line(
        "%s: %s; %s under seed %d, %s"
                .formatted(
                    style.strong(report.protocol()),
                    assessment.toShortText(style),
                    TextFormats.count(summary.runs(), "run"),
                    report.campaign().seed(),
                    TextFormats.count(summary.steps(), "step"))
            + assessment.reasonTag());
    WarningPrinter.print(output, "", assessment.taggedWarnings());
    output.line("  outcomes  " + outcomes(report));
    output.line("  actions   " + coverage(report));
    output.line("  checked   " + String.join(", ", report.checked()));
    if (!report.unchecked().isEmpty()) {
      output.line("  unchecked " + String.join(", ", report.unchecked()));
    }
    output.line(
        "  speed     %s steps a second, %s seconds of virtual time a second (%s)"
            .formatted(
                TextFormats.number(report.stepsPerSecond()),
                TextFormats.number(report.virtualSecondsPerSecond()),
                TextFormats.duration(report.elapsed())));
    showFaults(report);
    report.campaign().directory().ifPresent(directory -> showLogs(report, directory));
    if (report.notRun() > 0) {
      output.line(
          "  left out  %s of %s runs: it was interrupted"
              .formatted(
                  TextFormats.number(report.notRun()),
                  TextFormats.number(report.campaign().runs())));
    }
    if (summary.unfinished() > 0) {
      output.line(
          "  stopped   %s at the limit of %s (--budget-steps)"
              .formatted(
                  TextFormats.count(summary.unfinished(), "run"),
                  TextFormats.count(report.campaign().simulation().maxSteps(), "step")));
    }
    summary.first().ifPresent(first -> showViolation(report, first));
  }

  private void showFaults(SimulationReport<?> report) {
    Faults faults = report.campaign().simulation().faults();
    Map<String, Long> others = new TreeMap<>(report.summary().faults());
    TextTable table = new TextTable("fault", "times", "rate", "per");
    for (Fault fault : Fault.values()) {
      Long times = others.remove(fault.toString());
      if (faults.rate(fault) > 0 || times != null) {
        table.row(fault, times == null ? 0L : times, faults.rate(fault), fault.per());
      }
    }
    if (table.isEmpty()) {
      output.line("  faults    none");
    } else {
      output.line("");
      output.table(2, table);
    }
    if (!others.isEmpty()) {
      output.line("  effects   " + effects(others));
    }
    if (faults.disk() != Disk.SYNCS) {
      output.line("  disk        " + faults.disk() + ": " + faults.disk().about());
    }
  }

  private void showLogs(SimulationReport<?> report, Path directory) {
    output.line(
        report.campaign().perNode()
            ? ProgramName.substitute("  logs      lockstep validate %s --merge %s")
                .formatted(
                    report.protocol(),
                    report.campaign().file(directory, report.campaign().firstRun()))
            : ProgramName.substitute("  logs      lockstep validate %s %s/*.ndjson")
                .formatted(report.protocol(), directory));
    report
        .campaign()
        .simulation()
        .subject()
        .clients()
        .ifPresent(
            clients ->
                output.line(
                    ProgramName.substitute("  histories lockstep history %s %s/*.history")
                        .formatted(clients.options(), directory)));
  }

  private <M> void showViolation(SimulationReport<M> report, RunResult<M> first) {
    TextStyle style = output.style();
    Violation<M> violation = first.violation().orElseThrow();
    output.line("");
    output.line(
        "%s is violated in run %d: %s"
            .formatted(style.bad(violation.property()), first.run(), violation.about()));
    output.line("  runs with a violation: " + counts(report.summary().violations()));
    List<String> last = SimulationReport.lastSteps(violation.shortLines());
    if (last.size() < violation.shortLines().size()) {
      output.line(
          "  ... "
              + TextFormats.count(violation.shortLines().size() - last.size(), "step")
              + " before");
    }
    // The times are padded to fit hours, but most runs end within a second, so strip the padding.
    String.join("\n", last).stripIndent().lines().forEach(this::showStep);
    report.shortest().ifPresent(this::showShortest);
    output.line("");
    output.line("Again: " + report.repeatCommand());
    report.log(first).ifPresent(log -> output.line("Log:   " + log));
  }

  private <M> void showShortest(ShortestRun<M> shortest) {
    output.line("");
    output.line("The shortest run that was found with this violation:");
    int number = 1;
    for (Transition<M> step : shortest.steps()) {
      String sent = step.sent().isEmpty() ? "" : SENDS + Scenario.words(step.sent());
      showStep("%2d  %s%s".formatted(number++, Scenario.words(step.action()), sent));
    }
    String then =
        switch (shortest.ending()) {
          case LAST_STEP -> "";
          case NEVER_DONE -> "from here on nothing fails, but the protocol never reaches its goal";
          case THROWS -> "in this state, an input can make the code throw an exception";
        };
    if (!then.isEmpty()) {
      output.line("      " + then);
    }
  }

  /**
   * Prints a step. The messages that it sends go on a separate line if they do not fit after it.
   */
  private void showStep(String line) {
    int sends = line.indexOf(SENDS);
    if (sends < 0 || 2 + line.length() <= output.columns()) {
      output.line("  " + line);
    } else {
      output.line("  " + line.substring(0, sends));
      output.line("      " + line.substring(sends).strip());
    }
  }

  private static String outcomes(SimulationReport<?> report) {
    Summary<?> summary = report.summary();
    Subject<?> subject = report.campaign().simulation().subject();
    return subject.outcomes().stream()
        .map(
            word ->
                TextFormats.number(summary.outcomes().getOrDefault(word, 0L))
                    + " "
                    + outcome(subject, word))
        .collect(Collectors.joining(", "));
  }

  /** Returns the text that is printed for one of the outcomes of {@code subject}. */
  static String outcome(Subject<?> subject, String name) {
    boolean isRaft = RAFT_OUTCOMES.keySet().equals(Set.copyOf(subject.outcomes()));
    return isRaft ? RAFT_OUTCOMES.getOrDefault(name, name) : name;
  }

  private static String counts(Map<String, Long> counts) {
    return counts.entrySet().stream()
        .map(entry -> TextFormats.number(entry.getValue()) + " " + entry.getKey())
        .collect(Collectors.joining(", "));
  }

  private static String effects(Map<String, Long> counts) {
    return counts.entrySet().stream()
        .map(entry -> entry.getKey() + ": " + TextFormats.number(entry.getValue()))
        .collect(Collectors.joining(", "));
  }

  private static String coverage(SimulationReport<?> report) {
    int taken = report.summary().actions().size();
    int never = report.neverTaken().size();
    return "%d of %d of the spec%s"
        .formatted(
            taken,
            taken + never,
            never == 0 ? "" : "; never " + String.join(", ", report.neverTaken()));
  }
}

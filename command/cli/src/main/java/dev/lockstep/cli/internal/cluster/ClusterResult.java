package dev.lockstep.cli.internal.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.cli.internal.verdict.AssessedVerdict;
import dev.lockstep.cli.internal.verdict.VerdictRule;
import dev.lockstep.cluster.internal.analysis.PropagationSummary;
import dev.lockstep.cluster.internal.analysis.RunStatistics;
import dev.lockstep.cluster.internal.analysis.SavedRun;
import dev.lockstep.cluster.internal.protocol.Judgement;
import dev.lockstep.cluster.internal.protocol.MessageJson;
import dev.lockstep.cluster.internal.store.RunManifest;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.common.internal.text.TextStyle;
import dev.lockstep.common.internal.text.WarningPrinter;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.output.Verdicts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The results of a cluster run, which can be printed as text or as JSON.
 *
 * @param checks the result of each check by its name: {@code history} and, if requested, {@code
 *     messages} and {@code availability}
 * @param assessment the verdict on the whole run, with the warnings of all checks
 */
record ClusterResult(SavedRun run, Map<String, Judgement> checks, AssessedVerdict assessment) {

  static ClusterResult of(
      SavedRun run, Map<String, Judgement> checks, List<String> warnings, VerdictRule rule) {
    List<Verdict> verdicts =
        checks.values().stream().map(check -> VerdictRule.verdictOf(check.verdict())).toList();
    return new ClusterResult(
        run, new LinkedHashMap<>(checks), rule.assess(Verdict.worstOf(verdicts), warnings));
  }

  Verdict verdict() {
    return assessment.verdict();
  }

  static String title(RunManifest manifest) {
    return manifest.workload()
        + " on "
        + TextFormats.count(manifest.nodes(), "node")
        + ", seed "
        + manifest.seed();
  }

  List<String> figures() {
    RunStatistics all = run.statistics();
    String faults =
        all.faults().entrySet().stream()
            .map(kind -> kind.getKey() + " " + TextFormats.number(kind.getValue()))
            .collect(Collectors.joining(", "));
    List<String> lines = new ArrayList<>();
    lines.add(
        String.format(
            Locale.ROOT,
            "%s in %.1f s: %,d ok, %,d failed, %,d unknown",
            TextFormats.count(all.operations(), "operation"),
            all.seconds(),
            all.ok(),
            all.failed(),
            all.unknown()));
    lines.add(
        String.format(
            Locale.ROOT,
            "%s, %,d of them between servers: %.1f for each operation%s",
            TextFormats.count(all.messages(), "message"),
            all.serverMessages(),
            all.messagesPerOperation(),
            run.manifest().workload().equals("kafka")
                ? " (a poll and its commit count as one)"
                : ""));
    run.propagation().map(this::describe).ifPresent(lines::add);
    lines.add(
        faults.isEmpty()
            ? "no faults"
            : "faults: "
                + faults
                + "; "
                + TextFormats.count(all.takeovers(), "takeover")
                + (run.manifest().defaultFaults() ? " (--nemesis none turns faults off)" : ""));
    return lines;
  }

  private String describe(PropagationSummary times) {
    return String.format(
        Locale.ROOT,
        "time until all nodes have %s: median %,.0f ms, longest %,.0f ms%s",
        run.manifest().workload().equals("broadcast") ? "a message" : "an element",
        times.medianMillis(),
        times.maxMillis(),
        times.missing() == 0
            ? ""
            : "; " + TextFormats.number(times.missing()) + " did not reach all nodes");
  }

  void print(CommandOutput output) {
    TextStyle style = output.style();
    figures().forEach(line -> output.line("  " + line));
    run.problems().forEach(problem -> output.line(style.bad("problem: ") + problem));
    checks.forEach(
        (name, found) -> {
          Verdict verdict = VerdictRule.verdictOf(found.verdict());
          output.line(name + ": " + Verdicts.text(style, verdict) + ": " + found.summary());
          found.details().stream()
              .filter(line -> !isAmongWarnings(name, line))
              .forEach(line -> output.line("  " + line));
        });
    assessment
        .warnings()
        .forEach(
            warning -> output.line(style.unsure("warning: ") + WarningPrinter.escaped(warning)));
    assessment.reason().ifPresent(reason -> output.line(assessment.toText(style)));
    if (verdict() != Verdict.HOLDS) {
      output.line(style.dim("Line numbers refer to " + run.folder().messages()));
    }
  }

  /** Returns whether a line of a check's details only repeats a warning of the whole run. */
  private boolean isAmongWarnings(String check, String line) {
    return assessment.warnings().contains(line.replaceFirst("^warning:", check + ":"));
  }

  ObjectNode document(CommandOutput output) {
    RunManifest manifest = run.manifest();
    ObjectNode document =
        assessment
            .addTo(output.document())
            .put("workload", manifest.workload())
            .put("nodes", manifest.nodes())
            .put("seed", manifest.seed())
            .put("folder", run.folder().path().toString());
    checks.forEach(
        (name, found) -> {
          ObjectNode check =
              document
                  .putObject(name)
                  .put("verdict", TextFormats.word(found.verdict()))
                  .put("summary", found.summary());
          found.details().forEach(check.putArray("details")::add);
          found.offendingLines().forEach(check.putArray("lines")::add);
        });
    run.problems().forEach(document.putArray("problems")::add);
    ObjectNode figures = MessageJson.MAPPER.valueToTree(run.statistics());
    run.propagation()
        .ifPresent(times -> figures.set("propagation", MessageJson.MAPPER.valueToTree(times)));
    return document.set("statistics", figures);
  }
}

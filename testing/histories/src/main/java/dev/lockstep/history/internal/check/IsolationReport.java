package dev.lockstep.history.internal.check;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.history.internal.input.History;
import dev.lockstep.history.internal.input.HistoryException;
import dev.lockstep.history.linearizability.internal.Budget;
import dev.lockstep.history.transaction.AnomalyKind;
import dev.lockstep.history.transaction.IsolationLevel;
import dev.lockstep.history.transaction.Items;
import dev.lockstep.history.transaction.internal.Anomaly;
import dev.lockstep.history.transaction.internal.Isolation;
import dev.lockstep.history.transaction.internal.IsolationEngine;
import dev.lockstep.history.transaction.internal.Levels;
import dev.lockstep.history.transaction.internal.Transaction;
import dev.lockstep.tlc.Verdict;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Checks isolation, and turns the result into a report with text and JSON. */
final class IsolationReport {

  private final Isolation found;
  private final List<String> lines = new ArrayList<>();
  private final ObjectNode json = JsonNodeFactory.instance.objectNode();

  private IsolationReport(Isolation found) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    this.found = found;
  }

  /** Checks one isolation level, and returns the report. */
  static HistoryReport of(
      History log, Items items, IsolationLevel level, List<AllowedAnomaly> anomalies, Budget budget)
      throws HistoryException, InterruptedException {
    IsolationEngine engine = engine(items, level, anomalies, budget);
    IsolationReport report = new IsolationReport(engine.check(log));
    List<String> allowed = anomalies.stream().map(AllowedAnomaly::name).toList();
    report.json.put("consistency", level.word());
    allowed.forEach(report.json.putArray("allowed")::add);
    report.addAnomalies(
        anomaly ->
            engine.forbids(anomaly) ? "" : anomaly.isExcludedBy(level) ? "--allow" : level.word());
    String exceptions = allowed.isEmpty() ? "" : " except for " + String.join(" and ", allowed);
    List<String> warnings =
        report.found.verdict() == Verdict.HOLDS ? engine.warnings(log) : List.of();
    String not = report.found.verdict() == Verdict.VIOLATED ? "not " : "";
    return report.finish(not + level.word() + exceptions, warnings);
  }

  /** Returns the report with the verdicts of all isolation levels. */
  static HistoryReport of(History log, Items items, Budget budget)
      throws HistoryException, InterruptedException {
    Levels levels = IsolationEngine.levels(items, log, budget);
    IsolationReport report = new IsolationReport(levels.isolation());
    List<String> strongest = words(levels.strongest());
    strongest.forEach(report.json.putArray("strongest")::add);
    ObjectNode verdicts = report.json.putObject("levels");
    levels
        .verdicts()
        .forEach((level, verdict) -> verdicts.put(level.word(), TextFormats.word(verdict)));
    report.addAnomalies(anomaly -> "");
    report.addLevels("It may or may not be", levels.with(Verdict.INCONCLUSIVE));
    String best =
        levels.isolation().verdict() == Verdict.INCONCLUSIVE ? "strongest so far: " : "strongest: ";
    IsolationLevel weakest = IsolationLevel.READ_UNCOMMITTED;
    return report.finish(
        best + (strongest.isEmpty() ? "none" : String.join(" and ", strongest)),
        levels.strongest().equals(List.of(weakest))
            ? new IsolationEngine(items, weakest, budget).warnings(log)
            : List.of());
  }

  private static IsolationEngine engine(
      Items items, IsolationLevel level, List<AllowedAnomaly> allowed, Budget budget) {
    IsolationEngine engine = new IsolationEngine(items, level, budget);
    for (AllowedAnomaly anomaly : allowed) {
      engine = engine.allowing(anomaly.kind(), anomaly.order());
    }
    return engine;
  }

  private static List<String> words(List<IsolationLevel> levels) {
    return levels.stream().map(IsolationLevel::word).toList();
  }

  private void addLevels(String label, List<IsolationLevel> levels) {
    if (!levels.isEmpty()) {
      lines.add("  " + label + ": " + String.join(", ", words(levels)) + ".");
    }
  }

  /**
   * Adds the anomalies, and the isolation levels that they rule out.
   *
   * @param allowedBy returns the level or option that allows an anomaly, or an empty string if it
   *     is forbidden
   */
  private void addAnomalies(Function<Anomaly, String> allowedBy) {
    json.put("transactions", found.transactions()).put("committed", found.committed());
    ArrayNode anomalies = json.putArray("anomalies");
    Set<String> shown = new HashSet<>();
    for (Anomaly anomaly : found.anomalies()) {
      anomalies.add(json(anomaly, allowedBy.apply(anomaly).isEmpty()));
      // Explain only the first anomaly of each name. It is the shortest, and the others are alike.
      if (shown.add(anomaly.name())) {
        explain(anomaly, allowedBy.apply(anomaly));
      }
    }
    addLevels("This history is not", found.excludedLevels());
    ArrayNode excluded = json.putArray("excluded");
    found.excluded().forEach(level -> excluded.add(level.word()));
    words(found.excludedLevels()).forEach(json.putArray("excludedLevels")::add);
  }

  private HistoryReport finish(String question, List<String> warnings) {
    found
        .exhausted()
        .ifPresent(
            reason -> {
              if (found.reasonCode() == ResultCode.AMBIGUOUS_LOG) {
                lines.add(HistoryReport.notDecided(reason));
              } else if (found.verdict() == Verdict.INCONCLUSIVE) {
                lines.add(HistoryReport.notDecided(reason));
                lines.add(
                    "  What to do: raise --budget-seconds, --budget-states or"
                        + " LOCKSTEP_JAVA_OPTS=-Xmx…, log events in the order in which they happen,"
                        + " or let transactions read what they write.");
              } else {
                lines.add("  There may be other anomalies as well: " + reason + ".");
              }
              json.put("exhausted", reason);
            });
    return new HistoryReport(
        HistoryReport.assess(
            found.verdict(),
            found.exhausted().map(found.reasonCode()::with),
            warnings.stream().map(ResultCode.HIDDEN_WRITE_CYCLE::with).toList()),
        "%s, %s, %s committed"
            .formatted(
                question,
                TextFormats.count(found.transactions(), "transaction"),
                TextFormats.number(found.committed())),
        lines,
        json,
        List.of(),
        new HistoryReport.Evidence(Optional.empty(), found.anomalies(), List.of(), List.of()));
  }

  private void explain(Anomaly anomaly, String allowedBy) {
    int count = found.counts().getOrDefault(anomaly.name(), 1);
    lines.add(
        "  "
            + anomaly.name()
            + " ("
            + otherName(anomaly.kind())
            + ")"
            + (count > 1 ? ", the shortest of " + TextFormats.number(count) : "")
            + (allowedBy.isEmpty() ? "" : ", which " + allowedBy + " allows")
            + ":");
    lines.addAll(AnomalyLines.of(anomaly));
  }

  /**
   * Returns the text that follows the name of an anomaly in parentheses. It is Elle's name for the
   * two kinds that Elle does not distinguish, and an explanation for all others.
   */
  private static String otherName(AnomalyKind kind) {
    return switch (kind) {
      case WRITE_SKEW, G2 -> kind.elle();
      default -> kind.meaning();
    };
  }

  private static ObjectNode json(Anomaly anomaly, boolean excluded) {
    ObjectNode node = JsonNodeFactory.instance.objectNode();
    node.put("name", anomaly.name())
        .put("meaning", anomaly.kind().meaning())
        .put("excluded", excluded)
        .put("edges", AnomalyLines.cycle(anomaly).size());
    if (!anomaly.elle().isEmpty()) {
      node.put("elle", anomaly.elle());
    }
    ArrayNode transactions = node.putArray("transactions");
    for (Transaction transaction : anomaly.transactions()) {
      ObjectNode entry = transactions.addObject();
      entry
          .put("name", transaction.name())
          .put("number", transaction.number())
          .put("process", transaction.operation().process().plain())
          .put("line", transaction.operation().invokedLine())
          .put("returnedLine", transaction.operation().returnedLine());
      LinearizabilityFormatter.putIndexes(entry, transaction.operation());
    }
    anomaly.sentences().forEach(node.putArray("sentences")::add);
    return node;
  }
}

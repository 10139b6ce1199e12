package example.kv.torture;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.catalog.Catalog;
import dev.lockstep.causality.Order;
import dev.lockstep.corpus.LogFiles;
import dev.lockstep.corpus.LogReport;
import dev.lockstep.corpus.LogValidator;
import dev.lockstep.history.HistoryException;
import dev.lockstep.history.HistoryReader;
import dev.lockstep.history.Keys;
import dev.lockstep.history.Value;
import dev.lockstep.history.linearizability.Budget;
import dev.lockstep.history.linearizability.Linearizability;
import dev.lockstep.history.linearizability.LinearizabilityChecker;
import dev.lockstep.history.model.Model;
import dev.lockstep.history.picture.Words;
import dev.lockstep.mapping.Mapping;
import dev.lockstep.search.SearchOptions;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.trace.TraceException;
import dev.lockstep.trace.TraceReader;
import dev.lockstep.validation.RunSpecs;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;

/**
 * The checks that are applied to a torture run (a run with injected faults). Each check prints its
 * verdict. It also prints a {@code lockstep} command that the user can run to get an explanation of
 * that verdict.
 */
final class RunChecks {

  private RunChecks() {}

  static Verdict history(Path history, PrintStream out)
      throws IOException, HistoryException, InterruptedException {
    Linearizability result =
        new LinearizabilityChecker(Model.KEY_VALUE, Value.Nil.NIL, Budget.DEFAULT, 1)
            .check(HistoryReader.read(history, Keys.FIELD));
    out.printf("history: %s (%s operations)%n", word(result.verdict()), result.operations());
    result
        .failure()
        .ifPresent(failure -> out.println("  no order explains " + Words.line(failure.stuck())));
    out.println("  lockstep history --model key-value " + quoted(history));
    return switch (result.verdict()) {
      case HOLDS -> Verdict.HOLDS;
      case VIOLATED -> Verdict.VIOLATED;
      case INCONCLUSIVE -> Verdict.INCONCLUSIVE;
    };
  }

  static Verdict logs(Path folder, PrintStream out)
      throws IOException, SpecException, TraceException {
    SequencedMap<String, LogValidator.Log> logs = new TreeMap<>();
    for (Path file : LogFiles.of(List.of(folder.toString())).logs()) {
      logs.put(file.toString(), () -> TraceReader.open(file));
    }
    Catalog catalog = Catalog.load();
    try (RunSpecs specs = RunSpecs.of(catalog, catalog.protocol("raft-service"), new TreeMap<>())) {
      LogReport report =
          new LogValidator(specs, Mapping.NONE, SearchOptions.DEFAULT)
              .validateMerged(logs, Order.AUTO, false, run -> true);
      out.printf(
          "logs: %s (%s events matched)%n",
          report.verdict().map(RunChecks::word).orElse("unreadable"),
          report.runs().stream().mapToLong(run -> run.validation().matched()).sum());
      out.println("  lockstep validate raft-service --merge " + quoted(folder));
      return report.verdict().orElse(Verdict.INCONCLUSIVE);
    }
  }

  /**
   * Checks that the recorded logs extend to the entries that the servers have applied. Validation
   * alone cannot show this, because every prefix of a valid run is valid.
   */
  static Verdict logsReach(Path folder, Map<String, Long> applied, PrintStream out)
      throws IOException {
    for (Map.Entry<String, Long> server : applied.entrySet()) {
      long logged = highestCommitIndex(folder, server.getKey());
      if (logged < server.getValue()) {
        out.printf(
            "  but the log of %s ends at index %s of %s%n",
            server.getKey(), logged, server.getValue());
        return Verdict.INCONCLUSIVE;
      }
    }
    return Verdict.HOLDS;
  }

  private static long highestCommitIndex(Path folder, String name) throws IOException {
    long highest = 0;
    try (MappingIterator<JsonNode> events =
        new ObjectMapper()
            .readerFor(JsonNode.class)
            .readValues(folder.resolve(name + ".ndjson").toFile())) {
      while (events.hasNextValue()) {
        highest =
            Math.max(
                highest, events.nextValue().path("state").path("commitIndex/@" + name).asLong());
      }
    }
    return highest;
  }

  private static String word(Enum<?> verdict) {
    return verdict.name().toLowerCase(Locale.ROOT);
  }

  private static String quoted(Path path) {
    return "'" + path.toString().replace("'", "'\\''") + "'";
  }
}

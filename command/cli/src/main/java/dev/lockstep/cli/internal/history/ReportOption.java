package dev.lockstep.cli.internal.history;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.history.Fault;
import dev.lockstep.history.History;
import dev.lockstep.report.internal.HtmlReportTemplate;
import dev.lockstep.report.internal.PageJson;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * The option {@code --report} of {@code history}. It collects the histories that were checked, and
 * writes their HTML page.
 */
final class ReportOption {

  private static final HtmlReportTemplate PAGE =
      new HtmlReportTemplate(
          "history", ReportOption.class, List.of("log.js", "drawing.js", "timeline.js", "page.js"));

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description =
          "Write one HTML page with a timeline of each history, its faults and what is wrong.")
  Optional<Path> file = Optional.empty();

  /**
   * The timeline data of each report, in the order of the reports. After Ctrl-C, another thread
   * reads this list.
   */
  private final List<String> details = Collections.synchronizedList(new ArrayList<>());

  /**
   * Keeps the data that the page needs for a history, which is much smaller than its operations.
   */
  void add(History history, List<Fault> faults, HistoryReport report) {
    if (file.isPresent()) {
      details.add(PageJson.of(json -> TimelineJson.write(json, history, faults, report)));
    }
  }

  /** Writes the page if the user asked for one, and returns whether it was written. */
  boolean write(
      String model,
      List<HistoryReport> reports,
      List<InputException> errors,
      CommandOutput output) {
    if (file.isEmpty()) {
      return false;
    }
    List<String> drawn = List.copyOf(details);
    ObjectNode overview = JsonNodeFactory.instance.objectNode().put("model", model);
    ArrayNode files = overview.putArray("files");
    for (int i = 0; i < reports.size(); i++) {
      HistoryReport report = reports.get(i);
      ObjectNode entry = files.addObject().put("name", report.name());
      entry.put("verdict", TextFormats.word(report.verdict())).put("summary", report.figures());
      if (i < drawn.size()) {
        entry.put("details", i);
      }
    }
    errors.forEach(
        error -> files.addObject().put("name", error.file()).put("summary", error.text()));
    String json = PageJson.of(generator -> generator.writeTree(overview));
    return output.save(file.get(), () -> PAGE.write(file.get(), json, drawn));
  }
}

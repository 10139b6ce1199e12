package dev.lockstep.cli.internal.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.history.Operation;
import dev.lockstep.tlc.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What was found about one history, ready to be printed.
 *
 * @param figures how much was looked at, in a few words
 * @param lines the reason, as lines of text
 * @param json the same for programs
 * @param picture the operations that matter, as SVG
 * @param offending the operations that show a violation, beginning with one that cannot be
 *     explained
 */
record HistoryReport(
    String name,
    Verdict verdict,
    String figures,
    List<String> lines,
    ObjectNode json,
    Optional<String> picture,
    Duration elapsed,
    List<Operation> offending) {

  HistoryReport(
      String name,
      Verdict verdict,
      String figures,
      List<String> lines,
      ObjectNode json,
      Optional<String> picture,
      Duration elapsed) {
    this(name, verdict, figures, lines, json, picture, elapsed, List.of());
  }
}

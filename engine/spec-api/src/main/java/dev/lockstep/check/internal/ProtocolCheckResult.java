package dev.lockstep.check.internal;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.Result;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.common.internal.text.TextOutput;
import dev.lockstep.common.internal.text.TextStyle;
import dev.lockstep.common.internal.text.TextTable;
import dev.lockstep.common.internal.text.WarningPrinter;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.result.Conclusion;
import java.util.List;

/**
 * The result of checking several models of a protocol against their pinned results. Instances are
 * immutable and thread-safe.
 */
public record ProtocolCheckResult(Protocol protocol, List<CheckResult> models) implements Result {

  /** Copies the results. */
  public ProtocolCheckResult {
    models = List.copyOf(models);
  }

  @Override
  public Assessment assessment() {
    return Assessment.worstOf(models.stream().map(CheckResult::assessment).toList());
  }

  /** Returns the comparison of each model with its pinned result. */
  public List<PinnedComparison> comparisons() {
    return models.stream().map(model -> model.comparison().orElseThrow()).toList();
  }

  /** Returns a phrase that says how many models have their pinned result. */
  public String total() {
    long expected = models.stream().filter(model -> model.verdict() == Verdict.HOLDS).count();
    return "%d of %d models as expected".formatted(expected, models.size());
  }

  @Override
  public void print(TextOutput output) {
    printModels(output);
    output.line(
        output.style().verdict(assessment().verdict()) + ": " + total() + assessment().reasonTag());
  }

  /** Prints the result of each model, without a verdict on the whole. */
  public void printModels(TextOutput output) {
    TextStyle style = output.style();
    output.line(
        "%s  %s (chapter %d, %s)"
            .formatted(
                style.strong(protocol.name()),
                protocol.title(),
                protocol.chapterNumber(),
                protocol.chapter()));
    TextTable table =
        new TextTable("", "model", "expected", "found", "distinct", "total", "time", "engine");
    for (CheckResult model : models) {
      PinnedComparison check = model.comparison().orElseThrow();
      Conclusion result = check.result();
      table.row(
          style.mark(check.verdict()),
          check.model().name(),
          CheckText.property(check.model().verdict(), check.model().property()),
          CheckText.property(result.verdict(), result.property()),
          result.distinct(),
          result.generated(),
          TextFormats.duration(result.elapsed()),
          model.found().details().engine().toString());
    }
    output.table(0, table);
    for (CheckResult model : models) {
      PinnedComparison check = model.comparison().orElseThrow();
      String prefix = check.model().name() + ": ";
      check.differences().forEach(difference -> output.line(prefix + style.bad(difference)));
      if (check.verdict() == Verdict.INCONCLUSIVE) {
        output.line(
            prefix + style.unsure(check.result().reasonText()) + model.assessment().reasonTag());
      }
      if (model.found().details().fallback().isPresent()) {
        output.line(prefix + CheckText.engine(model.found()));
      }
      WarningPrinter.print(output, prefix, model.assessment().taggedWarnings());
    }
  }

  @Override
  public ObjectNode toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    addModelsTo(json.put("verdict", TextFormats.word(assessment().verdict())));
    return json;
  }

  /** Adds the result of each model, without a verdict on the whole. */
  public void addModelsTo(ObjectNode json) {
    json.put("protocol", protocol.name());
    for (CheckResult model : models) {
      ObjectNode entry = json.withArray("models").addObject();
      CheckJson.add(entry, model.comparison().orElseThrow());
      model.assessment().addCodesTo((ObjectNode) entry.get("actual"));
      CheckJson.addEngine(entry, model.found());
    }
  }
}

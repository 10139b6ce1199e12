package dev.lockstep.check.internal;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.catalog.internal.Model;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.tlc.internal.explanation.Explanation;
import dev.lockstep.tlc.internal.output.ConjunctJson;
import dev.lockstep.tlc.internal.output.ValueJson;
import dev.lockstep.tlc.internal.result.Conclusion;
import dev.lockstep.tlc.internal.settings.SymmetryReport;
import dev.lockstep.tlc.internal.spec.CheckException;
import dev.lockstep.tlc.internal.spec.Printed;
import java.util.List;

/** Adds the results of {@code check} to a JSON document. */
final class CheckJson {

  private CheckJson() {}

  /** Adds the details of a model that cannot be evaluated. */
  static void add(ObjectNode document, CheckException failure) {
    addRemarks(document, failure.warnings(), failure.printed());
    if (!failure.run().isEmpty()) {
      ValueJson.addSteps(document.putObject("run").putArray("steps"), failure.run());
    }
    ArrayNode evaluating = document.putArray("evaluating");
    failure
        .evaluating()
        .forEach(
            place ->
                evaluating
                    .addObject()
                    .put("file", place.file())
                    .put("line", place.line())
                    .put("column", place.column()));
  }

  private static void addRemarks(ObjectNode document, List<String> warnings, Printed printed) {
    warnings.forEach(document.putArray("warnings")::add);
    if (!printed.texts().isEmpty()) {
      printed.texts().forEach(document.putArray("printed")::add);
    }
    if (printed.leftOut() > 0) {
      document.put("printedLeftOut", printed.leftOut());
    }
  }

  /**
   * Adds the comparison with the pinned result: {@code expected}, {@code actual} and {@code
   * differences}.
   */
  static void add(ObjectNode document, PinnedComparison check) {
    Model model = check.model();
    document.put("model", model.name());
    document.put("asExpected", check.differences().isEmpty());
    ObjectNode expected = document.putObject("expected");
    expected.put("verdict", TextFormats.word(model.verdict()));
    model.property().ifPresent(property -> expected.put("property", property));
    model.distinct().ifPresent(number -> expected.put("distinct", number));
    model.total().ifPresent(number -> expected.put("total", number));
    ObjectNode actual = document.putObject("actual");
    actual.put("verdict", TextFormats.word(check.result().verdict()));
    addResult(actual, check.result());
    check.differences().forEach(document.putArray("differences")::add);
  }

  static void addEngine(ObjectNode document, Conclusion found) {
    document.put("engine", found.details().engine().toString());
    found.details().fallback().ifPresent(reason -> document.put("fallback", reason));
  }

  static void addResult(ObjectNode document, Conclusion result) {
    result
        .violation()
        .ifPresent(
            violation -> {
              document.put("property", violation.property());
              document.put("kind", TextFormats.word(violation.kind()).replace('_', '-'));
              if (!violation.detail().isEmpty()) {
                document.put("detail", violation.detail());
              }
            });
    if (!result.reasonText().isEmpty()) {
      document.put("reason", result.reasonText());
    }
    document.put("distinct", result.distinct());
    document.put("total", result.generated());
    document.put("depth", result.depth());
    document.put("seconds", result.elapsed().toMillis() / 1000.0);
    addRemarks(document, Diagnostic.texts(result.warnings()), result.details().printed());
  }

  static void addTrace(ObjectNode document, Conclusion result, Explanation reasons) {
    if (result.trace().isEmpty()) {
      return;
    }
    ObjectNode counterexample = document.putObject("counterexample");
    ArrayNode steps = counterexample.putArray("steps");
    ValueJson.addSteps(steps, reasons.steps());
    for (var at : reasons.sources().entrySet()) {
      var step = (ObjectNode) steps.get(at.getKey());
      step.put("module", at.getValue().module()).put("line", at.getValue().line());
    }
    if (steps.size() > result.trace().size()) {
      counterexample.set("lastStep", steps.remove(steps.size() - 1));
    }
    ArrayNode findings = counterexample.putArray("explanation");
    for (Explanation.Finding one : reasons.findings()) {
      ArrayNode conjuncts =
          findings
              .addObject()
              .put("kind", one.kind())
              .put("text", one.text())
              .putArray("conjuncts");
      one.conjuncts().forEach(each -> conjuncts.add(ConjunctJson.of(each, Object::toString)));
    }
    result.loopsBackTo().ifPresent(index -> counterexample.put("loopsBackToStep", index + 1));
  }

  static void addSymmetry(ObjectNode document, SymmetryReport found) {
    ObjectNode node = document.putObject("symmetry").put("used", found.isUsed());
    ArrayNode sets = node.putArray("sets");
    found.sets().forEach(set -> set.forEach(sets.addArray()::add));
    node.put("note", found.note());
  }
}

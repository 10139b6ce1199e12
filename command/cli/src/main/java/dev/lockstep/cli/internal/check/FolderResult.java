package dev.lockstep.cli.internal.check;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.check.internal.CheckResult;
import dev.lockstep.cli.internal.error.ExitCode;
import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.Result;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.common.internal.text.TextOutput;
import dev.lockstep.common.internal.text.TextStyle;
import dev.lockstep.common.internal.text.TextTable;
import dev.lockstep.common.internal.text.WarningPrinter;
import dev.lockstep.report.internal.RunsPage;
import dev.lockstep.report.internal.ShownRun;
import dev.lockstep.report.internal.check.CheckReport;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.result.Conclusion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The result of checking the configurations in a folder.
 *
 * @param slow the configurations that were left out
 */
record FolderResult(List<Outcome> outcomes, List<Path> slow) implements Result {

  /** The outcome for one configuration. */
  sealed interface Outcome {
    Path file();

    /** Returns the verdict, which is <i>holds</i> if the model has the expected result. */
    Assessment assessment();
  }

  /** A model that cannot be loaded or evaluated. */
  record Failed(Path file, InputException error) implements Outcome {
    @Override
    public Assessment assessment() {
      return withoutVerdict(file + " has an error");
    }
  }

  /** A model whose search has ended. */
  record Checked(ConfigurationFile model, CheckResult result) implements Outcome {
    @Override
    public Path file() {
      return model.file();
    }

    @Override
    public Assessment assessment() {
      Assessment own = result.assessment();
      if (model.violates().isEmpty() || own.verdict() == Verdict.INCONCLUSIVE) {
        return own;
      }
      boolean isExpected = result.found().property().equals(model.violates());
      return Assessment.of(isExpected ? Verdict.HOLDS : Verdict.VIOLATED, own.warnings());
    }

    /** Returns the result in one line, with the expected one if that is a violation. */
    String explanation() {
      String found = TextFormats.word(result.verdict());
      return (result.verdict() == Verdict.HOLDS ? found : found + ": " + result.explanation())
          + model.violates().map(name -> "; it must violate " + name).orElse("")
          + assessment().reasonTag();
    }
  }

  private static Assessment withoutVerdict(String reason) {
    return new Assessment(
        Verdict.INCONCLUSIVE, Optional.of(ResultCode.NOTHING_OBSERVED.with(reason)), List.of());
  }

  @Override
  public Assessment assessment() {
    return outcomes.isEmpty()
        ? withoutVerdict("no model was checked")
        : Assessment.worstOf(outcomes.stream().map(Outcome::assessment).toList());
  }

  int exitCode() {
    return outcomes.stream().anyMatch(Failed.class::isInstance)
        ? ExitCode.BAD_INPUT
        : assessment().verdict().exitCode();
  }

  /** Returns a phrase that says how many models have their expected result. */
  String total() {
    long expected = outcomes.stream().filter(FolderResult::isExpected).count();
    return "%d of %s as expected".formatted(expected, TextFormats.count(outcomes.size(), "model"));
  }

  private static boolean isExpected(Outcome outcome) {
    return outcome.assessment().verdict() == Verdict.HOLDS;
  }

  @Override
  public void print(TextOutput output) {
    TextStyle style = output.style();
    TextTable table =
        new TextTable("", "configuration", "module", "expected", "found", "distinct", "time");
    for (Outcome outcome : outcomes) {
      String mark = style.mark(outcome.assessment().verdict());
      if (outcome instanceof Checked(ConfigurationFile model, CheckResult result)) {
        Conclusion found = result.found();
        table.row(
            mark,
            model.file(),
            result.subject().title(),
            model.violates().orElse("holds"),
            // An assumption without a name is known by its place, which is too long for a column.
            found
                .property()
                .filter(name -> !name.contains(" "))
                .orElse(TextFormats.word(result.verdict())),
            found.distinct(),
            TextFormats.duration(found.elapsed()));
      } else {
        table.row(mark, outcome.file(), "", "", "error", "-", "-");
      }
    }
    output.table(0, table);
    outcomes.forEach(outcome -> printDetails(outcome, output));
    if (!slow.isEmpty()) {
      output.line(
          "slow, and checked only with --nightly: "
              + slow.stream().map(Path::toString).collect(Collectors.joining(", ")));
    }
    output.line(style.verdict(assessment().verdict()) + ": " + total() + assessment().reasonTag());
  }

  private static void printDetails(Outcome outcome, TextOutput output) {
    String prefix = outcome.file() + ": ";
    if (outcome instanceof Failed failed) {
      (prefix + failed.error().text()).lines().map(WarningPrinter::escaped).forEach(output::line);
    } else if (outcome instanceof Checked checked && !isExpected(checked)) {
      output.line(prefix + WarningPrinter.escaped(checked.explanation()));
    }
    WarningPrinter.print(output, prefix, outcome.assessment().taggedWarnings());
  }

  @Override
  public ObjectNode toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    ArrayNode models = json.putArray("models");
    for (Outcome outcome : outcomes) {
      ObjectNode entry = models.addObject().put("config", outcome.file().toString());
      switch (outcome) {
        case Failed failed -> entry.set("error", failed.error().json());
        case Checked(ConfigurationFile model, CheckResult result) -> {
          entry.put("spec", model.module().toString());
          entry.put("verdict", TextFormats.word(outcome.assessment().verdict()));
          model.violates().ifPresent(property -> entry.put("violates", property));
          entry.set("actual", result.toJson());
        }
      }
    }
    ArrayNode left = json.putArray("slow");
    slow.forEach(file -> left.add(file.toString()));
    return json;
  }

  /** Returns the content of the page, which begins with the models that are not as expected. */
  List<ShownRun> toPage() throws IOException {
    List<ShownRun> page = new ArrayList<>();
    int drawn = 0;
    for (Outcome outcome :
        outcomes.stream().sorted(Comparator.comparing(FolderResult::isExpected)).toList()) {
      String title = outcome.file().toString();
      switch (outcome) {
        case Failed failed ->
            page.add(
                new ShownRun(title, "no verdict", Verdict.INCONCLUSIVE)
                    .listing(failed.error().text()));
        case Checked checked -> {
          CheckResult result = checked.result();
          ShownRun shown =
              !result.found().trace().isEmpty() && drawn++ < RunsPage.MAX_RUNS
                  ? CheckReport.of(title, result)
                  : new ShownRun(title, checked.assessment().verdict())
                      .warnings(checked.assessment().taggedWarnings())
                      .note(result.figures());
          String expected = isExpected(checked) ? "As expected: " : "Not as expected: ";
          page.add(shown.summary(expected + checked.explanation() + "."));
        }
      }
    }
    return page;
  }
}

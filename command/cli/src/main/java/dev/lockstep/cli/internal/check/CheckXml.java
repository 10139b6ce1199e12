package dev.lockstep.cli.internal.check;

import dev.lockstep.check.internal.CheckResult;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.cli.internal.output.JUnitXml;
import dev.lockstep.cli.internal.output.JUnitXml.Case;
import dev.lockstep.cli.internal.output.JUnitXml.Problem;
import dev.lockstep.cli.internal.output.JUnitXml.Suite;
import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.diagram.internal.ChangeTable;
import dev.lockstep.diagram.internal.StepNames;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.result.Conclusion;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Collects the results of {@code check} for a JUnit XML file: one suite, with a test case for each
 * model. This class is thread-safe.
 */
final class CheckXml {

  private static final int TRACE_COLUMNS = 120;

  private final String suite;

  /** The cases by the name of their model, so that their order does not depend on timing. */
  private final Map<String, Case> cases = new TreeMap<>();

  /** Creates an empty report about a protocol or a spec. */
  CheckXml(String suite) {
    this.suite = suite;
  }

  /** Adds the result of a model. */
  synchronized void add(String model, CheckResult checked) {
    String explanation = checked.explanation() + checked.assessment().reasonTag();
    add(model, checked.found(), checked.assessment(), explanation);
  }

  /** Adds the result of a search, whose assessment may rest on an expected result. */
  synchronized void add(
      String model, Conclusion result, Assessment assessment, String explanation) {
    Verdict verdict = assessment.verdict();
    Optional<Problem> problem =
        verdict == Verdict.HOLDS
            ? Optional.empty()
            : Optional.of(
                new Problem(verdict, TextFormats.word(verdict), explanation, trace(result)));
    cases.put(
        model,
        new Case(
            suite, model, Optional.of(result.elapsed()), problem, assessment.taggedWarnings()));
  }

  /** Adds the error that has ended the check. */
  synchronized void addError(String model, String text) {
    cases.put(model, Case.unreadable(suite, model, text));
  }

  /** Adds a model that has no result, because the verb was terminated. */
  synchronized void addUnfinished(String model, Diagnostic cause) {
    Problem problem = new Problem(Verdict.INCONCLUSIVE, "inconclusive", cause.tagged(), "");
    cases.putIfAbsent(
        model, new Case(suite, model, Optional.empty(), Optional.of(problem), List.of()));
  }

  private static String trace(Conclusion result) {
    return result.trace().isEmpty()
        ? ""
        : String.join(
            "\n",
            ChangeTable.lines(
                result.trace(), result.loopsBackTo(), TRACE_COLUMNS, StepNames.WITHOUT_SPEC));
  }

  /** Writes {@code file} atomically. */
  synchronized void write(Path file, CommandOutput output) {
    List<Suite> suites = List.of(new Suite(suite, Optional.empty(), List.copyOf(cases.values())));
    output.<RuntimeException>save(file, () -> JUnitXml.write(file, suites));
  }
}

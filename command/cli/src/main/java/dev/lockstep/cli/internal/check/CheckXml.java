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
import dev.lockstep.tlc.Verdict;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Collects the results of {@code check} for a JUnit XML file: one suite, with a test case for each
 * model. This class is thread-safe.
 */
final class CheckXml {

  private final String suite;
  private final boolean isWanted;

  /** The cases by the name of their model, so that their order does not depend on timing. */
  private final Map<String, Case> cases = new ConcurrentSkipListMap<>();

  /** Creates an empty report, which explains counterexamples only if the user wants the file. */
  CheckXml(String suite, boolean isWanted) {
    this.suite = suite;
    this.isWanted = isWanted;
  }

  /** Adds the result of a model. */
  void add(String model, CheckResult checked) {
    add(model, checked, checked.assessment(), reason(checked));
  }

  /** Adds the result of a search, whose assessment may rest on an expected result. */
  void add(String model, CheckResult checked, Assessment assessment, String reason) {
    // The text loads the spec again, and the command may be terminated in the meantime.
    cases.put(model, toCase(model, checked, assessment, reason, ""));
    if (isWanted && assessment.verdict() != Verdict.HOLDS && !checked.found().trace().isEmpty()) {
      cases.put(model, toCase(model, checked, assessment, reason, checked.text()));
    }
  }

  /** Adds a result without its counterexample, unless the model already has one. */
  void addVerdict(String model, CheckResult checked) {
    cases.putIfAbsent(model, toCase(model, checked, checked.assessment(), reason(checked), ""));
  }

  private static String reason(CheckResult checked) {
    return checked.explanation() + checked.assessment().reasonTag();
  }

  private Case toCase(
      String model, CheckResult checked, Assessment assessment, String why, String text) {
    var problem =
        new Problem(assessment.verdict(), TextFormats.word(assessment.verdict()), why, text);
    var failure = Optional.of(problem).filter(_ -> assessment.verdict() != Verdict.HOLDS);
    var time = Optional.of(checked.found().elapsed());
    return new Case(suite, model, time, failure, assessment.taggedWarnings());
  }

  /** Adds the error that has ended the check. */
  void addError(String model, String text) {
    cases.put(model, Case.unreadable(suite, model, text));
  }

  /** Adds a model that the user has left out. */
  void addSkipped(String model, String reason) {
    Problem problem = new Problem(Verdict.HOLDS, "", reason, "");
    cases.put(model, new Case(suite, model, Optional.empty(), Optional.of(problem), List.of()));
  }

  /** Adds a model that has no result, because the verb was terminated. */
  void addUnfinished(String model, Diagnostic cause) {
    Problem problem = new Problem(Verdict.INCONCLUSIVE, "inconclusive", cause.tagged(), "");
    cases.putIfAbsent(
        model, new Case(suite, model, Optional.empty(), Optional.of(problem), List.of()));
  }

  /** Writes {@code file} atomically. */
  synchronized void write(Path file, CommandOutput output) {
    List<Suite> suites = List.of(new Suite(suite, Optional.empty(), List.copyOf(cases.values())));
    output.<RuntimeException>save(file, () -> JUnitXml.write(file, suites));
  }
}

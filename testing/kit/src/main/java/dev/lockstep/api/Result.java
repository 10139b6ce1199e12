package dev.lockstep.api;

import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.design.internal.BuildWarnings;
import dev.lockstep.design.internal.ReportFolder;
import dev.lockstep.race.internal.CallReport;
import dev.lockstep.report.internal.RunsPage;
import dev.lockstep.report.internal.ShownRun;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a check, with the verdict, the text and the warnings of the {@code lockstep}
 * command. A check alone fails no test: call {@link #assertHolds} or {@link #assertViolated()}. If
 * a test drops a result that does not hold without calling any of its methods, the JUnit build
 * fails at its end.
 *
 * <p>Messages name the command's options. A result that does not hold adds the matching Java
 * methods.
 *
 * <p>A result that does not hold has an HTML report in {@code target/lockstep-reports}, or in
 * {@code build/lockstep-reports} under Gradle. The system property {@code lockstep.reports} chooses
 * another folder. Instances are immutable and thread-safe.
 */
public final class Result {
  /** Writes the HTML report of a result. */
  interface Page {
    void write(Path file) throws IOException, SpecException;
  }

  /** The Java methods for the options that the text of a reason or a warning suggests. */
  private static final Map<ResultCode, String> METHODS =
      Map.of(
          ResultCode.BUDGET_EXHAUSTED,
              "withTimeLimit for --budget-seconds, and Design.withMaxStates for --budget-states",
          ResultCode.FOUND_BY_WALK, "Design.withoutWalks for --no-walks",
          ResultCode.HIDDEN_STEP_LIMIT, "Design.withHidden for --hidden-max",
          ResultCode.UNCERTAIN_ORDER, "Design.validateMerged for --order",
          ResultCode.OPEN_OBLIGATION,
              "Design.inferProof for --infer, and Design.withEffort for --effort",
          ResultCode.MISSING_THEOREM, "Design.withConfig for --config",
          ResultCode.REPLACED_DEFINITION, "Design.withConfig for --config");

  private final Assessment assessment;
  private final String text;
  private final Optional<Path> report;
  private final @Nullable Throwable cause;
  private final List<String> violatedProperties;
  private final List<Anomaly> anomalies;
  private volatile Runnable onRead = () -> {};

  private Result(
      Assessment assessment,
      String text,
      Optional<Path> report,
      @Nullable Throwable cause,
      List<String> violatedProperties,
      List<Anomaly> anomalies) {
    this.assessment = assessment;
    this.text = text.stripTrailing();
    this.report = report;
    this.cause = cause;
    this.violatedProperties = violatedProperties;
    this.anomalies = anomalies;
  }

  /** Takes the text of a result, and writes its page unless it holds. The spec must be open. */
  static Result of(
      String title, String verb, dev.lockstep.common.internal.result.Result found, Page page) {
    return of(found.assessment(), found.text()).withPage(title, verb, page);
  }

  /** Returns the result of a race or of a walk on a Java class, with its page unless it holds. */
  static Result of(String title, String verb, CallReport report) {
    return ofListing(title, verb, report.assessment(), title + "  " + report.text())
        .withCause(report.cause());
  }

  /** Returns a result whose page, unless it holds, shows its text. */
  static Result ofListing(String title, String verb, Assessment assessment, String text) {
    ShownRun shown = new ShownRun(title, assessment.verdict()).listing(text);
    return of(assessment, text)
        .withPage(title, verb, file -> RunsPage.write(file, verb, title, Map.of(), List.of(shown)));
  }

  private Result withPage(String title, String verb, Page page) {
    if (verdict() == Verdict.HOLDS) {
      return this;
    }
    Result result = withMethodsForCodes();
    Path file = null;
    try {
      file = ReportFolder.newFile(title + "-" + verb, ".html");
      page.write(file);
      return new Result(
          result.assessment, result.text, Optional.of(file), null, List.of(), List.of());
    } catch (IOException | UncheckedIOException | SpecException e) {
      if (file != null) {
        file.toFile().delete();
      }
      // The verdict matters more than its report.
      return result.withNote("the report could not be written: " + e);
    }
  }

  /** Returns a result without a page. */
  static Result of(Assessment assessment, String text) {
    return new Result(assessment, text, Optional.empty(), null, List.of(), List.of());
  }

  Result withCause(@Nullable Throwable thrown) {
    return new Result(assessment, text, report, thrown, violatedProperties, anomalies);
  }

  Result withNote(String line) {
    return new Result(assessment, text + "\n" + line, report, cause, violatedProperties, anomalies);
  }

  Result withMethodsForCodes() {
    Result result = this;
    if (assessment.isWithheld()) {
      result =
          suggesting(
              assessment.hasReason(ResultCode.UNACCEPTED_WARNING)
                  ? "Design.strict for --strict"
                  : "strict(\"code\", ...) for --accept");
    }
    for (String methods :
        Stream.concat(assessment.reason().stream(), assessment.warnings().stream())
            .flatMap(each -> Stream.ofNullable(METHODS.get(each.code())))
            .distinct()
            .toList()) {
      result = result.suggesting(methods);
    }
    return result;
  }

  /** Names the Java methods for options that the text suggests, unless the result holds. */
  Result suggesting(String methods) {
    return verdict() == Verdict.HOLDS ? this : withNote("In Java, use " + methods + ".");
  }

  Result withViolated(List<String> properties) {
    return new Result(assessment, text, report, cause, properties, anomalies);
  }

  Result withAnomalies(List<Anomaly> found) {
    return new Result(assessment, text, report, cause, violatedProperties, found);
  }

  /** Makes the build fail if this result does not hold and the test never reads it. */
  Result mustBeRead() {
    if (assessment.verdict() != Verdict.HOLDS) {
      onRead = BuildWarnings.untilRead(toString());
    }
    return this;
  }

  Assessment assessment() {
    onRead.run();
    return assessment;
  }

  /** Returns the verdict. */
  public Verdict verdict() {
    return assessment().verdict();
  }

  /** Returns the warnings, which name the limits of the check. Their wording may change. */
  public List<String> warnings() {
    return assessment().warningTexts();
  }

  /**
   * Returns the code of each of the {@link #warnings}, in the same order. {@link
   * Design#strict(String...)} accepts codes such as {@code "equal-times"}.
   */
  public List<String> warningCodes() {
    return Diagnostic.codes(assessment().warnings());
  }

  /**
   * Returns the code of the reason, such as {@code "budget-exhausted"}, if this is inconclusive.
   */
  public Optional<String> reasonCode() {
    return assessment().reasonCode();
  }

  /**
   * Returns the anomalies of a history, or a sample of each kind if there are many. A check of
   * isolation also lists those that its level allows, so a result that holds may have some. Other
   * checks than those of histories have none.
   */
  public List<Anomaly> anomalies() {
    onRead.run();
    return anomalies;
  }

  /** Returns the HTML report, if the result does not hold and there is a run or a proof to show. */
  public Optional<Path> report() {
    onRead.run();
    return report;
  }

  /**
   * Asserts that the verdict is <i>holds</i>. If there are warnings, the result is printed to
   * {@link System#out}, and a JUnit build lists them at its end; {@link Design#strict()} makes them
   * fail the check.
   *
   * @throws AssertionError with the text of this result, if it is violated or inconclusive
   */
  public void assertHolds() {
    if (assessment().verdict() != Verdict.HOLDS) {
      throw new AssertionError(toString(), cause);
    }
    if (!assessment.warnings().isEmpty()) {
      System.out.println(text);
      BuildWarnings.add(assessment.warnings());
    }
  }

  /**
   * Asserts that the verdict is <i>violated</i>, to show that a check finds a deliberate mistake.
   *
   * @throws AssertionError if the result holds or is inconclusive
   */
  public void assertViolated() {
    if (assessment().verdict() != Verdict.VIOLATED) {
      throw new AssertionError("expected a violation, but the result is:\n" + this, cause);
    }
  }

  /**
   * Asserts that a model check or a validation has found a violation of the invariant or property
   * with this name. Other checks name no property.
   *
   * @throws AssertionError if there is no violation, or another one was found first
   */
  public void assertViolated(String property) {
    assertViolated();
    if (!violatedProperties.contains(property)) {
      throw new AssertionError(
          "expected a violation of " + property + ", but the result is:\n" + this, cause);
    }
  }

  /** Returns the text that the command prints, followed by the address of the report. */
  @Override
  public String toString() {
    onRead.run();
    return text + report.map(file -> "\nreport: " + file.toUri()).orElse("");
  }
}

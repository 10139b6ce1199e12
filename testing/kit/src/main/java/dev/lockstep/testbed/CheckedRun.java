package dev.lockstep.testbed;

import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.common.internal.result.Strictness;
import dev.lockstep.scheduler.internal.run.UnreadException.Summary;
import dev.lockstep.testbed.Judge.Finding;
import dev.lockstep.testbed.RunConductor.Recording;
import dev.lockstep.testbed.internal.Schedule.Step;
import dev.lockstep.tlc.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One run with the results of its checks. A check that the user did not ask for is empty.
 *
 * @param exception the unread exception that is a violation, if there is one
 * @param searchWarnings the warnings about the whole search, if this run is the reported one
 */
record CheckedRun(
    Path folder,
    Recording recording,
    Optional<Finding> messages,
    Optional<Finding> history,
    Optional<Summary> exception,
    List<Diagnostic> searchWarnings,
    Strictness strictness) {

  static final String SCHEDULE = "schedule.txt";

  CheckedRun movedTo(Path other) {
    return new CheckedRun(
        other, recording, messages, history, exception, searchWarnings, strictness);
  }

  /** Returns a copy with other problems, and with warnings about the whole search. */
  CheckedRun with(List<Diagnostic> problems, List<Diagnostic> warnings) {
    return new CheckedRun(
        folder,
        recording.withProblems(problems),
        messages,
        history,
        exception,
        warnings,
        strictness);
  }

  /** Returns the verdict. A violation in the logs stands even if the run was not completed. */
  Verdict verdict() {
    return assessment().verdict();
  }

  private Assessment assessment() {
    List<Verdict> verdicts =
        Stream.of(messages, history, recovery())
            .flatMap(Optional::stream)
            .map(Finding::verdict)
            .toList();
    Verdict outcome = Verdict.INCONCLUSIVE;
    if (verdicts.contains(Verdict.VIOLATED) || exception.isPresent()) {
      outcome = Verdict.VIOLATED;
    } else if (recording.problems().isEmpty()
        && verdicts.stream().allMatch(Verdict.HOLDS::equals)) {
      outcome = Verdict.HOLDS;
    }
    // The two checks have applied the effects of their own warnings.
    return Assessment.of(outcome, ownWarnings()).withEffects(strictness);
  }

  /** Returns the result of the demand that each node serves again. */
  Optional<Finding> recovery() {
    RecoveryReport report = recording.hosts().recoveryReport();
    return Optional.ofNullable(recording.hosts().recovery())
        .map(verdict -> new Finding(Assessment.of(verdict, List.of()), report.text(), 0))
        .map(finding -> finding.at(Symptoms.of(report), List.of()));
  }

  /** Returns the {@link Symptoms} of all violated checks. */
  List<String> symptoms() {
    List<String> symptoms = new ArrayList<>();
    new TreeMap<>(Map.of("history", history, "messages", messages, "recovery", recovery()))
        .forEach(
            (name, finding) -> {
              List<String> own = finding.map(Finding::symptoms).orElse(List.of());
              if (isViolated(finding)) {
                symptoms.addAll(own.isEmpty() ? List.of(name) : own);
              }
            });
    exception.map(Symptoms::of).ifPresent(symptoms::add);
    return symptoms;
  }

  /** Returns the places on the time line that the report names, beginning with the main one. */
  List<Timeline.Mark> marks() {
    List<Timeline.Mark> marks = new ArrayList<>();
    checks().forEach(finding -> marks.addAll(finding.marks()));
    exception.ifPresent(unread -> marks.add(Timeline.Mark.ofTime(unread.nanos())));
    long nanos = recording.hosts().recoveryReport().nanos();
    marks.addAll(nanos > 0 ? List.of(Timeline.Mark.ofTime(nanos)) : List.of());
    return marks;
  }

  /** Returns the names of the violated checks, or else the first line of the first problem. */
  String reason() {
    List<String> violated = new ArrayList<>();
    new TreeMap<>(Map.of("history", history, "messages", messages, "recovery", recovery()))
        .forEach(
            (name, finding) -> violated.addAll(isViolated(finding) ? List.of(name) : List.of()));
    exception.ifPresent(_ -> violated.add("exception"));
    return violated.isEmpty()
        ? Stream.concat(
                recording.problems().stream(), ownWarnings().stream().filter(strictness::rejects))
            .map(Diagnostic::text)
            .flatMap(String::lines)
            .findFirst()
            .orElse("")
        : String.join(" ", violated);
  }

  /** Returns the code of the first problem or inconclusive check, if the run is inconclusive. */
  Optional<ResultCode> reasonCode() {
    return Stream.concat(
            recording.problems().stream().map(Diagnostic::code),
            checks().flatMap(finding -> finding.reason().stream()))
        .findFirst()
        .or(() -> assessment().reason().map(Diagnostic::code))
        .filter(code -> verdict() == Verdict.INCONCLUSIVE);
  }

  private Stream<Finding> checks() {
    return Stream.concat(messages.stream(), history.stream());
  }

  /** Returns the warnings of both checks, and those about the run itself. */
  List<Diagnostic> warnings() {
    return Stream.concat(
            checks().flatMap(finding -> finding.warnings().stream()), ownWarnings().stream())
        .toList();
  }

  private List<Diagnostic> ownWarnings() {
    return Stream.concat(
            recording.unread().stream()
                .filter(unread -> exception.filter(unread::isLike).isEmpty())
                .map(unread -> ResultCode.UNREAD_EXCEPTION.with(unread.text())),
            Stream.concat(recording.hosts().warnings().stream(), searchWarnings.stream()))
        .toList();
  }

  /** Returns whether the run was not completed, or its messages do not fit the spec. */
  boolean isBroken() {
    return recording.isBroken() || messages.filter(Finding::isUncheckable).isPresent();
  }

  boolean isCutOff() {
    return recording.problems().stream().anyMatch(one -> one.code() == ResultCode.BUDGET_EXHAUSTED);
  }

  /** Returns whether a check that is violated in {@code other} is violated in this run too. */
  boolean failsLike(CheckedRun other) {
    return (isViolated(messages) && isViolated(other.messages))
        || (isViolated(history) && isViolated(other.history))
        || (isViolated(recovery()) && isViolated(other.recovery()))
        || exception.flatMap(own -> other.exception.filter(own::isLike)).isPresent();
  }

  /** Returns the steps that began before the first violation. */
  List<Step> stepsUpToViolation() {
    return recording.played().steps().stream()
        .filter(step -> step.messageLine() <= line(messages) && step.historyLine() <= line(history))
        .toList();
  }

  /** Returns the problems and the result of each check, each beginning on a new line. */
  String text() {
    StringBuilder text = new StringBuilder();
    recording
        .problems()
        .forEach(problem -> text.append("problem: ").append(problem.tagged()).append('\n'));
    messages.ifPresent(finding -> text.append(text("messages", finding)));
    history.ifPresent(finding -> text.append(text("history", finding)));
    recovery().ifPresent(finding -> text.append(text("recovery", finding)));
    exception.ifPresent(unread -> text.append("exception: violated; " + unread.text() + "\n"));
    symptoms().forEach(symptom -> text.append("symptom: " + symptom + "\n"));
    text.append(recording.hasLogs() ? "clients: " + recording.operations() + "\n" : "");
    recording.hosts().notes().forEach(note -> text.append(note).append('\n'));
    ownWarnings().forEach(warning -> text.append("warning: " + warning.tagged() + "\n"));
    if (assessment().isWithheld()) {
      List<String> codes = Diagnostic.codes(warnings()).stream().distinct().toList();
      text.append("remove the cause of the warning, or take the risk with TestBed.strict(\"")
          .append(String.join("\", \"", codes))
          .append("\")\n");
    }
    return text.toString();
  }

  private String text(String check, Finding finding) {
    return finding.verdict() == Verdict.HOLDS && !recording.problems().isEmpty()
        ? check + ": inconclusive; nothing wrong was found in this incomplete run\n"
        : check
            + ": "
            + word(finding.verdict())
            + "; "
            + finding
                .reason()
                .map(code -> code.with(finding.text()).tagged())
                .orElse(finding.text())
            + "\n";
  }

  static String word(Verdict verdict) {
    return verdict.name().toLowerCase(Locale.ROOT);
  }

  private static boolean isViolated(Optional<Finding> finding) {
    return finding.filter(found -> found.verdict() == Verdict.VIOLATED).isPresent();
  }

  private static long line(Optional<Finding> finding) {
    return finding.map(Finding::line).filter(line -> line > 0).orElse(Long.MAX_VALUE);
  }
}

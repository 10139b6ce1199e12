package dev.lockstep.cli.internal.cluster;

import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.cli.internal.validate.LogCheck;
import dev.lockstep.cluster.internal.protocol.Judgement;
import dev.lockstep.cluster.internal.store.RunFolder;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.history.HistoryVerdict;
import dev.lockstep.logcheck.internal.ValidationResult;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.output.Verdicts;
import dev.lockstep.validation.Reason;
import dev.lockstep.validation.Validation;
import dev.lockstep.validation.internal.ValidationWarning;
import dev.lockstep.validation.internal.run.ValidatedRun;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Validates the messages of a cluster run against a spec. A message that the spec does not
 * understand makes the verdict <i>inconclusive</i>, not <i>violated</i>.
 */
final class MessageCheck {

  /**
   * The warnings that every run gets, because the cluster itself adds times, {@code init} and the
   * clients' messages to the log. They appear only in the details, since otherwise no node could
   * pass {@code --strict}.
   */
  private static final Set<Diagnostic.Code> UNAVOIDABLE_WARNINGS =
      Set.of(ValidationWarning.UNUSED_FIELDS, ValidationWarning.NOT_MODELLED);

  private MessageCheck() {}

  static Judgement judge(JudgeOptions options, RunFolder folder, Duration budget) {
    String spec = options.specName().orElseThrow();
    try (LogCheck check = options.logCheck(folder, budget)) {
      return judge(spec, check.validate());
    } catch (SpecException e) {
      return unchecked(spec, InputException.of(e));
    } catch (IOException e) {
      return unchecked(spec, InputException.ofFile(folder.messages(), e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return unchecked(spec, InputException.of("the check was interrupted"));
    } catch (InputException e) {
      return unchecked(spec, e);
    }
  }

  private static Judgement judge(String spec, ValidationResult report) {
    if (report.error().isPresent()) {
      return unchecked(spec, InputException.of(report.error().get()));
    }
    Verdict worst = Verdicts.of(report.assessment().outcome());
    if (worst != Verdict.HOLDS) {
      return stopped(
          spec,
          report,
          report.runs().stream().filter(run -> run.verdict() == worst).findFirst().orElseThrow());
    }
    long steps = report.runs().stream().mapToLong(run -> run.matched()).sum();
    if (steps == 0) {
      return Judgement.of(HistoryVerdict.INCONCLUSIVE, "no message is a step of " + spec);
    }
    List<String> details =
        report.runs().stream().flatMap(run -> details(report, run).stream()).distinct().toList();
    return new Judgement(
        HistoryVerdict.HOLDS,
        spec + " allows all " + TextFormats.count(steps, "event"),
        details,
        List.of(),
        report.runs().stream().flatMap(run -> warnings(run).stream()).distinct().toList());
  }

  /** Returns the explanation without the lines of the {@link #warnings}. */
  private static List<String> details(ValidationResult report, ValidatedRun run) {
    List<Diagnostic> all = run.assessment().warnings();
    List<String> lines = report.explanation(run);
    // The explanation ends with one line for each warning.
    int first = lines.size() - all.size();
    return IntStream.range(0, lines.size())
        .filter(at -> at < first || UNAVOIDABLE_WARNINGS.contains(all.get(at - first).code()))
        .mapToObj(lines::get)
        .toList();
  }

  private static List<Diagnostic> warnings(ValidatedRun run) {
    return run.assessment().warnings().stream()
        .filter(warning -> !UNAVOIDABLE_WARNINGS.contains(warning.code()))
        .toList();
  }

  private static Judgement stopped(String spec, ValidationResult report, ValidatedRun run) {
    List<String> details = details(report, run);
    Optional<Validation.Stop> stop = run.stopped();
    if (run.verdict() != Verdict.VIOLATED || stop.isEmpty()) {
      return new Judgement(
          HistoryVerdict.INCONCLUSIVE,
          "only " + TextFormats.count(run.matched(), "event") + " could be checked against " + spec,
          details,
          List.of(),
          warnings(run));
    }
    Reason reason = stop.get().reason();
    boolean isUnknown =
        reason instanceof Reason.UnknownAction || reason instanceof Reason.UnknownArgument;
    int line = Math.toIntExact(stop.get().event().line());
    return new Judgement(
        isUnknown ? HistoryVerdict.INCONCLUSIVE : HistoryVerdict.VIOLATED,
        spec + " does not " + (isUnknown ? "understand" : "allow") + " the message at line " + line,
        details,
        List.of(line),
        warnings(run));
  }

  private static Judgement unchecked(String spec, InputException cause) {
    return new Judgement(
        HistoryVerdict.INCONCLUSIVE,
        "they cannot be checked against " + spec,
        cause.text().lines().toList(),
        List.of(),
        List.of());
  }
}

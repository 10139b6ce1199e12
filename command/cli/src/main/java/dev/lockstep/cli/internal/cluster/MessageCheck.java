package dev.lockstep.cli.internal.cluster;

import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.cli.internal.validate.LogCheck;
import dev.lockstep.cluster.internal.protocol.Judgement;
import dev.lockstep.cluster.internal.store.RunFolder;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.corpus.LogReport;
import dev.lockstep.corpus.RunReport;
import dev.lockstep.history.HistoryVerdict;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.validation.Reason;
import dev.lockstep.validation.Validation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Validates the messages of a cluster run against a spec. A message that the spec does not
 * understand makes the verdict <i>inconclusive</i>, not <i>violated</i>.
 */
final class MessageCheck {

  /**
   * Matches the warnings that every run gets, because the cluster itself adds times, {@code init}
   * and the clients' messages to the log. They appear only in the details, since otherwise no node
   * could pass {@code --strict}.
   */
  private static final Pattern UNAVOIDABLE_WARNINGS =
      Pattern.compile(
          "in the log, but not used for the verdict:|\\d+ events? left out as not modelled:");

  private MessageCheck() {}

  static Judgement judge(JudgeOptions options, RunFolder folder, Duration budget) {
    String spec = options.specName().orElseThrow();
    try (LogCheck check = options.logCheck(folder, budget)) {
      return judge(spec, check, check.validate());
    } catch (SpecException e) {
      return unchecked(spec, InputException.of(e));
    } catch (IOException e) {
      return unchecked(spec, InputException.ofFile(folder.messages(), e));
    } catch (InputException e) {
      return unchecked(spec, e);
    }
  }

  private static Judgement judge(String spec, LogCheck check, LogReport report) {
    if (report.error().isPresent()) {
      return unchecked(spec, InputException.of(report.error().get()));
    }
    Verdict worst = report.verdict().orElseThrow();
    if (worst != Verdict.HOLDS) {
      return stopped(
          spec,
          check,
          report.runs().stream()
              .filter(run -> run.validation().verdict() == worst)
              .findFirst()
              .orElseThrow());
    }
    long steps = report.runs().stream().mapToLong(run -> run.validation().matched()).sum();
    if (steps == 0) {
      return Judgement.of(HistoryVerdict.INCONCLUSIVE, "no message is a step of " + spec);
    }
    List<String> details =
        report.runs().stream().flatMap(run -> check.explanation(run).stream()).distinct().toList();
    return new Judgement(
        HistoryVerdict.HOLDS,
        spec + " allows all " + TextFormats.count(steps, "event"),
        details,
        List.of(),
        report.runs().stream().flatMap(run -> warnings(run).stream()).distinct().toList());
  }

  private static List<String> warnings(RunReport run) {
    return Stream.concat(run.warnings().stream(), run.validation().warnings().stream())
        .filter(warning -> !UNAVOIDABLE_WARNINGS.matcher(warning).lookingAt())
        .map(warning -> "messages: " + warning)
        .toList();
  }

  private static Judgement stopped(String spec, LogCheck check, RunReport run) {
    List<String> details = check.explanation(run);
    Optional<Validation.Stop> stop = run.validation().stopped();
    if (run.validation().verdict() != Verdict.VIOLATED || stop.isEmpty()) {
      return new Judgement(
          HistoryVerdict.INCONCLUSIVE,
          "only "
              + TextFormats.count(run.validation().matched(), "event")
              + " could be checked against "
              + spec,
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

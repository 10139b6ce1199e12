package dev.lockstep.driver.internal.summary;

import static dev.lockstep.kit.internal.Texts.format;

import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.diagram.internal.StepNames;
import dev.lockstep.driver.internal.contract.Finding;
import dev.lockstep.driver.internal.contract.FindingText;
import dev.lockstep.driver.internal.summary.DriveSummary.Coverage;
import dev.lockstep.driver.internal.summary.DriveSummary.NotTaken;
import dev.lockstep.tlc.internal.spec.ActionCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats a {@link DriveSummary} as text. */
public final class SummaryText {

  private SummaryText() {}

  /**
   * Returns the lines that follow the warnings, without line terminators. They are the same in
   * every run, because they do not include {@link #timing}.
   *
   * @param width the line width in columns
   * @param names shortens the names of steps that do not fit
   */
  public static List<String> lines(DriveSummary summary, int width, StepNames names) {
    List<String> lines = new ArrayList<>();

    lines.add(
        format(
            summary.cut
                ? "%,d of the first %s and %,d of the %s between them taken, on %s"
                : "%,d of %s and %,d of %s of the spec taken, on %s",
            summary.states,
            TextFormats.count(summary.allStates, "state"),
            summary.edges,
            TextFormats.count(summary.allEdges, "step"),
            TextFormats.count(summary.paths, "path")));
    if (summary.finding().isPresent()) {
      lines.addAll(findings(summary, width, names));
      return lines;
    }
    summary.exhausted.ifPresent(budget -> lines.add("not finished: " + budget));
    lines.addAll(actions(summary));
    lines.addAll(forbidden(summary));
    lines.addAll(leftOut(summary));
    lines.addAll(declarations(summary));
    return lines;
  }

  private static List<String> findings(DriveSummary summary, int width, StepNames names) {
    List<Finding> findings = summary.findings;
    List<String> lines = new ArrayList<>();
    if (findings.size() > 1) {
      lines.add(
          findings.size()
              + " differences, the first one of each action: "
              + findings.stream()
                  .map(found -> found.action().map(ActionCall::name).orElse("the start"))
                  .collect(Collectors.joining(", ")));
      summary.exhausted.ifPresent(budget -> lines.add("there may be more: " + budget));
    }
    for (int i = 0; i < findings.size(); i++) {
      lines.add("");
      if (findings.size() > 1) {
        lines.add((i + 1) + " of " + findings.size());
      }
      lines.addAll(FindingText.lines(findings.get(i), width, names));
    }
    return lines;
  }

  /** Returns a line with the running time and the speed of a trial. */
  public static String timing(DriveSummary summary) {
    return format(
        "%.1f s, %s of the code, %,d a second",
        summary.elapsed.toMillis() / 1000.0,
        TextFormats.count(summary.steps, "step"),
        summary.stepsPerSecond());
  }

  private static List<String> actions(DriveSummary summary) {
    List<String> lines = new ArrayList<>();
    List<String> partly = new ArrayList<>();
    for (Map.Entry<String, Coverage> action : summary.actions.entrySet()) {
      Coverage coverage = action.getValue();
      if (coverage.taken() < coverage.all()) {
        partly.add(format("%s %,d of %,d", action.getKey(), coverage.taken(), coverage.all()));
      }
    }
    List<String> never =
        summary.actions.entrySet().stream()
            .filter(action -> action.getValue().all() == 0)
            .map(Map.Entry::getKey)
            .toList();
    int all = summary.actions.size() - never.size();
    if (partly.isEmpty()) {
      lines.add(
          summary.cut
              ? all
                  + " actions taken wherever the spec allows them within the budget; it has more"
                  + " states, and may have more actions"
              : "all " + all + " actions taken wherever the spec allows them");
    } else {
      lines.add("not taken everywhere: " + String.join(", ", partly));
    }
    if (!never.isEmpty() && !summary.cut) {
      lines.add("never possible in this model: " + String.join(", ", never));
    }
    NotTaken notTaken = summary.notTaken;
    if (notTaken.refused() > 0) {
      lines.add(
          format(
              notTaken.refused() == 1
                  ? "%,d step was refused, as it may be; %,d more can only be reached through it"
                  : "%,d steps were refused, as they may be; %,d more can only be reached through"
                      + " them",
              notTaken.refused(),
              notTaken.behind()));
    }
    if (notTaken.notChosen() > 0) {
      lines.add(
          format(
              "%s never taken: the code always chose another outcome that the spec"
                  + " allows, there or before, or what is observed does not tell them apart",
              TextFormats.count(notTaken.notChosen(), "step")
                  + (notTaken.notChosen() == 1 ? " was" : " were")));
    }
    return lines;
  }

  private static List<String> forbidden(DriveSummary summary) {
    List<String> lines = new ArrayList<>();
    if (summary.forbiddenTried > 0) {
      lines.add(
          format(
              "%s that the spec forbids tried in %s: none taken",
              TextFormats.count(summary.forbiddenTried, "step"),
              TextFormats.count(summary.forbiddenStates, "state")));
    } else if (summary.forbiddenStates > 0) {
      lines.add("the spec forbids no step in any state that was tried");
    } else {
      lines.add("steps that the spec forbids were not tried");
    }
    if (summary.withoutEffect > 0) {
      lines.add(format("  %,d of them were accepted, but changed nothing", summary.withoutEffect));
    }
    if (summary.notApplicable > 0) {
      lines.add(
          format(
              "  %,d of them were not applicable, so the code was not asked",
              summary.notApplicable));
      if (summary.notApplicable > summary.forbiddenTried / 2) {
        lines.add("  Most of these tries say nothing about the code, only about the adapter.");
      }
    }
    if (summary.beyondTried > 0) {
      lines.add(
          format(
              summary.cut
                  ? "%s tried that %s out of the states explored within the budget"
                  : "%s tried that %s out of the bounds of the model",
              TextFormats.count(summary.beyondTried, "step"),
              summary.beyondTried == 1 ? "leads" : "lead"));
    }
    if (summary.otherWays.ways() > 0) {
      lines.add(
          format(
              "%s on %s to the same states (seed %d): no difference",
              TextFormats.count(summary.otherWays.steps(), "more step"),
              TextFormats.count(summary.otherWays.ways(), "other path"),
              summary.otherWays.seed()));
    }
    if (summary.enabledAsked > 0) {
      lines.add(
          format(
              "what the code would accept is what the spec allows, in %s",
              TextFormats.count(summary.enabledAsked, "state")));
    }
    return lines;
  }

  private static List<String> leftOut(DriveSummary summary) {
    List<String> lines = new ArrayList<>();
    summary.unsupported.forEach(
        (action, reason) -> lines.add("not supported: " + action + ": " + reason));
    if (summary.notSupported > 0) {
      lines.add(
          format(
              "  %s of the model %s left out as a result",
              TextFormats.count(summary.notSupported, "step"),
              summary.notSupported == 1 ? "is" : "are"));
    }
    summary
        .freedom
        .mayRefuse()
        .forEach(
            (action, reason) ->
                lines.add(
                    format(
                        "left open: %s may be refused, and was %,d times: %s",
                        action, summary.refusals.getOrDefault(action, 0L), reason)));
    return lines;
  }

  /** Returns the lines about the steps and the initial states that the code may choose itself. */
  public static List<String> declarations(DriveSummary summary) {
    List<String> lines = new ArrayList<>();
    summary
        .freedom
        .mayAccept()
        .forEach(
            (action, reason) -> lines.add("left open: " + action + " may be accepted: " + reason));
    if (!summary.declared.internal().isEmpty()) {
      lines.add(
          "internal, so any call may take them: " + String.join(", ", summary.declared.internal()));
    }
    summary
        .declared
        .endings()
        .forEach(
            (action, others) -> lines.add(action + " may end as " + String.join(" or ", others)));
    if (summary.unusedStarts > 0) {
      lines.add(
          "the code chooses its start, so the totals leave out what only "
              + TextFormats.count(summary.unusedStarts, "other initial state")
              + " would reach");
    }
    return lines;
  }
}

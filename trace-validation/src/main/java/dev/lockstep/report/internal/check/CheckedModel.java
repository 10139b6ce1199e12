package dev.lockstep.report.internal.check;

import dev.lockstep.catalog.internal.Diagram;
import dev.lockstep.catalog.internal.Model;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.check.internal.CheckSubject;
import dev.lockstep.check.internal.CheckSubject.Entry;
import dev.lockstep.report.internal.Mark;
import dev.lockstep.report.internal.RunDiagram;
import dev.lockstep.report.internal.RunsPage;
import dev.lockstep.report.internal.ShownRun;
import dev.lockstep.report.internal.SpecLayout;
import dev.lockstep.report.internal.twin.Change;
import dev.lockstep.report.internal.twin.Definitions;
import dev.lockstep.report.internal.twin.Mistake;
import dev.lockstep.report.internal.twin.TwinPair;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.explanation.Explanation;
import dev.lockstep.tlc.internal.result.Conclusion;
import dev.lockstep.tlc.internal.spec.CheckException;
import dev.lockstep.tlc.internal.spec.TraceStep;
import dev.lockstep.tlc.internal.spec.Violation;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * A model whose check is shown on a page, by the site or by {@code lockstep check --report}. The
 * page has the checker's own trace and verdict.
 */
public final class CheckedModel {

  private final String title;
  private final SpecSource source;
  private final Optional<Entry> entry;
  private final int firstNumber;

  private CheckedModel(String title, SpecSource source, Optional<Entry> entry, int firstNumber) {
    this.title = title;
    this.source = source;
    this.entry = entry;
    this.firstNumber = firstNumber;
  }

  /** Returns a model of the catalog, whose files must stay open while it is used. */
  public static CheckedModel of(String title, SpecFiles files, Model model) {
    return new CheckedModel(
        title, files.withInvariants(model), Optional.of(new Entry(files, model)), 0);
  }

  /** Returns a model with the numbers of the command's output, in which the start is step 1. */
  static CheckedModel numberedFromOne(String title, CheckSubject subject) {
    return new CheckedModel(title, subject.source(), subject.entry(), 1);
  }

  /** Returns the verdict of a check with its reason, but without its counterexample. */
  public ShownRun verdict(Conclusion result, List<String> warnings) {
    ShownRun shown =
        isReached(result)
            ? new ShownRun(title, "reached", Verdict.HOLDS)
            : new ShownRun(title, result.verdict());
    if (entry.isPresent()) {
      boolean isTwin = is(Model.Kind.TWIN);
      shown.text((isTwin ? "The change: " : "") + entry.get().model().about());
      if (isTwin) {
        shown.notice(
            "This is a deliberately wrong variant of the protocol. The real protocol does not have"
                + " this mistake, and is not affected.");
      }
    }
    return shown.summary(sentence(result)).warnings(warnings);
  }

  /** Returns the verdict of a check with its counterexample. */
  public ShownRun show(Conclusion result, List<String> warnings) throws IOException {
    return show(result, warnings, Explanation.none(result.trace(), result.loopsBackTo()));
  }

  ShownRun show(Conclusion result, List<String> warnings, Explanation reasons) throws IOException {
    ShownRun shown = verdict(result, warnings);
    if (result.trace().isEmpty() || result.violation().isEmpty()) {
      return shown.text(sentence(result));
    }
    Optional<Mistake> mistake = Optional.empty();
    Optional<SpecLayout> layout = Optional.empty();
    var start = result.trace().getFirst().state();
    if (is(Model.Kind.TWIN)) {
      Entry twin = entry.orElseThrow();
      try (TwinPair pair = TwinPair.open(twin.files(), twin.model())) {
        layout = Optional.of(SpecLayout.of(pair.wrong(), source, diagram(), start));
        compare(pair.changes(), shown);
        mistake = Mistake.find(pair, result);
        if (mistake.isEmpty()) {
          shown.text(differenceWithoutStep(pair.changes(), result));
        }
      } catch (SpecException e) {
        shown.warnings(
            List.of("the run cannot be compared with the right spec: " + e.getMessage()));
      }
    } else if (isReached(result)) {
      shown.notice(
          "Nothing is wrong in this run. The model claims that a situation never occurs, so that"
              + " the checker finds a run that reaches it.");
    } else if (is(Model.Kind.BLOCKING) && isExpected(result)) {
      shown.notice(
          "This run shows a known limit, and not a mistake: the protocol does not promise %s here."
              .formatted(result.property().orElseThrow()));
    }
    Mark end =
        isReached(result)
            ? new Mark(Mark.Kind.REACHED, "reached", sentence(result))
            : new Mark(Mark.Kind.VIOLATION, headline(result.violation().get()), sentence(result));
    reasons.findings().forEach(one -> one.conjuncts().forEach(end.text(one.text())::guard));
    if (entry.isPresent()) {
      new Definitions(source).text(result.violation().get().property()).ifPresent(end::listing);
    }
    return draw(
        shown,
        layout.orElseGet(() -> SpecLayout.of(source, diagram(), start)),
        reasons,
        mistake,
        end);
  }

  /** Returns the error that has ended a check, with the run that leads to it. */
  public ShownRun show(CheckException failure, String message) {
    ShownRun shown =
        new ShownRun(title, "no verdict", Verdict.INCONCLUSIVE).warnings(failure.warnings());
    if (failure.run().isEmpty()) {
      return shown.text(message);
    }
    Mark end =
        new Mark(
                Mark.Kind.VIOLATION,
                "evaluation fails",
                "The spec cannot be evaluated in this state.")
            .listing(message);
    if (!failure.evaluating().isEmpty()) {
      end.text("These expressions were being evaluated, from the outermost to the innermost:")
          .listing(
              failure.evaluating().stream()
                  .map(Object::toString)
                  .collect(Collectors.joining("\n")));
    }
    SpecLayout layout = SpecLayout.of(source, diagram(), failure.run().getFirst().state());
    Explanation run = Explanation.none(failure.run(), OptionalInt.empty());
    return draw(shown, layout, run, Optional.empty(), end);
  }

  private ShownRun draw(
      ShownRun shown, SpecLayout layout, Explanation reasons, Optional<Mistake> mistake, Mark end) {
    List<TraceStep> trace = reasons.steps();
    OptionalInt loop = reasons.loopsBackTo();
    int last = trace.size() - 1;
    int first = Math.max(0, last - RunsPage.MAX_STEPS);
    if (first > 0) {
      shown.note("Only the last %d steps of the run are shown.".formatted(RunsPage.MAX_STEPS));
    }
    String start = first == 0 ? "initial state" : stateAt(first);
    RunDiagram run = new RunDiagram(layout, start, firstNumber + first, trace.get(first).state());
    for (int index = first; index <= last; index++) {
      if (index == reasons.states() && loop.isEmpty()) {
        run.blocked(trace.get(index).action().orElseThrow());
      } else if (index > first) {
        run.step(trace.get(index).action(), trace.get(index).state());
      }
      Explanation.ActionSource action = reasons.sources().get(index);
      if (action != null) {
        run.source(action.toString(), () -> action.listing(source));
      }
      int here = index;
      Optional<Mistake> found = mistake.filter(each -> each.index() == here);
      found.filter(each -> each.omitted().isEmpty()).ifPresent(each -> run.mark(each.mark()));
      if (index == last) {
        run.mark(end);
      }
      if (found.flatMap(Mistake::omitted).isPresent()) {
        run.refused(found.get().omitted().get(), "the wrong variant lacks this step");
        run.mark(found.get().mark());
      }
      if (loop.orElse(-1) == index) {
        run.comment(index == last ? "Nothing more happens, for ever." : "The loop begins here.");
      }
    }
    if (loop.orElse(last) < last) {
      run.comment(
          "%s step leads back to %s, and the loop repeats for ever."
              .formatted(last == reasons.states() ? "This" : "The next", stateAt(loop.getAsInt())));
      mistake.filter(each -> each.index() > last).ifPresent(each -> run.mark(each.mark()));
    }
    return shown.warnings(layout.warnings()).diagram(run);
  }

  private void compare(List<Change> changes, ShownRun shown) {
    for (Change change : changes) {
      if (change.kind() == Change.Kind.ASSUMPTION) {
        shown.notice(
            "This variant deliberately drops an assumption. The real protocol promises the"
                + " property only under this assumption, and that promise is not affected.");
        shown.compare(
            change.name() + " under the assumption",
            change.right(),
            change.name() + " without it",
            change.wrong());
      } else {
        shown.compare(
            change.name() + " in the right spec",
            change.right(),
            change.name() + " in the wrong variant",
            change.wrong());
      }
    }
  }

  /** Explains a twin whose run neither has a forbidden step nor lacks a step at its end. */
  private static String differenceWithoutStep(List<Change> changes, Conclusion result) {
    String names = changes.stream().map(Change::name).collect(Collectors.joining(" and "));
    boolean isAboutFairness =
        result.loopsBackTo().isPresent()
            && changes.stream()
                .anyMatch(
                    change ->
                        change.kind() == Change.Kind.SPECIFICATION
                            || change.name().contains("Fair"));
    return "The right spec allows each single step of this run. "
        + (isAboutFairness
            ? "The variant has weaker fairness conditions, which say what must eventually happen."
            : "The variant differs in the definition of %s.".formatted(names));
  }

  /** Returns the result of a check as one sentence. */
  public String sentence(Conclusion result) {
    if (result.violation().isEmpty()) {
      return result.verdict() == Verdict.HOLDS
          ? "No property is violated, so there is no counterexample."
          : "There is no verdict and no counterexample: " + result.reasonText();
    }
    Violation violation = result.violation().get();
    String sentence =
        isReached(result)
            ? "The run reaches the situation that the probe " + violation.property() + " looks for"
            : headline(violation);
    if (result.loopsBackTo().isPresent()) {
      int back = result.loopsBackTo().getAsInt();
      return sentence
          + (back == result.trace().size() - 1
              ? ": nothing more happens after the last step."
              : ": the run returns to " + stateAt(back) + " and loops for ever.");
    }
    return sentence + (violation.detail().isEmpty() ? "." : ": " + violation.shortDetail());
  }

  private static String headline(Violation violation) {
    return switch (violation.kind()) {
      case DEADLOCK -> "The last state has no next step (a deadlock)";
      case ASSERTION -> "An assertion is false";
      case ASSUMPTION -> "The assumption " + violation.property() + " is false";
      default -> violation.property() + " is violated";
    };
  }

  private String stateAt(int index) {
    return index == 0 ? "the initial state" : "the state after step " + (firstNumber + index);
  }

  private boolean is(Model.Kind kind) {
    return entry.filter(known -> known.model().kind() == kind).isPresent();
  }

  private boolean isExpected(Conclusion result) {
    return result.property().isPresent()
        && entry.flatMap(known -> known.model().property()).equals(result.property());
  }

  private boolean isReached(Conclusion result) {
    return is(Model.Kind.PROBE) && isExpected(result);
  }

  private Optional<Diagram> diagram() {
    return entry.flatMap(known -> known.files().protocol().diagram());
  }
}

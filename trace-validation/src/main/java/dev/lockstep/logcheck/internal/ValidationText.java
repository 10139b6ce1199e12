package dev.lockstep.logcheck.internal;

import static dev.lockstep.validation.internal.reason.Reason.isWorded;

import dev.lockstep.causality.Order;
import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.common.internal.text.TextOutput;
import dev.lockstep.common.internal.text.TextStyle;
import dev.lockstep.corpus.internal.LogResult;
import dev.lockstep.diagram.internal.StepNames;
import dev.lockstep.evidence.internal.Causes;
import dev.lockstep.observation.internal.Difference;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.MessageText;
import dev.lockstep.tlc.internal.explanation.FalseConjuncts;
import dev.lockstep.tlc.internal.spec.Conjunct;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.TraceEvent;
import dev.lockstep.trace.internal.TraceException;
import dev.lockstep.trace.internal.syntax.NotJsonException;
import dev.lockstep.validation.internal.reason.Advice;
import dev.lockstep.validation.internal.reason.Reason;
import dev.lockstep.validation.internal.reason.Stop;
import dev.lockstep.validation.internal.run.SearchSummary;
import dev.lockstep.validation.internal.run.ValidatedRun;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Formats the results of {@code validate} as text: how many events matched, where and why the
 * validation stopped, and what to do.
 */
public final class ValidationText {

  private static final int MAX_VALUE_LENGTH = 300;

  private final TextStyle style;
  private final int columns;
  private final StepNames names;
  private final Consumer<String> lines;
  private final Consumer<String> notes;

  /** Creates a printer that passes the messages about bad input to {@code notes}. */
  public ValidationText(TextOutput output, Consumer<String> notes, StepNames names) {
    this(output.style(), output.columns(), names, output::line, notes);
  }

  /**
   * Creates a printer.
   *
   * @param columns the line width beyond which steps are abbreviated
   * @param names the abbreviations of the steps
   * @param lines receives the lines of the result
   * @param notes receives the messages about unreadable input, which are not part of the result
   */
  private ValidationText(
      TextStyle style,
      int columns,
      StepNames names,
      Consumer<String> lines,
      Consumer<String> notes) {
    this.style = style;
    this.columns = columns;
    this.names = names;
    this.lines = lines;
    this.notes = notes;
  }

  /** Returns the text about one run and the causes of its violation, without colours. */
  public static String plain(
      String log, ValidatedRun run, Optional<Causes> causes, StepNames names) {
    List<String> lines = new ArrayList<>();
    new ValidationText(TextStyle.PLAIN, Integer.MAX_VALUE, names, lines::add, lines::add)
        .print(log, run, causes);
    return String.join("\n", lines);
  }

  /** Prints one log. */
  public void print(LogResult report) {
    for (ValidatedRun run : report.runs()) {
      print(
          report.runs().size() == 1 && run.number() == 1
              ? report.name()
              : report.name() + ", run " + run.number(),
          run,
          report.causesOf(run));
    }
    report.errors().forEach(error -> printError(report, error));
  }

  /** Prints why a log could not be read to its end. */
  public void printError(LogResult report, TraceException error) {
    String place = error.file().isEmpty() ? report.name() : error.file();
    place += error.line() == 0 ? "" : ":" + error.line();
    place += error.column() == 0 ? "" : ":" + error.column();
    notes.accept(place + ": " + style.bad("bad input") + ": " + error.problem());
    if (error.getCause() instanceof NotJsonException) {
      notes.accept("  If the log is mixed with other text, --only-events leaves that out.");
    }
    if (!report.runs().isEmpty()) {
      notes.accept(
          error.getCause() instanceof SpecException
              ? "  The verdicts above are for the other runs."
              : "  The verdicts above are for the runs before it.");
    }
  }

  /** Prints a line with the totals, if there was more than one log. */
  public static void printTotal(List<LogResult> reports, TextOutput output) {
    if (reports.size() < 2) {
      return;
    }
    long bad = reports.stream().filter(report -> report.error().isPresent()).count();
    String total =
        count(reports, Verdict.HOLDS)
            + " hold, "
            + count(reports, Verdict.VIOLATED)
            + " violated, "
            + count(reports, Verdict.INCONCLUSIVE)
            + " inconclusive"
            + (bad == 0 ? "" : ", " + bad + " bad input");
    output.line(reports.size() + " logs: " + total);
  }

  private static long count(List<LogResult> reports, Verdict verdict) {
    return reports.stream()
        .filter(report -> report.verdict().filter(verdict::equals).isPresent())
        .count();
  }

  /** Prints one run. */
  public void print(String name, ValidatedRun run, Optional<Causes> causes) {

    Assessment assessment = run.assessment();
    lines.accept(
        name
            + ": "
            + style.verdict(run.verdict())
            + style.dim(" (" + figures(run) + ")")
            + assessment.reasonTag());
    run.whyInconclusive().ifPresent(budget -> lines.accept("  " + budget));
    boolean isWorded = run.stopped().filter(stop -> isWorded(stop.reason())).isPresent();
    CauseText causeText = new CauseText(style, names, !isWorded);
    List<String> causeLines =
        causes.map(found -> causeText.lines(found, run.order().isPresent())).orElse(List.of());
    run.stopped().ifPresent(stop -> print(stop, run, "", causeLines));
    run.furthest()
        .ifPresent(
            stop -> print(stop, run, "Where the attempt that came furthest stops: ", List.of()));
    assessment
        .taggedWarnings()
        .forEach(warning -> lines.accept("  " + style.unsure("warning: ") + warning));
  }

  private static String figures(ValidatedRun run) {

    return TextFormats.count(run.matched(), "event")
        + (run.verdict() == Verdict.HOLDS ? ", " : " matched, ")
        + run.order().map(order -> "ordered by " + order.words() + ", ").orElse("")
        + TextFormats.duration(run.search().elapsed());
  }

  private void print(Stop stop, ValidatedRun run, String introduction, List<String> causes) {
    boolean initial = stop.reason() instanceof Reason.InitialStateImpossible;
    // Logs that are merged by the times of their calls keep the order AUTO, and have no prefix by
    // log.
    boolean namesFile =
        !stop.prefix().byLog().isEmpty()
            || (!initial && run.order().equals(Optional.of(Order.AUTO)));
    String start = "  " + introduction + locationPrefix(stop, namesFile);
    String sentence = sentence(stop.reason(), stop.event(), columns - start.length() - 1);
    String end = sentence.endsWith("?") ? "" : ".";
    lines.accept(start + style.strong(sentence) + end);
    if (isWorded(stop.reason())) {
      lines.accept("    step: " + LoggedStepNames.name(stop.event().steps(), 0, names));
    }
    print(stop.reason());
    if (!initial) {
      printPrefix(stop.prefix());
    }
    if (!initial && !isWorded(stop.reason())) {
      printState(stop, run.search());
      if (!(stop.reason() instanceof Reason.InvariantBroken)) {
        printAllowed(stop);
      }
    }
    causes.forEach(lines);
    lines.accept("  What to do: " + Advice.of(stop.reason()));
  }

  /**
   * Returns the sentence that explains why an event is impossible. The step is abbreviated if the
   * sentence does not fit, unless the problem is an argument, which the user has to see.
   */
  public String sentence(Reason reason, TraceEvent event, int room) {
    String whole = reason.sentence();
    boolean inFull = whole.length() <= room || reason instanceof Reason.UnknownArgument;
    String name = LoggedStepNames.name(event.steps(), inFull ? Integer.MAX_VALUE : 0, names);
    return whole.replace(event.steps().toString(), name);
  }

  private static String locationPrefix(Stop stop, boolean namesFile) {
    TraceEvent event = stop.event();
    String place = (namesFile ? event.origin().file() + ", " : "") + "line " + event.line();
    return switch (stop.reason()) {
      case Reason.InitialStateImpossible ignored ->
          "The initial state (" + place + ") is impossible: ";
      case Reason.InvariantBroken ignored ->
          stop.number() == 0
              ? "Before the first event: "
              : "Event " + stop.number() + " (" + place + "): ";
      case Reason.OrderImpossible ignored -> "No event can be event " + stop.number() + ": ";
      default -> "Event " + stop.number() + " (" + place + ") is impossible: ";
    };
  }

  private void printPrefix(Stop.Prefix prefix) {
    List<String> some = new ArrayList<>();
    List<String> none = new ArrayList<>();
    prefix
        .byLog()
        .forEach(
            (log, count) -> {
              if (count > 0) {
                some.add(TextFormats.number(count) + " of " + log);
              } else {
                none.add(log);
              }
            });
    if (!some.isEmpty()) {
      lines.accept(
          "  The events that match are the first "
              + String.join(", ", some)
              + (none.isEmpty() ? "" : "; none of " + String.join(", ", none)));
    }
  }

  /** Prints the details of a reason. */
  public void print(Reason reason) {
    switch (reason) {
      case Reason.UnknownAction unknown ->
          lines.accept(
              unknown
                  .nearest()
                  .filter(nearest -> !unknown.isUnused())
                  .map(nearest -> "    Did you mean " + nearest + "?")
                  .orElseGet(() -> "    Its actions: " + String.join(", ", unknown.known())));
      case Reason.UnknownArgument _, Reason.WrongRefusal _ -> {}
      case Reason.NotEnabled worded when isWorded(worded) ->
          worded.conjuncts().forEach(guard -> lines.accept("    rule: " + place(guard.conjunct())));
      case Reason.NotEnabled notEnabled -> {
        notEnabled.conjuncts().stream()
            .sorted(
                Comparator.comparing(Reason.FalseConjunct::conjunct, FalseConjuncts.NEAREST_FIRST))
            .forEach(this::print);
        if (!notEnabled.note().isEmpty()) {
          lines.accept("    " + notEnabled.note());
        }
      }
      case Reason.ValuesDiffer values -> {
        values
            .nearest()
            .filter(ignored -> values.steps() > 1)
            .ifPresent(
                nearest ->
                    lines.accept("    The nearest is " + names.of(nearest, columns - 20) + ":"));
        values.differences().forEach(this::print);
      }
      case Reason.InitialStateImpossible initial -> initial.differences().forEach(this::print);
      case Reason.InvariantBroken broken ->
          broken
              .falsePart()
              .ifPresent(part -> FalseConjuncts.lines(part, this::heading, "    ").forEach(lines));
      case Reason.OrderImpossible order -> order.blocked().forEach(this::print);
    }
  }

  private void print(Reason.Blocked blocked) {
    TraceEvent event = blocked.event();
    String start =
        "    "
            + event.node().map(node -> "of " + node + ", ").orElse("")
            + event.origin().file()
            + ", line "
            + event.line()
            + ": ";
    int room = columns - start.length();
    lines.accept(start + style.strong(sentence(blocked.reason(), event, room)));
    new ValidationText(style, columns - 2, names, line -> lines.accept("  " + line), notes)
        .print(blocked.reason());
  }

  private void print(Reason.FalseConjunct guard) {
    Conjunct conjunct = guard.conjunct();
    lines.accept("    false: " + heading(conjunct));
    if (guard.candidates() > 1) {
      lines.accept(
          "      "
              + (guard.falseIn() == guard.candidates()
                  ? "in each of the " + guard.candidates()
                  : "in " + guard.falseIn() + " of the " + guard.candidates())
              + " cases that the log leaves open; the nearest is "
              + names.of(guard.instance(), 0)
              + " with");
    }
    FalseConjuncts.details(conjunct, this::heading).forEach(line -> lines.accept("      " + line));
  }

  private String heading(Conjunct conjunct) {
    return style.strong(conjunct.summary()) + style.dim("  (" + place(conjunct) + ")");
  }

  private static String place(Conjunct conjunct) {
    return conjunct.module() + ", line " + conjunct.line() + ", column " + conjunct.column();
  }

  private void print(Difference difference) {
    lines.accept("    " + style.strong(difference.place()));
    lines.accept("      log:  " + truncate(difference.logged()));
    if (!difference.expected().equals(difference.logged())) {
      lines.accept("            = " + truncate(difference.expected()));
    }
    lines.accept("      spec: " + truncate(difference.spec()));
    difference.notes().forEach(note -> lines.accept("      " + truncate(note)));
  }

  private void printState(Stop stop, SearchSummary search) {
    if (stop.nearest().isEmpty()) {
      return;
    }
    long matched = search.matched();
    if (stop.reason() instanceof Reason.InvariantBroken) {
      lines.accept("  After it the spec is in this state, or in one that breaks it as well:");
      printValues(stop.nearest().get());
      return;
    }
    String after =
        matched == 0
            ? "Before it"
            : "After the " + (matched == 1 ? "event that matches" : matched + " events that match");
    lines.accept(
        "  "
            + after
            + ", the spec is in "
            + (stop.prefix().states() == 1
                ? "this state:"
                : "one of " + stop.prefix().states() + " states, for example:"));
    printValues(stop.nearest().get());
  }

  private void printValues(SpecState state) {
    state
        .values()
        .forEach((name, value) -> lines.accept("    " + name + " = " + truncate(value.toString())));
  }

  private void printAllowed(Stop stop) {
    if (stop.allowed().isEmpty()) {
      lines.accept(
          stop.moreAllowed()
              ? "  The spec has too many steps to try which it allows there, or one of them has an"
                  + " error."
              : "  The spec allows no step there.");
      return;
    }
    String start = "  The spec allows there: ";
    lines.accept(
        start
            + names.list(stop.allowed(), columns - start.length())
            + (stop.moreAllowed() ? ", …" : ""));
  }

  /** Returns {@code text}, truncated if it is too long for one value. */
  public static String truncate(String text) {
    return MessageText.truncate(text, MAX_VALUE_LENGTH);
  }

  /** Returns the action and the arguments of an event as they were logged. */
  static String call(TraceEvent event) {
    if (!event.steps().calls().isEmpty()
        && event.steps().calls().getLast().alternatives().size() > 1) {
      return event.steps().calls().getLast().toString();
    }
    return event.action().orElse("")
        + event
            .arguments()
            .map(
                values ->
                    values.stream()
                        .map(LoggedValue::toString)
                        .collect(Collectors.joining(", ", "(", ")")))
            .orElse("");
  }
}

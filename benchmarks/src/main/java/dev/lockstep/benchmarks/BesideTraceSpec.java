package dev.lockstep.benchmarks;

import dev.lockstep.benchmarks.SideBySide.Time;
import dev.lockstep.catalog.Catalog;
import dev.lockstep.catalog.SpecFiles;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.trace.LoggedValue;
import dev.lockstep.trace.TraceEvent;
import dev.lockstep.trace.TraceException;
import dev.lockstep.trace.TraceReader;
import dev.lockstep.trace.TraceSource;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The same log of actions and arguments validated by {@code lockstep validate} and by TLC
 * unchanged, with a trace spec such as people write by hand: whole processes, start-up included, in
 * turns. Run it from the root of the project with {@code FOLDER REPETITIONS EVENTS...}. The system
 * property {@code command} names another command than {@code ./lockstep}. Lockstep is measured
 * alone, and in a series of calls under {@code lockstep warm}, whose own start and work count.
 *
 * <p>TLC gets the log as a constant of TLA+, and writing that is not part of its time. It prints no
 * behaviour: an event that cannot follow would be a deadlock.
 */
public final class BesideTraceSpec {

  private static final String TRACE_SPEC =
      """
      ---- MODULE Trace ----
      EXTENDS TwoPhaseCommit, Naturals, Sequences, Log
      VARIABLE l
      Step(e) ==
        CASE e.action = "TMPrepare"       -> TMPrepare
          [] e.action = "TMCommit"        -> TMCommit
          [] e.action = "TMAbort"         -> TMAbort
          [] e.action = "TMCrash"         -> TMCrash
          [] e.action = "TMRestart"       -> TMRestart
          [] e.action = "TMRcvPrepared"   -> TMRcvPrepared(e.args[1])
          [] e.action = "TMRcvAborted"    -> TMRcvAborted(e.args[1])
          [] e.action = "TMAnswer"        -> TMAnswer(e.args[1])
          [] e.action = "RMPrepare"       -> RMPrepare(e.args[1])
          [] e.action = "RMChooseToAbort" -> RMChooseToAbort(e.args[1])
          [] e.action = "RMRcvCommitMsg"  -> RMRcvCommitMsg(e.args[1])
          [] e.action = "RMRcvAbortMsg"   -> RMRcvAbortMsg(e.args[1])
          [] e.action = "RMAsk"           -> RMAsk(e.args[1])
          [] e.action = "RMCrash"         -> RMCrash(e.args[1])
          [] e.action = "RMRestart"       -> RMRestart(e.args[1])
          [] e.action = "LoseMessage"     -> LoseMessage(e.args[1])
      TraceInit == Init /\\ l = 1
      TraceNext == IF l <= Len(Events) THEN Step(Events[l]) /\\ l' = l + 1
                   ELSE UNCHANGED <<vars, l>>
      ====
      """;

  private static final String CONSTANTS = "CONSTANT RM = {\"rm1\", \"rm2\", \"rm3\"}\n";

  /** How many calls share the start of {@code lockstep warm}. */
  private static final int SERIES = 25;

  private BesideTraceSpec() {}

  /** Measures and prints a table. */
  public static void main(String[] arguments)
      throws SpecException, IOException, TraceException, InterruptedException {
    int repetitions = Integer.parseInt(arguments[1]);
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    out.println("| events | TLC | lockstep | ratio | under warm | ratio |");
    out.println("|---|---|---|---|---|---|");
    String command = System.getProperty("command", "./lockstep");
    for (String events : List.of(arguments).subList(2, arguments.length)) {
      Path here = Path.of(arguments[0]).resolve(events).toAbsolutePath();
      Path log = prepare(here, Integer.parseInt(events));
      String validate =
          "%s validate --spec '%s' '%s'"
              .formatted(command, here.resolve("TwoPhaseCommit.tla"), log);
      Path series = Files.writeString(here.resolve("series.sh"), (validate + "\n").repeat(SERIES));
      String warm = "%s warm -- sh -e '%s'".formatted(command, series);
      String tlc =
          "cd '%s' && '%s' -XX:+UseParallelGC -cp '%s' tlc2.TLC -metadir states Trace"
              .formatted(here, SideBySide.JAVA, SideBySide.jar());
      List<Time> ours = new ArrayList<>();
      List<Time> warmed = new ArrayList<>();
      List<Time> theirs = new ArrayList<>();
      for (int turn = 0; turn < repetitions; turn++) {
        ours.add(SideBySide.median(1, here, validate, "holds"));
        warmed.add(SideBySide.median(1, here, warm, "did " + SERIES + " validations"));
        theirs.add(SideBySide.median(1, here, tlc, "No error has been found"));
      }
      double they = processor(theirs);
      double we = processor(ours);
      double each = processor(warmed) / SERIES;
      out.printf(
          "| %s | %.2f s | %.2f s | %.1f | %.2f s | %.1f |%n",
          events, they, we, they / we, each, they / each);
    }
  }

  /** Writes the log and all that the two programs need, and returns the log. */
  private static Path prepare(Path folder, int events)
      throws SpecException, IOException, TraceException {
    Files.createDirectories(folder);
    Path log = folder.resolve("run.ndjson");
    try (Spec spec = RandomWalk.twoPhaseCommit()) {
      WriteLogs.write(spec, log, events, /* values= */ false, 1);
    }
    Catalog catalog = Catalog.load();
    try (SpecFiles files = catalog.extract(catalog.protocol("two-phase-commit"))) {
      Path module = files.directory().resolve("TwoPhaseCommit.tla");
      Files.writeString(folder.resolve("TwoPhaseCommit.tla"), Files.readString(module));
      Path problem = files.directory().resolve("AtomicCommit.tla");
      Files.writeString(folder.resolve("AtomicCommit.tla"), Files.readString(problem));
    }
    Files.writeString(folder.resolve("Trace.tla"), TRACE_SPEC);
    Files.writeString(folder.resolve("Trace.cfg"), "INIT TraceInit NEXT TraceNext " + CONSTANTS);
    Files.writeString(folder.resolve("TwoPhaseCommit.cfg"), "INIT Init NEXT Next " + CONSTANTS);
    Files.writeString(folder.resolve("Log.tla"), module(log));
    return log;
  }

  private static String module(Path log) throws IOException, TraceException {
    List<String> lines = new ArrayList<>();
    try (TraceSource reader = TraceReader.open(log, TraceReader.DEFAULT_MAX_LINE_BYTES)) {
      var unused = reader.nextRun().orElseThrow();
      for (Optional<TraceEvent> event = reader.nextEvent();
          event.isPresent();
          event = reader.nextEvent()) {
        lines.add(
            "[action |-> \"%s\", args |-> %s]"
                .formatted(
                    event.get().action().orElseThrow(),
                    text(new LoggedValue.Items(event.get().arguments().orElse(List.of())))));
      }
    }
    return "---- MODULE Log ----\nEvents == <<\n" + String.join(",\n", lines) + ">>\n====\n";
  }

  private static String text(LoggedValue value) {
    return switch (value) {
      case LoggedValue.Items items ->
          items.values().stream()
              .map(BesideTraceSpec::text)
              .collect(Collectors.joining(", ", "<<", ">>"));
      case LoggedValue.Fields fields ->
          fields.values().entrySet().stream()
              .map(field -> field.getKey() + " |-> " + text(field.getValue()))
              .collect(Collectors.joining(", ", "[", "]"));
      default -> value.toString();
    };
  }

  /** Returns the median of the seconds of the processor. */
  private static double processor(List<Time> times) {
    return times.stream().map(Time::processor).sorted().toList().get(times.size() / 2);
  }
}

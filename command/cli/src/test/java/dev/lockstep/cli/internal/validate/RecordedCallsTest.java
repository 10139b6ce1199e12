package dev.lockstep.cli.internal.validate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.lockstep.cli.CommandRun;
import dev.lockstep.recorder.Call;
import dev.lockstep.recorder.TraceLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands on calls that overlap, and on the values of Java programs. */
@Tag("ci")
class RecordedCallsTest {

  private enum Phase {
    FREE,
    ON_HOLD
  }

  @TempDir Path folder;
  private int files;

  @BeforeEach
  void writeSpec() throws IOException {
    Files.writeString(folder.resolve("Seat.cfg"), "SPECIFICATION Spec");
    Files.writeString(
        folder.resolve("Seat.tla"),
        """
        ---- MODULE Seat ----
        EXTENDS Naturals
        VARIABLES owner, phase
        Init == owner = 0 /\\ phase = "free"
        Hold(u) == phase = "free" /\\ owner' = u /\\ phase' = "onHold"
        Free == phase = "onHold" /\\ owner' = 0 /\\ phase' = "free"
        Look(seen) == seen = owner /\\ UNCHANGED <<owner, phase>>
        Next == Free \\/ \\E u \\in 0..3 : Hold(u) \\/ Look(u)
        Spec == Init /\\ [][Next]_<<owner, phase>>
        ====
        """);
  }

  @Test
  void calls_may_swap_only_if_they_overlap() throws IOException {
    String overlap =
        record(
            log -> {
              log.event("Hold", 1).record();
              Call free = log.begin();
              log.begin("Hold", 3).endIf(false);
              log.begin("Hold", 2).end();
              free.endAs("Free");
              log.begin("Look").returned(2);
            });
    String apart =
        record(
            log -> {
              log.begin("Hold", 1).end();
              log.begin("Hold", 2).end();
              log.begin("Free").end();
            });
    Path page = folder.resolve("run.html");

    run("validate", overlap, "--coverage").assertSucceeded().contains("holds (5 events");
    run("watch", overlap, "--idle-timeout", "0").assertSucceeded().contains("holds (5 events");
    run("validate", apart, "--slice", "--report", page.toString())
        .assertViolated()
        .contains("Event 2 (line 5) is impossible", "line 3: Hold(1)");
    assertThat(page).content().contains("Hold(2)");
    assertThat(run("validate", apart, "--shrink", folder.resolve("short").toString()).err())
        .contains("--shrink", "cannot be used");
    run("validate", "--merge", overlap, apart).assertBadInput().contains("--merge cannot be used");
  }

  @Test
  void only_a_call_with_an_unknown_outcome_may_act_after_its_end() throws IOException {
    Consumer<TraceLog> looks =
        log -> List.of(0, 1).forEach(seen -> log.begin("Look").returned(seen));
    String failed =
        record(
            log -> {
              log.begin("Hold", 1).failed();
              looks.accept(log);
            });
    String thrown =
        record(
            log -> {
              assertThatIllegalStateException()
                  .isThrownBy(
                      () ->
                          log.begin("Hold", 1)
                              .run(
                                  () -> {
                                    throw new IllegalStateException("timeout");
                                  }));
              looks.accept(log);
            });
    String unended =
        record(
            log -> {
              log.begin("Free");
              log.begin("Hold", 1).gaveUp();
            });

    run("validate", failed, thrown, unended)
        .assertViolated()
        .contains(
            failed + ": violated",
            thrown + ": holds",
            "with or without an effect: 1",
            unended + ": inconclusive");
  }

  @Test
  void each_call_that_may_come_next_is_explained_once() throws IOException {
    String looks =
        record(
            log ->
                List.of(log.begin("Look", 0), log.begin("Look", 0), log.begin("Look", 0))
                    .forEach(Call::end));

    assertThat(run("validate", looks, "--explain", "2").out().lines())
        .filteredOn(line -> line.contains(", event 2 "))
        .hasSize(3);
  }

  @Test
  void hidden_steps_may_lie_between_calls_that_swap() throws IOException {
    String swapped =
        record(
            log -> {
              Call second = log.begin("Hold", 2);
              Call first = log.begin("Hold", 1);
              second.end();
              first.end();
              log.begin("Look").returned(2);
            });

    run("validate", swapped).assertViolated();
    run("validate", swapped, "--hidden", "Free").assertSucceeded();
  }

  @Test
  void iso_times_order_the_calls_of_several_logs() throws IOException {
    String mapping = mapping("'layout':{'name':'op','start':'from','end':'to'}");
    String holds =
        write(
            """
            {'op':'Hold','from':'2026-05-01T10:00:04Z','to':'2026-05-01T10:00:05Z'}
            {'op':'Hold','from':'2026-05-01 10:00:01,5','to':'2026-05-01 10:00:02'}
            """);
    String free = "{'op':'Free','from':'2026-05-01T12:00:%s+0200','to':'2026-05-01T10:00:09Z'}\n";

    run("validate", "--mapping", mapping, "--merge", holds, write(free.formatted("04.999999999")))
        .assertSucceeded();
    run("validate", "--mapping", mapping, "--merge", holds, write(free.formatted("05")))
        .assertInconclusive()
        .contains(
            "warning: the run fits only if calls with equal times overlap", "line 1 of " + holds);
    run(
            "validate",
            "--mapping",
            mapping,
            "--merge",
            "--by-node",
            holds,
            write(free.formatted("05.000000001")))
        .assertViolated()
        .contains(holds + ", line 1) is impossible");
    assertThat(
            run(
                    "validate",
                    "--mapping",
                    mapping,
                    write("{'op':'Hold','from':2,'to':1}\n"),
                    write("{'op':'Hold','to':1}\n"),
                    write("{'op':'Hold','from':'noon'}\n"))
                .err())
        .contains("ends before it starts", "lacks the field", "not \"noon\"");
  }

  @Test
  void enums_match_the_strings_of_the_spec() throws IOException {
    String right = record(log -> log.event("Hold", 1).observe("phase", Phase.ON_HOLD).record());
    String wrong = record(log -> log.event("Hold", 1).observe("phase", Phase.FREE).record());

    run("validate", right, wrong)
        .assertViolated()
        .contains(right + ": holds", wrong + ": violated");
    run("watch", "--merge", right, "--idle-timeout", "0").assertSucceeded();
  }

  @Test
  void an_empty_optional_is_none_and_null_is_unobserved() throws IOException {
    String empty =
        record(
            log -> {
              log.event("Look", Optional.empty()).record();
              log.event("Hold", 1).record();
              log.event("Look").arg(null).record();
              log.event("Look").arg(Optional.empty()).record();
            });

    run("validate", empty).assertInconclusive().contains("none(value)");
    run("validate", empty, "--mapping", mapping("'nil':0"))
        .assertViolated()
        .contains("Event 4 (line 5) is impossible: Look(0)");
  }

  @Test
  void an_empty_optional_in_an_event_of_a_node_is_unobserved_unless_none_has_a_value()
      throws IOException {
    String empty =
        record(
            log -> {
              log.node("main").event("Hold").arg(1).record();
              log.node("main").event("Look").arg(Optional.empty()).record();
            });

    run("validate", empty).assertSucceeded();
    run("validate", empty, "--mapping", mapping("'nil':0"))
        .assertViolated()
        .contains("Event 2 (line 3) is impossible: Look(0)");
  }

  @Test
  void the_advice_for_large_times_works() throws IOException {
    String log =
        write(
            """
            {'lockstep-trace':1,'spec':'Seat','constants':{}}
            {'action':'Hold','args':[1800000000002]}
            {'action':'Look','args':['1800000000002']}
            {'action':'Look','args':['2027-01-15T08:00:00.002Z']}
            """);
    String origin = "'timeOrigin':1800000000000";

    run("validate", log).assertBadInput().contains("timeOrigin");
    run("validate", log, "--mapping", mapping(origin)).assertSucceeded();
    run("validate", log, "--mapping", mapping(origin + ",'layout':{'name':'action','args':'args'}"))
        .assertSucceeded();
  }

  private CommandRun run(String verb, String... arguments) {
    return CommandRun.of(List.of(verb, "--spec", folder.resolve("Seat.tla").toString()), arguments);
  }

  private String record(Consumer<TraceLog> program) throws IOException {
    Path file = folder.resolve(files++ + ".ndjson");
    try (TraceLog log = TraceLog.of("Seat").initially("phase", Phase.FREE).open(file)) {
      program.accept(log);
    }
    return file.toString();
  }

  private String mapping(String fields) throws IOException {
    return write("{'lockstep-mapping':1," + fields + "}");
  }

  private String write(String text) throws IOException {
    return Files.writeString(folder.resolve(files++ + ".json"), text.replace('\'', '"')).toString();
  }
}

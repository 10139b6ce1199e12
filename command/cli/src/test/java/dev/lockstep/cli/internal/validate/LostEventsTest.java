package dev.lockstep.cli.internal.validate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a log with a gap never holds, and that only the events before the gap are blamed. */
@Tag("ci")
final class LostEventsTest {

  private static final String HEADER =
      "{\"lockstep-trace\":1,\"spec\":\"Counter\",\"constants\":{}}\n";
  private static final String GAP = "{\"lockstep-gap\":\"a write failed\"}\n";

  @TempDir Path folder;

  @BeforeEach
  void writeSpec() throws IOException {
    write(
        "Counter.tla",
        """
        ---- MODULE Counter ----
        EXTENDS Integers
        VARIABLE n
        Init == n = 0
        Up == n' = n + 1
        Down == n > 0 /\\ n' = n - 1
        Next == Up \\/ Down
        Small == n < 2
        ====
        """);
    write("Counter.cfg", "INIT Init NEXT Next INVARIANT Small");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--slice",
        "--only-events",
        "--engine=tlc",
        "--mutate",
        "\"actions\":{\"Up\":\"Up\"}",
        "\"layout\":{\"name\":\"action\"}"
      })
  void a_run_ends_at_its_gap(String way) throws IOException {
    String option =
        way.startsWith("--")
            ? way
            : "--mapping=" + write("m.json", "{\"lockstep-mapping\":1," + way + "}");

    CommandRun run =
        run(
            "validate",
            option,
            "--format=json",
            log("a", "gap Down1"),
            log("b", "Up1 torn gap"),
            log("c", "Up1 torn"),
            log("e", "Up1 brace"),
            log("d", "Up1 gap Up2 header Down1 gap"));

    assertThat(run.json().path("files"))
        .as(run.out())
        .map(file -> file.path("runs").findValuesAsText("verdict").toString())
        .containsExactly(
            "[inconclusive]",
            "[inconclusive]",
            "[inconclusive]",
            "[inconclusive]",
            "[inconclusive, violated]");
    assertThat(run.exitCode()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({
    "validate,               Up1 gap,            Down2 Down4,       3",
    "validate,               gap,                Down2,             3",
    "validate,               Up1 gap,            Up3,               3",
    "validate,               Up2 gap,            Down1,             1",
    "validate,               Up1 Down3 gap,      Up2 Down5 Down6,   1",
    "validate --by-node,     gap Up1,            Down2,             3",
    "watch --idle-timeout=0, Up1 gap,            Down2 Down4,       3",
    "watch --idle-timeout=0, Up2 gap,            Down1,             1"
  })
  void merged_logs_are_violated_only_before_the_gap(
      String verb, String first, String second, int exitCode) throws IOException {
    CommandRun run = run(verb, "--merge", log("a", first), log("b", second));

    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "name":"a","format":{"pattern":"did (?<a>.+)"} | did Up | GAP | 3
          "name":"a","format":{"pattern":"did (?<a>.+)"} | did Up | INFO GAP | 3
          "name":"a","format":{"pattern":"did (?<a>.+)"} | did Up | see lockstep-gap | 0
          "name":"a","format":"logfmt" | a=Up | GAP | 3
          "name":"a" | {"a":"Up"} | INFO {"b":GAP | 3
          "name":"a" | {"a":"Up"} | {"lockstep-gap":"a wr | 3
          "name":"a","where":{"a":"Up"} | {"a":"Up"} | INFO {"t":1} {"t":2,"lockstep-gap":"a | 3
          "name":"m.a","where":{"m.a":"Up"} | {"m":{"a":"Up"}} | {"m":GAP} | 3
          "name":"m.a","where":{"m.a":"Up"} | {"m":{"a":"Up"}} | {"m":"{\\"lockstep-gap\\":\\"\\"}"} | 3
          "name":"m.a","where":{"m.a":"Up"} | {"m":{"a":"Up"}} | {"m":{"value":GAP}} | 0
          "name":"m.*.a","where":{"m.*.a":"Up"} | {"m":[{"a":"Up"}]} | {"m":[GAP,{"a":"Up"}]} | 3
          """)
  void a_layout_skips_no_gap(String layout, String event, String next, int exitCode)
      throws IOException {
    CommandRun run =
        run(
            "validate --only-events",
            "--mapping=" + write("m.json", "{\"lockstep-mapping\":1,\"layout\":{" + layout + "}}"),
            write("a.log", event + "\n" + next.replace("GAP", GAP.strip()) + "\n"));

    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
  }

  @Test
  void watch_names_the_gap() throws IOException {
    run("watch --idle-timeout=0", log("a", "Up1 gap Up2"))
        .assertInconclusive()
        .contains("line 3", "the recorder lost an event here (a write failed)");
  }

  private CommandRun run(String verb, String... arguments) {
    List<String> words = new ArrayList<>(List.of(verb.split(" ", -1)));
    words.add("--spec=" + folder.resolve("Counter.tla"));
    return CommandRun.of(words, arguments);
  }

  /** Writes the log of a node. The digit after an action is its clock. */
  private String log(String node, String words) throws IOException {
    StringBuilder text = new StringBuilder(HEADER);
    for (String word : words.split(" ", -1)) {
      int last = word.length() - 1;
      text.append(
          switch (word) {
            case "header" -> HEADER;
            case "brace" -> "{";
            case "gap" -> GAP;
            case "torn" -> "{\"node\":";
            default ->
                "{\"node\":\"%s\",\"clock\":%s,\"action\":\"%s\"}\n"
                    .formatted(node, word.substring(last), word.substring(0, last));
          });
    }
    return write(node + ".ndjson", text.toString());
  }

  private String write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text).toString();
  }
}

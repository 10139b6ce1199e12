package dev.lockstep.cli.internal.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CommandRun;
import dev.lockstep.fixtures.HeadlessBrowser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens the reports of a spec without a view as files. It runs only with {@code
 * -Dlockstep.browser=PATH}, where PATH is the Chromium executable.
 */
@Tag("browser")
@Timeout(120)
final class ReportBrowserTest {

  private static final String LONG = "x".repeat(500);

  private static final String SPEC =
      """
      ---- MODULE Post ----
      EXTENDS Integers, Sequences
      VARIABLES outbox, jobs, stock, text
      Worker == 1..2
      Init == outbox = <<>> /\\ jobs = <<7, 8>> /\\ stock = [w \\in Worker |-> 3] /\\ text = "%1$sa"
      Order(note) == /\\ outbox = <<>>
                     /\\ outbox' = <<[type |-> "order", from |-> "desk", to |-> 2]>>
                     /\\ UNCHANGED <<jobs, stock, text>>
      Ship == /\\ outbox # <<>> /\\ outbox' = Tail(outbox) /\\ text' = "%1$sb"
              /\\ stock' = [stock EXCEPT ![2] = -4] /\\ UNCHANGED jobs
      Next == Ship \\/ \\E note \\in {"%1$s-urgent"} : Order(note)
      InStock == stock[2] >= 0
      ====
      """
          .formatted(LONG);

  @TempDir private Path directory;
  private String spec;
  private Path report;

  @BeforeEach
  void write() throws Exception {
    spec = Files.writeString(directory.resolve("Post.tla"), SPEC).toString();
    Files.writeString(directory.resolve("Post.cfg"), "INIT Init NEXT Next INVARIANT InStock");
    report = directory.resolve("report.html");
  }

  @Test
  void a_counterexample_has_the_same_lanes_as_the_terminal_and_draws_nothing_false()
      throws Exception {
    CommandRun run = CommandRun.of("check", spec, "--report", report.toString());
    List<String> said =
        play(
            1366,
            """
            say(words(".lane:not(.number)"), words(".sv-name"), all(".message.lost").length);
            say(words(".drawing .note").includes("→ order to 2"), all(".sv-card:has(.sv-box)")[0].ariaLabel);
            say(words(".state del").replace(/x+/, "x"), getComputedStyle(all(".state ins")[0], "::before").content);
            all(".tools input")[0].value = "x-urgent";
            all(".tools input")[0].dispatchEvent(new Event("input"));
            say(words("output"));
            """);

    assertThat(run.out()).containsPattern("1 +2 +desk\n").contains("▶ Ship ←2").doesNotContain("✗");
    assertThat(said)
        .containsExactly(
            "1,2,desk",
            "desk,Worker 1,Worker 2,shared",
            "0",
            "true",
            "shared",
            "order(from \"desk\", to 2),3,…xa\"",
            "\"new\"",
            "1 step");
  }

  @Test
  void a_phone_shows_the_rejected_event_and_the_place_where_long_values_differ() throws Exception {
    Path log =
        Files.writeString(
            directory.resolve("run.ndjson"),
            """
            {"lockstep-trace":1,"spec":"Post","constants":{}}
            {"action":"Order"}
            {"action":"Ship","state":{"text":"%sc"}}
            """
                .formatted(LONG));
    CommandRun run =
        CommandRun.of("validate", "--spec", spec, log.toString(), "--report", report.toString());
    List<String> said =
        play(
            500,
            """
            const row = all(".row.kind-4")[0];
            say(row.getBoundingClientRect().bottom <= innerHeight, row.ariaLabel);
            """);

    String difference = "the log has …x+c\", and the spec has …x+b\"";
    assertThat(run.out()).containsPattern(difference);
    assertThat(said.getFirst()).isEqualTo("true");
    assertThat(said.getLast()).containsPattern(difference);
  }

  /** Opens the report, and returns the values that a script passes to {@code say}. */
  private List<String> play(int width, String script) throws Exception {
    String player =
        """
        <script>
        const all = (selector) => [...document.querySelectorAll(selector)];
        const words = (selector) => all(selector).map((each) => each.textContent).join();
        const said = [];
        const say = (...values) => said.push(...values);
        %s
        document.title = said.join("|");
        </script></body>\
        """
            .formatted(script);
    Files.writeString(
        report,
        Files.readString(report)
            .replaceFirst("<meta http-equiv=\"Content-Security-Policy\"[^>]*>", "")
            .replace("</body>", player));
    String dom =
        HeadlessBrowser.dom(
            directory.resolve("profile"),
            report.toUri().toString(),
            "--window-size=" + width + ",844");
    return List.of(dom.substring(dom.indexOf("<title>") + 7, dom.indexOf("</title>")).split("\\|"));
  }
}

package dev.lockstep.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import com.fasterxml.jackson.core.json.PackageVersion;
import dev.lockstep.api.ConcurrentTest;
import dev.lockstep.api.Design;
import dev.lockstep.api.HistoryCheck;
import dev.lockstep.api.Recording;
import dev.lockstep.api.Result;
import dev.lockstep.history.model.Model;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * A user's tests, which {@link OldLibrariesTest} runs in an empty folder with another class path.
 */
class MainChecks {
  private static final String SPEC =
      """
      ---- MODULE Dial ----
      EXTENDS Naturals, Json
      ASSUME ToJson(<<1>>) = "[1]"
      VARIABLE position
      Init == position = 0
      Turn == position' = (position + 1) % 3
      Next == Turn
      ====
      """;

  private final Design dial = Design.ofFile(Path.of("Dial.tla"));

  @RegisterExtension final Recording run = dial.recording();

  static final class Dial {
    private final int positions;
    int position;

    Dial(int positions) {
      this.positions = positions;
    }

    void turn() {
      position = (position + 1) % positions;
    }
  }

  public static void main(String[] arguments) throws IOException {
    Files.writeString(Path.of("Dial.tla"), SPEC);
    Files.writeString(Path.of("Dial.cfg"), "INIT Init NEXT Next\n");
    var listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(MainChecks.class))
                .build(),
            listener);
    listener
        .getSummary()
        .getFailures()
        .forEach(failure -> failure.getException().printStackTrace(System.out));
    System.out.printf(
        "Jackson 2.%d: %d passed, %d failed%n",
        PackageVersion.VERSION.getMinorVersion(),
        listener.getSummary().getTestsSucceededCount(),
        listener.getSummary().getTotalFailureCount());
  }

  @Test
  void a_drive_finds_the_wrong_code() {
    dial.drive(() -> new Dial(3)).assertHolds();
    dial.drive(() -> new Dial(2)).assertViolated();
  }

  @Test
  void a_violated_log_has_a_report() {
    Result result = dial.record(log -> log.event("Turn").observe("position", 2).record());

    result.assertViolated();
    assertThat(result.report().orElseThrow()).isNotEmptyFile();
  }

  @Test
  void a_log_of_the_catalog_has_a_report() throws IOException {
    Result result =
        Design.ofCatalog("two-phase-commit")
            .validate(log("TwoPhaseCommit", "\"RM\":[\"a\"]", "{\"action\":\"TMCommit\"}"));

    result.assertViolated();
    assertThat(result.report().orElseThrow()).isNotEmptyFile();
  }

  @Test
  void a_table_is_read() throws IOException {
    Path mapping = file("{\"lockstep-mapping\":1,\"layout\":{\"name\":\"op\"}}");

    dial.validate(file("op,note\nTurn,\"two\nlines\"\nTurn,"), mapping).assertHolds();
  }

  @Test
  void a_violated_history_has_a_report() throws IOException {
    Result result = HistoryCheck.of(Model.REGISTER).check(read("5"));

    result.assertViolated();
    assertThat(result.report().orElseThrow()).isNotEmptyFile();
  }

  @Test
  void logs_have_their_limits() throws IOException {
    Path deep =
        log("Dial", "", "{\"action\":\"Turn\",\"args\":" + "[".repeat(300) + "]".repeat(300) + "}");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> dial.validate(deep))
        .withMessageContaining("nested deeper than 200 levels");
  }

  @Test
  void histories_have_their_limits() {
    HistoryCheck check = HistoryCheck.of(Model.REGISTER);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> check.check(read("[".repeat(1001) + "]".repeat(1001))))
        .withMessageContaining("nested more than 1,000 deep");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> check.check(read("7".repeat(1001))))
        .withMessageContaining("a number has more than 1,000 characters");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> check.check(read("1e99999999999")))
        .withMessageContaining("a number is too large to be read");
  }

  @ConcurrentTest(schedules = 3)
  void threads_run_under_the_scheduler() {
    try (var pool = Executors.newFixedThreadPool(2)) {
      pool.execute(() -> run.log().event("Turn").record());
      pool.execute(() -> run.log().event("Turn").record());
    }
  }

  private static Path read(String result) throws IOException {
    return file(
        "{\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}\n"
            + "{\"process\":0,\"type\":\"ok\",\"f\":\"read\",\"value\":"
            + result
            + "}");
  }

  private static Path log(String spec, String constants, String event) throws IOException {
    return file(
        "{\"lockstep-trace\":1,\"spec\":\""
            + spec
            + "\",\"constants\":{"
            + constants
            + "}}\n"
            + event);
  }

  private static Path file(String lines) throws IOException {
    return Files.writeString(Files.createTempFile(Path.of("."), "log", ".ndjson"), lines + "\n");
  }
}

package dev.lockstep.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.history.model.Model;
import dev.lockstep.tlc.Verdict;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a failure on hosts leads to its cause, and that a search can pass over known ones. */
final class SymptomsTest {

  private static final String TRUNCATED =
      "recovery:java.io.EOFException:" + SymptomsTest.class.getName() + ".load";

  @TempDir Path folder;

  private TestBed<Void> bed(Host.Program program) {
    return TestBed.ofHosts("test")
        .hosts("n", 1, host -> host.start(program))
        .request(LineStore::request)
        .history(Model.REGISTER)
        .requireRecovery(Duration.ofSeconds(3))
        .schedule("stop n1")
        .clients(1)
        .seed(1)
        .shrinkTime(Duration.ZERO)
        .output(folder);
  }

  /** Serves, but after a crash the disk decides between two bugs and a normal start. */
  @SuppressWarnings({"CatchAndPrintStackTrace", "SystemExitOutsideMain"}) // As a server does.
  private static void serveWithTwoBugs() throws IOException {
    Path fate = Path.of("fate");
    if (!Files.exists(fate)) {
      Files.writeString(fate, "" + hoursSinceBoot() % 3);
    } else if (Files.readString(fate).equals("1")) {
      try {
        load();
      } catch (EOFException e) {
        new IllegalStateException("cannot start", e).printStackTrace();
        System.exit(1);
      }
    } else if (Files.readString(fate).equals("2")) {
      deadlock();
    }
    LineStore.main(new String[0]);
  }

  /** Returns a number that depends on the run's seed, and differs between processes. */
  private static long hoursSinceBoot() {
    return Duration.ofNanos(System.nanoTime()).toHours();
  }

  private static void load() throws EOFException {
    throw new EOFException("the log ends at byte " + hoursSinceBoot());
  }

  private static void deadlock() {
    Object lock = new Object();
    var taken = new CompletableFuture<Boolean>();
    Thread.ofPlatform().name("loader").start(() -> keep(lock, taken));
    taken.join();
    keep(lock, taken);
  }

  private static void keep(Object lock, CompletableFuture<Boolean> taken) {
    synchronized (lock) {
      taken.complete(true);
      while (true) {
        LockSupport.park();
      }
    }
  }

  @Test
  @Tag("long")
  void a_search_groups_its_violations_and_shows_the_exception_or_the_threads() throws Exception {
    TestBedResult result = bed(SymptomsTest::serveWithTwoBugs).runs(12).keepGoing().run();

    assertThat(result.verdict()).isEqualTo(Verdict.VIOLATED);
    assertThat(result.symptoms().keySet())
        .hasSize(2)
        .contains("recovery:no-exception")
        .anyMatch(symptom -> symptom.matches(TRUNCATED + ":\\d+"));
    assertThat(result.symptoms().values()).allMatch(count -> count > 1);
    assertThat(result.toString())
        .containsPattern("recovery:no-exception: \\d+ runs, the first in run-");
    StringBuilder reports = new StringBuilder();
    for (int run = 1; run <= 12; run++) {
      Path report = folder.resolve("test/run-" + run + "/report.txt");
      reports.append(Files.exists(report) ? Files.readString(report) : "");
    }
    assertThat(reports.toString())
        .containsPattern("the last exception of n1, before it exited at .* s: java.io.EOFException")
        .containsPattern("main waits for the monitor of java.lang.Object, held by loader\\n.*keep");
    assertThat(Files.readAllLines(folder.resolve("test/runs.csv")))
        .filteredOn(row -> row.contains(",violated,"))
        .hasSize(2);
  }

  @Test
  @Tag("long")
  void a_search_goes_past_a_known_symptom_to_another_one() throws Exception {
    for (String known : new String[] {TRUNCATED, "recovery:no-exception"}) {
      TestBedResult result = bed(SymptomsTest::serveWithTwoBugs).runs(12).known(known).run();

      assertThat(result.toString())
          .contains("test: violated", "symptom: recovery:")
          .doesNotContain("symptom: " + known);
    }
  }

  @Test
  @Tag("ci")
  void a_search_that_has_passed_over_violations_says_so() throws Exception {
    TestBedResult result =
        bed(SymptomsTest::serveWithTwoBugs).runs(6).known("recovery", "history:write").run();

    assertThat(result.toString())
        .contains("test: holds only apart from known violations (6 runs")
        .contains("history:write: known, but in no run")
        .containsPattern("recovery:.*: known, \\d runs?, the first in run-");
    assertThat(result.warningCodes()).contains("known-violation");
  }

  @Test
  @Tag("long")
  void known_violations_do_not_hold_in_a_strict_search_or_without_any_other_run() throws Exception {
    assertThat(
            bed(SymptomsTest::serveWithTwoBugs).runs(6).known("recovery").strict().run().toString())
        .contains("test: inconclusive", "TestBed.strict(\"known-violation\")");
    assertThat(
            bed(() -> LineStore.main(new String[] {"lock"}))
                .runs(2)
                .known("recovery")
                .run()
                .toString())
        .contains("test: violated", "gave the same logs", "LineStore.main");
  }

  @Test
  void a_text_that_is_no_symptom_is_refused() {
    assertThatThrownBy(() -> bed(() -> {}).known("EOFException").run())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("'EOFException' is not a symptom");
  }
}

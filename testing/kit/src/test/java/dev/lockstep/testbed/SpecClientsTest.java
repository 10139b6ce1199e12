package dev.lockstep.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.lockstep.api.Action;
import dev.lockstep.api.Design;
import dev.lockstep.api.Query;
import dev.lockstep.history.model.Model;
import dev.lockstep.tlc.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests clients on hosts whose calls are drawn from a design, and judged by it. */
final class SpecClientsTest {

  private static final Design SLOTS = Design.of("design/Slots.tla");

  @TempDir Path folder;

  record SlotsDriver(String node) {
    @Action
    void put(String key, String value) throws IOException {
      LineStore.send(node, key + "=" + value);
    }

    @Query(absent = "Nil")
    @Nullable String get(String key) throws IOException {
      return LineStore.send(node, key);
    }
  }

  /** A driver whose writes never get an answer. */
  record MuteDriver(String node) {
    @Action
    void put(String key, String value) throws IOException {
      LineStore.send(node, key + "=" + value);
      throw new IOException("no answer");
    }

    @Query(absent = "Nil")
    @Nullable String get(String key) throws IOException {
      return LineStore.send(node, key);
    }
  }

  private TestBed<Void> bed(Design design, Client.DriverFactory drivers, String... flags) {
    return TestBed.ofHosts("test")
        .hosts("n", 1, host -> host.main(LineStore.class, flags))
        .clients(design, drivers)
        .seed(1)
        .runs(1)
        .shrinkTime(Duration.ZERO)
        .output(folder);
  }

  @Test
  @Tag("ci")
  void a_missing_sync_is_found_and_is_replayed_in_a_new_jvm() throws Exception {
    TestBedResult result =
        bed(SLOTS, client -> new SlotsDriver(client.node()), "no-sync")
            .schedule("sleep 2000\npower-off n1")
            .run();

    assertThat(result.toString())
        .contains("history: violated", "called Get(", "the state is slots = ")
        .contains("final reads: 2 calls on n1", "gave the same logs in a new JVM");
    SLOTS.checkHistory(result.folder().resolve(Run.HISTORY)).assertViolated();
  }

  @Test
  @Tag("long")
  void the_correct_server_holds_under_random_faults() throws Exception {
    TestBedResult result = bed(SLOTS, client -> new SlotsDriver(client.node())).runs(5).run();

    assertThat(result.verdict()).as(result.toString()).isEqualTo(Verdict.HOLDS);
    assertThat(result.folder().resolve(Run.HISTORY)).content().contains("\"info\",\"f\":\"Get\"");
    SLOTS.checkHistory(result.folder().resolve(Run.HISTORY)).assertHolds();
  }

  @Test
  @Tag("long")
  void a_java_class_stands_for_the_spec() throws Exception {
    Design map = Design.like(HashMap::new);
    Client.DriverFactory drivers = client -> new SlotsDriver(client.node());
    TestBedResult right = bed(map, drivers).runs(2).run();
    TestBedResult wrong =
        bed(map, drivers, "no-sync").runs(5).schedule("sleep 2000\npower-off n1").run();

    assertThat(right.verdict()).as(right.toString()).isEqualTo(Verdict.HOLDS);
    assertThat(wrong.toString()).contains("history: violated", "called get(");
  }

  @Test
  @Tag("long")
  void a_run_whose_updates_have_unknown_outcomes_does_not_hold() throws Exception {
    TestBedResult result =
        bed(SLOTS, client -> new MuteDriver(client.node())).schedule("sleep 1000").run();

    assertThat(result.verdict()).as(result.toString()).isEqualTo(Verdict.INCONCLUSIVE);
  }

  @Test
  @Tag("long")
  void a_driver_that_does_not_fit_the_spec_is_bad_input() {
    Design jar = Design.of("design/Jar.tla");

    assertThatIllegalArgumentException()
        .isThrownBy(bed(jar, client -> new SlotsDriver(client.node()))::run)
        .withMessageContaining("SlotsDriver");
  }

  @Test
  void a_design_excludes_another_model_of_the_history() {
    assertThatIllegalArgumentException()
        .isThrownBy(
            bed(SLOTS, client -> new SlotsDriver(client.node())).history(Model.REGISTER)::run)
        .withMessageContaining("replaces request, finalRead and history");
  }
}

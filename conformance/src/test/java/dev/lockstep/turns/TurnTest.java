package dev.lockstep.turns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.catalog.Catalog;
import dev.lockstep.catalog.Model;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TurnTest {

  private static final List<String> PROTOCOLS =
      List.of("lamport-clock", "raft", "raft-joint", "restart", "saga", "two-phase-commit");

  private static final Sources SOURCES = new Sources(Path.of(".."));

  @TempDir Path folder;

  private Method test;

  @BeforeEach
  void test() throws Exception {
    test = TurnTest.class.getDeclaredMethod("test");
  }

  private Turn turn(String number, boolean keeps) {
    return new Turn(PROTOCOLS, number, keeps, /* isLong= */ false, new Records(folder), SOURCES);
  }

  private void keep(List<String> protocols) {
    Turn keeping = turn("0", true);
    protocols.forEach(protocol -> keeping.passed(test, protocol));
  }

  @Test
  void what_never_passed_is_tested() {
    assertThat(turn("0", false).of(test, PROTOCOLS)).isEqualTo(PROTOCOLS);
  }

  @Test
  void what_passed_as_it_is_waits_for_its_turn() {
    keep(PROTOCOLS);

    assertThat(IntStream.range(0, PROTOCOLS.size()).mapToObj(number -> tested(test, number)))
        .containsExactlyInAnyOrderElementsOf(PROTOCOLS.stream().map(List::of).toList());
    assertThat(tested(test, PROTOCOLS.size())).isEqualTo(tested(test, 0));
    assertThat(turn("all", false).of(test, PROTOCOLS)).isEqualTo(PROTOCOLS);
  }

  @Test
  void two_tests_of_one_build_have_different_protocols() throws Exception {
    Method other = TurnTest.class.getDeclaredMethod("keep", List.class);
    keep(PROTOCOLS);
    PROTOCOLS.forEach(protocol -> turn("0", true).passed(other, protocol));

    assertThat(tested(other, 0)).hasSize(1).isNotEqualTo(tested(test, 0));
  }

  @Test
  void a_protocol_that_is_only_in_turn_has_other_models_checked_each_time() {
    List<Model> models =
        Catalog.load().protocol("raft").models().stream().filter(Sizes::isSmall).toList();
    assertThat(turn("0", false).sample(test, "raft").of(models)).isEqualTo(models);
    keep(PROTOCOLS);

    List<List<Model>> samples =
        IntStream.range(0, models.size())
            .mapToObj(round -> turn(String.valueOf(round * PROTOCOLS.size()), false))
            .map(turn -> turn.sample(test, "raft").of(models))
            .toList();

    assertThat(samples.stream().flatMap(List::stream)).containsAll(models);
    assertThat(samples.stream().filter(few -> few.size() > 1))
        .isNotEmpty()
        .allMatch(
            few ->
                few.stream().mapToLong(model -> model.total().orElseThrow()).sum()
                    <= Sample.MOST_STATES);
    assertThat(turn("all", false).sample(test, "raft").of(models)).isEqualTo(models);
    assertThat(turn("raft", false).sample(test, "raft").of(models)).isEqualTo(models);
  }

  @Test
  void a_long_run_counts_for_a_short_one_and_not_the_other_way_round() {
    keep(PROTOCOLS);
    Turn first = longTurn();
    assertThat(first.of(test, PROTOCOLS)).isEqualTo(PROTOCOLS);

    PROTOCOLS.forEach(protocol -> first.passed(test, protocol));
    keep(PROTOCOLS);

    assertThat(tested(test, 0)).hasSize(1);
    assertThat(longTurn().of(test, PROTOCOLS)).hasSize(1);
  }

  private Turn longTurn() {
    return new Turn(
        PROTOCOLS, "0", /* keeps= */ true, /* isLong= */ true, new Records(folder), SOURCES);
  }

  @Test
  void a_test_is_made_of_its_helpers_too() throws Exception {
    Class<?> lease =
        Class.forName("dev.lockstep.conformance.consensus.raftlease.LeaseSimulationTest");

    assertThat(SOURCES.files(lease))
        .extracting(file -> String.valueOf(file.getFileName()))
        .containsExactly("LeaseSimulationTest.java", "ClientHistory.java", "SimulatedReads.java");
  }

  @Test
  void a_comment_changes_no_digest_and_code_does() throws Exception {
    String plain = digestOfTest("class TurnTest {\n  int x;\n}\n");

    assertThat(digestOfTest("/**\n * Why.\n */\nclass TurnTest {\n  // Why.\n  int x;\n}\n"))
        .isEqualTo(plain);
    assertThat(digestOfTest("/** A. */\nclass TurnTest {\n  /** B. */\n  int y;\n}\n"))
        .isNotEqualTo(plain);
    assertThat(digestOfTest("class TurnTest {\n  /** A. */ int y;\n  /** B. */\n  int x;\n}\n"))
        .isNotEqualTo(plain);
  }

  @Test
  void a_test_that_reads_scenarios_depends_on_them_and_others_do_not() throws Exception {
    String ofOthers = digestOfTest("class TurnTest {}\n");
    Path scenarios = Files.createDirectories(folder.resolve("specs/durable/saga/scenarios"));
    Files.writeString(scenarios.resolve("one.txt"), "Start\n");
    String before = new Sources(folder).digest("saga", TurnTest.class, "scenarios");

    Files.writeString(scenarios.resolve("one.txt"), "Crash\n");

    assertThat(new Sources(folder).digest("saga", TurnTest.class, "scenarios"))
        .isNotEqualTo(before);
    assertThat(new Sources(folder).digest("saga", TurnTest.class)).isEqualTo(ofOthers);
  }

  private String digestOfTest(String source) throws Exception {
    Path tests =
        Files.createDirectories(folder.resolve("conformance/src/test/java/dev/lockstep/turns"));
    Files.writeString(tests.resolve("TurnTest.java"), source);
    return new Sources(folder).digest("saga", TurnTest.class);
  }

  private List<String> tested(Method method, int number) {
    return turn(String.valueOf(number), false).of(method, PROTOCOLS);
  }

  @Test
  void a_protocol_can_be_tested_alone() {
    assertThat(turn("restart", false).of(test, PROTOCOLS)).containsExactly("restart");
    assertThatThrownBy(() -> turn("resart", false))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("not resart");
  }

  @Test
  void what_passes_is_kept_only_on_demand() {
    turn("0", false).passed(test, "saga");

    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void what_passed_as_something_else_is_tested_again() throws Exception {
    keep(PROTOCOLS);
    String inTurn = tested(test, 0).getFirst();
    Path record = folder.resolve("saga.txt");
    Files.writeString(record, Files.readString(record).replaceFirst(" \\w{4}", " 0000"));

    assertThat(tested(test, 0)).containsExactlyInAnyOrder(inTurn, "saga");
  }

  @Test
  void more_changes_than_a_build_has_room_for_are_refused_with_what_to_do() {
    List<String> many = IntStream.rangeClosed(0, Turn.MOST_CHANGED).mapToObj(i -> "raft").toList();

    assertThatThrownBy(() -> turn("0", false).of(test, many))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("mvn verify -Dlockstep.keep=true");
    assertThat(turn("0", true).of(test, many)).hasSameSizeAs(many);
  }

  @Test
  void a_protocol_is_made_of_its_spec_its_code_and_what_both_extend() {
    assertThat(SOURCES.files("raft-joint"))
        .extracting(file -> Path.of("..").relativize(file).toString().replace('\\', '/'))
        .contains(
            "specs/consensus/raft-joint/models.json",
            "specs/consensus/raft-joint/RaftJoint.tla",
            "specs/consensus/raft/Raft.tla",
            "impl/src/main/java/dev/lockstep/consensus/raft/Raft.java",
            "conformance/src/main/java/dev/lockstep/conformance/consensus/raftjoint/RaftJointBinding.java",
            "conformance/src/main/java/dev/lockstep/conformance/consensus/raftjoint/RaftJointMutants.java")
        .doesNotContain(
            "specs/consensus/raft/models.json",
            "impl/src/main/java/dev/lockstep/durable/saga/Orchestrator.java",
            "kit/src/main/java/dev/lockstep/conformance/Comparison.java");
    assertThat(SOURCES.files("alternating-bit"))
        .contains(Path.of("../specs/messaging/FifoDelivery.tla"));
  }
}

package dev.lockstep.raft.internal.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.consensus.raft.Disk;
import dev.lockstep.consensus.raft.Input;
import dev.lockstep.consensus.raft.Raft;
import dev.lockstep.consensus.raft.internal.LogBound;
import dev.lockstep.consensus.raft.internal.NodeInput;
import dev.lockstep.core.NodeId;
import dev.lockstep.tlc.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StepRecorderTest {

  private static final long SEED = 1;
  private static final NodeId A = new NodeId("a");
  private static final Input[] ELECTION = {
    new Input.AskForPreVotes(), new Input.Timeout(), new Input.Lead()
  };

  @AutoClose private static RecordingValidator recordings;

  @TempDir Path folder;

  @BeforeAll
  static void findSpec() throws Exception {
    recordings = new RecordingValidator();
  }

  @Test
  @Tag("ci")
  void a_run_with_crashes_and_new_names_holds() throws Exception {
    RandomRecordedRun.record(folder, SEED, 300, 5);

    assertThat(recordings.verdict(folder)).as("seed %d", SEED).isEqualTo(Verdict.HOLDS);
    StringBuilder all = new StringBuilder();
    for (Path log : RecordingValidator.logs(folder)) {
      all.append(Files.readString(log));
    }
    assertThat(all)
        .contains("Restart", "PromoteLearner", "RcvInstallSnapshot", "AnswerRead", "RcvTimeoutNow");
  }

  @Test
  @Tag("long")
  void many_random_runs_hold_and_truncating_their_logs_never_gives_a_violation() throws Exception {
    for (long seed = 2; seed < 22; seed++) {
      Path run = folder.resolve("seed-" + seed);
      RandomRecordedRun.record(run, seed, 400, 5);

      assertThat(recordings.verdict(run)).as("seed %d", seed).isEqualTo(Verdict.HOLDS);
      assertTruncationIsNoViolation(run, seed);
    }
  }

  private static void assertTruncationIsNoViolation(Path run, long seed) throws Exception {
    Random random = new Random(seed);
    for (int cut = 0; cut < 5; cut++) {
      Path log = run.resolve(RandomRecordedRun.FOUNDERS.get(random.nextInt(3)).name() + ".ndjson");
      List<String> lines = Files.readAllLines(log);
      Files.write(log, lines.subList(0, 1 + random.nextInt(lines.size())));

      assertThat(recordings.verdict(run)).as("seed %d", seed).isNotEqualTo(Verdict.VIOLATED);
    }
  }

  @Test
  void a_message_from_before_a_crash_is_logged_as_lost_and_never_accepted_again() throws Exception {
    List<NodeId> both = List.of(A, new NodeId("b"));
    try (RecordedNode a = new RecordedNode(folder, A, both);
        RecordedNode b = new RecordedNode(folder, both.getLast(), both)) {
      a.give(ELECTION);
      RecordedNode.Packet request = a.release().getFirst();
      b.receive(request);
      RecordedNode.Packet answer = b.release().getFirst();
      for (RecordedNode node : List.of(a, b, a, b)) {
        node.crashAndRestart();
      }
      a.receive(answer);
      a.give(ELECTION);
      a.release();
      b.receive(request);

      assertThat(b.release()).isEmpty();
      assertThat(Files.readString(log())).containsOnlyOnce("LoseMessage");
    }
  }

  @Test
  @Tag("ci")
  void a_step_is_logged_if_and_only_if_it_reached_the_disk() throws Exception {
    try (RecordedNode node = leader()) {
      node.give(new Input.Request(1));
      node.save();
      node.give(new Input.Request(2));
      node.beginSave();
      node.crashAndRestart();
    }

    assertThat(Files.readString(log())).containsOnlyOnce("ClientRequest");
    assertThat(recordings.verdict(folder)).isEqualTo(Verdict.HOLDS);
  }

  @Test
  void forgetting_a_released_step_is_a_violation() throws Exception {
    try (RecordedNode node = leader()) {
      node.give(new Input.Request(1), new Input.Commit());
      node.release();
      node.crashAndRestart();
    }

    assertThat(recordings.verdict(folder)).isEqualTo(Verdict.VIOLATED);
  }

  @Test
  @Tag("ci")
  void a_crash_may_lose_the_entries_that_were_not_reported_as_synced() throws Exception {
    assertThat(verdictAfterLosingSecondEntry(folder.resolve("unsynced"), 2))
        .isEqualTo(Verdict.HOLDS);
    assertThat(verdictAfterLosingSecondEntry(folder.resolve("synced"), 3))
        .isEqualTo(Verdict.VIOLATED);
  }

  private static Verdict verdictAfterLosingSecondEntry(Path run, long syncedIndex)
      throws Exception {
    try (RecordedNode node = leader(run)) {
      node.give(new NodeInput.AppendUnsynced(1));
      node.save();
      node.give(new NodeInput.AppendUnsynced(2));
      node.give(new NodeInput.Sync(syncedIndex));
      node.release();
      node.crashAndRestart();
    }
    assertThat(Files.readAllLines(run.resolve("a.ndjson")))
        .filteredOn(line -> line.contains("AppendUnsynced"))
        .hasSize(2);
    return recordings.verdict(run);
  }

  @Test
  @Tag("ci")
  void a_repaired_node_may_lose_synced_entries_up_to_its_bound() throws Exception {
    assertThat(verdictAfterRepair(folder.resolve("exact"), new LogBound(2, 1)))
        .isEqualTo(Verdict.HOLDS);
    assertThat(verdictAfterRepair(folder.resolve("above"), LogBound.above(1)))
        .isEqualTo(Verdict.HOLDS);
    assertThat(verdictAfterRepair(folder.resolve("none"), LogBound.NONE))
        .isEqualTo(Verdict.VIOLATED);
  }

  private static Verdict verdictAfterRepair(Path run, LogBound bound) throws Exception {
    try (RecordedNode node = leader(run)) {
      node.give(new Input.Request(1), new Input.Commit());
      node.give(new NodeInput.AppendUnsynced(2));
      node.release();
      node.disk = new Disk(2, Raft.NOBODY, node.disk.log());
      node.bound = bound;
      node.crashAndRestart();
      node.crashAndRestart();
    }
    assertThat(Files.readString(run.resolve("a.ndjson"))).containsOnlyOnce("LoseData");
    return recordings.verdict(run);
  }

  @Test
  @Tag("ci")
  void a_recording_of_raft_service_is_continued_after_an_upgrade() throws Exception {
    continueRecordingOfRaftService(/* keepsEntry= */ true);

    assertThat(recordings.verdict(folder)).isEqualTo(Verdict.HOLDS);
    Files.delete(folder.resolve("upgrades/a.ndjson"));
    assertThat(recordings.verdict(folder)).isEqualTo(Verdict.INCONCLUSIVE);
  }

  @Test
  @Tag("ci")
  void forgetting_an_entry_that_was_saved_before_an_upgrade_is_a_violation() throws Exception {
    continueRecordingOfRaftService(/* keepsEntry= */ false);

    assertThat(recordings.verdict(folder)).isEqualTo(Verdict.VIOLATED);
  }

  private void continueRecordingOfRaftService(boolean keepsEntry) throws Exception {
    try (RecordedNode node = leader()) {
      node.give(new Input.Request(1));
      if (keepsEntry) {
        node.save();
      }
      node.release();
      for (Path file : RecordingValidator.logs(folder)) {
        Files.writeString(file, EventFormatter.ofRaftService(Files.readString(file)));
      }
      RecordingJournal journal = RecordingJournal.read(folder.resolve(".a.journal"));
      RecordedEvent last = journal.events().getLast();
      Files.write(
          folder.resolve(".a.journal"),
          new RecordingJournal(
                  Files.size(log()), List.of(new PeerChannels().summary(last.clock(), last.disk())))
              .bytes());
      assertThat(recordings.verdict(folder)).isEqualTo(Verdict.HOLDS);
      node.crashAndRestart();
      node.give(ELECTION);
      node.save();
      node.give(new NodeInput.AppendUnsynced(2));
      node.release();
      node.crashAndRestart();
    }
  }

  @Test
  void recovering_a_different_command_is_a_violation() throws Exception {
    try (RecordedNode node = leader()) {
      node.disk = node.core.step(node.state, new Input.Request(2)).orElseThrow().state().disk();
      node.give(new Input.Request(1));
      node.release();
      node.crashAndRestart();
    }

    assertThat(recordings.verdict(folder)).isEqualTo(Verdict.VIOLATED);
  }

  @Test
  void torn_ends_of_log_and_journal_are_repaired() throws Exception {
    try (RecordedNode node = leader()) {
      String whole = Files.readString(log());
      node.give(new Input.Request(1));
      node.beginSave();
      for (Path file : List.of(log(), folder.resolve(".a.journal"))) {
        byte[] bytes = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(bytes, bytes.length - 30));
      }
      node.crashAndRestart();

      assertThat(Files.readString(log())).startsWith(whole);
    }
    assertThat(recordings.verdict(folder)).isEqualTo(Verdict.HOLDS);
  }

  @Test
  void the_journal_stays_small_and_no_line_crosses_a_page() throws Exception {
    try (RecordedNode node = leader()) {
      for (int n = 0; n < 8_000; n++) {
        node.release();
        node.give(new Input.Request(n));
        node.save();
      }
      assertThat(Files.size(folder.resolve(".a.journal"))).isLessThan(Files.size(log()));
      node.crashAndRestart();
    }

    String text = Files.readString(log());
    assertThat(text.lines().filter(line -> line.contains("ClientRequest"))).hasSize(8_000);
    for (int end = 4095; end < text.length(); end += 4096) {
      assertThat(text.charAt(end)).isEqualTo('\n');
    }
  }

  @Test
  void a_disk_with_steps_that_were_not_recorded_is_rejected() throws Exception {
    try (RecordedNode node = leader()) {
      node.disk = node.core.step(node.state, new Input.Request(1)).orElseThrow().state().disk();

      assertThatThrownBy(node::crashAndRestart).hasMessageContaining("lacks steps");
      Files.delete(log());
      assertThatThrownBy(node::crashAndRestart).hasMessageContaining("lacks steps");
    }
  }

  @Test
  @Tag("ci")
  void a_run_with_a_missing_or_truncated_file_is_inconclusive() throws Exception {
    RandomRecordedRun.record(folder, SEED, 300, 5);
    String whole = Files.readString(log());

    for (int length : List.of(4096, 2 * 4096, 2 * 4096 + 30)) {
      Files.writeString(log(), whole.substring(0, length));
      assertThat(recordings.verdict(folder)).as("%d bytes", length).isEqualTo(Verdict.INCONCLUSIVE);
    }
    Files.delete(log());
    assertThat(recordings.verdict(folder)).isEqualTo(Verdict.INCONCLUSIVE);
  }

  @Test
  @Tag("ci")
  void a_run_without_the_file_that_declares_a_server_is_inconclusive() throws Exception {
    try (RecordedNode node = leader()) {
      node.give(new Input.Commit(), new Input.AddLearner(new NodeId("b")));
      node.save();
      node.release();
    }
    Files.delete(folder.resolve("names/b.ndjson"));

    assertThat(recordings.verdict(folder)).isEqualTo(Verdict.INCONCLUSIVE);
  }

  @Test
  @Tag("ci")
  void a_run_that_continues_after_losing_a_step_in_a_power_failure_is_inconclusive()
      throws Exception {
    List<NodeId> both = List.of(A, new NodeId("b"));
    try (RecordedNode a = new RecordedNode(folder, A, both);
        RecordedNode b = new RecordedNode(folder, both.getLast(), both)) {
      Path journal = folder.resolve(".a.journal");
      byte[] syncedLog = Files.readAllBytes(log());
      byte[] syncedJournal = Files.readAllBytes(journal);
      a.give(ELECTION);
      b.receive(a.release().getFirst());
      b.release();
      Files.write(log(), syncedLog);
      Files.write(journal, syncedJournal);
      a.crashAndRestart();
      a.crashAndRestart();
    }

    assertThat(recordings.verdict(folder)).isEqualTo(Verdict.INCONCLUSIVE);
  }

  @Test
  void entries_of_an_earlier_term_can_replace_those_of_a_former_leader_only() {
    DiskSummary overwritten = new DiskSummary(5, A, 0, 7, 2);

    assertThat(overwritten.isAheadOf(new DiskSummary(5, A, 0, 7, 3))).isTrue();
    assertThat(overwritten.isAheadOf(new DiskSummary(5, A, 0, 8, 5))).isFalse();
  }

  @Test
  void the_folder_of_another_cluster_is_rejected() throws Exception {
    try (RecordedNode node = leader()) {
      node.disk = node.core.initial().disk();
      node.run++;

      assertThatThrownBy(node::crashAndRestart)
          .hasMessageContaining("not a recording of this cluster");
    }
  }

  private RecordedNode leader() throws IOException {
    return leader(folder);
  }

  private static RecordedNode leader(Path run) throws IOException {
    RecordedNode node = new RecordedNode(run, A, List.of(A));
    node.give(ELECTION);
    node.save();
    node.release();
    return node;
  }

  private Path log() {
    return folder.resolve("a.ndjson");
  }
}

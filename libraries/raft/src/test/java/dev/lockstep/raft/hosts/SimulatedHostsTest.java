package dev.lockstep.raft.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.raft.upgrade.OldRelease;
import dev.lockstep.testbed.Host;
import dev.lockstep.testbed.TestBed;
import dev.lockstep.testbed.TestBedResult;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs Raft and {@code LogFile} on simulated hosts, as they are and with planted bugs. */
class SimulatedHostsTest {

  private static final long SEED = Long.getLong("seed", 1);
  private static final int RUNS = Integer.getInteger("lockstep.hosts.runs", 20);
  private static final int MAX_RUNS_FOR_A_BUG = 150;

  @TempDir Path folder;

  private TestBed<Void> limit(TestBed<Void> bed, int runs) {
    return bed.seed(SEED).runs(runs).shrinkTime(Duration.ZERO).output(folder);
  }

  @Test
  @Tag("ci")
  void raft_survives_power_failures_of_all_nodes() throws Exception {
    limit(RaftOnHosts.bed(), 1)
        .diskModel("posix")
        .clients(1)
        .schedule("power-off-at-sync n1 1\npower-off-at-change n2 1\npower-off n3")
        .assertHolds();
  }

  @Test
  @Tag("ci")
  void a_log_file_survives_random_faults() throws Exception {
    limit(LogFileOnHosts.bed(), 3).diskModel("posix").assertHolds();
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"ext4", "posix"})
  void both_survive_all_faults(String model) throws Exception {
    Patch.shrinkSegments(folder);

    assertThat(search("raft", model, RUNS)).contains("lockstep-raft: holds");
    assertThat(search("log", model, RUNS)).contains("log-file: holds");
  }

  /** A process that restarts after a failed sync reads bytes that the disk does not have. */
  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"raft", "log"})
  void a_power_failure_after_a_failed_sync_loses_nothing(String system) throws Exception {
    String nodes = system.equals("raft") ? "n1 n2 n3" : "n1";
    String round =
        "fail-sync ALL\nsleep 5000\npower-off ALL\nstart ALL\nsleep 2500\n".replace("ALL", nodes);

    TestBedResult result = limit(bed(system), 3).schedule(round.repeat(3)).run();

    assertThat(result.toString()).contains(": holds (3 runs");
    assertThat(result.folder().resolve("timeline.txt"))
        .content()
        .containsPattern("a sync of \\S+ fails");
  }

  private static TestBed<Void> bed(String system) {
    return system.equals("raft") ? RaftOnHosts.bed() : LogFileOnHosts.bed();
  }

  @Test
  @Tag("long")
  void raft_survives_a_rolling_upgrade_from_the_last_release_under_all_faults() throws Exception {
    Path api = folder.resolve("sources/libraries/raft/src/main/java/dev/lockstep/raft");
    String old =
        OldRelease.compile(
                "ee3587310",
                List.of("core", "impl", "libraries/parts", "libraries/raft"),
                folder,
                List.of(api.resolve("RaftNode.java"), api.resolve("RaftRecovery.java")))
            .toString();

    TestBedResult result =
        limit(RaftOnHosts.bed(host -> host.classPath(old).upgrade(Host::classPath)), RUNS).run();

    assertThat(result.toString()).contains("lockstep-raft: holds", "upgrades: n1, n2, n3\n");
    List<String> timeline = Files.readAllLines(result.folder().resolve("timeline.txt"));
    for (String node : List.of("n1", "n2", "n3")) {
      List<String> starts =
          timeline.stream().filter(line -> line.contains(node + "   log     code: ")).toList();
      assertThat(starts.getFirst()).contains(old);
      assertThat(starts.getLast()).doesNotContain(old);
    }
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "raft, ext4, raft.internal.storage.SegmentedLog, writeAndSync, RecordWriter.sync",
    "raft, ext4, raft.internal.storage.SnapshotStore$DraftWriter, publish, RecordWriter.sync",
    "raft, posix, raft.internal.storage.Manifest, write, RecordWriter.sync",
    "raft, posix, raft.internal.storage.Manifest, write, StorageFolder.sync",
    "raft, ext4, consensus.raft.Raft, rcvRequestVote, Raft.upToDate",
    "log, ext4, parts.LogFile, force, Device.force",
    "log, posix, parts.LogFile, switchToDraft, Device.forceFolder"
  })
  void a_removed_sync_or_check_is_found(
      String system, String model, String type, String caller, String callee) throws Exception {
    Patch.shrinkSegments(folder);
    Patch.removeCalls(folder, type, caller, callee);

    assertThat(search(system, model, MAX_RUNS_FOR_A_BUG))
        .containsPattern("(lockstep-raft|log-file): violated");
  }

  /** Returns the report of a search in a JVM that prefers the patched classes. */
  private String search(String system, String model, int runs) throws Exception {
    Path report = folder.resolve("report.txt");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                folder + File.pathSeparator + System.getProperty("java.class.path"),
                "-Dlockstep.testbed.seed=" + SEED,
                "-Dlockstep.testbed.diskModel=" + model,
                "-Dlockstep.testbed.output=" + folder.resolve("runs"),
                Search.class.getName(),
                system,
                Integer.toString(runs))
            .redirectErrorStream(true)
            .redirectOutput(report.toFile())
            .start();
    try {
      process.waitFor();
    } finally {
      process.destroyForcibly();
    }
    return Files.readString(report);
  }

  /** Performs a number of runs of one system, or fewer if one is violated. */
  static final class Search {
    public static void main(String[] arguments) {
      TestBed<Void> bed = bed(arguments[0]).with("failing-sync");
      bed.runs(Integer.parseInt(arguments[1])).shrinkTime(Duration.ZERO).runAndExit();
    }
  }
}

package dev.lockstep.raft.internal.simulation;

import static dev.lockstep.raft.internal.simulation.SimulationScheduler.MILLI;
import static dev.lockstep.raft.internal.simulation.SimulationScheduler.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.raft.internal.runtime.NodeLimits;
import dev.lockstep.raft.internal.storage.FileDamage;
import dev.lockstep.raft.internal.storage.FolderScan;
import dev.lockstep.raft.internal.storage.MemoryFolder;
import dev.lockstep.raft.internal.wire.CallResult;
import dev.lockstep.raft.internal.wire.ClientFrame;
import dev.lockstep.raft.internal.wire.ClientOperation;
import dev.lockstep.raft.internal.wire.ClusterChange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests backups of a cluster of three nodes, and the clusters restored from them. */
@Tag("ci")
final class BackupScenariosTest {

  private static final NodeLimits LIMITS = new NodeLimits(300, 1_000, 1_000, 20_000, 1_000, 100);

  /** A number of commands after which all nodes have a snapshot and further entries. */
  private static final int MANY = 50;

  private final SimulationScheduler scheduler = new SimulationScheduler(1);
  private final SimulatedCluster cluster =
      new SimulatedCluster(scheduler, 3, LIMITS, 10_000, PlantedFault.NONE, Optional.empty());
  private final List<SimulatedHost> founders = List.copyOf(cluster.hosts);
  private final SimulatedUser user = cluster.addUser(10 * TIMEOUT);
  private final SimulatedUser operator = cluster.addUser(10 * TIMEOUT);

  @ParameterizedTest
  @ValueSource(ints = {0, 3, MANY})
  void a_restored_cluster_grows_and_can_be_restored_again(int commands) {
    load(user, commands);
    SimulatedHost gone = cluster.addHost(Map.of());
    assertDone(operator.change(ClusterChange.Kind.ADD, gone.name));
    long index = leader().status().commitIndex();
    SimulatedBackup backup = backup(operator);
    restoreAll(backup);

    SimulatedUser second = cluster.addUser(10 * TIMEOUT);
    load(second, 2);
    assertThat(leader().status().voters()).hasSize(3);
    assertThat(leader().status().commitIndex()).isGreaterThan(index);
    assertDone(second.change(ClusterChange.Kind.ADD, cluster.addHost(Map.of()).name));
    load(second, 1);

    restoreAll(backup(second));
    load(cluster.addUser(10 * TIMEOUT), 1);
    assertThat(leader().machine.count()).isEqualTo(commands + 4);
    assertThat(cluster.hosts).allMatch(SimulatedHost::isUp);
  }

  @Test
  void old_and_restored_nodes_with_the_same_names_and_addresses_ignore_each_other() {
    load(user, 3);
    SimulatedBackup backup = backup(operator);
    SimulatedHost host = founders.getFirst();
    MemoryFolder original = host.disk;
    replaceDisk(host, backup.restore(host, founders));
    scheduler.run(10 * TIMEOUT);
    assertThat(founders).allMatch(SimulatedHost::isUp);
    assertThat(host.status().voters()).isEmpty();

    founders.subList(1, 3).forEach(each -> replaceDisk(each, backup.restore(each, founders)));
    SimulatedUser second = cluster.addUser(10 * TIMEOUT);
    load(second, 1);
    replaceDisk(host, original);
    scheduler.run(10 * TIMEOUT);
    long term = leader().status().term();
    second.submit(0);
    scheduler.run(10 * TIMEOUT);
    assertThat(second.done).isEqualTo(2);
    assertThat(leader().status().term()).isEqualTo(term);
    assertThat(founders).allMatch(SimulatedHost::isUp);
    assertThat(host.machine.count()).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void old_nodes_do_not_stop_a_node_that_waits_to_be_added_under_an_old_name(int size) {
    SimulatedCluster grown =
        new SimulatedCluster(
            new SimulationScheduler(1), 1, LIMITS, 10_000, PlantedFault.NONE, Optional.empty());
    SimulatedUser first = grown.addUser(10 * TIMEOUT);
    while (grown.hosts.size() < size) {
      assertDone(first.change(ClusterChange.Kind.ADD, grown.addHost(Map.of()).name));
    }
    SimulatedHost restored = grown.hosts.get(0);
    SimulatedHost empty = grown.hosts.get(1);
    MemoryFolder disk = backup(first).restore(restored, List.of(restored));
    empty.crash();
    replaceDisk(restored, disk);
    grown.scheduler.run(10 * TIMEOUT);

    replaceDisk(empty, new MemoryFolder());
    grown.scheduler.run(10 * TIMEOUT);
    assertDone(grown.addUser(10 * TIMEOUT).change(ClusterChange.Kind.ADD, empty.name));
    grown.scheduler.run(10 * TIMEOUT);

    assertThat(grown.hosts).allMatch(SimulatedHost::isUp);
    assertThat(empty.status().voters()).hasSize(2);
    // Three of five old nodes are a majority, which has a leader of its own.
    assertThat(grown.hosts.stream().filter(host -> host.status().role().equals("LEADER")))
        .hasSize(size == 5 ? 2 : 1);
  }

  @Test
  void folders_from_different_backups_or_an_empty_folder_form_no_cluster() {
    load(user, 3);
    SimulatedBackup earlier = backup(operator);
    load(user, 1);
    SimulatedBackup later = backup(operator);
    restoreAll(later);
    SimulatedHost odd = founders.getLast();
    for (MemoryFolder wrong : List.of(earlier.restore(odd, founders), new MemoryFolder())) {
      replaceDisk(odd, wrong);
      scheduler.run(10 * TIMEOUT);
      assertThat(founders).allMatch(host -> host.isUp() && host.status().voters().isEmpty());
    }
    replaceDisk(odd, later.restore(odd, founders));
    load(cluster.addUser(10 * TIMEOUT), 1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_wiped_member_of_a_restored_cluster_stops_even_if_it_is_restored_again(boolean again) {
    load(user, 3);
    SimulatedBackup backup = backup(operator);
    restoreAll(backup);
    SimulatedUser second = cluster.addUser(10 * TIMEOUT);
    load(second, 1);
    SimulatedHost wiped = leader();
    wiped.expectedFailure = "whose data are missing here";
    replaceDisk(wiped, again ? backup.restore(wiped, founders) : new MemoryFolder());
    second.submit(0);
    cluster.await("the others continue", () -> second.done == 2 && !wiped.isUp());
  }

  @Test
  void a_restored_cluster_accepts_neither_an_old_client_nor_its_session() {
    List<byte[]> commands = new ArrayList<>();
    cluster.network.tap =
        (from, to, frame, answer) -> {
          if (isCommand(from, frame)) {
            commands.add(frame);
          }
          return frame;
        };
    load(user, 3);
    SimulatedBackup backup = backup(operator);
    load(user, 1);
    restoreAll(backup);
    assertThat(user.change(ClusterChange.Kind.TRANSFER, "n0").reason()).contains("was restored");

    // Deliver the command that the backup lacks, under its old session, instead of a new one.
    SimulatedUser second = cluster.addUser(10 * TIMEOUT);
    cluster.network.tap =
        (from, to, frame, answer) -> isCommand(from, frame) ? commands.getLast() : frame;
    second.submit(0);
    cluster.await("the call ends", () -> second.open == 0);
    assertThat(founders).allMatch(host -> host.machine.count() == 3);
  }

  @Test
  void a_restore_that_is_interrupted_at_any_point_leaves_no_node_with_part_of_the_data() {
    load(user, MANY);
    SimulatedBackup backup = backup(operator);
    founders.forEach(SimulatedHost::crash);
    SimulatedHost host = founders.getFirst();
    host.expectedFailure = "was interrupted";
    for (int changes = 0; ; changes++) {
      MemoryFolder disk = new MemoryFolder();
      disk.failAfter(changes);
      try {
        backup.restore(disk, host, List.of(host));
        break;
      } catch (IOException e) {
        disk.crash(scheduler.random);
      }
      replaceDisk(host, disk);
      scheduler.run(6 * TIMEOUT);
      assertThat(host.machine.count()).as("after %s changes", changes).isIn(0, MANY);
    }
    assertThat(host.failures).isPositive();
  }

  @Test
  void a_crash_at_any_point_of_the_first_start_loses_nothing_and_does_not_prevent_the_jump() {
    load(user, MANY);
    SimulatedBackup backup = backup(operator);
    SimulatedHost host = founders.getFirst();
    for (int changes = 0; changes == host.failures; changes++) {
      restoreAll(backup);
      host.disk.failAfter(changes);
      cluster.await("the start ends", () -> !host.isUp() || host.machine.count() == MANY);
      host.crash();
      host.start();
      cluster.await("all have all commands", cluster::hasConverged);
      assertThat(host.status().snapshotIndex())
          .isEqualTo(founders.getLast().status().snapshotIndex())
          .isGreaterThan(Integer.MAX_VALUE);
    }
    assertThat(host.failures).isGreaterThan(20);
  }

  @Test
  void a_founder_that_is_damaged_before_the_jump_gets_the_state_from_the_leader()
      throws IOException {
    load(user, 5);
    restoreAll(backup(operator));
    SimulatedHost host = founders.getFirst();
    host.close();
    FileDamage.FLIPPED_BIT.apply(host.disk, "%018d.log".formatted(1), 800);
    host.start();
    assertThat(FolderScan.of(host.disk).unfinishedRepair()).isPresent();

    load(cluster.addUser(10 * TIMEOUT), 1);

    assertThat(host.machine.count()).isEqualTo(6);
  }

  @Test
  void a_slow_backup_outlasts_its_timeout_and_the_compaction_of_the_log() {
    load(user, MANY);
    SimulatedHost leader = leader();
    long term = leader.status().term();
    SimulatedUser impatient = cluster.addUser(2 * TIMEOUT);
    cluster.network.link(leader.name, impatient.host).nanosPerByte = 60_000;
    SimulatedBackup backup = impatient.backup();
    long began = scheduler.now();
    while (backup.result == null) {
      user.submit(200);
      scheduler.run(10 * MILLI);
    }
    assertDone(backup.await());
    assertThat(scheduler.now() - began).isGreaterThan(2 * TIMEOUT);
    assertThat(backup.starts).isGreaterThan(1);
    assertThat(user.failed).isZero();
    assertThat(leader.status().term()).isEqualTo(term);
    backup.checkRestores(3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_backup_survives_a_change_of_leader(boolean crashes) {
    load(user, MANY);
    SimulatedHost leader = leader();
    SimulatedBackup backup = startSlowBackup();
    if (crashes) {
      leader.crash();
    } else {
      SimulatedHost next = founders.get((founders.indexOf(leader) + 1) % 3);
      assertDone(user.change(ClusterChange.Kind.TRANSFER, next.name));
    }
    assertDone(backup.await());
    assertThat(backup.starts).isEqualTo(crashes ? 2 : 1);
    backup.checkRestores(1);
  }

  @Test
  void a_node_forgets_the_backups_of_clients_that_have_vanished_or_failed() {
    load(user, MANY);
    for (int i = 0; i < 5; i++) {
      SimulatedBackup backup = operator.backup();
      backup.capacity = 500;
      assertThat(backup.await().reason()).contains("No space left");
    }
    List<SimulatedBackup> backups = new ArrayList<>();
    cluster.network.link(leader().name, operator.host).nanosPerByte = 10_000;
    for (int i = 0; i < 4; i++) {
      backups.add(operator.backup());
    }
    while (backups.getLast().starts == 0) {
      scheduler.run(MILLI);
    }
    cluster.network.link(operator.host, leader().name).cut();
    assertThat(user.backup().await().reason()).contains("already sending 4 backups");
    assertThat(backups).allMatch(backup -> !backup.isDone());
    scheduler.run(700 * TIMEOUT);
    assertThat(backups).allMatch(backup -> backup.result != null);
    backup(user).checkRestores(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {".snapshot", ".log"})
  void a_backup_succeeds_once_the_leader_has_replaced_a_damaged_file(String suffix)
      throws IOException {
    load(user, MANY);
    SimulatedHost leader = leader();
    for (String name : leader.disk.list()) {
      if (name.endsWith(suffix)) {
        byte[] bytes = leader.disk.bytes(name);
        bytes[bytes.length / 2] ^= 1;
        leader.disk.put(name, bytes);
      }
    }
    SimulatedBackup backup = backup(operator);
    assertThat(backup.starts).isGreaterThan(1);
    backup.checkRestores(1);
    load(user, 1);
  }

  private SimulatedBackup startSlowBackup() {
    cluster.network.link(leader().name, operator.host).nanosPerByte = 100_000;
    SimulatedBackup backup = operator.backup();
    cluster.await("the backup is under way", () -> backup.size() > 0);
    assertThat(backup.result).isNull();
    return backup;
  }

  private static boolean isCommand(String from, byte[] frame) {
    return from.startsWith("user")
        && ClientFrame.decode(frame) instanceof ClientFrame.Request request
        && request.operation() == ClientOperation.SUBMIT;
  }

  private SimulatedHost leader() {
    return founders.stream()
        .filter(host -> host.status().role().equals("LEADER"))
        .findFirst()
        .orElseThrow();
  }

  private static SimulatedBackup backup(SimulatedUser client) {
    SimulatedBackup backup = client.backup();
    assertDone(backup.await());
    return backup;
  }

  private static void assertDone(CallResult result) {
    assertThat(result.outcome()).as(result.reason()).isEqualTo(CallResult.Outcome.DONE);
  }

  private void restoreAll(SimulatedBackup backup) {
    founders.forEach(host -> replaceDisk(host, backup.restore(host, founders)));
  }

  private static void replaceDisk(SimulatedHost host, MemoryFolder disk) {
    host.crash();
    host.disk = disk;
    host.start();
  }

  private void load(SimulatedUser client, int commands) {
    for (int i = 0; i < commands; i++) {
      client.submit(200);
      cluster.await("the call ends", () -> client.open == 0);
    }
    assertThat(client.failed).isZero();
    cluster.await("all have all commands", cluster::hasConverged);
  }
}

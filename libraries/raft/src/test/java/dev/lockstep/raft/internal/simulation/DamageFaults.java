package dev.lockstep.raft.internal.simulation;

import static dev.lockstep.raft.internal.simulation.SimulationScheduler.TIMEOUT;

import dev.lockstep.raft.internal.storage.FileDamage;
import dev.lockstep.raft.internal.storage.FolderScan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.SplittableRandom;

/** Damages the files of simulated hosts, and knows when that may cost a cluster its majority. */
final class DamageFaults {

  private final SimulatedCluster cluster;
  private final SplittableRandom random;

  DamageFaults(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.random = cluster.scheduler.random;
  }

  /**
   * Damages a file of a running or stopped host. Usually no other host is damaged at that time, so
   * that most runs can recover.
   */
  void damage(SimulatedHost host) {
    if (random.nextInt(10) > 0 && cluster.hosts.stream().anyMatch(DamageFaults::isDamaged)) {
      return;
    }
    host.mayBeDamaged = true;
    switch (random.nextInt(4)) {
      case 0 -> host.close();
      case 1 -> host.crash();
      default -> {}
    }
    try {
      FileDamage.applyAtRandom(host.disk, random);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (random.nextInt(3) == 0) {
      // The leader may have the only other copy of what the host has lost.
      cluster.leader().ifPresent(this::crashForLong);
    }
    if (random.nextInt(3) == 0) {
      // The disk fails during the repair, which ends in a power failure.
      host.disk.failAfter(random.nextInt(40));
    }
    cluster.scheduler.after(random.nextLong(TIMEOUT), host::start);
    cluster.scheduler.after(random.nextLong(4 * TIMEOUT), host::start);
  }

  private void crashForLong(SimulatedHost host) {
    host.crash();
    cluster.scheduler.after(random.nextLong(8 * TIMEOUT), host::start);
  }

  /** Returns whether so many hosts have lost data that the others may be no majority. */
  boolean mayLackHealthyMajority() {
    List<SimulatedHost> unhealthy =
        cluster.hosts.stream().filter(DamageFaults::mayHaveLostData).toList();
    return unhealthy.stream().anyMatch(host -> host.wasSoleVoter)
        || (!unhealthy.isEmpty()
            && cluster.hosts.stream()
                .map(host -> host.status().voters().size())
                .allMatch(voters -> voters == 0))
        || cluster.hosts.stream()
            .map(host -> host.status().voters().size())
            .anyMatch(voters -> voters > 0 && 2 * unhealthy.size() >= voters);
  }

  /** A folder that has lost the copy of its watermark may be unable to prove its log complete. */
  private static boolean mayHaveLostData(SimulatedHost host) {
    return host.hasRefused
        || scan(host).unfinishedRepair().isPresent()
        || (host.mayBeDamaged && scan(host).isUnproven());
  }

  private static boolean isDamaged(SimulatedHost host) {
    if (!host.mayBeDamaged) {
      return false;
    }
    FolderScan scan = scan(host);
    return !scan.damage().isEmpty() || scan.unfinishedRepair().isPresent();
  }

  private static FolderScan scan(SimulatedHost host) {
    try {
      return FolderScan.of(host.disk);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

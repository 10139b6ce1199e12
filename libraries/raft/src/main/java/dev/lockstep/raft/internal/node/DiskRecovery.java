package dev.lockstep.raft.internal.node;

import dev.lockstep.consensus.raft.Log;
import dev.lockstep.raft.internal.apply.PackedLog;
import dev.lockstep.raft.internal.io.DamagedDataException;
import dev.lockstep.raft.internal.io.RaftStorage;
import dev.lockstep.raft.internal.peer.DiskIdentity;
import dev.lockstep.raft.internal.peer.IndexJump;
import dev.lockstep.raft.internal.peer.RepairApproval;
import dev.lockstep.raft.internal.replica.RecoveredState;
import dev.lockstep.raft.internal.runtime.NodeSettings;
import dev.lockstep.raft.internal.wire.WireDecoder;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a node's state from its disk, and repairs the disk first if it is damaged. In a restored
 * cluster, it also makes the {@link IndexJump} once the founders have met.
 */
final class DiskRecovery {

  private static final Logger LOG = LoggerFactory.getLogger(DiskRecovery.class);

  private DiskRecovery() {}

  /** Returns the state on the disk. This method blocks. */
  static RecoveredState recover(NodeSettings settings, RaftStorage storage) throws IOException {
    try {
      return read(storage);
    } catch (DamagedDataException first) {
      try {
        storage.repair(new RepairApproval(settings));
        return read(storage);
      } catch (DamagedDataException second) {
        throw RaftStorage.RepairCheck.refusal(
            String.valueOf(second.getMessage()), "the damage has outlasted a repair");
      }
    }
  }

  private static RecoveredState read(RaftStorage storage) throws IOException {
    RecoveredState state = new RecoveredState();
    storage.recover(state);
    Log log = state.log();
    // A founder whose log is shorter has lost entries, and gets the snapshot from a leader.
    Optional<DiskIdentity> due =
        state
            .savedIdentity()
            .map(bytes -> WireDecoder.decode(bytes, DiskIdentity::read))
            .filter(
                each ->
                    each.admitted() && each.jumpFrom() > 0 && each.jumpFrom() == log.lastIndex());
    if (due.isEmpty()) {
      return state;
    }
    long target = IndexJump.target(due.get());
    PackedLog.write(storage, log.snapshot().index(), log.lastIndex(), target);
    storage.compact(target, log.termAt(log.lastIndex()), new byte[0], false);
    storage.sync();
    LOG.info("{} continues the restored log after index {}", due.get().name(), target);
    return read(storage);
  }
}

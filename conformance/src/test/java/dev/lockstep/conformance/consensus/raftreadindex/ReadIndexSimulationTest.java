package dev.lockstep.conformance.consensus.raftreadindex;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.conformance.consensus.raft.SimulatedReads;
import dev.lockstep.consensus.raft.ReadIndex;
import dev.lockstep.testing.ProtocolTest;
import java.util.stream.Collectors;

/** What clients read of a simulated cluster, with the code as it is and with faults. */
class ReadIndexSimulationTest {

  private static final SimulatedReads READS =
      new SimulatedReads(
          new ReadIndexSubject(3),
          leader ->
              ReadIndexBinding.reads(leader).waiting().stream()
                  .map(waiting -> waiting.read().toString())
                  .collect(Collectors.toSet()),
          leader -> ReadIndex.lastApplied(leader, ReadIndexBinding.reads(leader)));

  @ProtocolTest(of = "raft-read-index")
  void what_clients_see_is_a_register_that_everybody_shares(String protocol) throws Exception {
    assertThat(READS.assertLinearizable()).isPositive();
  }

  /** The property that is stated with indexes and the clients' own view agree. */
  @ProtocolTest(of = "raft-read-index")
  void clients_see_that_a_read_missed_what_was_done(String protocol) throws Exception {
    READS.assertSeenByClients("no-own-commit", 8);
    READS.assertSeenByClients("not-confirmed", 166);
    READS.assertSeenByClients("not-applied", 546);
  }
}

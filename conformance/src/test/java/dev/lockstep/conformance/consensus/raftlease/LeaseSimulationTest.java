package dev.lockstep.conformance.consensus.raftlease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.conformance.consensus.raft.SimulatedReads;
import dev.lockstep.consensus.raft.Lease;
import dev.lockstep.testing.ProtocolTest;
import java.util.stream.Collectors;

/** What clients read of a simulated cluster, with the code as it is and with faults. */
class LeaseSimulationTest {

  private static final SimulatedReads READS =
      new SimulatedReads(
          new LeaseSubject(3),
          leader ->
              LeaseBinding.timing(leader).waiting().stream()
                  .map(waiting -> waiting.read().toString())
                  .collect(Collectors.toSet()),
          leader -> Lease.lastApplied(leader, LeaseBinding.timing(leader)));

  @ProtocolTest(of = "raft-lease")
  void reads_that_ask_nobody_see_all_that_was_done(String protocol) throws Exception {
    assertThat(READS.assertLinearizable()).as("reads that were answered").isGreaterThan(20);
  }

  /** The property that is stated with indexes and the clients' own view agree. */
  @ProtocolTest(of = "raft-lease")
  void clients_see_that_a_read_missed_what_was_done(String protocol) throws Exception {
    READS.assertSeenByClients("not-applied", 7);
    READS.assertSeenByClients("no-own-commit", 5);
  }

  @ProtocolTest(of = "raft-lease")
  void a_fault_breaks_its_property(String protocol) {
    assertThat(READS.firstViolation("votes-at-once", 0)).isEqualTo("PatienceIsKept");
    assertThat(READS.firstViolation("stands-at-once", 0)).isEqualTo("PatienceIsKept");
    assertThat(READS.firstViolation("acks-impatiently", 33)).isEqualTo("PatientWhileLeased");
    assertThat(READS.firstViolation("restarts-impatient", 0)).isEqualTo("PatientWhileLeased");
    assertThat(READS.firstViolation("restarts-sooner", 22)).isEqualTo("PatientWhileLeased");
  }
}

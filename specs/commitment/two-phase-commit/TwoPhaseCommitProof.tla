------------------------- MODULE TwoPhaseCommitProof ------------------------
(***************************************************************************)
(* Two-phase commit is atomic for any number of participants.  There is    *)
(* one decision, the one on the coordinator's disk.  It is a commit only   *)
(* if all have voted yes, and who has voted yes does what that decision    *)
(* says.                                                                   *)
(***************************************************************************)
EXTENDS TwoPhaseCommit

\* Every change is written to disk in the same step, and read at a restart.
MemoryIsDisk ==
  /\ tmState \in {tmLog, "crashed"}
  /\ \A r \in RM : rmState[r] \in {rmLog[r], "crashed"}

\* A participant logs its yes before it sends it, and may then abort only on
\* the coordinator's order.  A commit needs the yes of all.
YesStands ==
  \A r \in RM :
    InFlight("Prepared", r) \/ r \in tmPrepared \/ tmLog = "committed" =>
      \/ rmLog[r] \in {"prepared", "committed"}
      \/ rmLog[r] = "aborted" /\ tmLog = "aborted"

\* The coordinator logs a commit before it says so, and never takes it back.
CommitIsLogged ==
  \A r \in RM :
    InFlight("Commit", r) \/ rmLog[r] = "committed" => tmLog = "committed"

\* The same holds for an abort, so the two orders are never both in flight.
AbortIsLogged == \A r \in RM : InFlight("Abort", r) => tmLog = "aborted"

Inv == TypeOK /\ MemoryIsDisk /\ YesStands /\ CommitIsLogged /\ AbortIsLogged

LEMMA Inv => OneDecision /\ CommitOnlyIfAllVotedYes

THEOREM Spec => /\ [](Inv /\ OneDecision /\ CommitOnlyIfAllVotedYes)
                /\ DecisionStable
                /\ ACSpec
=============================================================================

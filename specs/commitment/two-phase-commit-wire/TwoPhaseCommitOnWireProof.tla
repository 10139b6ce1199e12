---------------------- MODULE TwoPhaseCommitOnWireProof ---------------------
(***************************************************************************)
(* TwoPhaseCommit sends only what is allowed, for any number of            *)
(* participants: what a node has said is in its log.                       *)
(***************************************************************************)
EXTENDS TwoPhaseCommitOnWire, TwoPhaseCommitProof

History == NothingNoted /\ [][Note]_allVars

HistoryTypeOK ==
  /\ said \in [RM -> {"working", "prepared", "refused"}]
  /\ order \in {"none", "commit", "abort"}

OrderIsLogged ==
  /\ order = "commit" => tmLog = "committed"
  /\ order = "abort" => tmLog = "aborted"

VotesAreLogged ==
  \A r \in RM :
    /\ said[r] = "refused" => rmLog[r] = "aborted"
    /\ rmLog[r] = "working" => said[r] = "working"
    /\ rmLog[r] \in {"prepared", "committed"} => said[r] = "prepared"

THEOREM Spec /\ History =>
  [](Inv /\ HistoryTypeOK /\ OrderIsLogged /\ VotesAreLogged) /\ SendsAreAllowed
=============================================================================

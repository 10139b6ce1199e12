----------------------- MODULE TwoPhaseCommitWireProof ----------------------
(***************************************************************************)
(* Messages that follow the rules commit atomically, for any number of     *)
(* participants.                                                           *)
(***************************************************************************)
EXTENDS TwoPhaseCommitWire

CommitsAreOrdered == \A r \in RM : said[r] = "committed" => order = "commit"

THEOREM Spec =>
  [](TypeOK /\ CommitOnlyIfAllVotedYes /\ CommitsAreOrdered) /\ OrderStable /\ ACSpec
=============================================================================

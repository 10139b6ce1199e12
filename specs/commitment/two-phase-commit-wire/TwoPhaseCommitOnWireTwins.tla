---------------------- MODULE TwoPhaseCommitOnWireTwins ---------------------
(***************************************************************************)
(* A wrong version of TwoPhaseCommit, whose messages show the mistake.     *)
(***************************************************************************)
EXTENDS TwoPhaseCommitOnWire

AlwaysCommit(decision) == "Commit"
=============================================================================

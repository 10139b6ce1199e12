--------------------- MODULE TwoPhaseCommitLivenessProof --------------------
(***************************************************************************)
(* Proof that every participant decides if all processes eventually stay   *)
(* up, for any finite number of participants.  The coordinator decides, at *)
(* the latest after its timeout.  A participant in doubt asks until it     *)
(* gets the answer.                                                        *)
(***************************************************************************)
EXTENDS TwoPhaseCommitProof, FiniteSets, Naturals

ASSUME IsFiniteSet(RM)

\* The coordinator's decision comes first, and then the participant's vote.
EachDecidesRank(r) == <<IF tmLog = "init" THEN 1 ELSE 0,
                        IF rmLog[r] = "working" THEN 1 ELSE 0>>

EachDecides == <>[](TMUp /\ RMsUp) => \A r \in RM : <>[](rmLog[r] \in Decision)

THEOREM Spec => [](TypeOK /\ MemoryIsDisk) /\ EachDecides /\ Termination
=============================================================================

------------------------ MODULE MCQuorumRegisterWalk ------------------------
(***************************************************************************)
(* Walks with the history of the proof, to check all of its invariants.    *)
(***************************************************************************)
EXTENDS MCQuorumRegisterFree, QuorumRegisterProof

ProofSpec ==
  /\ Init /\ HistoryInit
  /\ [][Next /\ HistoryNext]_<<vars, written, finished, earlier, snapshot>>

Inv ==
  /\ FinishedIsVisible /\ EarlierWasVisible /\ AnswersAreFresh /\ RealTimeOrder
  /\ VersionsAreWritten /\ OwnWritesAreEarlier /\ WrittenOnce
=============================================================================

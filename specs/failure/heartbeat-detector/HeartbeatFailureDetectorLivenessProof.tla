---------------- MODULE HeartbeatFailureDetectorLivenessProof ---------------
(***************************************************************************)
(* Proof that the detector is eventually perfect, for all bounds and       *)
(* timeouts.  After a crash, the heartbeats in flight run out, and the     *)
(* silence reaches the timeout.  Without a crash, each false suspicion     *)
(* lengthens the timeout, until it exceeds the bound on delays.            *)
(***************************************************************************)
EXTENDS HeartbeatFailureDetectorProof

CompletenessRank ==
  <<CopiesIn(Alive, msgs), MaxTimeout - silence, IF suspected THEN 0 ELSE 1>>

SuspicionsEnd == []up => []<>(~ suspected)

BoundArrives == <>[]gst

BoundIsKept == []up => <>[](quiet <= Delta)

\* A suspicion ends with the next heartbeat, which lengthens the timeout.
AccuracyRank == <<MaxTimeout - timeout, IF suspected /\ timeout = MaxTimeout THEN 1 ELSE 0>>

THEOREM Spec => /\ []Inv
                /\ Completeness
                /\ SuspicionsEnd /\ BoundArrives /\ BoundIsKept /\ Accuracy

IsSmall == CopiesIn(Alive, msgs) <= 2
=============================================================================

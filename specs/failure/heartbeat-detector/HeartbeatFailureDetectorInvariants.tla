----------------- MODULE HeartbeatFailureDetectorInvariants -----------------
(***************************************************************************)
(* Inv of the proof, and what no single state shows: where heartbeats come *)
(* from, and what they alone can cause.                                    *)
(***************************************************************************)
EXTENDS HeartbeatFailureDetectorProof

\* A heartbeat proves that its sender ran when it was sent.
SentByLiving == CopiesIn(Alive, msgs') > CopiesIn(Alive, msgs) => up

\* Only a heartbeat ends a silence or a suspicion, and each one does so once.
TrustNeedsHeartbeat ==
  quiet' < quiet \/ (suspected /\ ~ suspected')
    => CopiesIn(Alive, msgs') + 1 = CopiesIn(Alive, msgs) /\ quiet' = 0

\* Once the bound holds, it does so for good.
BoundStays == gst => gst' /\ (up /\ quiet' > quiet => quiet' <= Delta)

StepsHaveCauses == [][SentByLiving /\ TrustNeedsHeartbeat /\ BoundStays]_vars
=============================================================================

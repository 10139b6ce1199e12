-------------------------- MODULE MCMultiPaxosLive --------------------------
(***************************************************************************)
(* Bounds for the walk that checks liveness.  The last ballot cannot be    *)
(* repeated, so its owner must stay up and its election must lose no       *)
(* message.                                                                *)
(***************************************************************************)
EXTENDS MCMultiPaxos

MayCrashUnlessLast(i) == i \in CandidateLast => BeforeLast
MayLoseUnlessLast(m)  == m.type \in {"Prepare", "Promise"} => m.bal < Max(Ballots)
=============================================================================

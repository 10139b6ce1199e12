------------------- MODULE MCViewstampedReplicationLossy --------------------
(***************************************************************************)
(* Message loss in the walk that checks liveness.                          *)
(***************************************************************************)
EXTENDS MCViewstampedReplication

CONSTANT MaxLosses
VARIABLE losses \* the number of messages lost so far

\* A view change is repeated only in a later view, so the last one must succeed.
MayLoseUnlessLast(m) ==
  /\ losses < MaxLosses
  /\ m.type \in {"StartViewChange", "DoViewChange"} => m.view < MaxView

\* The losses are limited, so that a random behaviour settles.
CountLoss == losses' = losses + Cardinality(msgs \ msgs')

LossySpec == Init /\ losses = 0 /\ [][Next /\ CountLoss]_<<vars, losses>> /\ Fairness
=============================================================================

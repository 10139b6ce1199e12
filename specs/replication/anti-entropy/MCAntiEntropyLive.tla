-------------------------- MODULE MCAntiEntropyLive -------------------------
(***************************************************************************)
(* Walks (random searches) that check liveness.                            *)
(***************************************************************************)
EXTENDS MCAntiEntropy

Five == [r1 |-> 1, r2 |-> 2, r3 |-> 3, r4 |-> 4, r5 |-> 5]

\* The keys are numbers, and key k gets at most k versions. If all keys ended
\* with the same number, a replica that confuses their numbers would go unnoticed.
WantsToWriteUnevenly(r, k, v) == WantsToWriteInTime(r, k, v) /\ NumberOf(r, k) < k

WantsToDeleteUnevenly(r, k) == WantsToDeleteInTime(r, k) /\ NumberOf(r, k) < k
=============================================================================

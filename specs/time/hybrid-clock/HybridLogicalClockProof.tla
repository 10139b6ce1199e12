----------------------- MODULE HybridLogicalClockProof ----------------------
(***************************************************************************)
(* Stamps only rise, for any number of processes and whatever their        *)
(* physical clocks do.  An event takes a stamp after all that it knows,    *)
(* and raises the floor on disk above that stamp.  So a crash, which falls *)
(* back on the floor, moves the stamp forward.                             *)
(***************************************************************************)
EXTENDS HybridLogicalClock

\* A message carries a stamp that its sender had, and a full count carries
\* over into the time.
SentCountFits == \A m \in msgs : m.stamp.c <= MaxCount

Inv == TypeOK /\ BelowFloor /\ CountFits /\ SentCountFits

THEOREM Spec => /\ []Inv
                /\ StampAdvances /\ LaterThanSent
                /\ NobodyFollows /\ TimeIsKnown
=============================================================================

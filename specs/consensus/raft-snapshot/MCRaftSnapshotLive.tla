------------------------- MODULE MCRaftSnapshotLive -------------------------
(***************************************************************************)
(* Fairness for the walk that checks liveness with more than two chunks.   *)
(***************************************************************************)
EXTENDS MCRaftSnapshot

\* Duplicates of two late responses could move the leader's offset back and
\* forth for ever.  So the leader must also receive the follower's other responses.
LiveSpec ==
  /\ CatchUpSpec
  /\ \A j \in Far, next \in 0..ImageSize - 1 :
       SF_snapshotVars(\E m \in msgs : /\ RcvStored(First, m)
                                       /\ m.from = j /\ m.next = next)
=============================================================================

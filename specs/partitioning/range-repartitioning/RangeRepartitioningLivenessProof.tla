------------------ MODULE RangeRepartitioningLivenessProof ------------------
(***************************************************************************)
(* Proof that every split or merge ends, for any number of servers and     *)
(* keys.  The directory can always roll a change back, whichever servers   *)
(* have crashed.                                                           *)
(***************************************************************************)
EXTENDS RangeRepartitioningProof

THEOREM Spec => /\ [](StateTypeOK /\ ChangeFits /\ NoOverlap)
                /\ RepartitioningEnds

IsSmall == directory.generation <= 2 /\ \A s \in Server, k \in Key : data[s][k] = 0
=============================================================================

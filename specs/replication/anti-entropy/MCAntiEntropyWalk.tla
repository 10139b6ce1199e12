-------------------------- MODULE MCAntiEntropyWalk -------------------------
(***************************************************************************)
(* Walks (random searches) that check the refinement.                      *)
(***************************************************************************)
EXTENDS MCAntiEntropyFreeHistory

\* The refinement tries every subset of the versions in each step.
FewVersions == InBounds /\ Cardinality(UNION {done[r] : r \in Replica}) <= 6
=============================================================================

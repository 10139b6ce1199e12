----------------------- MODULE MCConsistentHashingWalk ----------------------
(***************************************************************************)
(* Walks (random searches) on a ring that is too large to try every set of *)
(* points.                                                                 *)
(***************************************************************************)
EXTENDS MCConsistentHashingFree

Six == [n1 |-> 1, n2 |-> 2, n3 |-> 3, n4 |-> 4, n5 |-> 5, n6 |-> 6]

\* One to three points, with equal distances between them.
SpreadPlaces == {{p, (p + d) % Size, (p + 2 * d) % Size} : p \in Position, d \in {0, 1, 6}}
=============================================================================

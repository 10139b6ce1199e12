------------------------ MODULE MCGlobalSnapshotFree ------------------------
(***************************************************************************)
(* The systems of the free models and of the random walks.                 *)
(***************************************************************************)
EXTENDS MCGlobalSnapshot

ThreeOfThree == [p1 |-> 3, p2 |-> 0, p3 |-> 0]
SixOfFive    == [p1 |-> 3, p2 |-> 2, p3 |-> 1, p4 |-> 0, p5 |-> 0]

\* A ring with two short cuts, where a snapshot needs few markers.
ToFewOfFive ==
  [p1 |-> {"p2", "p4"}, p2 |-> {"p3", "p4"}, p3 |-> {"p4"}, p4 |-> {"p5"}, p5 |-> {"p1"}]

=============================================================================

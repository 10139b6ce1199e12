------------------------ MODULE MCGlobalSnapshotWalk ------------------------
(***************************************************************************)
(* Walks (random searches) that keep the history of the application's      *)
(* steps.                                                                  *)
(***************************************************************************)
EXTENDS MCGlobalSnapshotHistory, MCGlobalSnapshotFree

FiveOfFour == [p1 |-> 3, p2 |-> 1, p3 |-> 1, p4 |-> 0]
=============================================================================

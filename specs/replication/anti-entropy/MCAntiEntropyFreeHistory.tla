---------------------- MODULE MCAntiEntropyFreeHistory ----------------------
(***************************************************************************)
(* The free models with the history that the refinement needs.             *)
(***************************************************************************)
EXTENDS MCAntiEntropyFree, AntiEntropyHistory

\* The step that leaves the bounds is checked too.
VersionsInReach ==
  [key : Key, number : 1..(MaxNumber + 1), writer : Replica,
   val : {{}} \cup {{v} : v \in Value}]
=============================================================================

------------------------- MODULE MCRaftSnapshotFree -------------------------
(***************************************************************************)
(* Free models of RaftSnapshot: all of its steps, from the initial state,  *)
(* within the bounds of MCRaftFree.                                        *)
(***************************************************************************)
EXTENDS MCRaftSnapshot, MCRaftFree

-----------------------------------------------------------------------------
FreeSnapshotNext ==
  \/ Unforced /\ SnapshotNext
  \/ Forced /\ RaftStep

\* For the walk with the code, which sends one batch at a time.
SteadySnapshotCodeSpec ==
  SnapshotInit /\ [][MCSnapshotNext /\ Steady]_snapshotVars
=============================================================================

------------------------ MODULE MCRaftReadIndexFree -------------------------
(***************************************************************************)
(* Free models of RaftReadIndex: all of its steps, from the initial state, *)
(* within the bounds of MCRaftFree.                                        *)
(***************************************************************************)
EXTENDS MCRaftReadIndex, MCRaftFree

-----------------------------------------------------------------------------
FreeReadNext ==
  \/ Unforced /\ ReadNext
  \/ Forced /\ UNCHANGED readVars

WithinRounds == WithinSizes /\ \A i \in Server : readRound[i] <= MaxRound

\* For the walk with the code, which sends one batch at a time.
SteadyReadCodeSpec ==
  ReadInit /\ [][MCReadNext /\ Steady]_allVars
=============================================================================

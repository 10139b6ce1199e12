-------------------------- MODULE MCRaftLeaseFree ---------------------------
(***************************************************************************)
(* Free models of RaftLease: all of its steps, from the initial state,     *)
(* within the bounds of MCRaftFree.                                        *)
(***************************************************************************)
EXTENDS MCRaftLease, MCRaftFree

-----------------------------------------------------------------------------
FreeLeaseNext ==
  \/ Unforced /\ LeaseNext
  \/ Overflow /\ RaftStep
  \/ \E i \in Server : LeaseRestart(i)

WithinRounds == WithinSizes /\ \A i \in Server : leaseRound[i] <= MaxRound

\* For the walk with the code, which sends one batch at a time.
SteadyLeaseCodeSpec ==
  LeaseInit /\ [][MCLeaseNext /\ Steady]_allVars
=============================================================================

---------------------- MODULE MCRaftLeaseTransferFree -----------------------
(***************************************************************************)
(* Free models of RaftLeaseTransfer: all of its steps, from the initial    *)
(* state, within the bounds of MCRaftFree.                                 *)
(***************************************************************************)
EXTENDS MCRaftLeaseTransfer, MCRaftLeaseFree

-----------------------------------------------------------------------------
FreeLeaseTransferNext ==
  \/ Unforced /\ LeaseTransferNext
  \/ Overflow /\ RaftStep /\ LeaseStep
  \/ \E i \in Server : LeaseRestart(i) /\ LeaseStep

\* For the walk with the code, which sends one batch at a time.
SteadyLeaseTransferCodeSpec ==
  LeaseTransferInit /\ [][MCLeaseTransferNext /\ Steady]_leaseTransferVars
=============================================================================

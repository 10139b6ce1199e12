------------------- MODULE MCRaftLeaseTransferFreeHistory -------------------
(***************************************************************************)
(* The free models of MCRaftLeaseTransferFree, with the history.           *)
(***************************************************************************)
EXTENDS MCRaftLeaseTransferFree, RaftLeaseHistory

freeVars == <<leaseTransferVars, known, floor>>

FreeHistorySpec ==
  LeaseTransferInit /\ HistoryStart /\ [][FreeLeaseTransferNext /\ Watch]_freeVars

\* For walks: the network keeps any number of messages.
TransferHistorySpec ==
  LeaseTransferInit /\ HistoryStart /\ [][LeaseTransferNext /\ Watch]_freeVars

SteadySpec ==
  LeaseTransferInit /\ HistoryStart /\ [][LeaseTransferNext /\ Steady /\ Watch]_freeVars
=============================================================================

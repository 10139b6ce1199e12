------------------------- MODULE MCRaftTransferFree -------------------------
(***************************************************************************)
(* Free models of RaftTransfer: all of its steps, from the initial state,  *)
(* within the bounds of MCRaftFree.                                        *)
(***************************************************************************)
EXTENDS MCRaftTransfer, MCRaftFree

-----------------------------------------------------------------------------
FreeTransferNext ==
  \/ Unforced /\ TransferNext
  \/ Forced /\ UNCHANGED transferTo

FreeTransferSpec ==
  TransferInit /\ [][FreeTransferNext]_transferVars

SteadySpec ==
  TransferInit /\ [][TransferNext /\ Steady]_transferVars

\* For the walk with the code, which sends one batch at a time.
SteadyTransferCodeSpec ==
  TransferInit /\ [][MCTransferNext /\ Steady]_transferVars

\* Where messages are lost, terms are counted too, as in MCTimeout.
RcvTimeoutNowInTerms(i, m) ==
  /\ currentTerm[i] < MaxElections
  /\ Cardinality(Elections) < MaxElections
  /\ RcvTimeoutNow(i, m)
=============================================================================

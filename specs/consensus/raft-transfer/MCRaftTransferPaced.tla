------------------------ MODULE MCRaftTransferPaced -------------------------
(***************************************************************************)
(* A walk (a random search) of RaftTransfer in which faults are rare.      *)
(***************************************************************************)
EXTENDS MCRaftTransferFree, MCRaftPaced

pacedVars == <<transferVars, untilFault>>

PacedSpec ==
  /\ TransferInit /\ BeginPace
  /\ [][TransferNext /\ Paced(transferVars, FALSE)]_pacedVars
=============================================================================

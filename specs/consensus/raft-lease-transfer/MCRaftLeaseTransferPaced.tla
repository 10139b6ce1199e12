---------------------- MODULE MCRaftLeaseTransferPaced ----------------------
(***************************************************************************)
(* A walk (a random search) of RaftLeaseTransfer in which faults are rare. *)
(***************************************************************************)
EXTENDS MCRaftLeaseTransferFreeHistory, MCRaftPaced

\* A leader takes no lease during a transfer, so transfers must be rare.  They
\* would seldom complete if the leader could abandon them at once.
BeginsOrAbandons == \E i \in Server : Leader(i)' /\ transferTo'[i] # transferTo[i]

pacedVars == <<freeVars, untilFault>>

PacedSpec ==
  /\ LeaseTransferInit /\ HistoryStart /\ BeginPace
  /\ [][LeaseTransferNext /\ Paced(leaseTransferVars, BeginsOrAbandons) /\ Watch]_pacedVars
=============================================================================

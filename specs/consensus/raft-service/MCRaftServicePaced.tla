------------------------- MODULE MCRaftServicePaced -------------------------
(***************************************************************************)
(* A walk (a random search) of RaftService in which faults are rare.       *)
(***************************************************************************)
EXTENDS MCRaftServiceFree, MCRaftPaced

PacedInit ==
  /\ BeginWithLeader(InitialVoters)
  /\ snapshot = [i \in Server |-> S!NothingCompacted]
  /\ heard = [i \in Server |-> FALSE]
  /\ preVotes = [i \in Server |-> {}]
  /\ contacts = [i \in Server |-> IF Leader(i) THEN InitialVoters ELSE {}]
  /\ I!NoReads
  /\ transferTo = [i \in Server |-> Nobody]

\* Steps that would keep the log and the reads from advancing if they were frequent.
IsRare ==
  \/ AsksNeedlessly(preVotes)
  \/ RemovesVoter
  \/ \E i \in Server : Leader(i)' /\ transferTo'[i] # transferTo[i]

pacedVars == <<historyVars, untilFault>>

PacedSpec ==
  /\ PacedInit /\ H!HistoryStart /\ BeginPace
  /\ [][ServiceNext /\ Paced(serviceVars, IsRare) /\ H!Watch]_pacedVars
=============================================================================

---------------------------- MODULE MCRaftService ---------------------------
(***************************************************************************)
(* Models of RaftService that are compared with the code, and the probes.  *)
(* Each begins in the initial state, and may leave some actions out.       *)
(***************************************************************************)
EXTENDS RaftService, MCRaftFree

CONSTANT MaxRounds          \* how many rounds of questions a leader begins

-----------------------------------------------------------------------------
WithinRounds == \A i \in Server : readRound[i] <= MaxRounds

\* One exchange at a time.  While a message is in flight, it arrives or is lost,
\* and nothing else happens.  The free models and the walks have late messages.
Deliveries ==
  \E m \in msgs :
    \/ RcvRequestPreVote(m.to, m) \/ RcvPreVoteGranted(m.to, m)
    \/ PreVoteRcvRequestVote(m.to, m) \/ ServiceRcvRequestVote(m.to, m) \/ PreVoteRcvVote(m.to, m)
    \/ PreVoteRcvAppendEntries(m.to, m) \/ RcvInstallSnapshot(m.to, m)
    \/ PreVoteRcvAppended(m.to, m) \/ PreVoteRcvRefused(m.to, m) \/ NoteContact(m.to, m)

InTurnNext ==
  \/ msgs = {} /\ AllUp /\ ServiceNext
  \/ Cardinality(msgs) = 1 /\ Deliveries /\ Closed /\ OnlyLeadersRemember
  \/ /\ Cardinality(msgs) = 1
     /\ \E m \in msgs : RcvReadHeartbeat(m.to, m) \/ RcvReadAck(m.to, m) \/ RcvTimeoutNow(m.to, m)
  \/ /\ (\E m \in msgs : LoseMessage(m)) \/ (\E i \in Server : Restart(i))
     /\ UNCHANGED <<touchVars, readVars, transferTo>>

InTurnSpec == ServiceInit /\ [][InTurnNext]_serviceVars

\* After the first election there are only transfers.
AsksOnlyAtFirst == \A i \in Server : preVotes[i] # {} => \A j \in Server : currentTerm[j] = 0

Plain == INSTANCE Raft

\* The code commits all that it can.
AdvanceFully(i, n) ==
  /\ Plain!AdvanceCommitIndex(i, n)
  /\ n < LastIndex(i) => ~ IsQuorum(i, {i} \cup {j \in Server : matchIndex[i][j] > n})

NeverOfTwo(x, y) == FALSE

VoterSymmetry == {p \in ServerSymmetry : \A i \in InitialVoters : p[i] \in InitialVoters}

-----------------------------------------------------------------------------
(* Probes: each must be violated. *)

\* A leader votes for the target of its transfer, which wins.
NeverHandedOver == \A i \in Server : Leader(i) => currentTerm[i] = 1

\* A new server learns from a snapshot that it is a learner.
NeverJoinedBySnapshot ==
  [][\A i \in Server \ InitialVoters :
       snapshot'[i].index > commitIndex[i] => snapshot'[i].image = <<>>]_serviceVars
=============================================================================

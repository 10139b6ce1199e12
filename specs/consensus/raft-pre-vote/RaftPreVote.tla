----------------------------- MODULE RaftPreVote ----------------------------
(***************************************************************************)
(* Raft with pre-vote and check quorum, which avoid needless elections.    *)
(*                                                                         *)
(* In plain Raft, the term of a disconnected server grows with each of its *)
(* timeouts.  When this server returns, its newer term forces the leader   *)
(* to step down, although all other servers can reach the leader.  With    *)
(* pre-vote, a server first asks whether the others would vote for it, and *)
(* starts an election in a new term only if a quorum would.  A server that *)
(* has recently heard from a leader does not respond, and also ignores     *)
(* requests for votes.                                                     *)
(*                                                                         *)
(* As a result, followers stay with a leader whose messages they receive,  *)
(* even if it does not receive theirs and can commit nothing.  A leader    *)
(* therefore checks regularly whether it has heard from a quorum, and      *)
(* steps down if it has not.  This is called check quorum.                 *)
(*                                                                         *)
(* Refines: Raft.  An election has more preconditions here, but each step  *)
(*          is also possible in Raft (RaftSpec below).                     *)
(* Sources: D. Ongaro, "Consensus: Bridging Theory and Practice", 2014,    *)
(*          9.6 for pre-vote, 4.2.3 for servers that ignore requests while *)
(*          they hear from a leader, 6.2 for leaders that step down.       *)
(*                                                                         *)
(* Time:    a flag records whether a server has recently heard from a      *)
(*          leader.  A message from the leader sets the flag.  It may be   *)
(*          cleared at any moment, which models the expiry of the minimum  *)
(*          election timeout.                                              *)
(* Terms:   a pre-vote does not depend on the term of the server that      *)
(*          grants it.  A candidate with an old term learns the newer one  *)
(*          when its vote request is rejected, as in Raft.                 *)
(*                                                                         *)
(* A server that would not grant its vote sends no response.               *)
(***************************************************************************)
EXTENDS Raft

-----------------------------------------------------------------------------
(***************************************************************************)
(* RequestPreVote and PreVoteGranted both carry the term of the election   *)
(* that the asking server wants to start.  RequestPreVote has the same     *)
(* fields as RequestVote.                                                  *)
(***************************************************************************)
PreVoteMessageType == {"RequestPreVote", "PreVoteGranted"}

-----------------------------------------------------------------------------
VARIABLES
  heard,                    \* heard[i]: i recently heard from the leader of its term
  preVotes,                 \* preVotes[i]: the servers that granted i a pre-vote; empty unless i is
                            \* asking for pre-votes
  contacts                  \* contacts[i]: the servers that leader i has heard from since its last
                            \* quorum check

touchVars   == <<heard, preVotes, contacts>>
preVoteVars == <<vars, touchVars>>

-----------------------------------------------------------------------------
PreVoteTypeOK ==
  /\ heard \in [Server -> BOOLEAN]
  /\ preVotes \in [Server -> SUBSET Server]
  /\ contacts \in [Server -> SUBSET Server]
  /\ \A m \in msgs : /\ m.type \in MessageType \cup PreVoteMessageType
                     /\ m.term \in Nat \ {0}
                     /\ {m.from, m.to} \subseteq Server

PreVoteInit ==
  /\ Init
  /\ heard = [i \in Server |-> FALSE]
  /\ preVotes = [i \in Server |-> {}]
  /\ contacts = [i \in Server |-> {}]

-----------------------------------------------------------------------------
(* Helpers. *)

\* Server i is "in touch": it is the leader or has recently heard from one.
InTouch(i) == Leader(i) \/ heard[i]

\* The effect of a Raft step of server i on the variables of this module.  If i
\* enters a new term, heard[i] and preVotes[i] are cleared, because they refer
\* to the old term.  Only a follower keeps heard[i], and only a leader keeps
\* contacts[i].
Keep(i) ==
  LET same == currentTerm'[i] = currentTerm[i]
  IN  /\ heard' = [heard EXCEPT ![i] = @ /\ same /\ role'[i] = "follower"]
      /\ preVotes' = [preVotes EXCEPT ![i] =
                        IF same /\ role'[i] \in {"follower", "candidate"} THEN @ ELSE {}]
      /\ contacts' = [contacts EXCEPT ![i] = IF role'[i] = "leader" THEN @ ELSE {}]

HearFollower(i, j) ==
  /\ contacts' = [contacts EXCEPT ![i] = @ \cup {j}]
  /\ UNCHANGED <<heard, preVotes>>

-----------------------------------------------------------------------------
(* Before an election. *)

\* The minimum election timeout passes without a message from the leader.
LosePatience(i) ==
  /\ heard[i]
  /\ heard' = [heard EXCEPT ![i] = FALSE]
  /\ UNCHANGED <<vars, preVotes, contacts>>

\* Server i asks any other voters whether they would vote for it.  Its term does
\* not change.
AskForPreVotes(i) ==
  /\ role[i] \in {"follower", "candidate"}
  /\ ~ heard[i]
  /\ MayStand(i)
  /\ preVotes' = [preVotes EXCEPT ![i] = {i}]
  /\ Send({[type |-> "RequestPreVote", term |-> currentTerm[i] + 1, from |-> i, to |-> j,
            lastIndex |-> LastIndex(i), lastTerm |-> LastTerm(i)] : j \in Electorate(i) \ {i}})
  /\ UNCHANGED <<diskVars, memoryVars, heard, contacts>>

\* Server i grants a pre-vote if i is not a leader, i has not recently heard
\* from a leader, and the requester's log is up to date.  A pre-vote promises
\* nothing, so i does not record it.
RcvRequestPreVote(i, m) ==
  /\ Up(i)
  /\ InFlight(m, "RequestPreVote", i)
  /\ ~ InTouch(i)
  /\ UpToDate(i, m.lastIndex, m.lastTerm)
  /\ Send({[type |-> "PreVoteGranted", term |-> m.term, from |-> i, to |-> m.from]})
  /\ UNCHANGED <<diskVars, memoryVars, touchVars>>

\* Server i counts a pre-vote if it is still asking and the pre-vote is for its
\* next term.
RcvPreVoteGranted(i, m) ==
  /\ InFlight(m, "PreVoteGranted", i)
  /\ m.term = currentTerm[i] + 1
  /\ preVotes[i] # {}
  /\ preVotes' = [preVotes EXCEPT ![i] = @ \cup {m.from}]
  /\ UNCHANGED <<vars, heard, contacts>>

-----------------------------------------------------------------------------
(* Raft's elections. *)

\* A server starts an election only after a quorum has granted it a pre-vote.
PreVoteTimeout(i) ==
  /\ IsQuorum(i, preVotes[i])
  /\ Timeout(i)
  /\ Keep(i)

\* A server that is a leader, or has recently heard from one, ignores vote
\* requests and does not adopt their term.
PreVoteRcvRequestVote(i, m) ==
  /\ ~ InTouch(i)
  /\ RcvRequestVote(i, m)
  /\ Keep(i)

PreVoteRcvVote(i, m) ==
  /\ RcvVote(i, m)
  /\ Keep(i)

\* A new leader counts the servers that voted for it as the first servers that
\* it has heard from (its contacts).
PreVoteBecomeLeader(i) ==
  /\ BecomeLeader(i)
  /\ contacts' = [contacts EXCEPT ![i] = votesGranted[i]]
  /\ preVotes' = [preVotes EXCEPT ![i] = {}]
  /\ UNCHANGED heard

-----------------------------------------------------------------------------
(* Check quorum. *)

\* The leader has heard from a quorum since its last check.  It stays leader and
\* starts counting again.
CheckQuorum(i) ==
  /\ Leader(i)
  /\ IsQuorum(i, contacts[i] \cup {i})
  /\ contacts' = [contacts EXCEPT ![i] = {}]
  /\ UNCHANGED <<vars, heard, preVotes>>

\* The leader has not heard from a quorum.  It steps down, because the entries
\* that it appends might never be committed.
PreVoteStepDown(i) ==
  /\ ~ IsQuorum(i, contacts[i] \cup {i})
  /\ StepDown(i)
  /\ Keep(i)

-----------------------------------------------------------------------------
(* Raft's replication. *)

\* Any request from a current leader counts as hearing from it, even if the
\* entries are rejected.
PreVoteRcvAppendEntries(i, m) ==
  /\ RcvAppendEntries(i, m)
  /\ IF m.term < currentTerm[i]
       THEN UNCHANGED touchVars
       ELSE /\ heard' = [heard EXCEPT ![i] = TRUE]
            /\ preVotes' = [preVotes EXCEPT ![i] = {}]
            /\ contacts' = [contacts EXCEPT ![i] = {}]

PreVoteRcvAppended(i, m) ==
  /\ RcvAppended(i, m)
  /\ HearFollower(i, m.from)

PreVoteRcvRefused(i, m) ==
  /\ RcvRefused(i, m)
  /\ IF m.term = currentTerm[i] THEN HearFollower(i, m.from) ELSE Keep(i)

-----------------------------------------------------------------------------
(* The environment. *)

PreVoteCrash(i) ==
  /\ Crash(i)
  /\ Keep(i)

-----------------------------------------------------------------------------
PreVoteNext ==
  \/ \E i \in Server :
       \/ LosePatience(i)
       \/ AskForPreVotes(i)
       \/ PreVoteTimeout(i)
       \/ PreVoteBecomeLeader(i)
       \/ CheckQuorum(i)
       \/ PreVoteStepDown(i)
       \/ PreVoteCrash(i)
       \/ Restart(i) /\ UNCHANGED touchVars
       \/ \E value \in Value : ClientRequest(i, value) /\ UNCHANGED touchVars
       \/ \E j \in Server, prev \in 0..LastIndex(i) :
            \E count \in 0..LastIndex(i) - prev :
              AppendEntries(i, j, prev, count) /\ UNCHANGED touchVars
       \/ \E n \in 1..LastIndex(i) : AdvanceCommitIndex(i, n) /\ UNCHANGED touchVars
       \/ \E m \in msgs :
            \/ RcvRequestPreVote(i, m)
            \/ RcvPreVoteGranted(i, m)
            \/ PreVoteRcvRequestVote(i, m)
            \/ PreVoteRcvVote(i, m)
            \/ PreVoteRcvAppendEntries(i, m)
            \/ PreVoteRcvAppended(i, m)
            \/ PreVoteRcvRefused(i, m)
  \/ \E m \in msgs : LoseMessage(m) /\ UNCHANGED touchVars

PreVoteSpec == PreVoteInit /\ [][PreVoteNext]_preVoteVars

-----------------------------------------------------------------------------
(* Safety. *)

\* The flag heard[i] is set only for a follower, and that follower is then not
\* asking for pre-votes.  Only followers and candidates ask for pre-votes.  Only
\* leaders have contacts.
TouchByRole ==
  \A i \in Server :
    /\ heard[i] => role[i] = "follower" /\ preVotes[i] = {}
    /\ preVotes[i] # {} => role[i] \in {"follower", "candidate"}
    /\ contacts[i] # {} => Leader(i)

\* A server starts an election only after a quorum has granted it a pre-vote.
PreVotedByQuorum ==
  [][\A i \in Server :
       currentTerm'[i] # currentTerm[i] /\ role'[i] = "candidate" =>
         IsQuorum(i, preVotes[i])]_preVoteVars

\* The messages that have been sent, if none is lost.  RaftPreVoteHistory has a
\* replacement for runs that lose messages.
SentMessages == msgs

\* Every counted pre-vote was sent for the server's next term.
PreVotesWereSent ==
  \A i \in Server : \A j \in preVotes[i] \ {i} :
    [type |-> "PreVoteGranted", term |-> currentTerm[i] + 1, from |-> j, to |-> i] \in SentMessages

\* A server that is a leader, or has recently heard from one, sends no votes and
\* no pre-votes.
ContentWithLeader ==
  [][\A i \in Server :
       InTouch(i) => \A m \in msgs' \ msgs :
                       m.from = i => m.type \notin {"PreVoteGranted", "Vote"}]_preVoteVars

\* A server grants a pre-vote only on request, and only if the requester's log
\* is at least as up to date as its own.
HopefulOnly ==
  [][\A m \in msgs' \ msgs :
       m.type = "PreVoteGranted" =>
         \E n \in msgs : /\ n.type = "RequestPreVote"
                         /\ n.term = m.term
                         /\ n.from = m.to
                         /\ n.to = m.from
                         /\ UpToDate(m.from, n.lastIndex, n.lastTerm)]_preVoteVars

\* A leader steps down within its term only if it has not heard from a quorum.
StepsDownInNeed ==
  [][\A i \in Server :
       Leader(i) /\ role'[i] = "follower" /\ currentTerm'[i] = currentTerm[i] =>
         ~ IsQuorum(i, contacts[i] \cup {i})]_preVoteVars

\* A leader passes a quorum check only if it has heard from a quorum.
GoesOnInContact ==
  [][\A i \in Server :
       Leader(i)' /\ contacts[i] # {} /\ contacts'[i] = {} =>
         IsQuorum(i, contacts[i] \cup {i})]_preVoteVars

\* Every server in contacts[i] has sent leader i a message in the current term.
ContactsAnswered ==
  \A i \in Server : \A j \in contacts[i] \ {i} :
    \E m \in SentMessages : /\ m.from = j
                            /\ m.to = i
                            /\ m.term = currentTerm[i]
                            /\ m.type \in {"Vote", "Appended", "Refused"}

-----------------------------------------------------------------------------
(***************************************************************************)
(* The property Undisturbed says that a server which returns from a        *)
(* partition cannot depose a leader.  It uses these terms:                 *)
(*                                                                         *)
(* - Told(j, t) is true if j has granted a pre-vote for a term after t.    *)
(* - With(i) is the set of supporters of leader i.  A supporter is in i's  *)
(*   term, is in touch with a leader (see InTouch), and has granted no     *)
(*   pre-vote for a later term.                                            *)
(* - Leader i is "in power" while its supporters form a quorum and no      *)
(*   server has a newer term.                                              *)
(*                                                                         *)
(* A leader can lose power only in a step in which InTouch becomes false   *)
(* for the leader itself or for one of its supporters.                     *)
(***************************************************************************)

Told(j, term) ==
  \/ \E m \in msgs : m.type = "PreVoteGranted" /\ m.from = j /\ m.term > term
  \/ \E k \in Server \ {j} : currentTerm[k] >= term /\ j \in preVotes[k]

With(i) ==
  {j \in Server : /\ currentTerm[j] = currentTerm[i]
                  /\ InTouch(j)
                  /\ ~ Told(j, currentTerm[i])}

InPower(i) ==
  /\ Leader(i)
  /\ IsQuorum(i, With(i))
  /\ \A j \in Server : currentTerm[j] <= currentTerm[i]

\* A leader of the latest term keeps the support of a quorum, unless one of its
\* supporters loses touch with it.
Undisturbed ==
  [][\A i \in Server :
       InPower(i) => \/ InPower(i)'
                     \/ \E j \in With(i) \cup {i} : ~ InTouch(j)']_preVoteVars

-----------------------------------------------------------------------------
(* Refinement. *)

R == INSTANCE Raft WITH msgs <- {m \in msgs : m.type \in MessageType}

RaftSpec == R!Spec

\* States that every step is a step of Raft or leaves Raft's variables
\* unchanged.  A model that does not start in Init cannot check the whole
\* refinement, and checks this property instead.
RaftSteps == [][R!Next]_R!vars

THEOREM PreVoteSpec => /\ []PreVoteTypeOK
                       /\ PreVotedByQuorum
                       /\ ContentWithLeader
                       /\ StepsDownInNeed
                       /\ Undisturbed
                       /\ RaftSpec
=============================================================================

----------------------------- MODULE RaftService ----------------------------
(***************************************************************************)
(* Raft as it runs in a service: with pre-vote and check quorum,           *)
(* membership changes, snapshots, read index and leadership transfer.      *)
(*                                                                         *)
(* The actions are those of the five extensions, with these differences:   *)
(*                                                                         *)
(* - A server that has recently heard from a leader rejects requests for   *)
(*   pre-votes, but still handles requests for votes.  This does not       *)
(*   disrupt the leader, because a candidate either has the pre-votes of a *)
(*   quorum or is the target of a transfer.                                *)
(* - A leader may step down once its own removal is committed.             *)
(* - A leader does not change the membership during a transfer.            *)
(* - A follower counts a snapshot as contact from the leader.  A leader    *)
(*   counts any rejection as contact from a follower, because a follower   *)
(*   that waits for a snapshot can send nothing else.                      *)
(* - The state machine is outside the spec.  The index and term of a       *)
(*   snapshot stand for the machine's state.  The snapshot's image         *)
(*   therefore contains only the configuration, and fits into one message. *)
(*   A read is queued for the state machine behind the committed entries.  *)
(*                                                                         *)
(* The set Server contains all server names that are ever used.  No step   *)
(* depends on a name that has never been in a configuration, so a server   *)
(* need not know this set.                                                 *)
(*                                                                         *)
(* Joins:   RaftPreVote, RaftMembership, RaftMembershipSnapshot,           *)
(*          RaftReadIndex and RaftTransfer.                                *)
(* Source:  D. Ongaro, "Consensus: Bridging Theory and Practice", 2014, in *)
(*          the sections that these modules name.                          *)
(***************************************************************************)
EXTENDS RaftPreVote

-----------------------------------------------------------------------------
CONSTANTS
  InitialVoters,            \* the voters before the first membership change
  Read                      \* the identifiers of reads

ASSUME SomeFounder == InitialVoters # {} /\ InitialVoters \subseteq Server

\* In this module, snapshot[i] has a field image in addition to index and term.
VARIABLES
  reads,                    \* reads[i]: the reads that are pending at leader i
  readRound,                \* readRound[i]: leader i's latest round of read heartbeats
  readAcked,                \* readAcked[i][j]: the latest round that j acknowledged
  transferTo                \* transferTo[i]: the target of leader i's transfer, or Nobody

readVars    == <<reads, readRound, readAcked>>
serviceVars == <<preVoteVars, readVars, transferTo>>

-----------------------------------------------------------------------------
(* The extensions, instantiated with the variables of this module. *)

\* A snapshot is sent in one message, so no server ever holds a partial one.
NothingIncoming == [i \in Server |-> [term |-> 0, index |-> 0, data |-> <<>>]]
NoOffsets       == [i \in Server |-> [j \in Server |-> 0]]

S == INSTANCE RaftMembershipSnapshot WITH
  ImageSize <- 1, incoming <- NothingIncoming, nextOffset <- NoOffsets

\* The index at which M sees entry n of server i's log.  M is the instance of
\* RaftMembership below.  M sees a snapshot as a single entry at the start of
\* the log, however many entries the snapshot replaces.  The logs that M sees
\* therefore stay short, which helps when a recorded run is validated: the cost
\* of checking a membership change does not depend on the log index of the
\* change.
Position(i, n) == IF n < snapshot[i].index THEN 0 ELSE n - snapshot[i].index + 1

M == INSTANCE RaftMembership WITH
  log <- [i \in Server |->
            <<[term |-> snapshot[i].term, value |-> S!ConfigurationOf(snapshot[i])]>> \o log[i]],
  snapshot <- [i \in Server |-> NoSnapshot],
  commitIndex <- [i \in Server |-> Position(i, commitIndex[i])],
  matchIndex <- [i \in Server |-> [j \in Server |-> Position(i, matchIndex[i][j])]]

I == INSTANCE RaftReadIndex WITH lastApplied <- commitIndex

T == INSTANCE RaftTransfer

\* The value of Raft's constant Voters in this module.
LatestVoters(before, entries) == S!LatestVoters(before, entries)

\* The cost of Raft's MayStand and Hint is quadratic in the length of the log.
\* These linear versions replace them when a recorded run is validated.  Every
\* model checks that both versions give the same results.
LinearMayStand(i) ==
  LET done == commitIndex[i] - snapshot[i].index
      open == {n \in done + 1 .. Len(log[i]) : S!IsConfiguration(log[i][n].value)}
  IN  i \in UNION (Voters(snapshot[i], SubSeq(log[i], 1, done))
                     \cup {log[i][n].value.voters : n \in open})

LinearHint(i, prevIndex) ==
  IF prevIndex > LastIndex(i)
    THEN LastIndex(i)
    ELSE snapshot[i].index + Cardinality({n \in DOMAIN log[i] : log[i][n].term < TermAt(i, prevIndex)})

-----------------------------------------------------------------------------
ServiceMessageType ==
  MessageType \cup PreVoteMessageType \cup I!ReadMessageType \cup T!TransferMessageType
    \cup {"InstallSnapshot"}

ServiceTypeOK ==
  /\ S!MembershipSnapshotTypeOK
  /\ \A i \in Server :
       /\ snapshot[i].image = S!ConfigurationIn(snapshot[i].image)
       /\ heard[i] \in BOOLEAN
       /\ preVotes[i] \cup contacts[i] \subseteq Server
       /\ reads[i] \subseteq I!Waiting
       /\ readRound[i] \in Nat
       /\ readAcked[i] \in [Server -> Nat]
       /\ transferTo[i] \in Server \cup {Nobody}
  /\ \A m \in msgs : m.type \in ServiceMessageType /\ {m.from, m.to} \subseteq Server

ServiceInit ==
  /\ S!MembershipSnapshotInit
  /\ heard = [i \in Server |-> FALSE]
  /\ preVotes = [i \in Server |-> {}]
  /\ contacts = [i \in Server |-> {}]
  /\ I!NoReads
  /\ transferTo = [i \in Server |-> Nobody]

-----------------------------------------------------------------------------
(* Additional steps for elections and for the check-quorum mechanism.
   RaftPreVote alone does not allow these steps. *)

\* Server i handles a request for its vote even if it is in touch with a leader.
\* If servers ignored such requests, the target of a leadership transfer would
\* get no votes.
ServiceRcvRequestVote(i, m) ==
  /\ InTouch(i)
  /\ RcvRequestVote(i, m)
  /\ Keep(i)

\* A leader steps down once its own removal from the cluster is committed, even
\* if it still hears from a quorum.  If it stayed leader, its followers would
\* keep hearing from it, so their election timeouts would never expire.
ServiceStepDown(i) ==
  /\ M!Retired(i)
  /\ IsQuorum(i, contacts[i] \cup {i})
  /\ StepDown(i)
  /\ Keep(i)

\* Leader i receives a rejection that plain Raft would ignore, and counts it as
\* contact with the follower.  A follower that waits for a snapshot can send
\* only rejections.  If they did not count, a leader that needs this follower
\* for its quorum would step down merely because the snapshot takes a long time
\* to arrive.
NoteContact(i, m) ==
  /\ InFlight(m, "Refused", i)
  /\ Leader(i)
  /\ m.term = currentTerm[i]
  /\ m.prevIndex # nextIndex[i][m.from] - 1
  /\ HearFollower(i, m.from)
  /\ UNCHANGED vars

-----------------------------------------------------------------------------
(* Membership changes. *)

\* Leader i appends a configuration that differs from the current one at most in
\* the status of server j.  The actions of RaftMembership determine the exact
\* change.
Reconfigures(i, j) ==
  /\ M!MayChange(i)
  /\ LET now == M!ConfigurationOf(i)
     IN  \E next \in [voters   : {now.voters \cup {j}, now.voters \ {j}},
                      learners : {now.learners \cup {j}, now.learners \ {j}}] :
           log' = [log EXCEPT ![i] = Append(@, [term |-> currentTerm[i], value |-> next])]
  /\ UNCHANGED <<currentTerm, votedFor, snapshot, memoryVars, msgs, touchVars>>

\* Leader i adds j as a learner, which receives the log but does not vote.
AddLearner(i, j) == Reconfigures(i, j) /\ M!AddLearner(i, j)

\* Leader i makes j a voter, because this learner has all committed entries.
PromoteLearner(i, j) == Reconfigures(i, j) /\ M!PromoteLearner(i, j)

\* Leader i removes j, which may be i itself, from the configuration.
RemoveServer(i, j) == Reconfigures(i, j) /\ M!RemoveServer(i, j)

-----------------------------------------------------------------------------
(* Snapshots. *)

\* The latest configuration among i's first n entries, as a sequence of one
\* element, or the empty sequence if there is none.
ImageAt(i, n) ==
  LET latest == M!LatestAmong(SubSeq(log[i], 1, n - snapshot[i].index))
  IN  IF latest = 0 THEN snapshot[i].image ELSE <<log[i][latest].value>>

\* Server i replaces its entries up to n by a snapshot, which contains the
\* latest configuration among them.
Compact(i, n) ==
  /\ Up(i)
  /\ n \in snapshot[i].index + 1 .. commitIndex[i]
  /\ snapshot' = [snapshot EXCEPT ![i] =
                    [index |-> n, term |-> TermAt(i, n), image |-> ImageAt(i, n)]]
  /\ log' = [log EXCEPT ![i] = EntriesAfter(i, n, LastIndex(i) - n)]
  /\ UNCHANGED <<currentTerm, votedFor, memoryVars, msgs, touchVars>>

\* Leader i sends its snapshot to j.
InstallSnapshot(i, j, offset, count) ==
  /\ S!InstallSnapshot(i, j, offset, count)
  /\ UNCHANGED touchVars

\* Server i handles a snapshot, and notes that it has heard from the leader.
RcvInstallSnapshot(i, m) ==
  /\ S!RcvInstallSnapshot(i, m)
  /\ IF m.term < currentTerm[i]
       THEN UNCHANGED touchVars
       ELSE /\ heard' = [heard EXCEPT ![i] = TRUE]
            /\ preVotes' = [preVotes EXCEPT ![i] = {}]
            /\ contacts' = [contacts EXCEPT ![i] = {}]

-----------------------------------------------------------------------------
(* Reads. *)

\* A read arrives at leader i, which records its commit index as the read index.
ClientRead(i, read)     == I!ClientRead(i, read)     /\ UNCHANGED <<touchVars, transferTo>>

\* Leader i asks any other voters to confirm its term.
ReadHeartbeat(i, round) == I!ReadHeartbeat(i, round) /\ UNCHANGED <<touchVars, transferTo>>

\* Server i confirms that it is still in the leader's term.
RcvReadHeartbeat(i, m)  == I!RcvReadHeartbeat(i, m)  /\ UNCHANGED <<touchVars, transferTo>>

\* Leader i counts a confirmation of its term.
RcvReadAck(i, m)        == I!RcvReadAck(i, m)        /\ UNCHANGED <<touchVars, transferTo>>

\* A quorum has confirmed the read, so leader i answers it with the state after
\* n entries.
AnswerRead(i, read, n)  == I!AnswerRead(i, read, n)  /\ UNCHANGED <<touchVars, transferTo>>

-----------------------------------------------------------------------------
(* Leadership transfer. *)

\* Leader i begins to hand over to j, and accepts no more client requests.
TransferLeadership(i, j) == T!TransferLeadership(i, j) /\ UNCHANGED <<touchVars, readVars>>

\* The target has the whole log, so leader i tells it to start an election.
SendTimeoutNow(i)        == T!SendTimeoutNow(i)        /\ UNCHANGED <<touchVars, readVars>>

\* Leader i abandons the transfer, and accepts client requests again.
AbandonTransfer(i)       == T!AbandonTransfer(i)       /\ UNCHANGED <<touchVars, readVars>>

\* The target of a transfer starts its election without requesting pre-votes.
RcvTimeoutNow(i, m) == T!RcvTimeoutNow(i, m) /\ Keep(i) /\ UNCHANGED readVars

\* During a transfer, the leader appends no entries, but it may compact its log.
Closed ==
  \A i \in Server : transferTo[i] # Nobody /\ role'[i] = "leader" => LastIndex(i)' = LastIndex(i)

-----------------------------------------------------------------------------
\* The steps that involve neither reads nor transfers.
LogNext ==
  \/ PreVoteNext
  \/ \E i \in Server :
       \/ ServiceStepDown(i)
       \/ \E n \in snapshot[i].index + 1 .. commitIndex[i] : Compact(i, n)
       \/ \E j \in Server :
            \/ AddLearner(i, j)
            \/ PromoteLearner(i, j)
            \/ RemoveServer(i, j)
            \/ InstallSnapshot(i, j, 0, Len(snapshot[i].image))
       \/ \E m \in msgs :
            \/ ServiceRcvRequestVote(i, m)
            \/ NoteContact(i, m)
            \/ RcvInstallSnapshot(i, m)

\* A server that loses its leadership forgets its pending reads and its
\* transfer.
OnlyLeadersRemember ==
  /\ reads' = I!OfLeaders(reads, {})
  /\ readRound' = I!OfLeaders(readRound, 0)
  /\ readAcked' = I!OfLeaders(readAcked, [j \in Server |-> 0])
  /\ T!Keep

ServiceNext ==
  \/ LogNext /\ Closed /\ OnlyLeadersRemember
  \/ \E i \in Server :
       \/ \E read \in Read : ClientRead(i, read) \/ AnswerRead(i, read, commitIndex[i])
       \/ \E round \in {readRound[i], readRound[i] + 1} : ReadHeartbeat(i, round)
       \/ \E j \in Server : TransferLeadership(i, j)
       \/ SendTimeoutNow(i)
       \/ AbandonTransfer(i)
       \/ \E m \in msgs :
            \/ RcvReadHeartbeat(i, m)
            \/ RcvReadAck(i, m)
            \/ RcvTimeoutNow(i, m)

ServiceSpec == ServiceInit /\ [][ServiceNext]_serviceVars

-----------------------------------------------------------------------------
(* Safety properties that apply in addition to those of Raft.  The safety
   properties of reads are in RaftServiceHistory. *)

\* A snapshot records the term of the last entry that it replaces, and the
\* latest configuration among the replaced entries.  This term and this
\* configuration agree with the log of every server that has committed these
\* entries.
ImagesAgree ==
  \A i, j \in Server :
    snapshot[i].index \in snapshot[j].index .. commitIndex[j] =>
      /\ snapshot[i].image = S!ConfigurationIn(S!ImageAt(j, snapshot[i].index))
      /\ snapshot[i].term = TermAt(j, snapshot[i].index)

\* A server becomes a candidate only if the members of some quorum have not
\* recently heard from a leader, or if the server's leader has told it to start
\* an election.
ElectionsAreWanted ==
  [][/\ \A m \in msgs' \ msgs : m.type = "PreVoteGranted" => ~ InTouch(m.from)
     /\ \A i \in Server :
          currentTerm'[i] # currentTerm[i] /\ role'[i] = "candidate" =>
            \/ IsQuorum(i, preVotes[i])
            \/ \E m \in msgs : InFlight(m, "TimeoutNow", i) /\ m.term = currentTerm[i]]_serviceVars

\* The target of a transfer is a voter, because no other server could win.
TargetIsVoter == \A i \in Server : transferTo[i] # Nobody => transferTo[i] \in Electorate(i)

THEOREM ServiceSpec => /\ []ServiceTypeOK
                       /\ []ElectionSafety
                       /\ []LeaderCompleteness
                       /\ []StateMachineSafety
                       /\ []ImagesAgree
                       /\ []TargetIsVoter
                       /\ ElectionsAreWanted
=============================================================================

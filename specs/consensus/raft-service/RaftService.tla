----------------------------- MODULE RaftService ----------------------------
(***************************************************************************)
(* Raft as a service runs it: with pre-vote and check quorum, changes of   *)
(* the members, snapshots, read index and transfer of leadership.          *)
(*                                                                         *)
(* The actions are those of the five extensions.  This is what differs:    *)
(*                                                                         *)
(* - Whoever hears a leader refuses pre-votes, but not votes.  A candidate *)
(*   has the pre-votes of a quorum, or its leader told it to stand.        *)
(* - A leader steps down when its own removal is committed.                *)
(* - A leader that hands over changes no members.                          *)
(* - A snapshot is word from the leader, and any refusal is word from a    *)
(*   follower, which can send nothing else while it waits for a snapshot.  *)
(* - The state machine is outside.  Index and term of a snapshot stand for *)
(*   its state, so an image has only the configuration and is one message. *)
(*   A read takes its turn behind the committed entries.                   *)
(*                                                                         *)
(* Server has all names that are ever used.  No step depends on a name     *)
(* that no configuration has had, so a server need not know this set.      *)
(*                                                                         *)
(* Joins:   RaftPreVote, RaftMembership, RaftMembershipSnapshot,           *)
(*          RaftReadIndex and RaftTransfer.                                *)
(* Source:  D. Ongaro, "Consensus: Bridging Theory and Practice", 2014, in *)
(*          the sections that these modules name.                          *)
(***************************************************************************)
EXTENDS RaftPreVote

-----------------------------------------------------------------------------
CONSTANTS
  InitialVoters,            \* who decides before anything was changed
  Read                      \* the reads, by name

ASSUME SomeFounder == InitialVoters # {} /\ InitialVoters \subseteq Server

\* In snapshot[i] there is an image, too, beside index and term.
VARIABLES
  reads,                    \* reads[i]: what waits for an answer at leader i
  readRound,                \* readRound[i]: the latest round of leader i's questions
  readAcked,                \* readAcked[i][j]: the latest round that j answered
  transferTo                \* transferTo[i]: whom leader i hands over to, or Nobody

readVars    == <<reads, readRound, readAcked>>
serviceVars == <<preVoteVars, readVars, transferTo>>

-----------------------------------------------------------------------------
(* What each extension sees. *)

\* No snapshot is ever there in part.
NothingIncoming == [i \in Server |-> [term |-> 0, index |-> 0, data |-> <<>>]]
NoOffsets       == [i \in Server |-> [j \in Server |-> 0]]

S == INSTANCE RaftMembershipSnapshot WITH
  ImageSize <- 1, incoming <- NothingIncoming, nextOffset <- NoOffsets

\* For RaftMembership, a snapshot is the first entry of the log, however many it
\* stands for.  So a change costs the same at any index when a run is validated.
Position(i, n) == IF n < snapshot[i].index THEN 0 ELSE n - snapshot[i].index + 1

M == INSTANCE RaftMembership WITH
  log <- [i \in Server |->
            <<[term |-> snapshot[i].term, value |-> S!ConfigurationOf(snapshot[i])]>> \o log[i]],
  snapshot <- [i \in Server |-> NoSnapshot],
  commitIndex <- [i \in Server |-> Position(i, commitIndex[i])],
  matchIndex <- [i \in Server |-> [j \in Server |-> Position(i, matchIndex[i][j])]]

I == INSTANCE RaftReadIndex WITH lastApplied <- commitIndex

T == INSTANCE RaftTransfer

\* What Raft's constant Voters is here.
LatestVoters(before, entries) == S!LatestVoters(before, entries)

\* Raft's MayStand and Hint cost the square of the log's length.  These take their
\* place when a run is validated.  Every model checks that they are the same.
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
(* Elections and check quorum: what RaftPreVote alone does not allow. *)

\* Otherwise the target of a transfer would get no votes.
ServiceRcvRequestVote(i, m) ==
  /\ InTouch(i)
  /\ RcvRequestVote(i, m)
  /\ Keep(i)

\* The others would never lose patience with a leader that they have removed.
ServiceStepDown(i) ==
  /\ M!Retired(i)
  /\ IsQuorum(i, contacts[i] \cup {i})
  /\ StepDown(i)
  /\ Keep(i)

\* Raft ignores this refusal.  But a leader that needs the follower for its quorum
\* must not step down only because a snapshot takes long to arrive.
NoteContact(i, m) ==
  /\ InFlight(m, "Refused", i)
  /\ Leader(i)
  /\ m.term = currentTerm[i]
  /\ m.prevIndex # nextIndex[i][m.from] - 1
  /\ HearFollower(i, m.from)
  /\ UNCHANGED vars

-----------------------------------------------------------------------------
(* Members. *)

\* i appends a configuration that differs in j at most.  RaftMembership says how.
Reconfigures(i, j) ==
  /\ M!MayChange(i)
  /\ LET now == M!ConfigurationOf(i)
     IN  \E next \in [voters   : {now.voters \cup {j}, now.voters \ {j}},
                      learners : {now.learners \cup {j}, now.learners \ {j}}] :
           log' = [log EXCEPT ![i] = Append(@, [term |-> currentTerm[i], value |-> next])]
  /\ UNCHANGED <<currentTerm, votedFor, snapshot, memoryVars, msgs, touchVars>>

AddLearner(i, j) == Reconfigures(i, j) /\ M!AddLearner(i, j)

PromoteLearner(i, j) == Reconfigures(i, j) /\ M!PromoteLearner(i, j)

RemoveServer(i, j) == Reconfigures(i, j) /\ M!RemoveServer(i, j)

-----------------------------------------------------------------------------
(* Snapshots. *)

\* The latest configuration among i's first n entries, as a sequence of at most one.
ImageAt(i, n) ==
  LET latest == M!LatestAmong(SubSeq(log[i], 1, n - snapshot[i].index))
  IN  IF latest = 0 THEN snapshot[i].image ELSE <<log[i][latest].value>>

Compact(i, n) ==
  /\ Up(i)
  /\ n \in snapshot[i].index + 1 .. commitIndex[i]
  /\ snapshot' = [snapshot EXCEPT ![i] =
                    [index |-> n, term |-> TermAt(i, n), image |-> ImageAt(i, n)]]
  /\ log' = [log EXCEPT ![i] = EntriesAfter(i, n, LastIndex(i) - n)]
  /\ UNCHANGED <<currentTerm, votedFor, memoryVars, msgs, touchVars>>

InstallSnapshot(i, j, offset, count) ==
  /\ S!InstallSnapshot(i, j, offset, count)
  /\ UNCHANGED touchVars

RcvInstallSnapshot(i, m) ==
  /\ S!RcvInstallSnapshot(i, m)
  /\ IF m.term < currentTerm[i]
       THEN UNCHANGED touchVars
       ELSE /\ heard' = [heard EXCEPT ![i] = TRUE]
            /\ preVotes' = [preVotes EXCEPT ![i] = {}]
            /\ contacts' = [contacts EXCEPT ![i] = {}]

-----------------------------------------------------------------------------
(* Reads. *)

ClientRead(i, read)     == I!ClientRead(i, read)     /\ UNCHANGED <<touchVars, transferTo>>
ReadHeartbeat(i, round) == I!ReadHeartbeat(i, round) /\ UNCHANGED <<touchVars, transferTo>>
RcvReadHeartbeat(i, m)  == I!RcvReadHeartbeat(i, m)  /\ UNCHANGED <<touchVars, transferTo>>
RcvReadAck(i, m)        == I!RcvReadAck(i, m)        /\ UNCHANGED <<touchVars, transferTo>>
AnswerRead(i, read, n)  == I!AnswerRead(i, read, n)  /\ UNCHANGED <<touchVars, transferTo>>

-----------------------------------------------------------------------------
(* Transfer. *)

TransferLeadership(i, j) == T!TransferLeadership(i, j) /\ UNCHANGED <<touchVars, readVars>>
SendTimeoutNow(i)        == T!SendTimeoutNow(i)        /\ UNCHANGED <<touchVars, readVars>>
AbandonTransfer(i)       == T!AbandonTransfer(i)       /\ UNCHANGED <<touchVars, readVars>>

\* The target asks for no pre-votes.
RcvTimeoutNow(i, m) == T!RcvTimeoutNow(i, m) /\ Keep(i) /\ UNCHANGED readVars

\* A leader that hands over appends nothing, but may compact its log.
Closed ==
  \A i \in Server : transferTo[i] # Nobody /\ role'[i] = "leader" => LastIndex(i)' = LastIndex(i)

-----------------------------------------------------------------------------
\* The steps that know nothing of reads and transfers, ...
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

\* ... which end with the leadership.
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
(* Safety, beside that of Raft.  What reads promise is in RaftServiceHistory. *)

\* A snapshot has the configuration of the entries that it stands for, at any server.
ImagesAgree ==
  \A i, j \in Server :
    snapshot[i].index \in snapshot[j].index .. commitIndex[j] =>
      /\ snapshot[i].image = S!ConfigurationIn(S!ImageAt(j, snapshot[i].index))
      /\ snapshot[i].term = TermAt(j, snapshot[i].index)

\* A server stands only if a quorum was without a leader, or its leader told it to.
ElectionsAreWanted ==
  [][/\ \A m \in msgs' \ msgs : m.type = "PreVoteGranted" => ~ InTouch(m.from)
     /\ \A i \in Server :
          currentTerm'[i] # currentTerm[i] /\ role'[i] = "candidate" =>
            \/ IsQuorum(i, preVotes[i])
            \/ \E m \in msgs : InFlight(m, "TimeoutNow", i) /\ m.term = currentTerm[i]]_serviceVars

\* Any other server could not win.
TargetIsVoter == \A i \in Server : transferTo[i] # Nobody => transferTo[i] \in Electorate(i)

THEOREM ServiceSpec => /\ []ServiceTypeOK
                       /\ []ElectionSafety
                       /\ []LeaderCompleteness
                       /\ []StateMachineSafety
                       /\ []ImagesAgree
                       /\ []TargetIsVoter
                       /\ ElectionsAreWanted
=============================================================================

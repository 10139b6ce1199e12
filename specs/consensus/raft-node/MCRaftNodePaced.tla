-------------------------- MODULE MCRaftNodePaced ---------------------------
(***************************************************************************)
(* Walks (random searches) of RaftNode in which faults are rare.           *)
(***************************************************************************)
EXTENDS MCRaftNodeHistory, MCRaftPaced

PacedInit ==
  /\ BeginWithLeader(InitialVoters)
  /\ snapshot = [i \in Server |-> S!NothingCompacted]
  /\ heard = [i \in Server |-> FALSE]
  /\ preVotes = [i \in Server |-> {}]
  /\ contacts = [i \in Server |-> IF Leader(i) THEN InitialVoters ELSE {}]
  /\ I!NoReads
  /\ transferTo = [i \in Server |-> Nobody]
  /\ unsynced = [i \in Server |-> 0]
  /\ bound = [i \in Server |-> NoBound]
  /\ followerReads = [i \in Server |-> {}]
  /\ readRequests = [i \in Server |-> {}]
  /\ chosen = LET entries == log[CHOOSE i \in Server : Leader(i)]
              IN  [n \in DOMAIN entries |-> [entry |-> entries[n], term |-> 1]]
  /\ floor = [i \in Server |-> <<>>]

\* The steps of LoseData with the bounds that a real node has.  The walk sets
\* MaxLossTerm to 0, because trying all arguments would take most of its time.
UsualLoss ==
  /\ untilFault = 0
  /\ \E i \in Server : \E keep \in 0..commitIndex[i] - 1 :
       \E upper \in {LogEnd(i), [index |-> 0, term |-> currentTerm[i] + 1]} :
         /\ \A j \in Server \ {i} : ~ Damaged(j)
         /\ LoseData(i, keep, currentTerm[i] + 1, upper.index, upper.term)

NodeOrLoss == NodeNext \/ UsualLoss

\* A server asks only a leader that can answer.  It begins a further read only
\* if that read must see more entries than its pending ones.
AsksLeader ==
  \A m \in {n \in msgs' \ msgs : n.type = "ReadIndexRequest"} :
    /\ Leader(m.to) /\ HasCommittedInTerm(m.to) /\ commitIndex[m.from] > 0
    /\ Unanswered(m.id) \notin followerReads[m.from] =>
         \A r \in followerReads[m.from] : floor[m.from][r.id] < Len(chosen)

\* Steps that would keep the log and the reads from advancing if they were frequent.
IsRare ==
  \/ AsksNeedlessly(preVotes)
  \/ RemovesVoter
  \/ \E i \in Server : Leader(i)' /\ transferTo'[i] # transferTo[i]
  \/ \E i \in Server : \E r \in followerReads[i] :
       ~ MayAnswer(i, r) /\ \A kept \in followerReads'[i] : kept.id # r.id

pacedVars == <<historyVars, untilFault>>

PacedSpec ==
  /\ PacedInit /\ BeginPace
  /\ [][NodeOrLoss /\ AsksLeader /\ Paced(nodeVars, IsRare) /\ Remember]_pacedVars

-----------------------------------------------------------------------------
\* The first server leads term 1, and the second follows it.  The others, which
\* must be a quorum, have elected the third in term 2, committed its first entry
\* and crashed.  A random search almost never gets here from the initial state.
DeposedInit ==
  LET entries == [n \in 1..2 |-> [term |-> n, value |-> NoOp]]
      BySide(old, new) == [i \in Server |-> IF i \in {First, Second} THEN old ELSE new]
      All(value) == [i \in Server |-> value]
      Match(i, j) == IF i = First /\ j # First THEN 1 ELSE 0
  IN  /\ currentTerm = BySide(1, 2)
      /\ votedFor = BySide(First, Third)
      /\ log = BySide(<<entries[1]>>, entries)
      /\ snapshot = All(S!NothingCompacted)
      /\ role = [BySide("follower", "crashed") EXCEPT ![First] = "leader"]
      /\ votesGranted = All({})
      /\ commitIndex = BySide(1, 0)
      /\ nextIndex = [i \in Server |-> [j \in Server |-> Match(i, j) + 1]]
      /\ matchIndex = [i \in Server |-> [j \in Server |-> Match(i, j)]]
      /\ msgs = {}
      /\ heard = All(FALSE)
      /\ preVotes = All({})
      /\ contacts = [All({}) EXCEPT ![First] = Server]
      /\ I!NoReads
      /\ transferTo = All(Nobody)
      /\ unsynced = All(0)
      /\ bound = All(NoBound)
      /\ followerReads = All({})
      /\ readRequests = All({})
      /\ chosen = [n \in 1..2 |-> [entry |-> entries[n], term |-> n]]
      /\ floor = All(<<>>)

\* The first server never learns that it is deposed, and does not step down.
StaysDeposed == Leader(First)' /\ \A i \in Server \ {First, Second} : ~ Up(i)'

DeposedSpec ==
  /\ DeposedInit /\ BeginPace
  /\ [][NodeNext /\ StaysDeposed /\ AsksLeader /\ Paced(nodeVars, IsRare) /\ Remember]_pacedVars
=============================================================================

---------------------------- MODULE MCRaftPaced -----------------------------
(***************************************************************************)
(* Conditions on the steps of a walk (a random search) that keep faults    *)
(* and elections rare.  The walk then spends its steps on the actions of   *)
(* an extension, most of which need a leader that has committed an entry.  *)
(***************************************************************************)
EXTENDS MCRaftFree

VARIABLE untilFault         \* the number of steps before the next fault is allowed

StepsBetweenFaults == 25

BeginPace == untilFault \in {0, StepsBetweenFaults}

LatestTermHasLeader ==
  \E i \in Server : Leader(i) /\ \A j \in Server : currentTerm[j] <= currentTerm[i]

StartsElection(i) == role'[i] = "candidate" /\ currentTerm'[i] # currentTerm[i]

FollowsTransfer(i) ==
  /\ StartsElection(i)
  /\ \E m \in msgs : m.type = "TimeoutNow" /\ m.to = i /\ m.term = currentTerm[i]

\* A crash, an election that cannot be won, or the end of a leadership other
\* than by a transfer.
IsFaultStep ==
  \/ \E i \in Server : Up(i) /\ ~ Up(i)'
  \/ \E i \in Server : StartsElection(i) /\ ~ IsTakingOffice(i)'
  \/ LatestTermHasLeader /\ ~ LatestTermHasLeader' /\ \A i \in Server : ~ FollowsTransfer(i)

\* Without this limit, the requests of clients would fill the log at once.
FewUncommitted ==
  \A i \in Server :
    Leader(i) /\ Leader(i)' /\ LastIndex(i)' > LastIndex(i) /\ LastIndex(i) >= commitIndex[i] + 2 =>
      \A value \in Value : log'[i] # Append(log[i], [term |-> currentTerm[i], value |-> value])

\* The step changes `state`.  If it is a fault, or if `rare` is true, it comes
\* long after the last such step.
Paced(state, rare) ==
  /\ state' # state
  /\ IF IsFaultStep \/ rare
       THEN untilFault = 0 /\ untilFault' = StepsBetweenFaults
       ELSE untilFault' = Max(untilFault, 1) - 1
  /\ Steady
  /\ FewUncommitted

\* True if a server asks for pre-votes although there is a leader, or gives up
\* the pre-votes that it has.  The argument is the variable preVotes.
AsksNeedlessly(granted) ==
  \E i \in Server :
    /\ granted'[i] = {i}
    /\ granted[i] # {i} \/ \E m \in msgs' \ msgs : m.from = i /\ m.type = "RequestPreVote"
    /\ LatestTermHasLeader \/ granted[i] \ {i} # {}

\* True if a leader removes a voter.  Frequent removals would leave only one.
RemovesVoter ==
  \E i \in Server : Leader(i) /\ log'[i] # log[i] /\ ~ (Electorate(i) \subseteq Electorate(i)')

\* Raft's variables, except snapshot, in a state of term 1.  One of the voters
\* leads and has committed its log, in which it may have added two other servers
\* as learners.  Each learner has either all entries or none.
BeginWithLeader(voters) ==
  \E learners \in {{}, Server \ voters} : \E caughtUp \in SUBSET learners :
    LET leader  == CHOOSE i \in voters : TRUE
        With(set) == [voters |-> voters, learners |-> set]
        values  == IF learners = {} THEN <<NoOp>>
                   ELSE <<NoOp, With({CHOOSE i \in learners : TRUE}), With(learners)>>
        entries == [n \in DOMAIN values |-> [term |-> 1, value |-> values[n]]]
        holders == voters \cup caughtUp
        Match(i, j) == IF i = leader /\ j \in holders \ {i} THEN Len(values) ELSE 0
    IN  /\ currentTerm = [i \in Server |-> IF i \in holders THEN 1 ELSE 0]
        /\ votedFor = [i \in Server |-> IF i \in voters THEN leader ELSE Nobody]
        /\ log = [i \in Server |-> IF i \in holders THEN entries ELSE <<>>]
        /\ role = [i \in Server |-> IF i = leader THEN "leader" ELSE "follower"]
        /\ votesGranted = [i \in Server |-> {}]
        /\ commitIndex = [i \in Server |-> IF i \in holders THEN Len(values) ELSE 0]
        /\ nextIndex = [i \in Server |-> [j \in Server |-> Match(i, j) + 1]]
        /\ matchIndex = [i \in Server |-> [j \in Server |-> Match(i, j)]]
        /\ msgs = {}

Unreplaced == INSTANCE Raft

\* Replaces AppendEntries: the leader sends all entries that a server may lack.
AppendLacking(i, j, prev, count) ==
  /\ prev = Max(nextIndex[i][j] - 1, snapshot[i].index)
  /\ prev + count = LastIndex(i)
  /\ Unreplaced!AppendEntries(i, j, prev, count)
=============================================================================

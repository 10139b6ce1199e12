------------------------------ MODULE RaftTwins -----------------------------
(***************************************************************************)
(* Weak twins of Raft: the protocol with one mistake each.  Most of these  *)
(* mistakes were made in real implementations; the README names them.      *)
(*                                                                         *)
(* Every operator below is a wrong version of the one whose name it starts *)
(* with.  A cfg uses it instead of the right one, and names the one        *)
(* property that must then be violated.  A property that no twin violates  *)
(* would prove nothing, however often it is found to hold.                 *)
(***************************************************************************)
EXTENDS MCRaft

-----------------------------------------------------------------------------
(* Election. *)

\* Half of the servers is enough.
IsQuorumOfHalf(i, servers) ==
  \A voters \in Voters(snapshot[i], log[i]) :
    2 * Cardinality(servers \cap voters) >= Cardinality(voters)

\* As many as decide among three.
IsQuorumOfTwo(i, servers) ==
  \A voters \in Voters(snapshot[i], log[i]) : Cardinality(servers \cap voters) >= 2

\* Everybody has to agree.
IsQuorumOfAll(i, servers) ==
  \A voters \in Voters(snapshot[i], log[i]) : voters \subseteq servers

\* Votes for everybody who asks.
MayVoteForAnybody(i, m) == TRUE

\* Does not compare logs.
UpToDateWhatever(i, lastIndex, lastTerm) == TRUE

\* Of two logs that end in one term, takes the shorter one, too.
UpToDateByTerm(i, lastIndex, lastTerm) == lastTerm >= LastTerm(i)

\* Of two logs, takes the longer one, whatever the terms.
UpToDateByLength(i, lastIndex, lastTerm) == lastIndex >= LastIndex(i)

\* Wants a longer log than its own.
UpToDateIfLonger(i, lastIndex, lastTerm) ==
  lastTerm > LastTerm(i) \/ lastIndex > LastIndex(i)

\* Counts a vote whatever term it was asked for in.
RcvVoteOfAnyTerm(i, m) ==
  /\ Up(i)
  /\ InFlight(m, "Vote", i)
  /\ IF role[i] = "candidate" /\ m.granted
       THEN /\ votesGranted' = [votesGranted EXCEPT ![i] = @ \cup {m.from}]
            /\ UNCHANGED <<currentTerm, votedFor, role, leaderVars>>
       ELSE /\ m.term > currentTerm[i]
            /\ Learn(i, m.term)
            /\ BecomeFollower(i)
  /\ UNCHANGED <<log, snapshot, commitIndex, msgs>>

\* Never wrote its vote to disk.
RestartWithoutVote(i) ==
  /\ role[i] = "crashed"
  /\ role' = [role EXCEPT ![i] = "follower"]
  /\ votedFor' = [votedFor EXCEPT ![i] = Nobody]
  /\ UNCHANGED <<currentTerm, log, snapshot, votesGranted, commitIndex, leaderVars, msgs>>

\* Gives up within its term, and forgets whom it voted for in it.
StepDownWithoutVote(i) ==
  /\ role[i] = "leader"
  /\ BecomeFollower(i)
  /\ votedFor' = [votedFor EXCEPT ![i] = Nobody]
  /\ UNCHANGED <<currentTerm, log, snapshot, commitIndex, msgs>>

\* Begins with an entry of no term.
BecomeLeaderWithoutTerm(i) ==
  /\ role[i] = "candidate"
  /\ IsQuorum(i, votesGranted[i])
  /\ role' = [role EXCEPT ![i] = "leader"]
  /\ votesGranted' = [votesGranted EXCEPT ![i] = {}]
  /\ nextIndex' = [nextIndex EXCEPT ![i] = [j \in Server |-> LastIndex(i) + 1]]
  /\ log' = [log EXCEPT ![i] = Append(@, [term |-> 0, value |-> NoOp])]
  /\ UNCHANGED <<currentTerm, votedFor, snapshot, commitIndex, matchIndex, msgs>>

-----------------------------------------------------------------------------
(* Replication: the leader. *)

\* Puts a request in the place of its last entry.
ClientRequestInstead(i, value) ==
  /\ role[i] = "leader"
  /\ log' = [log EXCEPT ![i][Len(log[i])] = [term |-> currentTerm[i], value |-> value]]
  /\ UNCHANGED <<currentTerm, votedFor, snapshot, memoryVars, msgs>>

\* Runs ahead, and names the term of the entry before those that are not confirmed.
AppendEntriesAfterConfirmed(i, j, prev, count) ==
  /\ role[i] = "leader"
  /\ i # j
  /\ prev >= nextIndex[i][j] - 1
  /\ prev + count <= LastIndex(i)
  /\ Send({[type |-> "AppendEntries", term |-> currentTerm[i], from |-> i, to |-> j,
            prevIndex |-> prev, prevTerm |-> TermAt(i, nextIndex[i][j] - 1),
            entries |-> EntriesAfter(i, prev, count), commit |-> commitIndex[i]]})
  /\ UNCHANGED <<diskVars, memoryVars>>

\* Takes a late confirmation for the latest.
RcvAppendedLate(i, m) ==
  /\ InFlight(m, "Appended", i)
  /\ role[i] = "leader"
  /\ m.term = currentTerm[i]
  /\ matchIndex' = [matchIndex EXCEPT ![i][m.from] = m.matchIndex]
  /\ nextIndex' = [nextIndex EXCEPT ![i][m.from] = Max(@, m.matchIndex + 1)]
  /\ UNCHANGED <<diskVars, role, votesGranted, commitIndex, msgs>>

\* Does not send on from what was confirmed.
RcvAppendedInPlace(i, m) ==
  /\ InFlight(m, "Appended", i)
  /\ role[i] = "leader"
  /\ m.term = currentTerm[i]
  /\ matchIndex' = [matchIndex EXCEPT ![i][m.from] = Max(@, m.matchIndex)]
  /\ UNCHANGED <<diskVars, role, votesGranted, commitIndex, nextIndex, msgs>>

\* Takes a refusal for a confirmation.
RcvRefusedAsConfirmed(i, m) ==
  /\ Up(i)
  /\ InFlight(m, "Refused", i)
  /\ \/ /\ m.term > currentTerm[i]
        /\ Learn(i, m.term)
        /\ BecomeFollower(i)
     \/ /\ m.term = currentTerm[i]
        /\ role[i] = "leader"
        /\ m.prevIndex = nextIndex[i][m.from] - 1
        /\ nextIndex' = [nextIndex EXCEPT ![i][m.from] = m.prevIndex + 1]
        /\ matchIndex' = [matchIndex EXCEPT ![i][m.from] = m.prevIndex]
        /\ UNCHANGED <<currentTerm, votedFor, role, votesGranted>>
  /\ UNCHANGED <<log, snapshot, commitIndex, msgs>>

\* Never goes back.
RcvRefusedIgnored(i, m) ==
  /\ Up(i)
  /\ InFlight(m, "Refused", i)
  /\ m.term > currentTerm[i]
  /\ Learn(i, m.term)
  /\ BecomeFollower(i)
  /\ UNCHANGED <<log, snapshot, commitIndex, msgs>>

\* Commits what a quorum has, of whatever term: figure 8.
AdvanceCommitIndexOfAnyTerm(i, n) ==
  /\ role[i] = "leader"
  /\ n \in commitIndex[i] + 1 .. LastIndex(i)
  /\ IsQuorum(i, {i} \cup {j \in Server : matchIndex[i][j] >= n})
  /\ commitIndex' = [commitIndex EXCEPT ![i] = n]
  /\ UNCHANGED <<diskVars, role, votesGranted, leaderVars, msgs>>

\* Goes on from entry to entry, and stops at the first of an older term.
AdvanceCommitIndexByOne(i, n) ==
  /\ n = commitIndex[i] + 1
  /\ role[i] = "leader"
  /\ n <= LastIndex(i)
  /\ TermAt(i, n) = currentTerm[i]
  /\ IsQuorum(i, {i} \cup {j \in Server : matchIndex[i][j] >= n})
  /\ commitIndex' = [commitIndex EXCEPT ![i] = n]
  /\ UNCHANGED <<diskVars, role, votesGranted, leaderVars, msgs>>

\* Commits what the leader alone has.
AdvanceCommitIndexAlone(i, n) ==
  /\ role[i] = "leader"
  /\ n = LastIndex(i)
  /\ n > commitIndex[i]
  /\ commitIndex' = [commitIndex EXCEPT ![i] = n]
  /\ UNCHANGED <<diskVars, role, votesGranted, leaderVars, msgs>>

-----------------------------------------------------------------------------
(* Replication: a follower. *)

\* Appends wherever its log is long enough.
MatchesByLength(i, prevIndex, prevTerm) == prevIndex <= LastIndex(i)

\* Cuts its log after what was sent, although nothing differs.
MergedAlwaysCut(i, prevIndex, entries) == SubSeq(log[i], 1, prevIndex) \o entries

\* Keeps what it has, and appends only what goes beyond its end.
MergedNeverCut(i, prevIndex, entries) ==
  log[i] \o SubSeq(entries, Len(log[i]) - prevIndex + 1, Len(entries))

\* Looks at the first entry of a message: if it has that, it has what follows.
MergedByFirst(i, prevIndex, entries) ==
  LET known == Len(log[i]) - prevIndex
  IN  IF entries = <<>> \/ (known > 0 /\ log[i][prevIndex + 1] = entries[1])
        THEN log[i] \o SubSeq(entries, known + 1, Len(entries))
        ELSE SubSeq(log[i], 1, prevIndex) \o entries

\* Compares values, too, and so cuts its log at an entry that it has already if
\* the two copies are not equal.
MergedByValue(i, prevIndex, entries) ==
  IF SubSeq(log[i], prevIndex + 1, Min(Len(log[i]), prevIndex + Len(entries))) = entries
    THEN log[i]
    ELSE SubSeq(log[i], 1, prevIndex) \o entries

\* Confirms all that it has, and not what was sent.
ConfirmedUpToOwnTail(i, m) == Len(Merged(i, m.prevIndex, m.entries))

\* Takes a late message's word for how much is committed.
CommittedUpToLateWord(i, m) == Min(m.commit, m.prevIndex + Len(m.entries))

\* Takes for committed what it may not have yet.
CommittedUpToAheadOfLog(i, m) == Max(commitIndex[i], m.commit)
=============================================================================

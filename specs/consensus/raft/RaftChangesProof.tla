-------------------------- MODULE RaftChangesProof --------------------------
(***************************************************************************)
(* The part of the safety proof of Raft with changes of membership that    *)
(* does not depend on how voters change.  RaftMembershipProof and          *)
(* RaftJointProof use it.                                                  *)
(*                                                                         *)
(* All entries that leaders have ever created form a tree.  An entry is    *)
(* identified by its term and index, the root is <<0, 0>>, and every log   *)
(* is a path from the root.  Each entry determines the voters of a server  *)
(* whose log ends with it.  The anchor of an entry is the last entry on    *)
(* its path that was committed when the entry was created.                 *)
(*                                                                         *)
(* Two quorums need not share a server if their voters differ.  The rules  *)
(* for changing the voters guarantee only this: if two logs contain each   *)
(* other's anchors, their voters are so close that their quorums share a   *)
(* server (RelatedAreClose).  A module that extends this one proves that   *)
(* fact and VotersAreRecorded.  The rest of the argument has five parts:   *)
(*                                                                         *)
(* 1. Each server votes at most once in a term.                            *)
(* 2. Every log is a path of the tree.                                     *)
(* 3. A candidate is at least as up to date as the entries that its voters *)
(*    held, unless an earlier leader has dropped them.                     *)
(* 4. A candidate with a quorum has all committed entries of earlier       *)
(*    terms, by induction on the term and then on the index.  Two such     *)
(*    candidates in one term have each other's anchors, so they are equal. *)
(* 5. Servers regard only committed entries as committed.                  *)
(***************************************************************************)
EXTENDS Raft

Term == Nat
Index == Nat

VARIABLES
  bids,                     \* every candidacy so far, with the candidate's last entry
  votes,                    \* <<voter, term, candidate>> for every vote so far
  earlyVotes,               \* the votes that were cast before their term had a leader
  elected,                  \* <<term, leader>> for every election won so far
  won,                      \* the bids with which these leaders stood
  created,                  \* the root, and <<term, index>> for every entry so far
  termAt,                   \* termAt[t][n]: the term of entry n of the leader of t, or 0
  valueOf,                  \* valueOf[t][n]: the value of the entry <<t, n>>
  anchor,                   \* anchor[t][n]: the index of the anchor of that entry
  lastChange,               \* lastChange[t][n]: the index of the last configuration up to it, or 0
  oldVoters,                \* oldVoters[t][n] and newVoters[t][n]: the two sets of voters
  newVoters,                \*   of that configuration, which are equal unless it is joint
  held,                     \* <<j, t, n>>: while in term t, j had the entry <<t, n>>
  committed,                \* the root, and <<t, n>> if the leader of term t committed index n
  decided                   \* <<t, n, l>>: it did so when its log had l entries

pastVars == <<bids, votes, earlyVotes, elected, won, created, termAt, valueOf, anchor,
              lastChange, oldVoters, newVoters, held, committed, decided>>

HadLeader(t) == termAt[t][1] > 0
IsChange(value) == value \notin Value \cup {NoOp}
TermIn(l, n) == IF n \in DOMAIN l THEN l[n].term ELSE 0
BidOf(i) ==
  [term |-> currentTerm[i], server |-> i, lastTerm |-> LastTerm(i), lastIndex |-> Len(log[i])]

Everywhere(x) == [t \in Term |-> [n \in Index |-> x]]

\* The leader that appends an entry in this step, if any, and the entry's value.
Writers == {i \in Server : Len(log'[i]) # Len(log[i]) /\ Leader(i)'}
Writer == CHOOSE i \in Writers : TRUE
NewEntries == {<<currentTerm[i], Len(log[i]) + 1>> : i \in Writers}
Written == log'[Writer][Len(log[Writer]) + 1].value

\* The function f with the value x for the new entry.
Noted(f, x) == [t \in Term |-> [n \in Index |-> IF <<t, n>> \in NewEntries THEN x ELSE f[t][n]]]

\* Like Noted, except that an entry other than a configuration gets the value of
\* its parent.
Inherited(f, x) == Noted(f, IF IsChange(Written) THEN x ELSE f[LastTerm(Writer)][Len(log[Writer])])

\* The extending module gives values to oldVoters and newVoters.
PastInit ==
  /\ bids = {} /\ votes = {} /\ earlyVotes = {} /\ elected = {} /\ won = {}
  /\ held = {} /\ decided = {} /\ created = {<<0, 0>>} /\ committed = {<<0, 0>>}
  /\ termAt = Everywhere(0) /\ valueOf = Everywhere(NoOp)
  /\ anchor = Everywhere(0) /\ lastChange = Everywhere(0)

PastNext ==
  LET voters == {i \in Server : /\ ~ UNCHANGED <<currentTerm[i], votedFor[i]>>
                                /\ votedFor'[i] # Nobody}
      vote(i) == <<i, currentTerm'[i], votedFor'[i]>>
      bidders == {i \in Server : currentTerm'[i] # currentTerm[i] /\ role'[i] = "candidate"}
      safe == {0} \cup {k \in DOMAIN log[Writer] : <<log[Writer][k].term, k>> \in committed}
      own(i) == {n \in DOMAIN log'[i] : log'[i][n].term = currentTerm'[i]}
      committers == {i \in Server : commitIndex'[i] > commitIndex[i] /\ Leader(i)'}
  IN  /\ bids' = bids \cup {[BidOf(i) EXCEPT !.term = currentTerm'[i]] : i \in bidders}
      /\ votes' = votes \cup {vote(i) : i \in voters}
      /\ earlyVotes' = earlyVotes \cup
                         {vote(i) : i \in {j \in voters : ~ HadLeader(currentTerm'[j])}}
      /\ elected' = elected \cup {<<currentTerm[i], i>> : i \in Writers}
      /\ won' = won \cup {BidOf(i) : i \in {j \in Writers : ~ Leader(j)}}
      /\ created' = created \cup NewEntries
      /\ termAt' = [t \in Term |-> IF \E i \in Writers : currentTerm[i] = t
                                    THEN [n \in Index |-> TermIn(log'[Writer], n)]
                                    ELSE termAt[t]]
      /\ valueOf' = Noted(valueOf, Written)
      /\ anchor' = Noted(anchor, CHOOSE k \in safe : \A o \in safe : k >= o)
      /\ lastChange' = Inherited(lastChange, Len(log[Writer]) + 1)
      /\ held' = held \cup UNION {{<<i, currentTerm'[i], n>> : n \in own(i)} :
                                    i \in {j \in Server : log'[j] # log[j]}}
      /\ committed' = committed \cup {<<currentTerm[i], commitIndex'[i]>> : i \in committers}
      /\ decided' = decided \cup
                      {<<currentTerm[i], commitIndex'[i], Len(log[i])>> : i \in committers}

Sent(type) == {m \in msgs : m.type = type}

ServerTypeOK ==
  /\ currentTerm \in [Server -> Nat]
  /\ votedFor \in [Server -> Server \cup {Nobody}]
  /\ \A i \in Server : \A n \in DOMAIN log[i] : log[i][n].term \in Nat \ {0}
  /\ votesGranted \in [Server -> SUBSET Server]
  /\ commitIndex \in [Server -> Nat]
  /\ nextIndex \in [Server -> [Server -> Nat \ {0}]]
  /\ matchIndex \in [Server -> [Server -> Nat]]

HasNumbers(m, fields) == \A field \in fields : field \in DOMAIN m /\ m[field] \in Nat

MessageTypeOK ==
  /\ \A m \in msgs : m.term \in Nat \ {0} /\ {m.from, m.to} \subseteq Server
  /\ \A m \in Sent("RequestVote") : HasNumbers(m, {"lastIndex", "lastTerm"})
  /\ \A m \in Sent("Vote") : "granted" \in DOMAIN m
  /\ \A m \in Sent("AppendEntries") :
       /\ HasNumbers(m, {"prevIndex", "prevTerm", "commit"})
       /\ "entries" \in DOMAIN m /\ \A k \in DOMAIN m.entries : m.entries[k].term \in Nat \ {0}
  /\ \A m \in Sent("Appended") : HasNumbers(m, {"matchIndex"})
  /\ \A m \in Sent("Refused") : HasNumbers(m, {"prevIndex", "hint"})

PastTypeOK ==
  /\ bids \subseteq [term : Term, server : Server, lastTerm : Term, lastIndex : Index]
  /\ won \subseteq bids
  /\ votes \subseteq Server \X Term \X Server
  /\ elected \subseteq Term \X Server
  /\ created \subseteq Term \X Index
  /\ committed \subseteq Term \X Index
  /\ held \subseteq Server \X Term \X Index
  /\ decided \subseteq Term \X Index \X Index
  /\ termAt \in [Term -> [Index -> Term]] /\ \A t \in Term : termAt[t][0] = 0
  /\ anchor \in [Term -> [Index -> Index]]
  /\ lastChange \in [Term -> [Index -> Index]]
  /\ oldVoters \in [Term -> [Index -> SUBSET Server]]
  /\ newVoters \in [Term -> [Index -> SUBSET Server]]

-----------------------------------------------------------------------------
\* 1. Each server votes at most once in a term.

Stands(i, t) == role[i] = "candidate" /\ currentTerm[i] = t

\* A server increments its term when it becomes a candidate, and keeps that term
\* when it wins.
RolesHaveTerms ==
  \A i \in Server : role[i] \in {"candidate", "leader"} => currentTerm[i] > 0

\* A server stands at most once in a term, and its log does not change while it
\* is a candidate.  Its requests describe that log.
BidsAreTrue ==
  /\ \A b \in bids : b.term <= currentTerm[b.server]
  /\ \A i \in Server : role[i] = "candidate" => BidOf(i) \in bids
  /\ \A m \in Sent("RequestVote") :
       /\ m.term <= currentTerm[m.from]
       /\ \A b \in bids : b.term = m.term /\ b.server = m.from =>
            b.lastTerm = m.lastTerm /\ b.lastIndex = m.lastIndex

\* A vote stays on the voter's disk until the voter moves to a higher term.
VotesAreKept ==
  /\ \A <<j, t, c>> \in votes :
       /\ t <= currentTerm[j] /\ t <= currentTerm[c]
       /\ t = currentTerm[j] => votedFor[j] = c
  /\ \A j \in Server : votedFor[j] # Nobody => <<j, currentTerm[j], votedFor[j]>> \in votes

VotesAreKeptUses == <<BidsAreTrue>>

\* No server votes for two candidates in one term, because its vote is on disk.
OneVotePerTerm == \A <<j, t, c>> \in votes, <<k, u, d>> \in votes : j = k /\ t = u => c = d

OneVotePerTermUses == <<VotesAreKept>>

\* Every vote that is sent or counted was really cast in that term.
CountedWereGiven ==
  /\ \A m \in Sent("Vote") : m.granted => <<m.from, m.term, m.to>> \in votes
  /\ \A i \in Server : role[i] = "candidate" =>
       \A j \in votesGranted[i] : <<j, currentTerm[i], i>> \in votes

CountedWereGivenUses == <<VotesAreKept>>

\* All votes of a term are early until that term has a leader.
VotesBeginEarly ==
  /\ earlyVotes \subseteq votes
  /\ \A <<j, t, c>> \in votes : ~ HadLeader(t) => <<j, t, c>> \in earlyVotes

\* A new leader appends an entry immediately, and is never again a candidate in
\* the same term.  Only an elected leader writes termAt.
LeadersWereElected ==
  /\ \A i \in Server : Leader(i) => <<currentTerm[i], i>> \in elected
  /\ \A <<t, i>> \in elected : t <= currentTerm[i] /\ ~ Stands(i, t) /\ HadLeader(t)
  /\ \A t \in Term : HadLeader(t) => \E i \in Server : <<t, i>> \in elected

\* If a candidate has the votes of a quorum, its term has had no leader yet.
\* Part 4 proves this.
WinnerIsFirst ==
  \A i \in Server :
    role[i] = "candidate" /\ IsQuorum(i, votesGranted[i]) =>
      \A n \in Index : termAt[currentTerm[i]][n] = 0

\* No term has two elected leaders.  This follows from WinnerIsFirst.
OneLeaderPerTerm == \A <<t, i>> \in elected, <<u, j>> \in elected : t = u => i = j

OneLeaderPerTermUses == <<WinnerIsFirst, LeadersWereElected>>

LEMMA LeadersWereElected /\ OneLeaderPerTerm => ElectionSafety

Elections ==
  /\ RolesHaveTerms /\ BidsAreTrue /\ VotesAreKept /\ OneVotePerTerm /\ CountedWereGiven
  /\ VotesBeginEarly /\ LeadersWereElected /\ OneLeaderPerTerm

-----------------------------------------------------------------------------
\* 2. Every log is a path of the tree.

\* True if the first n entries of the log l lie on the path of the leader of t.
Follows(l, t, n) == n <= Len(l) /\ \A k \in 1..n : l[k].term = termAt[t][k]

\* The only leader of a term never removes entries, so its path only grows.
LeaderHasItsPath ==
  \A i \in Server : Leader(i) =>
    /\ LastTerm(i) = currentTerm[i]
    /\ \A n \in Index : termAt[currentTerm[i]][n] = TermIn(log[i], n)

LeaderHasItsPathUses == <<WinnerIsFirst, LeadersWereElected, OneLeaderPerTerm, RolesHaveTerms>>

\* Writing combines the facts which imply that a step only adds to the tree.
Writing == RolesHaveTerms /\ WinnerIsFirst /\ LeaderHasItsPath

\* The entries that a leader has sent remain on its path.
AppendsAreOnPath ==
  \A m \in Sent("AppendEntries") :
    /\ HadLeader(m.term)
    /\ termAt[m.term][m.prevIndex] = m.prevTerm /\ (m.prevIndex > 0 => m.prevTerm > 0)
    /\ \A k \in DOMAIN m.entries : m.entries[k].term = termAt[m.term][m.prevIndex + k]

AppendsAreOnPathUses == <<Writing>>

\* Up to any of its entries, a log equals the path of the leader that created
\* that entry.
LogsArePaths == \A i \in Server : \A n \in DOMAIN log[i] : Follows(log[i], log[i][n].term, n)

\* The same is true of the path of a leader, because it was once a log.
PathsFormTree ==
  \A t \in Term, n, k \in Index :
    termAt[t][n] > 0 /\ k <= n => termAt[termAt[t][n]][k] = termAt[t][k]

\* The terms in a log never decrease, because a leader appends entries with its
\* own term, which is the highest that it has seen.
PathsRise ==
  /\ \A t \in Term, n \in Index : termAt[t][n] <= t
  /\ \A t \in Term, k, n \in Index :
       0 < k /\ k <= n /\ termAt[t][n] > 0 => 0 < termAt[t][k] /\ termAt[t][k] <= termAt[t][n]

\* A server has no entry of a term that it has not reached.  A candidate has no
\* entry of its own term either.
LogsAreOfPast ==
  \A i \in Server : \A n \in DOMAIN log[i] :
    log[i][n].term <= currentTerm[i] /\ ~ Stands(i, log[i][n].term)

\* The terms in a log never decrease, because the log is a path.
LogsRise == \A i \in Server : \A k, n \in DOMAIN log[i] : k <= n => log[i][k].term <= log[i][n].term

\* If a follower's entry at prevIndex has the term prevTerm, then the follower
\* also agrees with the leader on all earlier entries.
CheckCoversPrefix ==
  \A m \in Sent("AppendEntries") :
    Matches(m.to, m.prevIndex, m.prevTerm) => Follows(log[m.to], m.term, m.prevIndex)

LEMMA AppendsAreOnPath /\ LogsArePaths /\ PathsFormTree => CheckCoversPrefix
LEMMA LogsArePaths /\ PathsRise => LogsRise

Copying == AppendsAreOnPath /\ CheckCoversPrefix

LogsArePathsUses == <<Writing, Copying, PathsFormTree>>
PathsFormTreeUses == <<Writing, LogsArePaths>>
PathsRiseUses == <<Writing, LogsRise, LogsAreOfPast>>
LogsAreOfPastUses == <<AppendsAreOnPath, PathsRise>>

\* The set `created` lists the entries of the tree.
CreatedIsTree ==
  /\ <<0, 0>> \in created
  /\ \A <<t, n>> \in created : termAt[t][n] = t /\ (t = 0 <=> n = 0)
  /\ \A t \in Term, n \in Index : termAt[t][n] > 0 => <<termAt[t][n], n>> \in created

\* Every entry in a log belongs to the tree.
LogsAreInTree == \A i \in Server : \A n \in DOMAIN log[i] : <<log[i][n].term, n>> \in created

LEMMA LogsArePaths /\ CreatedIsTree => LogsAreInTree

CreatedIsTreeUses == <<Writing, LogsAreInTree>>

\* The same is true of the entries in a request.
SentAreInTree ==
  \A m \in Sent("AppendEntries") : \A k \in DOMAIN m.entries :
    <<m.entries[k].term, m.prevIndex + k>> \in created

\* The last entry of a log belongs to the tree, and its path is that log.
LogsEndInTree ==
  \A i \in Server :
    /\ <<0, 0>> \in created /\ <<LastTerm(i), Len(log[i])>> \in created
    /\ \A k \in DOMAIN log[i] : termAt[LastTerm(i)][k] = log[i][k].term

\* The entry that a leader appends next is on no path yet.
NextIsNew ==
  \A i \in Server : Leader(i) \/ (role[i] = "candidate" /\ IsQuorum(i, votesGranted[i])) =>
    /\ \A t \in Term : termAt[t][Len(log[i]) + 1] # currentTerm[i]
    /\ \A <<t, n>> \in created : t = currentTerm[i] => Leader(i) /\ n <= Len(log[i])
    /\ Leader(i) => \A k \in DOMAIN log[i] : termAt[currentTerm[i]][k] = log[i][k].term

LEMMA AppendsAreOnPath /\ CreatedIsTree => SentAreInTree
LEMMA CreatedIsTree /\ LogsArePaths /\ LogsAreInTree => LogsEndInTree
LEMMA Writing /\ CreatedIsTree => NextIsNew

\* Term and index determine the value of an entry, because a leader creates only
\* one entry at each index.
ValuesAreCopied ==
  /\ \A i \in Server : \A n \in DOMAIN log[i] : log[i][n].value = valueOf[log[i][n].term][n]
  /\ \A m \in Sent("AppendEntries") : \A k \in DOMAIN m.entries :
       m.entries[k].value = valueOf[m.entries[k].term][m.prevIndex + k]

ValuesAreCopiedUses == <<NextIsNew, LogsAreInTree, SentAreInTree>>

LEMMA LogsArePaths /\ ValuesAreCopied => LogMatching

\* A candidate's last entry belongs to the tree, and is of an earlier term.
BidsAreInTree == \A b \in bids : <<b.lastTerm, b.lastIndex>> \in created /\ b.lastTerm < b.term

BidsAreInTreeUses == <<CreatedIsTree, LogsAreInTree, LogsAreOfPast>>

\* True if the path to the entry <<s, m>> contains the entry <<t, n>>.
OnPath(s, m, t, n) == n <= m /\ termAt[s][n] = t

\* An entry has the same voters as the last configuration on its path, and as
\* all entries in between.
VotersAreInherited ==
  /\ \A <<t, n>> \in created : lastChange[t][n] <= n
  /\ \A <<t, n>> \in created, <<s, k>> \in created : OnPath(t, n, s, k) =>
       /\ k = lastChange[t][n] /\ k > 0 => IsChange(valueOf[s][k])
       /\ k >= lastChange[t][n] =>
            oldVoters[s][k] = oldVoters[t][n] /\ newVoters[s][k] = newVoters[t][n]

\* AtEnd(f, i) is the value of f for the last entry of the log of i.
AtEnd(f, i) == f[LastTerm(i)][Len(log[i])]

\* The last entry of a log has the voters of the last configuration in the log.
LogsInheritVoters ==
  \A i \in Server :
    /\ AtEnd(lastChange, i) <= Len(log[i])
    /\ AtEnd(lastChange, i) > 0 => IsChange(log[i][AtEnd(lastChange, i)].value)
    /\ AtEnd(lastChange, i) = 0 =>
         oldVoters[0][0] = AtEnd(oldVoters, i) /\ newVoters[0][0] = AtEnd(newVoters, i)
    /\ \A k \in DOMAIN log[i] : k >= AtEnd(lastChange, i) =>
         /\ oldVoters[log[i][k].term][k] = AtEnd(oldVoters, i)
         /\ newVoters[log[i][k].term][k] = AtEnd(newVoters, i)

LEMMA /\ VotersAreInherited /\ LogsAreInTree /\ LogsEndInTree /\ ValuesAreCopied
      => LogsInheritVoters

VotersAreInheritedUses == <<NextIsNew, LogsEndInTree, LogsInheritVoters>>

\* AtParent(f, i, n) is the value of f for the entry before entry n of i's log.
AtParent(f, i, n) == f[TermIn(log[i], n - 1)][n - 1]

\* That entry belongs to the tree, and its path is the beginning of the log.
ParentsAreOnPath ==
  \A i \in Server : \A n \in DOMAIN log[i] :
    /\ <<TermIn(log[i], n - 1), n - 1>> \in created
    /\ termAt[log[i][n].term][n - 1] = TermIn(log[i], n - 1)
    /\ \A k \in 1..n - 1 : termAt[TermIn(log[i], n - 1)][k] = log[i][k].term

\* So it has the voters of the last configuration before entry n.
ParentsInheritVoters ==
  \A i \in Server : \A n \in DOMAIN log[i] :
    /\ AtParent(lastChange, i, n) < n
    /\ AtParent(lastChange, i, n) > 0 => IsChange(log[i][AtParent(lastChange, i, n)].value)
    /\ AtParent(lastChange, i, n) = 0 =>
         oldVoters[0][0] = AtParent(oldVoters, i, n) /\ newVoters[0][0] = AtParent(newVoters, i, n)
    /\ \A k \in 1..n - 1 : k >= AtParent(lastChange, i, n) =>
         /\ oldVoters[log[i][k].term][k] = AtParent(oldVoters, i, n)
         /\ newVoters[log[i][k].term][k] = AtParent(newVoters, i, n)

LEMMA CreatedIsTree /\ LogsArePaths /\ LogsAreInTree => ParentsAreOnPath
LEMMA /\ VotersAreInherited /\ ParentsAreOnPath /\ LogsEndInTree /\ LogsAreInTree /\ ValuesAreCopied
      => ParentsInheritVoters

\* The tree records the sets of voters that a server uses.  The extending module
\* proves this.
VotersAreRecorded ==
  \A i \in Server : \A recorded \in {AtEnd(oldVoters, i), AtEnd(newVoters, i)} :
    \E voters \in Voters(snapshot[i], log[i]) :
      voters = recorded /\ Cardinality(voters) = Cardinality(recorded)

Tree ==
  /\ LeaderHasItsPath /\ AppendsAreOnPath /\ LogsArePaths /\ PathsFormTree /\ PathsRise
  /\ LogsAreOfPast /\ CreatedIsTree /\ ValuesAreCopied /\ BidsAreInTree /\ VotersAreInherited

-----------------------------------------------------------------------------
\* 3. A candidate is at least as up to date as the entries that its voters held.

\* The set `held` records every entry that a server has in the entry's own term.
HeldIsRecorded ==
  /\ \A <<j, t, n>> \in held : 0 < t /\ t <= currentTerm[j] /\ termAt[t][n] = t
  /\ \A j \in Server : \A n \in DOMAIN log[j] :
       log[j][n].term = currentTerm[j] => <<j, currentTerm[j], n>> \in held

HeldIsRecordedUses == <<Writing, AppendsAreOnPath, LogsArePaths, LogsAreOfPast>>

\* True if the leader of some term in t+1..u lacked the entry <<t, n>>.
WasDropped(t, n, u) == \E w \in Term : t < w /\ w <= u /\ HadLeader(w) /\ termAt[w][n] # t

\* A server keeps an entry as long as all later leaders have it, because a
\* follower truncates its log only at an entry that conflicts with its leader's.
HeldIsKept == \A <<j, t, n>> \in held : TermIn(log[j], n) = t \/ WasDropped(t, n, currentTerm[j])

HeldIsKeptUses == <<Writing, Copying, HeldIsRecorded, LogsArePaths, PathsFormTree>>

\* True if the log of the bid b is at least as up to date as the entry <<t, n>>.
Reaches(b, t, n) == b.lastTerm > t \/ (b.lastTerm = t /\ b.lastIndex >= n)

\* A log is at least as up to date as each of its entries.
LogsReachHeld ==
  \A <<j, t, n>> \in held : Reaches(BidOf(j), t, n) \/ WasDropped(t, n, currentTerm[j])

LEMMA HeldIsKept /\ HeldIsRecorded /\ LogsRise => LogsReachHeld

\* A server votes only for a candidate that is at least as up to date as every
\* entry that the server still has.  If the vote is early, the leader of the
\* vote's own term cannot be the one that dropped the entry.
BidsReachHeld ==
  \A <<j, t, n>> \in held, b \in bids : t < b.term /\ ~ Reaches(b, t, n) =>
    /\ <<j, b.term, b.server>> \in votes => WasDropped(t, n, b.term)
    /\ <<j, b.term, b.server>> \in earlyVotes => WasDropped(t, n, b.term - 1)

BidsReachHeldUses == <<Writing, LogsReachHeld, BidsAreTrue, VotesAreKept, VotesBeginEarly>>

HeldUpTo(j, t, k) ==
  /\ k > 0 => termAt[t][k] > 0
  /\ \A n \in 1..k : termAt[t][n] = t => <<j, t, n>> \in held

\* A follower acknowledges only entries that it holds.  A leader starts with
\* match indexes of zero, and counts only acknowledgements of its own term.
ConfirmedWasHeld ==
  /\ \A m \in Sent("Appended") : HeldUpTo(m.from, m.term, m.matchIndex)
  /\ \A i, j \in Server :
       IF Leader(i) THEN HeldUpTo(j, currentTerm[i], matchIndex[i][j]) ELSE matchIndex[i][j] = 0

ConfirmedWasHeldUses == <<Writing, Copying, HeldIsRecorded, LogsAreOfPast>>

Holding == HeldIsRecorded /\ HeldIsKept /\ BidsReachHeld /\ ConfirmedWasHeld

-----------------------------------------------------------------------------
\* 4. A candidate with a quorum has all committed entries of earlier terms.

\* The sets of voters of the entry <<t, n>>.
Sides(t, n) == {oldVoters[t][n], newVoters[t][n]}

IsMajority(q, voters) == q \subseteq voters /\ 2 * Cardinality(q) > Cardinality(voters)

\* The majority is named, so that the proof need not count again when the set of
\* servers grows.
HasMajority(servers, voters) ==
  \E q \in SUBSET Server : q \subseteq servers /\ IsMajority(q, voters)

\* True if the servers include a quorum of the voters of the entry <<t, n>>.
Decide(servers, t, n) == \A voters \in Sides(t, n) : HasMajority(servers, voters)

Holders(t, n) == {j \in Server : <<j, t, n>> \in held}

Backers(b, h) ==
  {j \in Server : <<j, b.term, b.server>> \in (IF h < b.term THEN earlyVotes ELSE votes)}

\* <<b, h>> is a win if a quorum voted for the bid b.  The number h is the latest
\* term whose leader may have changed the logs of these voters before they voted.
\* It is below the term of the bid if only early votes are counted.
Wins ==
  {<<b, h>> \in bids \X Term :
     h \in b.term - 1 .. b.term /\ Decide(Backers(b, h), b.lastTerm, b.lastIndex)}

\* <<t, n, l>> is a decision if a quorum of the voters of <<t, l>> held <<t, n>>,
\* which comes after the anchor of <<t, l>>.
Decisions ==
  {<<t, n, l>> \in Term \X Index \X Index :
     /\ <<t, l>> \in created /\ anchor[t][l] < n /\ n <= l
     /\ Decide(Holders(t, n), t, l)}

\* A candidate that has counted a quorum has won.  It has won with early votes
\* if its term has had no leader.
QuorumWins ==
  \A i \in Server : role[i] = "candidate" /\ IsQuorum(i, votesGranted[i]) =>
    /\ <<BidOf(i), currentTerm[i]>> \in Wins
    /\ ~ HadLeader(currentTerm[i]) => <<BidOf(i), currentTerm[i] - 1>> \in Wins

LEMMA RolesHaveTerms /\ BidsAreTrue /\ CountedWereGiven /\ VotesBeginEarly /\ VotersAreRecorded
        => QuorumWins

\* Every leader stood with a bid, and its path extends the log of that bid.
LeadersHaveBids ==
  /\ \A <<t, i>> \in elected : \E b \in won : b.term = t /\ b.server = i
  /\ \A b \in won : HadLeader(b.term) /\ termAt[b.term][b.lastIndex] = b.lastTerm

LeadersHaveBidsUses == <<Writing, LeadersWereElected, BidsAreInTree, CreatedIsTree, PathsRise>>

\* Every leader has won with early votes.
WonByQuorum == \A b \in won : Decide(Backers(b, b.term - 1), b.lastTerm, b.lastIndex)

WonByQuorumUses == <<WinnerIsFirst, QuorumWins, NextIsNew, BidsAreInTree>>

\* So every term that has had a leader has a win with early votes.
LeadersHaveWon ==
  \A <<t, i>> \in elected : \E b \in bids :
    /\ b.term = t /\ b.server = i /\ <<b, t - 1>> \in Wins
    /\ termAt[t][b.lastIndex] = b.lastTerm

LEMMA LeadersHaveBids /\ WonByQuorum /\ BidsAreInTree => LeadersHaveWon

\* Only entries of the tree are committed.  A leader's commit index covers all
\* that it has committed itself.
CommitsAreInTree ==
  /\ <<0, 0>> \in committed /\ committed \subseteq created
  /\ \A i \in Server, <<t, n>> \in committed :
       Leader(i) /\ t = currentTerm[i] => n <= commitIndex[i]

CommitsAreInTreeUses ==
  <<Writing, CreatedIsTree, LogsAreInTree, LeadersWereElected, OneLeaderPerTerm>>

\* An anchor is committed, and lies on the path of its entry.
AnchorsAreCommitted ==
  \A <<t, n>> \in created :
    /\ anchor[t][n] = 0 \/ anchor[t][n] < n
    /\ <<termAt[t][anchor[t][n]], anchor[t][n]>> \in committed

\* These facts about an entry and its anchor follow from the shape of the tree.
AnchorsAreOnPath ==
  \A <<t, n>> \in created :
    /\ termAt[t][n] = t /\ (n > 0 => HadLeader(t))
    /\ anchor[t][n] <= n /\ termAt[t][anchor[t][n]] <= t
    /\ anchor[t][n] > 0 => termAt[t][anchor[t][n]] > 0

LEMMA AnchorsAreCommitted /\ CreatedIsTree /\ PathsRise => AnchorsAreOnPath

AnchorsAreCommittedUses == <<NextIsNew, CommitsAreInTree>>

\* So the anchor of the last entry of a log is a committed entry of that log.
AnchorsAreInLogs ==
  \A i \in Server :
    LET k == AtEnd(anchor, i) IN k <= Len(log[i]) /\ (k > 0 => <<log[i][k].term, k>> \in committed)

LEMMA AnchorsAreCommitted /\ LogsEndInTree => AnchorsAreInLogs

\* If a leader may commit an entry, the entry is a decision.
QuorumDecides ==
  \A i \in Server : Leader(i) => \A n \in commitIndex[i] + 1 .. LastIndex(i) :
    TermAt(i, n) = currentTerm[i] /\ IsQuorum(i, {i} \cup {j \in Server : matchIndex[i][j] >= n}) =>
      <<currentTerm[i], n, Len(log[i])>> \in Decisions

\* The anchor of a leader's last entry precedes every entry that the leader may
\* commit, because it is of an earlier term or is covered by the commit index.
\* The servers that the leader counts have held the entry.
AnchorIsBehind ==
  \A i \in Server : Leader(i) => \A n \in commitIndex[i] + 1 .. LastIndex(i) :
    TermAt(i, n) = currentTerm[i] =>
      /\ <<currentTerm[i], Len(log[i])>> \in created /\ anchor[currentTerm[i]][Len(log[i])] < n
      /\ \A j \in Server : j = i \/ matchIndex[i][j] >= n => <<j, currentTerm[i], n>> \in held

LEMMA /\ LeaderHasItsPath /\ PathsRise /\ LogsAreInTree /\ AnchorsAreCommitted /\ CommitsAreInTree
      /\ HeldIsRecorded /\ ConfirmedWasHeld
      => AnchorIsBehind
LEMMA AnchorIsBehind /\ LeaderHasItsPath /\ VotersAreRecorded => QuorumDecides

\* A leader commits only an entry that a quorum of its current voters has held.
DecidedByQuorum ==
  /\ \A <<t, n>> \in committed : n > 0 => \E l \in Index : <<t, n, l>> \in decided
  /\ \A <<t, n, l>> \in decided :
       <<t, l>> \in created /\ anchor[t][l] < n /\ n <= l /\ Decide(Holders(t, n), t, l)

DecidedByQuorumUses == <<NextIsNew, QuorumDecides>>

\* So every commit was a decision.
CommitsWereDecided ==
  \A <<t, n>> \in committed :
    n > 0 => \E l \in Index : <<t, n, l>> \in decided /\ <<t, n, l>> \in Decisions

LEMMA DecidedByQuorum => CommitsWereDecided

\* Two entries are related if the path to each contains the anchor of the other.
HasAnchor(s, m, t, n) == OnPath(s, m, termAt[t][anchor[t][n]], anchor[t][n])
Related(s, m, t, n) == HasAnchor(s, m, t, n) /\ HasAnchor(t, n, s, m)

\* True if two sets differ in at most one server.
Close(a, b) == \A j, k \in (a \ b) \cup (b \ a) : j = k

\* If two logs contain each other's anchors, one of the sets of voters of the
\* first is close to one of the second.  The extending module proves this.
RelatedAreClose ==
  \A <<s, m>> \in created, <<t, n>> \in created : Related(s, m, t, n) =>
    \E x \in Sides(s, m), y \in Sides(t, n) : Close(x, y)

Most(servers, voters) == 2 * Cardinality(servers \cap voters) > Cardinality(voters)

\* A set that includes a majority of the voters contains most of them.
QuorumsAreMost ==
  /\ \A <<b, h>> \in Wins : \A x \in Sides(b.lastTerm, b.lastIndex) : Most(Backers(b, h), x)
  /\ \A <<t, n, l>> \in Decisions : \A y \in Sides(t, l) : Most(Holders(t, n), y)

\* Majorities of two close sets share a server.  The next two lemmas say this of
\* the sets that the proof needs.
Meet(q, x, r, y) == Most(q, x) /\ Most(r, y) /\ Close(x, y) => q \cap r # {}

BackersMeetHolders ==
  \A b \in bids, h \in Term, <<t, l>> \in created, n \in Index :
    \A x \in Sides(b.lastTerm, b.lastIndex), y \in Sides(t, l) :
      Meet(Backers(b, h), x, Holders(t, n), y)

BackersMeetBackers ==
  \A b, c \in bids, h, g \in Term :
    \A x \in Sides(b.lastTerm, b.lastIndex), y \in Sides(c.lastTerm, c.lastIndex) :
      Meet(Backers(b, h), x, Backers(c, g), y)

LEMMA QuorumsAreMost /\ BackersMeetHolders /\ BackersMeetBackers

\* The quorums of a win and of a decision share a server if their logs are related.
WinsMeetDecisions ==
  \A <<b, h>> \in Wins, <<t, n, l>> \in Decisions :
    Related(b.lastTerm, b.lastIndex, t, l) => \E j \in Backers(b, h) : <<j, t, n>> \in held

\* The same is true of the quorums of two wins.
WinsMeetWins ==
  \A <<b, h>> \in Wins, <<c, g>> \in Wins :
    Related(b.lastTerm, b.lastIndex, c.lastTerm, c.lastIndex) =>
      Backers(b, h) \cap Backers(c, g) # {}

LEMMA RelatedAreClose /\ QuorumsAreMost /\ BackersMeetHolders /\ BidsAreInTree => WinsMeetDecisions
LEMMA RelatedAreClose /\ QuorumsAreMost /\ BackersMeetBackers /\ BidsAreInTree => WinsMeetWins

\* The induction hypothesis: the leaders of the terms up to h have all entries
\* that are committed in earlier terms or in their own.
Inherit(h) ==
  \A <<t, n>> \in committed, u \in Term : t <= u /\ u <= h /\ HadLeader(u) => termAt[u][n] = t

\* A bid that is at least as up to date as a committed entry contains that entry,
\* because the leader of the bid's last term had it.
ReachingIsHaving ==
  \A b \in bids, <<t, n>> \in committed :
    Reaches(b, t, n) /\ (b.lastTerm = t \/ termAt[b.lastTerm][n] = t) =>
      OnPath(b.lastTerm, b.lastIndex, t, n)

\* A log contains the anchor of every log that is less up to date, provided that
\* the leader of its last term had that anchor.
LongerHasAnchor ==
  \A <<s, m>> \in created, <<t, l>> \in created :
    (s < t \/ (s = t /\ m <= l)) /\ termAt[t][anchor[s][m]] = termAt[s][anchor[s][m]] =>
      HasAnchor(t, l, s, m)

\* The leader that made a decision has the anchor of every bid that is less up
\* to date, because that anchor is committed in no later term.
DecisionHasAnchor ==
  \A <<b, h>> \in Wins, <<t, n, l>> \in Decisions :
    Inherit(h) /\ t < b.term /\ ~ Reaches(b, t, n) => HasAnchor(t, l, b.lastTerm, b.lastIndex)

\* A winner that has the anchor of a decision is at least as up to date as the
\* decided entry.  Otherwise the two logs would be related, so a server that
\* held the entry would have voted for the winner.
AnchorLeadsOn ==
  \A <<b, h>> \in Wins, <<t, n, l>> \in Decisions :
    Inherit(h) /\ t < b.term /\ <<t, n>> \in committed /\ HasAnchor(b.lastTerm, b.lastIndex, t, l)
      => Reaches(b, t, n)

Lacks(b, t, n) == <<t, n>> \in committed /\ t < b.term /\ ~ OnPath(b.lastTerm, b.lastIndex, t, n)

\* If a winner lacks a committed entry, it also lacks an earlier one, namely the
\* anchor of the decision.
GapsDescend ==
  \A <<b, h>> \in Wins, <<t, n>> \in committed :
    Inherit(h) /\ Lacks(b, t, n) => \E <<s, k>> \in committed : k < n /\ Lacks(b, s, k)

FirstGap(b, n) ==
  LET gaps == {<<t, k>> \in (0..b.term) \X (0..n) : Lacks(b, t, k)}
  IN  CHOOSE gap \in gaps : \A other \in gaps : gap[2] <= other[2]

\* So there is no first gap.  The formula names the first gap, because the solver
\* cannot do induction by itself.
NoFirstGap ==
  \A <<b, h>> \in Wins, <<t, n>> \in committed :
    Inherit(h) /\ Lacks(b, t, n) => FirstGap(b, n)[2] > n

\* Therefore a winner lacks no committed entry.
NoGaps == \A <<b, h>> \in Wins, <<t, n>> \in committed : Inherit(h) => ~ Lacks(b, t, n)

\* The leader of term u has won with early votes, so the hypothesis for u - 1
\* implies that this leader has all committed entries.
LeaderInherits ==
  \A <<t, n>> \in committed, u \in Term :
    t <= u /\ HadLeader(u) /\ Inherit(u - 1) => termAt[u][n] = t

FirstDropper(u) ==
  LET droppers == {w \in 0..u :
                     HadLeader(w) /\ \E <<t, n>> \in committed : t <= w /\ termAt[w][n] # t}
  IN  CHOOSE w \in droppers : \A other \in droppers : w <= other

\* So there is no first leader that lacks a committed entry.
NoFirstDropper ==
  \A <<t, n>> \in committed, u \in Term :
    t <= u /\ HadLeader(u) /\ termAt[u][n] # t => FirstDropper(u) > u

\* Therefore all later leaders have every committed entry.
CommittedIsInherited ==
  \A <<t, n>> \in committed, u \in Term : t <= u /\ HadLeader(u) => termAt[u][n] = t

\* Every winner has the anchor of every bid of the same term, because that
\* anchor is committed in an earlier term.
RivalsAreRelated ==
  \A <<b, h>> \in Wins, c \in bids :
    b.term = c.term => HasAnchor(b.lastTerm, b.lastIndex, c.lastTerm, c.lastIndex)

\* The quorums of two winners of a term share a server, which voted only once.
OneWinnerPerTerm == \A <<b, h>> \in Wins, <<c, g>> \in Wins : b.term = c.term => b.server = c.server

\* So if a term has had a leader, no winner of that term is still a candidate.
WinnerIsNoCandidate == \A <<b, h>> \in Wins : HadLeader(b.term) => ~ Stands(b.server, b.term)

LEMMA BidsAreInTree /\ CommitsAreInTree /\ CreatedIsTree /\ PathsRise => ReachingIsHaving
LEMMA AnchorsAreOnPath /\ PathsRise => LongerHasAnchor
LEMMA LongerHasAnchor /\ BidsAreInTree /\ AnchorsAreCommitted /\ AnchorsAreOnPath
        => DecisionHasAnchor
LEMMA DecisionHasAnchor /\ WinsMeetDecisions /\ BidsReachHeld => AnchorLeadsOn
LEMMA /\ AnchorLeadsOn /\ ReachingIsHaving /\ CommitsWereDecided /\ AnchorsAreCommitted
      /\ BidsAreInTree /\ CommitsAreInTree /\ CreatedIsTree /\ PathsRise
      => GapsDescend
LEMMA GapsDescend => NoFirstGap
LEMMA NoFirstGap => NoGaps
LEMMA /\ NoGaps /\ LeadersWereElected /\ LeadersHaveWon /\ BidsAreInTree /\ CommitsAreInTree
      /\ CreatedIsTree /\ PathsFormTree /\ PathsRise
      => LeaderInherits
LEMMA LeaderInherits => NoFirstDropper
LEMMA NoFirstDropper => CommittedIsInherited
LEMMA NoGaps /\ CommittedIsInherited /\ BidsAreInTree /\ AnchorsAreCommitted /\ PathsRise
        => RivalsAreRelated
LEMMA RivalsAreRelated /\ WinsMeetWins /\ VotesBeginEarly /\ OneVotePerTerm => OneWinnerPerTerm
LEMMA OneWinnerPerTerm /\ LeadersWereElected /\ LeadersHaveWon => WinnerIsNoCandidate
LEMMA WinnerIsNoCandidate /\ QuorumWins /\ PathsRise => WinnerIsFirst

Quorums ==
  LeadersHaveBids /\ WonByQuorum /\ CommitsAreInTree /\ AnchorsAreCommitted /\ DecidedByQuorum

-----------------------------------------------------------------------------
\* 5. Servers regard only committed entries as committed.

\* All later leaders also have the entries that precede a committed entry.
PrefixIsInherited ==
  \A <<t, n>> \in committed, u \in Term :
    t <= u /\ HadLeader(u) => \A k \in 1..n : termAt[u][k] = termAt[t][k] /\ termAt[t][k] > 0

LEMMA CommittedIsInherited /\ CommitsAreInTree /\ CreatedIsTree /\ PathsFormTree /\ PathsRise
        => PrefixIsInherited

\* The commit index in a request is the leader's own commit index.
AnnouncedIsCommitted ==
  \A m \in Sent("AppendEntries") : \E <<t, n>> \in committed : t <= m.term /\ m.commit <= n

\* A follower advances its commit index towards the leader's, but only as far as
\* it has checked that its log matches the leader's.  No later leader makes the
\* follower remove the entries up to that point.
CommitIndexIsCommitted ==
  \A i \in Server : commitIndex[i] > 0 =>
    \E <<t, n>> \in committed :
      t <= currentTerm[i] /\ commitIndex[i] <= n /\ Follows(log[i], t, commitIndex[i])

AnnouncedIsCommittedUses == <<CommitIndexIsCommitted, CommitsAreInTree>>
CommitIndexIsCommittedUses == <<Writing, Copying, AnnouncedIsCommitted, PrefixIsInherited>>

\* The terms of committed entries agree, because the later of two committing
\* leaders has the entries of the earlier one.
CommitsAgree ==
  \A <<t, n>> \in committed, <<u, l>> \in committed :
    \A k \in 1..Min(n, l) : termAt[t][k] = termAt[u][k]

\* A leader's log has a committed entry at or after its commit index.  The
\* anchor of the next entry is therefore not before the commit index.
CommitIndexIsAnchored ==
  \A i \in Server : Leader(i) /\ commitIndex[i] > 0 =>
    \E k \in commitIndex[i] .. Len(log[i]) : <<log[i][k].term, k>> \in committed

LEMMA PrefixIsInherited /\ CommitsAreInTree /\ CreatedIsTree /\ PathsRise => CommitsAgree
LEMMA CommitIndexIsCommitted => CommittedIsInLog
LEMMA CommitIndexIsCommitted /\ CommitsAgree /\ ValuesAreCopied => KnownCommitsAgree
LEMMA /\ CommitIndexIsCommitted /\ PrefixIsInherited /\ LeaderHasItsPath /\ LeadersWereElected
      /\ ValuesAreCopied
      => LeaderCompleteness
LEMMA /\ CommitIndexIsCommitted /\ CommittedIsInherited /\ LeaderHasItsPath /\ LeadersWereElected
      /\ CommitsAreInTree /\ CreatedIsTree
      => CommitIndexIsAnchored

\* A leader changes the voters only if its commit index covers all earlier changes.
EarlierChangesAreCommitted ==
  \A i \in Server : Leader(i) => \A k, n \in DOMAIN log[i] :
    k < n /\ IsChange(log[i][k].value) /\ IsChange(log[i][n].value)
      /\ log[i][n].term = currentTerm[i] => k <= commitIndex[i]

EarlierChangesAreCommittedUses == <<LogsAreOfPast>>

Commits == AnnouncedIsCommitted /\ CommitIndexIsCommitted /\ EarlierChangesAreCommitted

ChangesInv ==
  /\ ServerTypeOK /\ MessageTypeOK /\ PastTypeOK
  /\ Elections /\ Tree /\ Holding /\ Quorums /\ Commits

\* A state constraint for the check of these invariants in a small model.  It
\* keeps terms and indexes within the finite sets that replace Term and Index.
IsSmall == \A i \in Server : currentTerm[i] <= 4 /\ Len(log[i]) <= 4
=============================================================================

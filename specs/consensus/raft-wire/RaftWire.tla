------------------------------ MODULE RaftWire ------------------------------
(***************************************************************************)
(* What any Raft may send, given all that was sent before.  Each step is   *)
(* one message from i to j, and the variables only record what messages    *)
(* have shown.  No server's disk, role or timer appears.                   *)
(*                                                                         *)
(* A vote and a confirmation are promises.  They are ordered by their      *)
(* terms and not by when they are sent, since the threads of a server may  *)
(* send in another order than they decided.  To send an entry promises     *)
(* nothing: a leader may do that before the entry is on its disk.          *)
(*                                                                         *)
(* Solves:  a replicated log.  Raft implements this module (RaftOnWire),   *)
(*          which implements RaftPromises and so ReplicatedLog             *)
(*          (RaftWireRefinement).                                          *)
(* Source:  the rules of Raft.tla, restated for messages.                  *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, Sequences, LeaderLogs, Reasons

-----------------------------------------------------------------------------
CONSTANT Server             \* the servers that vote

\* Who gets entries, but counts for no majority.  A log may give another set.
Learner == {}

Node == Server \cup Learner

\* What messages may contain.  A log names the elements; models replace the sets.
Term    == Nat
Index   == Int
Count   == Nat
LogTerm == Int
Entries == Seq([term : LogTerm, value : STRING])

-----------------------------------------------------------------------------
VARIABLES
  start,                    \* the last index of the log that all begin with
  ballots,                  \* by term: the candidates' last entries, and the votes
  stood,                    \* stood[i]: the latest term in which i asked for votes
  restarted,                \* restarted[i]: what stood[i] was at i's last restart
  leaders,                  \* by term: the leader, its voters, its log, its followers
  values,                   \* by index: the entries that were sent
  images,                   \* by index: the chunks of snapshots that were sent
  committed,                \* the highest commit index that was sent, and in which term
  unanimous                 \* the commits that rest on all servers having an entry

electionVars == <<start, ballots, stood, restarted>>
contentVars  == <<values, images>>
commitVars   == <<committed, unanimous>>
vars         == <<electionVars, leaders, contentVars, commitVars>>

Init ==
  /\ start = 0
  /\ ballots = EmptyTable
  /\ stood = [i \in Node |-> 0]
  /\ restarted = [i \in Node |-> 0]
  /\ leaders = EmptyTable
  /\ values = EmptyTable
  /\ images = EmptyTable
  /\ committed = [index |-> 0, term |-> 0]
  /\ unanimous = {}

-----------------------------------------------------------------------------
(* Helpers.  One message may show a new leader and what it has committed,  *)
(* so many take a parameter `led`: leaders, with what the message adds.    *)

Max(a, b) == IF a >= b THEN a ELSE b
Min(a, b) == IF a <= b THEN a ELSE b
Least(set) == CHOOSE a \in set : \A b \in set : a <= b

\* As a conjunct of an action, TLC unrolls a long \A on its stack; as a condition not.
Holds(guard) == IF guard THEN TRUE ELSE FALSE

IsQuorum(nodes) == 2 * Cardinality(nodes \cap Server) > Cardinality(Server)

LatestTerm == CHOOSE t \in {stood[i] : i \in Node} : \A i \in Node : t >= stood[i]

\* votes has <<voter, candidate>>, without a candidate's vote for itself.
\* ambiguous has the candidates that asked with one log, restarted, and asked with another.
Ballot(term) == AtOr(ballots, term, [claims |-> {}, votes |-> {}, ambiguous |-> {}])

Stands(i, term)   == \E claim \in Ballot(term).claims : claim.server = i
ClaimOf(i, term)  == CHOOSE claim \in Ballot(term).claims : claim.server = i
Granters(i, term) == {k \in Node : <<k, i>> \in Ballot(term).votes}
Granted(i, term)  == {c \in Node : <<i, c>> \in Ballot(term).votes}

\* A message that is older than all elections may come from a log without its beginning.
IsAfterStart(term) ==
  Supported(Has(ballots, term) \/ \E t \in Keys(ballots) : t < term,
            <<"nobody has asked for votes up to term ", term, " before ", ThisLine,
              ": the log must begin at the cluster's first start">>)

Leads(led, i, term) == Has(led, term) /\ At(led, term).server = i

\* Whom i has voted for.  A candidate may ask before its own vote is on its
\* disk, so a restart frees it from that vote unless it has used it.
VotedFor(led, i, term) ==
  IF /\ Stands(i, term)
     /\ term > restarted[i] \/ (Leads(led, i, term) /\ i \in At(led, term).voters)
    THEN Granted(i, term) \cup {i}
    ELSE Granted(i, term)

\* What a leader and one follower have sent each other, at first.
NoContact ==
  [after     |-> start,     \* the entries that were sent lie after this one
   upTo      |-> start,     \* and reach up to this one
   refusable |-> start,     \* up to here, a request may have been refused rightly
   confirmed |-> start]

Follower(led, term, i) == At(led, term).followers[i]

WithFollower(led, term, i, follower) ==
  Put(led, term, [At(led, term) EXCEPT !.followers[i] = follower])

WithConfirmed(led, term, i, n) ==
  WithFollower(led, term, i, [Follower(led, term, i) EXCEPT !.confirmed = Max(@, n)])

\* Did i write entry n of entryTerm, or did a leader up to a term send it to i?
MayHave(led, i, n, entryTerm, term) ==
  \/ Leads(led, i, entryTerm) /\ n > At(led, entryTerm).base
  \/ \E t \in Between(led, entryTerm, term) :
       /\ Follower(led, t, i).after < n /\ n <= Follower(led, t, i).upTo
       /\ TermAt(led, t, n) = entryTerm

-----------------------------------------------------------------------------
(* Promises.  Who confirms an entry keeps it until a leader lacks it.  That *)
(* leader may have cut it off, even if no answer says so.                   *)

\* The first entry of term t that would make a log more up to date than a claim.
Beyond(led, t, claim) == 1 + IF t = claim.term THEN claim.index ELSE At(led, t).base

\* Does i's vote for a claim in a later term break what i confirmed in term t?
Breaks(led, i, t, term, claim) ==
  /\ t >= claim.term
  /\ Follower(led, t, i).confirmed >= Beyond(led, t, claim)
  /\ \A u \in Between(led, t + 1, term) :
       \/ u = term /\ i \in At(led, u).voters
       \/ TermAt(led, u, Beyond(led, t, claim)) = t

ConfirmedAt(led, i, t, n) ==
  IF Leads(led, i, t)
    THEN <<i, " counted itself when it committed entry ", n>>
    ELSE <<i, " confirmed entry ", n, " at ",
           LineOf("Appended", [i |-> i, term |-> t, matchIndex |-> Follower(led, t, i).confirmed])>>

VotedAt(i, candidate, term) ==
  IF i = candidate
    THEN <<i, " stood in term ", term, " at ", LineOf("RequestVote", [i |-> i, term |-> term])>>
    ELSE <<i, " voted for ", candidate, " in term ", term, " at ",
           LineOf("Vote", [i |-> i, j |-> candidate, term |-> term, granted |-> TRUE])>>

VotesOnce(i, candidate, term) ==
  \A other \in VotedFor(leaders, i, term) :
    Require(other = candidate,
            VotedAt(i, other, term) \o <<", and votes for ", candidate, " at ", ThisLine>>)

\* A vote that is wrong for one request of a candidate may answer the other.
CanJudgeVote(led, i, term, claim, ambiguous) ==
  Supported(claim.server \in ambiguous \ {i} =>
              \A t \in Between(led, claim.term, term - 1) : ~Breaks(led, i, t, term, claim),
            <<claim.server, " stood in term ", term, " with another log after a restart, so at ",
              ThisLine, " it is unknown for which of them ", i, " voted">>)

\* A vote after the confirmations ...
MayVote(led, i, term, claim) ==
  \A t \in Between(led, claim.term, term - 1) :
    Require(~Breaks(led, i, t, term, claim),
            ConfirmedAt(led, i, t, Beyond(led, t, claim)) \o
              IF i = claim.server
                THEN <<", and stands at ", ThisLine, " with a log that lacks it">>
                ELSE <<", and votes at ", ThisLine, " for ", claim.server, ", which lacks it">>)

\* ... and a confirmation, which is in led, after the votes.
MayConfirm(led, i, term) ==
  \A u \in Between(ballots, term + 1, LatestTerm) : \A candidate \in VotedFor(led, i, u) :
    /\ CanJudgeVote(led, i, u, ClaimOf(candidate, u), Ballot(u).ambiguous)
    /\ Require(~Breaks(led, i, term, u, ClaimOf(candidate, u)),
               VotedAt(i, candidate, u) \o
                 <<", and vouches at ", ThisLine, " for entry ", Follower(led, term, i).confirmed,
                   " of the older term ", term, ", which that candidate lacked">>)

-----------------------------------------------------------------------------
(* Election.  That a candidate has won shows when it acts as the leader, or *)
(* when it stands again with an entry that it wrote.                        *)

Voters(i, term) ==
  IF Granted(i, term) = {} /\ MayVote(leaders, i, term, ClaimOf(i, term))
    THEN Granters(i, term) \cup {i}
    ELSE Granters(i, term)

WithLeader(i, term) ==
  IF Leads(leaders, i, term)
    THEN leaders
    ELSE Put(leaders, term,
             [server |-> i, voters |-> Voters(i, term), followers |-> [k \in Node |-> NoContact]]
               @@ Branch(leaders, term, ClaimOf(i, term).index, ClaimOf(i, term).term))

KeepsUnanimous(i, term) ==
  \A c \in unanimous :
    Require(c.term < term =>
              TermAt(WithLeader(i, term), term, c.index) = TermAt(leaders, c.term, c.index),
            <<"all servers had entry ", c.index, " in term ", c.term, ", and ", i,
              " leads term ", term, " at ", ThisLine, " without it">>)

MayLead(i, term) ==
  ~Leads(leaders, i, term) =>
    /\ Supported(Cardinality(Server) > 1,
                 <<"the only voter needs no messages to lead and commit, so what it sends at ",
                   ThisLine, " cannot be judged">>)
    /\ IsAfterStart(term)
    /\ Require(Stands(i, term),
               <<i, " acts as the leader of term ", term, " at ", ThisLine,
                 ", but never asked for votes in it">>)
    /\ Require(IsQuorum(Voters(i, term)),
               <<i, " acts as the leader of term ", term, " at ", ThisLine, " with the votes of ",
                 Voters(i, term), ", which are no majority">>)
    /\ Holds(KeepsUnanimous(i, term))

MayClaim(led, term, claim) ==
  Require(/\ claim.term > 0
          /\ claim.term < term \/ Has(led, term)
          /\ MayHave(led, claim.server, claim.index, claim.term, term),
          <<claim.server, " says at ", ThisLine, " that it has entry ", claim.index, " of term ",
            claim.term, ", which it neither wrote as the leader nor was sent">>)

\* Does i stand for the first time, with an entry from before all elections, and was sent none?
BeganWith(i, lastTerm) ==
  /\ stood[i] = 0
  /\ \A t \in Keys(ballots) : t > lastTerm
  /\ \A t \in Keys(leaders) : Follower(leaders, t, i).upTo = start

\* A candidate that asks before its sync may lose both the term and entries.
StandsAnew(i, term, claim) ==
  term <= restarted[i] /\ Stands(i, term) /\ claim # ClaimOf(i, term) /\ ~Leads(leaders, i, term)

\* No leader comes before the first request, so that shows how all logs begin.
RequestVote(i, j, term, lastIndex, lastTerm) ==
  LET first  == LatestTerm = 0
      begin  == IF first THEN lastIndex ELSE start
      claim  == [server |-> i, index |-> lastIndex, term |-> IF lastIndex > begin THEN lastTerm ELSE 0]
      hasWon == claim.term < term /\ ~Has(leaders, claim.term) /\ Stands(i, claim.term)
      led    == IF hasWon THEN WithLeader(i, claim.term) ELSE leaders
      anew   == StandsAnew(i, term, claim)
      ballot == IF anew THEN [Ballot(term) EXCEPT !.ambiguous = @ \cup {i}] ELSE Ballot(term)
  IN  IF Stands(i, term) /\ (claim = ClaimOf(i, term) \/ Has(leaders, term) \/ lastTerm >= term)
        THEN \* the same again, or the election is over
             /\ ballots' = IF anew THEN Put(ballots, term, ballot) ELSE ballots
             /\ UNCHANGED <<start, stood, restarted, leaders, contentVars, commitVars>>
        ELSE /\ Supported(term > 0, <<"terms must begin at 1, but ", ThisLine, " has term 0">>)
             /\ Supported(lastIndex = begin \/ (lastIndex > begin /\ ~BeganWith(i, lastTerm)),
                          <<"all servers must begin with the same log, but that of ", i, " at ",
                            ThisLine, " differs from the first candidate's">>)
             /\ Supported(i \in Server,
                          <<"the learner ", i, " stands at ", ThisLine,
                            ", and the spec knows only fixed members">>)
             /\ VotesOnce(i, i, term)
             /\ hasWon => MayLead(i, claim.term)
             /\ lastIndex > begin => MayClaim(led, term, claim)
             /\ Holds(MayVote(led, i, term, claim))
             /\ \A voter \in Granters(i, term) :
                  /\ CanJudgeVote(led, voter, term, claim, ballot.ambiguous)
                  /\ Holds(MayVote(led, voter, term, claim))
             /\ start' = begin
             /\ ballots' = Put(ballots, term, [ballot EXCEPT
                                 !.claims = {c \in @ : c.server # i} \cup {claim}])
             /\ stood' = [stood EXCEPT ![i] = Max(@, term)]
             /\ leaders' = led
             /\ committed' = IF first THEN [index |-> begin, term |-> 0] ELSE committed
             /\ UNCHANGED <<restarted, contentVars, unanimous>>

Vote(i, j, term, granted) ==
  IF ~granted \/ i = j \/ j \in Granted(i, term)
    THEN UNCHANGED vars
    ELSE /\ IsAfterStart(term)
         /\ Require(Stands(j, term),
                    <<i, " votes at ", ThisLine, " for ", j, ", which did not ask in term ", term>>)
         /\ VotesOnce(i, j, term)
         /\ CanJudgeVote(leaders, i, term, ClaimOf(j, term), Ballot(term).ambiguous)
         /\ Holds(MayVote(leaders, i, term, ClaimOf(j, term)))
         /\ ballots' = Put(ballots, term, [Ballot(term) EXCEPT !.votes = @ \cup {<<i, j>>}])
         /\ UNCHANGED <<start, stood, restarted, leaders, contentVars, commitVars>>

\* A pre-vote binds nobody, and counts for no election.
RequestPreVote(i, j, term) == UNCHANGED vars

PreVote(i, j, term, granted) == UNCHANGED vars

-----------------------------------------------------------------------------
(* Commitment.  A leader may have committed in an earlier term of its own   *)
(* without saying so, so the reason is looked for in all terms.             *)

Confirmers(led, t, n) == {k \in Server : Follower(led, t, k).confirmed >= n}

\* What a quorum has to confirm in term t to commit entry n: one of that term.
Deciding(led, t, n) == Max(n, At(led, t).base + 1)

\* An entry of an older term is safe, too, once no server lacks it.
IsUnanimous(led, t, n) ==
  /\ n <= At(led, t).base
  /\ Confirmers(led, t, n) \cup {At(led, t).server} = Server
  /\ \A u \in Between(led, t + 1, LatestTerm) : TermAt(led, u, n) = TermAt(led, t, n)

Uncommitted(led, i, term, n) ==
  <<i, " says at ", ThisLine, " that entry ", n, " is committed, but ">> \o
    IF n > At(led, term).base
      THEN <<"only ", Confirmers(led, term, n) \cup {i}, " vouched for it">>
      ELSE <<"it is of term ", TermAt(led, term, n),
             ", and no majority has confirmed an entry of term ", term>>

\* A leader that has to count itself thereby confirms the entry.
CommitFurther(led, i, term, n) ==
  LET terms       == {t \in Between(led, TermAt(led, term, n), term) :
                        TermAt(led, t, n) = TermAt(led, term, n)}
      others(t)   == Confirmers(led, t, Deciding(led, t, n))
      everywhere  == {t \in terms : IsUnanimous(led, t, n)}
      withSelf    == {t \in terms : Leads(led, i, t) /\ IsQuorum(others(t) \cup {i})}
      counted(t)  == WithConfirmed(led, t, i, Deciding(led, t, n))
      possible    == {t \in withSelf : MayConfirm(counted(t), i, t)}
  IN  IF \E t \in terms : IsQuorum(others(t))
        THEN leaders' = led /\ UNCHANGED unanimous
      ELSE IF everywhere # {}
        THEN /\ leaders' = led
             /\ unanimous' = unanimous \cup {[index |-> n, term |-> Least(everywhere)]}
      ELSE /\ Require(withSelf # {}, Uncommitted(led, i, term, n))
           /\ possible = {} => \A t \in withSelf : MayConfirm(counted(t), i, t)
           /\ leaders' = counted(Least(possible))
           /\ UNCHANGED unanimous

\* The leader i says that its log is committed up to n.
Commit(led, i, term, n) ==
  IF n > committed.index
    THEN /\ CommitFurther(led, i, term, n)
         /\ committed' = [index |-> n, term |-> term]
    ELSE /\ Require(n > start => TermAt(led, term, n) = TermAt(led, committed.term, n),
                    <<i, " says at ", ThisLine, " that its entry ", n, " is committed, but the",
                      " leader of term ", committed.term, " committed another one">>)
         /\ leaders' = led
         /\ UNCHANGED commitVars

-----------------------------------------------------------------------------
(* Replication. *)

IsInLog(i, term, n, entryTerm) ==
  Require(n > start => entryTerm = TermAt(WithLeader(i, term), term, n),
          <<i, " says at ", ThisLine, " that its entry ", n, " is of term ", entryTerm,
            ", but after the log that it stood with at ",
            LineOf("RequestVote", [i |-> i, term |-> term]), " it is of term ",
            TermAt(WithLeader(i, term), term, n)>>)

\* The leader i sends j the entries after one index and up to another.
WithSent(i, j, term, after, upTo, refusable) ==
  LET led == WithLeader(i, term)
      old == Follower(led, term, j)
      new == IF upTo <= Max(after, start) THEN old
             ELSE [old EXCEPT !.after = IF old.upTo = start THEN after ELSE Min(@, after),
                              !.upTo = Max(@, upTo)]
  IN  WithFollower(led, term, j,
                   IF refusable > old.confirmed THEN [new EXCEPT !.refusable = Max(@, refusable)]
                                                ELSE new)

HasOneValue(i, n, entry) ==
  \A sent \in AtOr(values, n, {}) :
    Require(sent.term = entry.term => sent.value = entry.value,
            <<"entry ", n, " of term ", entry.term, " was sent as '", sent.value, "', and ", i,
              " sends it at ", ThisLine, " as '", entry.value, "'">>)

AppendEntries(i, j, term, prevIndex, prevTerm, entries, commit) ==
  LET last     == prevIndex + Len(entries)
      entry(n) == entries[n - prevIndex]
      indices  == Max(prevIndex, start) + 1 .. last
      new      == {n \in indices : entry(n) \notin AtOr(values, n, {})}
  IN  /\ MayLead(i, term)
      /\ IsInLog(i, term, prevIndex, prevTerm)
      /\ Holds(\A n \in indices : IsInLog(i, term, n, entry(n).term))
      /\ Holds(\A n \in new : HasOneValue(i, n, entry(n)))
      /\ Commit(WithSent(i, j, term, prevIndex, last, prevIndex), i, term, commit)
      /\ values' = IF new = {} THEN values
                   ELSE PutAll(values, new, LAMBDA n : AtOr(values, n, {}) \cup {entry(n)})
      /\ UNCHANGED <<electionVars, images>>

\* The same message in a log that has only the number of its entries.
AppendCount(i, j, term, prevIndex, prevTerm, count, commit) ==
  /\ MayLead(i, term)
  /\ IsInLog(i, term, prevIndex, prevTerm)
  /\ Commit(WithSent(i, j, term, prevIndex, prevIndex + count, prevIndex), i, term, commit)
  /\ UNCHANGED <<electionVars, contentVars>>

\* Without a previous entry to compare, j commits whatever it has there.
Heartbeat(i, j, term, commit) ==
  /\ MayLead(i, term)
  /\ Require(i = j \/ commit <= Follower(WithLeader(i, term), term, j).confirmed,
             <<i, " tells ", j, " at ", ThisLine, " to commit entry ", commit, ", which ", j,
               " has not confirmed in term ", term>>)
  /\ Commit(WithLeader(i, term), i, term, commit)
  /\ UNCHANGED <<electionVars, contentVars>>

\* A snapshot stands for committed entries, which j cannot compare afterwards.
SendsSnapshot(i, j, term, lastIndex, lastTerm) ==
  /\ MayLead(i, term)
  /\ IsInLog(i, term, lastIndex, lastTerm)
  /\ Commit(WithSent(i, j, term, start, lastIndex, lastIndex - 1), i, term, lastIndex)

InstallSnapshot(i, j, term, lastIndex, lastTerm) ==
  /\ SendsSnapshot(i, j, term, lastIndex, lastTerm)
  /\ UNCHANGED <<electionVars, contentVars>>

\* The same message with its content, if all servers write and cut a state alike.
SnapshotChunk(i, j, term, lastIndex, lastTerm, offset, data) ==
  LET image == AtOr(images, lastIndex, EmptyTable)
  IN  /\ Require(AtOr(image, offset, data) = data,
                 <<i, " sends at ", ThisLine, " another snapshot of entry ", lastIndex, " than that at ",
                   LineOf("SnapshotChunk", [lastIndex |-> lastIndex, offset |-> offset])>>)
      /\ SendsSnapshot(i, j, term, lastIndex, lastTerm)
      /\ images' = Put(images, lastIndex, Put(image, offset, data))
      /\ UNCHANGED <<electionVars, values>>

WasSent(i, term, n) ==
  Require(MayHave(leaders, i, n, TermAt(leaders, term, n), term),
          <<i, " confirms entry ", n, " of term ", TermAt(leaders, term, n), " at ", ThisLine,
            ", which no leader has sent it">>)

\* i has the log of the term's leader up to matchIndex.
Appended(i, j, term, matchIndex) ==
  LET old == Follower(leaders, term, i)
      led == WithConfirmed(leaders, term, i, matchIndex)
  IN  IF i = j \/ matchIndex <= IF Has(leaders, term) THEN old.confirmed ELSE start
        THEN UNCHANGED vars
        ELSE /\ IsAfterStart(term)
             /\ Require(Has(leaders, term),
                        <<i, " confirms entry ", matchIndex, " at ", ThisLine,
                          ", but no leader of term ", term, " has sent anything">>)
             /\ WasSent(i, term, matchIndex)
             /\ old.confirmed < old.after /\ old.after < matchIndex => WasSent(i, term, old.after)
             /\ Holds(MayConfirm(led, i, term))
             /\ leaders' = led
             /\ UNCHANGED <<electionVars, contentVars, commitVars>>

\* Does i still have, in a term, the entry n that it confirmed in term t?
Keeps(i, t, term, n) ==
  /\ Follower(leaders, t, i).confirmed >= n
  /\ \A u \in Between(leaders, t, term) : TermAt(leaders, u, n) = TermAt(leaders, term, n)

\* A refusal of it may be older than the confirmation, or i may have replaced
\* the entry by the snapshot of a later one.
IsExcused(i, t, term, n) ==
  \/ t = term /\ n <= Follower(leaders, t, i).refusable
  \/ /\ n < committed.index
     /\ t < term \/ n < Max(Follower(leaders, t, i).confirmed, At(leaders, t).base)

MayLack(i, term, n, excusable) ==
  Has(leaders, term) /\ n > start =>
    \A t \in Between(leaders, TermAt(leaders, term, n), term) :
      Require(Keeps(i, t, term, n) => excusable /\ IsExcused(i, t, term, n),
              ConfirmedAt(leaders, i, t, n) \o <<", and says at ", ThisLine, " that it lacks it">>)

\* To refuse a request of the same term is to say that its previous entry is missing.
Refused(i, j, term, requestTerm, prevIndex) ==
  /\ term = requestTerm => Holds(MayLack(i, term, prevIndex, TRUE))
  /\ UNCHANGED vars

\* The same of a server that answers in order, and never refuses what its snapshot covers.
Lacks(i, j, term, prevIndex) ==
  /\ Holds(MayLack(i, term, prevIndex, FALSE))
  /\ UNCHANGED vars

-----------------------------------------------------------------------------
(* The environment. *)

Restart(i) ==
  /\ restarted' = [restarted EXCEPT ![i] = stood[i]]
  /\ UNCHANGED <<start, ballots, stood, leaders, contentVars, commitVars>>

ChangeMembers(i) ==
  /\ Supported(FALSE, <<i, " changes the members at ", ThisLine,
                        ", and the spec knows only fixed members: the log holds up to there">>)
  /\ UNCHANGED vars

-----------------------------------------------------------------------------
Next ==
  \/ \E i \in Node : Restart(i) \/ ChangeMembers(i)
  \/ \E i, j \in Node, term \in Term :
       \/ RequestPreVote(i, j, term)
       \/ \E granted \in BOOLEAN : PreVote(i, j, term, granted) \/ Vote(i, j, term, granted)
       \/ \E n \in Index :
            \/ Heartbeat(i, j, term, n)
            \/ Appended(i, j, term, n)
            \/ Lacks(i, j, term, n)
            \/ \E requestTerm \in Term : Refused(i, j, term, requestTerm, n)
            \/ \E t \in LogTerm :
                 \/ RequestVote(i, j, term, n, t)
                 \/ InstallSnapshot(i, j, term, n, t)
                 \/ \E offset \in Count, data \in STRING : SnapshotChunk(i, j, term, n, t, offset, data)
                 \/ \E commit \in Index :
                      \/ \E entries \in Entries : AppendEntries(i, j, term, n, t, entries, commit)
                      \/ \E count \in Count : AppendCount(i, j, term, n, t, count, commit)

Spec == Init /\ [][Next]_vars
=============================================================================

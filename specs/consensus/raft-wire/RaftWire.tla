------------------------------ MODULE RaftWire ------------------------------
(***************************************************************************)
(* Specifies the messages that any correct implementation of Raft may      *)
(* send, given all messages that were sent before. In each step, a server  *)
(* i sends one message to a server j. The variables record only what the   *)
(* messages have revealed, so the spec has no disks, roles or timers.      *)
(*                                                                         *)
(* A vote and a confirmation (an acknowledgement of entries) are promises. *)
(* The spec orders promises by their terms and not by the time of sending. *)
(* The reason is that a server with several threads may send its messages  *)
(* in a different order from the one in which it decided to send them.     *)
(* Sending an entry promises nothing: a leader may send an entry before    *)
(* the entry is on the leader's own disk.                                  *)
(*                                                                         *)
(* Solves:  a replicated log.  Raft implements this module (see            *)
(*          RaftOnWire).  This module implements RaftPromises, and         *)
(*          therefore ReplicatedLog (see RaftWireRefinement).              *)
(* Source:  the rules of Raft.tla, restated for messages.                  *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, Sequences, LeaderLogs, Reasons

-----------------------------------------------------------------------------
CONSTANT Server             \* the servers that vote

\* The servers that receive entries but do not count towards a majority.  A
\* recorded run may override this set.
Learner == {}

Node == Server \cup Learner

\* The domains of the message fields.  A recorded run supplies the actual
\* values, and the models replace these sets with finite ones.
Term    == Nat
Index   == Int
Count   == Nat
LogTerm == Int
Entries == Seq([term : LogTerm, value : STRING])

-----------------------------------------------------------------------------
VARIABLES
  start,                    \* the last index of the log with which all servers begin
  ballots,                  \* for each term, the last log entry that each candidate claims to have,
                            \* and the votes cast
  stood,                    \* stood[i]: the latest term in which i requested votes
  restarted,                \* restarted[i]: the value of stood[i] at i's last restart
  leaders,                  \* for each term, the leader, the servers that voted for it, its log and
                            \* its followers
  values,                   \* for each log index, the entries that were sent with that index
  images,                   \* for each log index, the chunks that were sent of the snapshot at that
                            \* index
  committed,                \* the highest commit index that was sent, and the sender's term
  unanimous                 \* the commits that are safe only because all servers have the entry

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
(* Helpers.  A single message may reveal both a new leader and its         *)
(* commits. Many operators therefore take a parameter `led`, which is the  *)
(* variable leaders updated with the information in the current message.   *)

Max(a, b) == IF a >= b THEN a ELSE b
Min(a, b) == IF a <= b THEN a ELSE b
Least(set) == CHOOSE a \in set : \A b \in set : a <= b

\* Makes TLC evaluate a guard as the condition of an IF. If a \A over many
\* elements is a conjunct of an action, TLC unrolls the \A on its stack. In the
\* condition of an IF, TLC does not unroll it.
Holds(guard) == IF guard THEN TRUE ELSE FALSE

IsQuorum(nodes) == 2 * Cardinality(nodes \cap Server) > Cardinality(Server)

LatestTerm == CHOOSE t \in {stood[i] : i \in Node} : \A i \in Node : t >= stood[i]

\* The record of a term's election, with these fields:
\*
\* - claims: the last entry that each candidate announced.
\* - votes: pairs <<voter, candidate>>, without a candidate's vote for itself.
\* - ambiguous: the candidates that requested votes with one log, restarted, and
\*   then requested votes with another log.
Ballot(term) == AtOr(ballots, term, [claims |-> {}, votes |-> {}, ambiguous |-> {}])

Stands(i, term)   == \E claim \in Ballot(term).claims : claim.server = i
ClaimOf(i, term)  == CHOOSE claim \in Ballot(term).claims : claim.server = i
Granters(i, term) == {k \in Node : <<k, i>> \in Ballot(term).votes}
Granted(i, term)  == {c \in Node : <<i, c>> \in Ballot(term).votes}

\* A message whose term is older than that of every recorded election cannot be
\* judged, because the beginning of the run may be missing from the recording.
IsAfterStart(term) ==
  Supported(Has(ballots, term) \/ \E t \in Keys(ballots) : t < term,
            <<"nobody has asked for votes up to term ", term, " before ", ThisLine,
              ": the log must begin at the cluster's first start">>)

Leads(led, i, term) == Has(led, term) /\ At(led, term).server = i

\* The candidates that server i has voted for in a term. A candidate may request
\* votes before its vote for itself is on disk, so a crash may erase that vote.
\* After a restart, the candidate's vote for itself therefore no longer counts,
\* unless the candidate has already used it to become the leader.
VotedFor(led, i, term) ==
  IF /\ Stands(i, term)
     /\ term > restarted[i] \/ (Leads(led, i, term) /\ i \in At(led, term).voters)
    THEN Granted(i, term) \cup {i}
    ELSE Granted(i, term)

\* The initial record of the messages between a leader and one follower.
NoContact ==
  [after     |-> start,     \* the entries that were sent lie after this index
   upTo      |-> start,     \* the highest index that was sent
   refusable |-> start,     \* the highest prevIndex that may have been rightly rejected
   confirmed |-> start]

Follower(led, term, i) == At(led, term).followers[i]

WithFollower(led, term, i, follower) ==
  Put(led, term, [At(led, term) EXCEPT !.followers[i] = follower])

WithConfirmed(led, term, i, n) ==
  WithFollower(led, term, i, [Follower(led, term, i) EXCEPT !.confirmed = Max(@, n)])

\* True if server i may have the entry with index n and term entryTerm.  This is
\* so if i wrote the entry as the leader, or if the entry was sent to i by a
\* leader whose term is at most `term`.
MayHave(led, i, n, entryTerm, term) ==
  \/ Leads(led, i, entryTerm) /\ n > At(led, entryTerm).base
  \/ \E t \in Between(led, entryTerm, term) :
       /\ Follower(led, t, i).after < n /\ n <= Follower(led, t, i).upTo
       /\ TermAt(led, t, n) = entryTerm

-----------------------------------------------------------------------------
(* Promises. A server that confirms (acknowledges) an entry promises to     *)
(* keep it. The promise ends if the leader of some later term lacks the     *)
(* entry. Such a leader may have made the server truncate its log, even if  *)
(* no response shows the truncation.                                        *)

\* The lowest index at which an entry of term t makes a log more up to date than
\* the candidate's log.  The parameter `claim` describes the last entry of the
\* candidate's log.
Beyond(led, t, claim) == 1 + IF t = claim.term THEN claim.index ELSE At(led, t).base

\* True if server i would break a promise by voting for a candidate in `term`.
\* The promise concerns the entries that i confirmed in the earlier term t.
\* `claim` describes the last entry of the candidate's log.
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

\* A candidate is "ambiguous" if it requested votes with two different logs in
\* the same term.  A vote for such a candidate may look wrong for one of the two
\* requests, but may be an answer to the other request.  The spec therefore
\* cannot judge a vote for this candidate that looks wrong.
CanJudgeVote(led, i, term, claim, ambiguous) ==
  Supported(claim.server \in ambiguous \ {i} =>
              \A t \in Between(led, claim.term, term - 1) : ~Breaks(led, i, t, term, claim),
            <<claim.server, " stood in term ", term, " with another log after a restart, so at ",
              ThisLine, " it is unknown for which of them ", i, " voted">>)

\* Checks a vote of i against the entries that i confirmed in earlier terms.
MayVote(led, i, term, claim) ==
  \A t \in Between(led, claim.term, term - 1) :
    Require(~Breaks(led, i, t, term, claim),
            ConfirmedAt(led, i, t, Beyond(led, t, claim)) \o
              IF i = claim.server
                THEN <<", and stands at ", ThisLine, " with a log that lacks it">>
                ELSE <<", and votes at ", ThisLine, " for ", claim.server, ", which lacks it">>)

\* Checks that i may confirm entries, given the votes that i has cast in later
\* terms.  The confirmation is already recorded in `led`.
MayConfirm(led, i, term) ==
  \A u \in Between(ballots, term + 1, LatestTerm) : \A candidate \in VotedFor(led, i, u) :
    /\ CanJudgeVote(led, i, u, ClaimOf(candidate, u), Ballot(u).ambiguous)
    /\ Require(~Breaks(led, i, term, u, ClaimOf(candidate, u)),
               VotedAt(i, candidate, u) \o
                 <<", and vouches at ", ThisLine, " for entry ", Follower(led, term, i).confirmed,
                   " of the older term ", term, ", which that candidate lacked">>)

-----------------------------------------------------------------------------
(* Election. No message announces that a candidate has won, so the spec     *)
(* infers the win in one of two ways. Either the server acts as the leader, *)
(* or the server later becomes a candidate again and reports a last log     *)
(* entry that it wrote itself, which only a leader can do.                  *)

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

\* A thread may begin an election, stall, and read the last entry only in a later
\* term. That is harmless if the server ignores the votes, but the request does
\* not show the log with which the server stood.
MayClaim(led, term, claim) ==
  LET i        == claim.server
      hadEntry == /\ claim.term > 0
                  /\ claim.term < term \/ Has(led, term)
                  /\ MayHave(led, i, claim.index, claim.term, term)
      gotLater == \/ claim.term > term /\ Stands(i, claim.term)
                  \/ \E t \in Keys(led) : t > term /\ MayHave(led, i, claim.index, claim.term, t)
  IN  /\ Supported(hadEntry \/ ~gotLater,
                   <<i, " asks for votes in term ", term, " at ", ThisLine,
                     " with an entry that it may have got in a later term">>)
      /\ Require(hadEntry,
                 <<i, " says at ", ThisLine, " that it has entry ", claim.index, " of term ",
                   claim.term, ", which it neither wrote as the leader nor was sent">>)

\* True if the last entry of server i must belong to i's initial log. This is
\* the case if i is a candidate for the first time, the entry's term is lower
\* than the term of every election, and no leader has sent i any entries.
BeganWith(i, lastTerm) ==
  /\ stood[i] = 0
  /\ \A t \in Keys(ballots) : t > lastTerm
  /\ \A t \in Keys(leaders) : Follower(leaders, t, i).upTo = start

\* True if server i has restarted and requests votes again in the same term, but
\* with a different log. This can happen if a candidate requests votes before it
\* has flushed its disk, because a crash may then lose both its new term and
\* some entries.
StandsAnew(i, term, claim) ==
  term <= restarted[i] /\ Stands(i, term) /\ claim # ClaimOf(i, term) /\ ~Leads(leaders, i, term)

\* Candidate i requests the vote of j. Before the first vote request of a run
\* there is no leader, so no log has changed yet. That first request therefore
\* reveals the log with which all servers begin.
RequestVote(i, j, term, lastIndex, lastTerm) ==
  LET first  == LatestTerm = 0
      begin  == IF first THEN lastIndex ELSE start
      claim  == [server |-> i, index |-> lastIndex, term |-> IF lastIndex > begin THEN lastTerm ELSE 0]
      hasWon == claim.term < term /\ ~Has(leaders, claim.term) /\ Stands(i, claim.term)
      led    == IF hasWon THEN WithLeader(i, claim.term) ELSE leaders
      anew   == StandsAnew(i, term, claim)
      ballot == IF anew THEN [Ballot(term) EXCEPT !.ambiguous = @ \cup {i}] ELSE Ballot(term)
  IN  IF Stands(i, term) /\ (claim = ClaimOf(i, term) \/ Has(leaders, term) \/ lastTerm >= term)
        THEN \* Candidate i repeats its request, or the election is over.
             /\ ballots' = IF anew THEN Put(ballots, term, ballot) ELSE ballots
             /\ UNCHANGED <<start, stood, restarted, leaders, contentVars, commitVars>>
        \* Candidate i requests the vote of j.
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
    \* Server i refuses or repeats a vote.
    THEN UNCHANGED vars
    \* Server i votes for j.
    ELSE /\ IsAfterStart(term)
         /\ Require(Stands(j, term),
                    <<i, " votes at ", ThisLine, " for ", j, ", which did not ask in term ", term>>)
         /\ VotesOnce(i, j, term)
         /\ CanJudgeVote(leaders, i, term, ClaimOf(j, term), Ballot(term).ambiguous)
         /\ Holds(MayVote(leaders, i, term, ClaimOf(j, term)))
         /\ ballots' = Put(ballots, term, [Ballot(term) EXCEPT !.votes = @ \cup {<<i, j>>}])
         /\ UNCHANGED <<start, stood, restarted, leaders, contentVars, commitVars>>

\* A pre-vote promises nothing, and does not count in any election.
RequestPreVote(i, j, term) == UNCHANGED vars

PreVote(i, j, term, granted) == UNCHANGED vars

-----------------------------------------------------------------------------
(* Commitment.  The leader that announces a commit may also have led an     *)
(* earlier term, and may have committed the entry then without announcing   *)
(* it.  So the spec searches all terms for acknowledgements that justify    *)
(* the commit.                                                              *)

Confirmers(led, t, n) == {k \in Server : Follower(led, t, k).confirmed >= n}

\* The index that a quorum must confirm in term t in order to commit entry n. A
\* leader commits directly only entries of its own term, so this index is n or
\* the first index of term t, whichever is greater.
Deciding(led, t, n) == Max(n, At(led, t).base + 1)

\* An entry of an older term is also safe to commit once every server has it.
IsUnanimous(led, t, n) ==
  /\ n <= At(led, t).base
  /\ Confirmers(led, t, n) \cup {At(led, t).server} = Server
  /\ \A u \in Between(led, t + 1, LatestTerm) : TermAt(led, u, n) = TermAt(led, t, n)

Uncommitted(led, i, term, n) ==
  <<i, " says at ", ThisLine, " that entry ", n, " is committed, but ">> \o
    IF n > At(led, term).base
      THEN <<"no majority has confirmed it">> \o
             (IF Confirmers(led, term, n) \subseteq {i} THEN <<>>
              ELSE <<": only the leader and ", Confirmers(led, term, n) \ {i}>>)
      ELSE <<"it is of term ", TermAt(led, term, n),
             ", and no majority has confirmed an entry of term ", term>>

\* Leader i announces a commit index that is higher than any announced before.
\* The followers that have confirmed the entry at that index may be too few for
\* a quorum unless the leader is counted too. In that case, the announcement
\* counts as the leader's own confirmation of the entry.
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

\* Leader i announces that its log is committed up to index n.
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

\* The new value of the variable `leaders` after leader i has sent server j the
\* entries with the indexes (after + 1)..upTo.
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

\* A form of AppendEntries for a recorded run that gives only the number of
\* entries in each message, and not the entries themselves.
AppendCount(i, j, term, prevIndex, prevTerm, count, commit) ==
  /\ MayLead(i, term)
  /\ IsInLog(i, term, prevIndex, prevTerm)
  /\ Commit(WithSent(i, j, term, prevIndex, prevIndex + count, prevIndex), i, term, commit)
  /\ UNCHANGED <<electionVars, contentVars>>

\* A heartbeat names no previous entry, so its recipient j cannot check that its
\* log matches the leader's.  Server j simply commits its own entries up to the
\* index `commit`.  Therefore j must already have confirmed these entries.
Heartbeat(i, j, term, commit) ==
  /\ MayLead(i, term)
  /\ Require(i = j \/ commit <= Follower(WithLeader(i, term), term, j).confirmed,
             <<i, " tells ", j, " at ", ThisLine, " to commit entry ", commit, ", which ", j,
               " has not confirmed in term ", term>>)
  /\ Commit(WithLeader(i, term), i, term, commit)
  /\ UNCHANGED <<electionVars, contentVars>>

\* Leader i sends server j a snapshot. The entries that the snapshot replaces
\* must be committed. Once j has the snapshot, j can no longer compare those
\* entries with the entries that a leader sends.
SendsSnapshot(i, j, term, lastIndex, lastTerm) ==
  /\ MayLead(i, term)
  /\ IsInLog(i, term, lastIndex, lastTerm)
  /\ Commit(WithSent(i, j, term, start, lastIndex, lastIndex - 1), i, term, lastIndex)

InstallSnapshot(i, j, term, lastIndex, lastTerm) ==
  /\ SendsSnapshot(i, j, term, lastIndex, lastTerm)
  /\ UNCHANGED <<electionVars, contentVars>>

\* The action InstallSnapshot, extended with the content of the chunk. This
\* action is valid only for systems in which all servers serialize a state in
\* the same way and split it into the same chunks.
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

\* Server i confirms that it has the log of the term's leader up to matchIndex.
Appended(i, j, term, matchIndex) ==
  LET old == Follower(leaders, term, i)
      led == WithConfirmed(leaders, term, i, matchIndex)
  IN  IF i = j \/ matchIndex <= IF Has(leaders, term) THEN old.confirmed ELSE start
        \* Server i confirms nothing new.
        THEN UNCHANGED vars
        \* Server i confirms that it has the leader's log up to matchIndex.
        ELSE /\ IsAfterStart(term)
             /\ Require(Has(leaders, term),
                        <<i, " confirms entry ", matchIndex, " at ", ThisLine,
                          ", but no leader of term ", term, " has sent anything">>)
             /\ WasSent(i, term, matchIndex)
             /\ old.confirmed < old.after /\ old.after < matchIndex => WasSent(i, term, old.after)
             /\ Holds(MayConfirm(led, i, term))
             /\ leaders' = led
             /\ UNCHANGED <<electionVars, contentVars, commitVars>>

\* True if server i, which confirmed entry n in term t, must still have that
\* entry in the term `term`.
Keeps(i, t, term, n) ==
  /\ Follower(leaders, t, i).confirmed >= n
  /\ \A u \in Between(leaders, t, term) : TermAt(leaders, u, n) = TermAt(leaders, term, n)

\* True if server i may reject a request even though it has confirmed entry n.
\* There are two valid reasons. The rejection may have been sent before the
\* confirmation. Or i may have replaced entry n with a snapshot that ends at a
\* later entry.
IsExcused(i, t, term, n) ==
  \/ t = term /\ n <= Follower(leaders, t, i).refusable
  \/ /\ n < committed.index
     /\ t < term \/ n < Max(Follower(leaders, t, i).confirmed, At(leaders, t).base)

MayLack(i, term, n, excusable) ==
  Has(leaders, term) /\ n > start =>
    \A t \in Between(leaders, TermAt(leaders, term, n), term) :
      Require(Keeps(i, t, term, n) => excusable /\ IsExcused(i, t, term, n),
              ConfirmedAt(leaders, i, t, n) \o <<", and says at ", ThisLine, " that it lacks it">>)

\* Server i rejects a request. If the request's term equals i's own term, the
\* rejection means that i lacks the entry at the request's prevIndex.
Refused(i, j, term, requestTerm, prevIndex) ==
  /\ term = requestTerm => Holds(MayLack(i, term, prevIndex, TRUE))
  /\ UNCHANGED vars

\* A stricter form of Refused. It applies to a server that responds to requests
\* in order, and that never rejects a request whose prevIndex is covered by the
\* server's snapshot.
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

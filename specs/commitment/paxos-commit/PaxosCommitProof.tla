-------------------------- MODULE PaxosCommitProof --------------------------
(***************************************************************************)
(* Paxos Commit is atomic, for any number of participants, acceptors,      *)
(* leaders and ballots.                                                    *)
(*                                                                         *)
(* Each participant's instance is Paxos, so all leaders learn the same     *)
(* value from it, and that is "prepared" only if the participant said yes. *)
(* A commit needs "prepared" from every instance.  An abort needs          *)
(* "aborted" from one, or a participant that will never say yes.           *)
(***************************************************************************)
EXTENDS PaxosCommitInvariants

ASSUME Rank \in [Leader -> Nat] /\ IsFiniteSet(Leader) /\ IsFiniteSet(Acceptor)

\* An instance is named by its participant.
VARIABLES
  proposed,                 \* <<instance, ballot, value>> of every proposal
  accepted,                 \* <<acceptor, instance, ballot>> of every vote
  learned                   \* the proposals on which a leader has decided

Prepares(r) == rmState[r] = "working" /\ rmState'[r] = "prepared"
Proposes(l) == tmState[l] = "phase1" /\ tmState'[l] = "phase2"

\* Decide(l).  In ballot 0, a leader aborts only because it is told a no.
Learns(l) ==
  \/ tmState[l] = "voting" /\ tmState'[l] = "committed"
  \/ tmState[l] = "phase2" /\ tmState'[l] \in Decision

HistoryInit == proposed = {} /\ accepted = {} /\ learned = {}

HistoryNext ==
  /\ proposed' = proposed
       \cup {<<r, 0, "prepared">> : r \in {s \in RM : Prepares(s)}}
       \cup {<<r, tmBallot[l], tmVotes'[l][r].val>> :
               r \in RM, l \in {k \in Leader : Proposes(k)}}
  /\ accepted' = accepted
       \cup {<<a, r, votes'[a][r].bal>> : <<a, r>> \in
               {<<e, s>> \in Acceptor \X RM :
                  votes'[e][s].bal > votes[e][s].bal}}
  /\ learned' = learned
       \cup {<<r, tmBallot[l], tmVotes[l][r].val>> :
               r \in RM, l \in {k \in Leader : Learns(k)}}

History == HistoryInit /\ [][HistoryNext]_<<vars, proposed, accepted, learned>>

Votes == [RM -> [bal : Int, val : Value \cup {"none"}]]

Message ==
       [type : {"Prepare", "Commit", "Abort"}, rm : RM]
  \cup [type : {"Prepared"}, rm : RM, to : Acceptor]
  \cup [type : {"Aborted", "Ask"}, rm : RM, to : Leader]
  \cup [type : {"Phase1a"}, from : Leader, to : Acceptor, bal : Nat]
  \cup [type : {"Phase1b"}, from : Acceptor, to : Leader, bal : Nat,
        votes : Votes]
  \cup [type : {"Phase2a"}, from : Leader, to : Acceptor, bal : Nat,
        vals : [RM -> Value]]
  \cup [type : {"Phase2b"}, from : Acceptor, to : Leader, bal : Nat]

\* The domains and fields that TypeOK takes for granted.
FieldsTypeOK ==
  /\ tmVotes \in [Leader -> Votes] /\ votes \in [Acceptor -> Votes]
  /\ msgs \subseteq Message

HistoryTypeOK ==
  /\ proposed \subseteq RM \X Nat \X Value
  /\ accepted \subseteq Acceptor \X RM \X Nat
  /\ learned \subseteq RM \X Nat \X Value

Quorum == {q \in SUBSET Acceptor : IsQuorum(q)}
SaidYes(r) == <<r, 0, "prepared">> \in proposed
IsProposed(r, v) == v # NoVote => <<r, v.bal, v.val>> \in proposed

-----------------------------------------------------------------------------
\* Acceptors vote for what was proposed.

\* A leader never returns to ballot 0, and keeps its proposal while it waits.
LeadersKeepProposal ==
  \A l \in Leader :
    /\ tmState[l] \in {"init", "voting"} => tmBallot[l] = 0
    /\ tmState[l] \in {"phase1", "phase2"} => tmBallot[l] > 0
    /\ tmState[l] = "voting" => \A r \in RM : tmVotes[l][r] = Yes
    /\ tmState[l] = "phase2" =>
         \A r \in RM : <<r, tmBallot[l], tmVotes[l][r].val>> \in proposed

\* So a request for a vote carries a proposal, also when it is repeated.
RequestsAreProposed ==
  \A m \in msgs :
    /\ m.type = "Prepared" => SaidYes(m.rm)
    /\ m.type = "Phase2a" => \A r \in RM : <<r, m.bal, m.vals[r]>> \in proposed

\* An acceptor votes on request, and in no ballot below its promise.
LatestVoteIsKept ==
  /\ \A a \in Acceptor, r \in RM :
       /\ votes[a][r].bal <= mbal[a] /\ IsProposed(r, votes[a][r])
       /\ votes[a][r] # NoVote => <<a, r, votes[a][r].bal>> \in accepted
  /\ \A <<a, r, b>> \in accepted :
       b <= votes[a][r].bal /\ (b = 0 => SaidYes(r))

\* An acceptor confirms a ballot when it has voted in all instances, and a
\* leader counts only the confirmations of its current ballot.
ConfirmedIsAccepted ==
  /\ \A m \in msgs : m.type = "Phase2b" =>
       \A r \in RM : <<m.from, r, m.bal>> \in accepted
  /\ \A l \in Leader : tmState[l] \in {"voting", "phase2"} =>
       \A a \in tmHeard[l], r \in RM : <<a, r, tmBallot[l]>> \in accepted

THEOREM Spec /\ History =>
  [](/\ FieldsTypeOK /\ TypeOK /\ HistoryTypeOK /\ LeadersKeepProposal
     /\ RequestsAreProposed /\ LatestVoteIsKept /\ ConfirmedIsAccepted)

-----------------------------------------------------------------------------
\* In each instance, a ballot has one value.

\* Only its owner proposes in a ballot.  The owner has that ballot on disk,
\* so its next phase 1 is in a higher one, even after a crash.
BallotsAreFresh ==
  \A <<r, b, v>> \in proposed, l \in Leader : b > 0 /\ Owns(l, b) =>
    b <= tmBallot[l] /\ (tmState[l] = "phase1" => b < tmBallot[l])

\* So a leader proposes once in a ballot.  Ballot 0 is only for the yes.
OneValue ==
  /\ \A <<r, b, v>> \in proposed : b = 0 => v = "prepared"
  /\ \A <<r, b, v>> \in proposed, <<s, c, w>> \in proposed :
       r = s /\ b = c => v = w

-----------------------------------------------------------------------------
\* Later ballots keep a value that may have won.

\* For each instance, f has no vote, or a proposal from before ballot b.
IsReport(f, b) == \A r \in RM : f[r].bal < b /\ IsProposed(r, f[r])

\* Acceptor a has promised b, and has no vote between those of f and b.
Promised(a, f, b) ==
  /\ b <= mbal[a]
  /\ \A <<e, r, c>> \in accepted : e = a => c <= f[r].bal \/ c >= b

\* A promise stays true, because its sender votes in no lower ballot again.
PromisesAreKept ==
  \A m \in msgs : m.type = "Phase1b" =>
    IsReport(m.votes, m.bal) /\ Promised(m.from, m.votes, m.bal)

\* Of the votes that are reported for its ballot, a leader keeps the latest.
LeadersFindLatest ==
  \A l \in Leader : tmState[l] = "phase1" =>
    /\ IsReport(tmVotes[l], tmBallot[l])
    /\ \A a \in tmHeard[l] : Promised(a, tmVotes[l], tmBallot[l])

\* Each ballot below a proposal has the same value, or no quorum is left for
\* it.  Up to the vote that the leader found, that was so before; above it,
\* the quorum shares an acceptor with those who promised.
ProposalsAreSafe ==
  \A <<r, c, v>> \in proposed : \A b \in 0 .. c - 1, q \in Quorum :
    \/ <<r, b, v>> \in proposed
    \/ \E a \in q : mbal[a] > b /\ <<a, r, b>> \notin accepted

\* A leader decides when a quorum has confirmed its ballot.
LearnedHasWon ==
  \A <<r, b, v>> \in learned :
    /\ <<r, b, v>> \in proposed
    /\ \E q \in Quorum : \A a \in q : <<a, r, b>> \in accepted

\* That ballot had a quorum, so later ones propose what it has proposed.
LearnedIsKept ==
  \A <<r, b, v>> \in learned, <<s, c, w>> \in proposed :
    r = s /\ b < c => <<r, b, w>> \in proposed

\* The later of two winning ballots has the one value of the earlier.
LeadersAgree ==
  \A <<r, b, v>> \in learned, <<s, c, w>> \in learned : r = s => v = w

\* A leader proposes "prepared" only where it has found that value.
PreparedNeedsYes == \A <<r, b, v>> \in proposed : v = "prepared" => SaidYes(r)

LEMMA ProposalsAreSafe /\ LearnedHasWon => LearnedIsKept
LEMMA OneValue /\ LearnedHasWon /\ LearnedIsKept => LeadersAgree

THEOREM Spec /\ History =>
  [](/\ LeadsOwnBallot /\ BallotsAreFresh /\ OneValue
     /\ PromisesAreKept /\ LeadersFindLatest /\ ProposalsAreSafe
     /\ LearnedHasWon /\ LeadersAgree /\ PreparedNeedsYes)

-----------------------------------------------------------------------------
\* The instances decide the transaction.

IsLearned(r, v) == \E <<s, b, w>> \in learned : s = r /\ w = v
SaidNo(r) == rmLog[r] = "aborted" /\ ~ SaidYes(r)

MustCommit == \A r \in RM : IsLearned(r, "prepared")
MustAbort  == \E r \in RM : IsLearned(r, "aborted") \/ SaidNo(r)

IsAnnounced(d) ==
  \/ \E l \in Leader : tmState[l] = d
  \/ \E r \in RM : rmLog[r] = d \/ InFlight(Order(d), r)

\* A participant logs its answer before it sends it, so it gives only one.
AnswersAreLogged ==
  /\ \A r \in RM : /\ rmState[r] \in {rmLog[r], "crashed"}
                   /\ SaidYes(r) => rmLog[r] # "working"
  /\ \A m \in msgs : m.type = "Aborted" => SaidNo(m.rm)

\* The first to commit is a leader that has learned every yes.
CommitIsJustified == IsAnnounced("committed") => MustCommit

\* The first to abort says no, or is a leader that has learned an "aborted".
AbortIsJustified == IsAnnounced("aborted") => MustAbort

\* An instance that has chosen "prepared" gives neither reason for an abort.
OneOutcome == MustCommit => ~ MustAbort /\ \A r \in RM : SaidYes(r)

LEMMA LeadersAgree /\ LearnedHasWon /\ PreparedNeedsYes => OneOutcome

Atomicity ==
  AnswersAreLogged /\ CommitIsJustified /\ AbortIsJustified /\ OneOutcome

LEMMA Atomicity => OneDecision /\ CommitOnlyIfAllVotedYes

THEOREM Spec /\ History =>
  /\ [](Atomicity /\ OneDecision /\ CommitOnlyIfAllVotedYes)
  /\ DecisionStable
  /\ ACSpec

\* The leaders of the runs in which TLC checks these invariants.
TwoLeaders == [tm1 |-> 1, tm2 |-> 2]
=============================================================================

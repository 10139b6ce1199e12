----------------------------- MODULE PaxosProof -----------------------------
(***************************************************************************)
(* Paxos chooses one value, for any number of servers and ballots.         *)
(*                                                                         *)
(* A ballot has one owner, and so one value.  The owner takes that value   *)
(* from the latest vote that a quorum reports.  Any two quorums share a    *)
(* server, so no other value has won a lower ballot, or ever can.          *)
(***************************************************************************)
EXTENDS PaxosInvariants

ASSUME Rank \in [Server -> Nat] /\ IsFiniteSet(Server)

VARIABLES
  voted,                    \* <<server, ballot, value>> of every vote ever
  told                      \* every value that a server ever decided

HistoryInit == voted = {} /\ told = {}

HistoryNext ==
  /\ voted' = voted \cup {<<i, maxVBal'[i], maxVal'[i]>> :
                            i \in {j \in Server : maxVBal'[j] > maxVBal[j]}}
  /\ told' = told \cup {decided'[i] :
                          i \in {j \in Server : decided'[j] # decided[j]}}

History == HistoryInit /\ [][HistoryNext]_<<vars, voted, told>>

HistoryTypeOK ==
  told \subseteq Value /\ voted \subseteq Server \X Ballot \X Value

Quorum == {q \in SUBSET Server : IsQuorum(q)}

-----------------------------------------------------------------------------
\* A ballot has one value.

\* A server keeps its latest vote, and votes in no ballot below its promise.
LatestVoteIsKept ==
  /\ \A i \in Server :
       /\ maxVBal[i] <= maxBal[i]
       /\ IF maxVBal[i] > 0 THEN <<i, maxVBal[i], maxVal[i]>> \in voted
                            ELSE maxVal[i] = None
  /\ \A <<i, b, v>> \in voted : b <= maxVBal[i]

\* Whoever asks for a vote, or confirms one, has cast that vote.
SendersVoted ==
  \A m \in msgs :
    m.type \in {"Accept", "Accepted"} => <<m.from, m.bal, m.val>> \in voted

\* So all votes of a ballot copy that of its owner; ranks make that unique.
OwnerVotesFirst ==
  \A <<j, b, v>> \in voted, i \in Server : Owns(i, b) => <<i, b, v>> \in voted

\* The owner picks a value while it has not voted, and so nobody has.
OneValue == \A <<i, b, v>> \in voted, <<j, c, w>> \in voted : b = c => v = w

-----------------------------------------------------------------------------
\* Later ballots keep a value that may have won.

\* The report names its sender's last vote below ballot b.
IsTruthful(r, b) ==
  /\ r.vBal < b /\ b <= maxBal[r.from]
  /\ r.vBal > 0 => <<r.from, r.vBal, r.val>> \in voted
  /\ \A <<j, c, v>> \in voted : j = r.from => c <= r.vBal \/ c >= b

\* A promise stays true, because its sender votes in no lower ballot again.
PromisesAreKept ==
  /\ \A m \in msgs : m.type = "Promise" => IsTruthful(m, m.bal)
  /\ \A i \in Server : \A r \in promises[i] : IsTruthful(r, maxBal[i])

\* Once w has a vote, no quorum is left for another value in a lower ballot.
\* Below the latest reported vote, that was so before; above it, the quorum
\* shares a server with those who promised.
VotesAreSafe ==
  \A <<i, c, w>> \in voted, b \in Ballot, v \in Value, q \in Quorum :
    b < c /\ v # w => \E j \in q : maxBal[j] > b /\ <<j, b, v>> \notin voted

Won(v) == \E b \in Ballot, q \in Quorum : \A j \in q : <<j, b, v>> \in voted

\* The later of two winning ballots has a vote, which rules out other values.
OneWinner == \A v, w \in Value : Won(v) /\ Won(w) => v = w

LEMMA OneValue /\ VotesAreSafe => OneWinner

-----------------------------------------------------------------------------
\* Only a value that has won is decided.

\* A proposer counts only the confirmations of its current ballot.
CountedVoted ==
  \A i \in Server : phase[i] = "accepting" =>
    /\ maxVBal[i] = maxBal[i] /\ maxBal[i] > 0
    /\ \A j \in accepts[i] : <<j, maxBal[i], maxVal[i]>> \in voted

\* Servers tell each other only what they have decided.
DecisionsAreTold ==
  /\ Decisions \subseteq told
  /\ \A m \in msgs : m.type = "Decided" => m.val \in told

\* The first one to decide a value has counted a quorum.
ToldHasWon == \A v \in told : Won(v)

\* So all decide the same.
OneDecision == \A v, w \in told : v = w

LEMMA ToldHasWon /\ OneWinner => OneDecision

DecisionStableUses == <<DecisionsAreTold, OneDecision'>>

\* The votes on disks and in flight are among all votes.
ChosenHasWon == \A v \in Chosen : v \in Value /\ Won(v)

\* An owner takes a reported value, or else its own proposal.
VotedIsProposed == \A <<j, b, v>> \in voted : \E i \in Server : proposal[i] = v

LEMMA LatestVoteIsKept /\ SendersVoted => ChosenHasWon
LEMMA OneWinner /\ ChosenHasWon /\ DecisionsAreTold /\ ToldHasWon => Agreement
LEMMA LatestVoteIsKept /\ SendersVoted /\ OneValue => OneValuePerBallot
LEMMA LatestVoteIsKept /\ DecisionsAreTold /\ ToldHasWon /\ VotedIsProposed
        => Validity

Inv ==
  /\ TypeOK /\ HistoryTypeOK
  /\ LatestVoteIsKept /\ PreparesOwnBallot /\ SendersVoted
  /\ OwnerVotesFirst /\ OneValue /\ PromisesAreKept /\ VotesAreSafe
  /\ CountedVoted /\ DecisionsAreTold /\ ToldHasWon /\ VotedIsProposed

THEOREM Spec /\ History =>
  [](Inv /\ Agreement /\ Validity /\ OneValuePerBallot) /\ DecisionStable

-----------------------------------------------------------------------------
\* The refinement.  Chosen sees only the votes that are on a disk or in
\* flight, so the spec claims it for runs that lose no message.

NothingIsLost == [][msgs \subseteq msgs']_vars

\* Each vote is sent to another server; a server that is alone keeps its
\* value from ballot to ballot.
VotesAreSeen ==
  \A <<i, b, v>> \in voted : Others(i) # {} =>
    \E m \in msgs : /\ m.type \in {"Accept", "Accepted"}
                    /\ m.from = i /\ m.bal = b /\ m.val = v

\* So Chosen is the set of the winners, which only grows.
WonIsChosen == \A v \in Value : Won(v) => v \in Chosen

LEMMA VotesAreSeen /\ LatestVoteIsKept /\ OneWinner => WonIsChosen
LEMMA WonIsChosen /\ DecisionsAreTold /\ ToldHasWon => DecidedIsChosen

\* It has at most one element, since there is one winner.
OneChosen == \A v, w \in Chosen : v = w

LEMMA ChosenHasWon /\ OneWinner => OneChosen

KeepsChosen == Chosen \subseteq Chosen'
ChosenStays == [][KeepsChosen]_Chosen

ChosenStaysUses == <<ChosenHasWon, WonIsChosen'>>
ConsensusSpecUses == <<KeepsChosen, OneChosen', ChosenHasWon'>>

THEOREM Spec /\ History /\ NothingIsLost =>
  [](VotesAreSeen /\ DecidedIsChosen) /\ ChosenStays /\ ConsensusSpec

\* Keeps the runs in which TLC checks these invariants within its ballots.
IsSmall == \A i \in Server : maxBal[i] <= 4
=============================================================================

------------------------ MODULE RaftLeaseInvariants -------------------------
(***************************************************************************)
(* What leases add to RaftInvariants.  These properties fail in the step   *)
(* that is wrong, and hold with lost messages, too.                        *)
(***************************************************************************)
EXTENDS RaftLease, RaftInvariants

-----------------------------------------------------------------------------
\* Before an entry of its own term is committed, a leader may not know of all commits.
ReadsFollowOwnCommit ==
  \A i \in Server : \A w \in reads[i] : w.index \in Indexes(i) /\ TermAt(i, w.index) = currentTerm[i]

MayHaveAsked(i, m) ==
  /\ MayHaveLed(i, m.term)
  /\ LeadsIn(i, m.term) /\ rounds[i] # {} => m.round <= leaseRound[i]

\* So nothing that is in flight can count for a round that begins now.
RoundsInFlightHaveBegun ==
  /\ \A m \in OfType("LeaseHeartbeat") : MayHaveAsked(m.from, m)
  /\ \A m \in OfType("LeaseAck") : MayHaveAsked(m.to, m) /\ m.term <= currentTerm[m.from]

\* A server began to be patient after the round that it answered had begun, and
\* its clock has gained at most MaxDrift since.
PatienceIsYoungerThanRound ==
  \A i, j \in Server : \A r \in rounds[i] :
    leaseAcked[i][j] >= r.round \/ HasAnswer(i, j, "LeaseAck", "round", r.round) =>
      since[j][i] <= r.age /\ quiet[j] <= r.age + MaxDrift

\* Every election needs one of these servers, and the leader votes only by stepping down.
IsProtected(i) ==
  \E r \in rounds[i] :
    r.age < LeaseTime /\ DecideFor(i, {j \in Server : j = i \/ leaseAcked[i][j] >= r.round})

LeaseHasMajority == \A i \in Server : HoldsLease(i) => IsProtected(i)

LeaseInv ==
  /\ RaftInv /\ ReadsFollowOwnCommit /\ RoundsInFlightHaveBegun
  /\ PatienceIsYoungerThanRound /\ LeaseHasMajority

-----------------------------------------------------------------------------
\* An answer is a promise from now on, by a server that has not voted in a later term.
PromisesAndKeeps(m) ==
  /\ m.type = "LeaseAck" =>
       /\ Up(m.from)
       /\ currentTerm[m.from] = m.term
       /\ quiet'[m.from] = 0
       /\ [m EXCEPT !.type = "LeaseHeartbeat", !.from = m.to, !.to = m.from] \in msgs
  /\ m.type = "Vote" => quiet[m.from] >= ElectionTimeout

\* Only ticks use up patience.  A server that restarts may have promised just before.
WaitsTickByTick(i) ==
  quiet'[i] > quiet[i] => quiet'[i] = quiet[i] + 1 /\ Up(i) /\ UNCHANGED vars

\* The numbers of rounds begin anew in each term.
CountsAcksOfItsTerm(i) ==
  \A j \in Server :
    leaseAcked'[i][j] > leaseAcked[i][j] => HasAnswer(i, j, "LeaseAck", "round", leaseAcked'[i][j])

\* A read sees all that its leader has committed, and nobody else has committed more.
ReadsUnderLease(i) ==
  /\ \A w \in reads'[i] \ reads[i] : w.index >= commitIndex[i]
  /\ \A w \in reads[i] \ reads'[i] : IsProtected(i) /\ lastApplied[i] >= w.index

LeaseStepHasReason ==
  /\ \A m \in JustSent : PromisesAndKeeps(m)
  /\ \A i \in Server :
       /\ WaitsTickByTick(i)
       /\ role'[i] = "leader" => CountsAcksOfItsTerm(i) /\ ReadsUnderLease(i)

LeaseStepsHaveReasons == [][LeaseStepHasReason]_allVars
=============================================================================

---------------------- MODULE RaftReadIndexInvariants -----------------------
(***************************************************************************)
(* What reads add to RaftInvariants.  These properties fail in the step    *)
(* that is wrong, and hold with lost messages, too.  They follow the       *)
(* argument of RaftReadIndexProof, without its history.                    *)
(***************************************************************************)
EXTENDS RaftReadIndex, RaftInvariants

-----------------------------------------------------------------------------
\* Before an entry of its own term is committed, a leader may not know of all commits.
ReadsFollowOwnCommit ==
  \A i \in Server : \A w \in reads[i] : w.index \in Indexes(i) /\ TermAt(i, w.index) = currentTerm[i]

MayHaveAsked(i, m) == MayHaveLed(i, m.term) /\ (LeadsIn(i, m.term) => m.round <= readRound[i])

\* So nothing that is in flight can confirm a read that begins now.
RoundsInFlightHaveBegun ==
  /\ \A m \in OfType("ReadHeartbeat") : MayHaveAsked(m.from, m)
  /\ \A m \in OfType("ReadAck") : MayHaveAsked(m.to, m) /\ m.term <= currentTerm[m.from]

ReadIndexInv == RaftInv /\ ReadsFollowOwnCommit /\ RoundsInFlightHaveBegun

-----------------------------------------------------------------------------
\* A read has to see all commits so far, and earlier questions say nothing about them.
ReadsFromNow(i) ==
  \A w \in reads'[i] \ reads[i] : w.index >= commitIndex[i] /\ w.round > readRound[i]

\* An answer says that the term was not over when this very question arrived.
AnswersInItsTerm(m) ==
  m.type = "ReadAck" =>
    /\ Up(m.from)
    /\ currentTerm[m.from] = m.term
    /\ [m EXCEPT !.type = "ReadHeartbeat", !.from = m.to, !.to = m.from] \in msgs

\* The numbers of rounds begin anew in each term.
CountsAcksOfItsTerm(i) ==
  \A j \in Server :
    readAcked'[i][j] > readAcked[i][j] => HasAnswer(i, j, "ReadAck", "round", readAcked'[i][j])

\* A later leader would have needed the vote of one of these servers.
AnswersConfirmedReads(i) ==
  \A w \in reads[i] \ reads'[i] :
    /\ DecideFor(i, {j \in Server : j = i \/ readAcked[i][j] >= w.round})
    /\ lastApplied[i] >= w.index

ReadStepsHaveReasons ==
  [][/\ \A m \in JustSent : AnswersInItsTerm(m)
     /\ \A i \in Server :
          role'[i] = "leader" =>
            ReadsFromNow(i) /\ CountsAcksOfItsTerm(i) /\ AnswersConfirmedReads(i)]_allVars
=============================================================================

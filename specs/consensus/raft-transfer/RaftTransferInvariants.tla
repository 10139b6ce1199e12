----------------------- MODULE RaftTransferInvariants -----------------------
(***************************************************************************)
(* What the transfer of leadership adds to RaftInvariants.  These          *)
(* properties fail in the step that is wrong, and hold with lost messages, *)
(* too.                                                                    *)
(***************************************************************************)
EXTENDS RaftTransfer, RaftInvariants

-----------------------------------------------------------------------------
TargetIsAnother == \A i \in Server : transferTo[i] # i

\* The target confirmed the leader's whole log, which ends with an entry of that term.
ToldHasCaughtUp ==
  \A m \in OfType("TimeoutNow") :
    /\ MayHaveLed(m.from, m.term)
    /\ currentTerm[m.to] > m.term \/ LastTerm(m.to) = m.term

TransferInv == RaftInv /\ TargetIsAnother /\ ToldHasCaughtUp

-----------------------------------------------------------------------------
\* Any other server would only disturb: it may not be able to win.
TellsItsTarget(m) ==
  m.type = "TimeoutNow" =>
    /\ LeadsIn(m.from, m.term)
    /\ transferTo[m.from] = m.to
    /\ matchIndex[m.from][m.to] = LastIndex(m.from)

\* A leader has one transfer at a time, which none of Raft's steps begins or ends.
KeepsItsTarget(i) ==
  transferTo'[i] # transferTo[i] /\ role'[i] = "leader" =>
    Nobody \in {transferTo[i], transferTo'[i]} /\ UNCHANGED vars

TransferStepHasReason ==
  /\ \A m \in JustSent : TellsItsTarget(m)
  /\ \A i \in Server : KeepsItsTarget(i)

TransferStepsHaveReasons == [][TransferStepHasReason]_transferVars
=============================================================================

-------------------- MODULE RaftLeaseTransferInvariants ---------------------
(***************************************************************************)
(* The properties of RaftLeaseInvariants and RaftTransferInvariants, and   *)
(* why a transfer breaks no lease.                                         *)
(***************************************************************************)
EXTENDS RaftLeaseTransfer, RaftLeaseInvariants

OfTransfer == INSTANCE RaftTransferInvariants

-----------------------------------------------------------------------------
\* The target may stand at any time from now on, whatever it promises.
ToldHasGivenUp == \A m \in OfType("TimeoutNow") : LeadsIn(m.from, m.term) => gaveUp[m.from]

\* Without a round, no late answer makes a lease.
GivenUpHasNoRounds == \A i \in Server : gaveUp[i] => Leader(i) /\ rounds[i] = {}

LeaseTransferInv ==
  /\ LeaseInv /\ AppliedIsCommitted /\ RoundsAreAsked
  /\ OfTransfer!TargetIsAnother /\ OfTransfer!ToldHasCaughtUp
  /\ ToldHasGivenUp /\ GivenUpHasNoRounds

-----------------------------------------------------------------------------
\* A leader cannot know that its message is lost.
GivesUpForTheTerm(i) == gaveUp[i] /\ role'[i] = "leader" => gaveUp'[i]

LeaseTransferStepsHaveReasons ==
  [][/\ LeaseStepHasReason
     /\ OfTransfer!TransferStepHasReason
     /\ \A i \in Server : GivesUpForTheTerm(i)]_leaseTransferVars
=============================================================================

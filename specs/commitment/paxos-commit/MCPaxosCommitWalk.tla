-------------------------- MODULE MCPaxosCommitWalk -------------------------
(***************************************************************************)
(* Walks with the history of the proof, to check all of its invariants.    *)
(***************************************************************************)
EXTENDS MCPaxosCommitFree, PaxosCommitProof

ProofSpec ==
  /\ Init /\ HistoryInit
  /\ [][Next /\ HistoryNext]_<<vars, proposed, accepted, learned>>

Inv ==
  /\ LeadersKeepProposal /\ RequestsAreProposed /\ LatestVoteIsKept
  /\ ConfirmedIsAccepted /\ BallotsAreFresh /\ OneValue /\ PromisesAreKept
  /\ LeadersFindLatest /\ ProposalsAreSafe /\ LearnedHasWon /\ LeadersAgree
  /\ PreparedNeedsYes /\ Atomicity
=============================================================================

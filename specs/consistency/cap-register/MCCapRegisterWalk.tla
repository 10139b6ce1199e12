-------------------------- MODULE MCCapRegisterWalk -------------------------
(***************************************************************************)
(* Walks with the history of the proof, to check all of its invariants.    *)
(***************************************************************************)
EXTENDS MCCapRegisterFree, CapRegisterProof

ProofSpec ==
  /\ Init /\ HistoryInit
  /\ [][Next /\ HistoryNext]_<<vars, finished, holders, earlier, witnesses>>

Inv ==
  /\ FinishedIsKept /\ WitnessesTell /\ OneWitnessIsEnough
  /\ VersionsAreWritten /\ WitnessesAreMajority /\ OffersAreRecent
=============================================================================

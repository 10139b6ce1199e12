-------------------------- MODULE MCCapRegisterWalk -------------------------
(***************************************************************************)
(* Random walks through the states of CapRegister.  They also maintain the *)
(* history variables of CapRegisterProof, so that all invariants of that   *)
(* proof can be checked.                                                   *)
(***************************************************************************)
EXTENDS MCCapRegisterFree, CapRegisterProof

ProofSpec ==
  /\ Init /\ HistoryInit
  /\ [][Next /\ HistoryNext]_<<vars, finished, holders, earlier, witnesses, told, point>>

Inv ==
  /\ FinishedIsKept /\ WitnessesTell /\ OneWitnessIsEnough
  /\ VersionsAreWritten /\ WitnessesAreMajority /\ OffersAreRecent
=============================================================================

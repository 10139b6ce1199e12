---------------------------- MODULE MCRestartWalk ---------------------------
(***************************************************************************)
(* A constraint for the random walk of a long process.  A runner begins    *)
(* anew after each crash, so with early crashes it rarely gets far.        *)
(***************************************************************************)
EXTENDS MCRestart

CrashesLate ==
  \A r \in Runner, p \in Process :
    runnerState[r] # "up" => Len(effects[p]) >= Steps - 2
=============================================================================

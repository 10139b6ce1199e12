----------------------- MODULE TwoPhaseCommitLatitude -----------------------
(***************************************************************************)
(* What a log of TwoPhaseCommit may do in addition: the coordinator asks   *)
(* again only for the votes that are missing.                              *)
(***************************************************************************)
EXTENDS TwoPhaseCommit

VARIABLE loggedNumbers      \* the numbers in the event, from which a choice is made

TMPrepareAllOrMissing ==
  /\ tmState = "init"
  /\ \E asked \in {RM, RM \ tmPrepared} : msgs' = msgs \cup [type : {"Prepare"}, rm : asked]
  /\ UNCHANGED <<rmVars, tmVars>>
=============================================================================

------------------------ MODULE WriteAheadLogLatitude -----------------------
(***************************************************************************)
(* What a log of WriteAheadLog may do in addition: recovery undoes         *)
(* different transactions in any order, since they have no key in common.  *)
(***************************************************************************)
EXTENDS WriteAheadLog

VARIABLE loggedNumbers      \* the numbers in the event, from which a choice is made

UndoInAnyOrder(t) ==
  /\ phase \in {"run", "undo"}
  /\ status[t] = "aborting"
  /\ LET update == log[undoNext[t]]
     IN /\ Compensate(update)
        /\ undoNext' = [undoNext EXCEPT ![t] = update.undoNext]
        /\ IF update.undoNext = 0
           THEN /\ status' = [status EXCEPT ![t] = "aborted"]
                /\ Release(t)
           ELSE UNCHANGED <<status, locks>>
  /\ UNCHANGED <<synced, pageVars, phaseVars>>
=============================================================================

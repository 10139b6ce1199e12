--------------------------- MODULE OutboxLatitude ---------------------------
(***************************************************************************)
(* What a log of Outbox may do in addition: a relay sends a message that   *)
(* was the next one when it read it.  Since then, another relay may have   *)
(* marked it, or a transaction with a lower number may have committed.     *)
(***************************************************************************)
EXTENDS Outbox

VARIABLE loggedNumbers      \* the numbers in the event, from which a choice is made

MayHaveBeenNext(n) ==
  /\ n \in Committed
  /\ before[n] \subseteq marked
=============================================================================

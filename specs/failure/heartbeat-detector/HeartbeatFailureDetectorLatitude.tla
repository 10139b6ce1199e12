------------------ MODULE HeartbeatFailureDetectorLatitude ------------------
(***************************************************************************)
(* What a log of the detector may do in addition: after a wrong suspicion, *)
(* the timeout grows by any amount, or begins again after the longest one. *)
(***************************************************************************)
EXTENDS HeartbeatFailureDetector

VARIABLE loggedNumbers      \* the numbers in the event, from which a choice is made

LongerTimeouts ==
  IF timeout = MaxTimeout
    THEN {FirstTimeout, MaxTimeout}
    ELSE {t \in {timeout + 1} \cup loggedNumbers : timeout < t /\ t <= MaxTimeout}

ReceiveAnyGrowth(m) ==
  /\ BagIn(m, msgs)
  /\ silence' = 0
  /\ timeout' \in IF suspected THEN LongerTimeouts ELSE {timeout}
  /\ suspected' = FALSE
  /\ quiet' = 0
  /\ msgs' = msgs (-) SetToBag({m})
  /\ UNCHANGED <<up, gst>>
=============================================================================

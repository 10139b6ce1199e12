---------------------------- MODULE RaftLatitude ----------------------------
(***************************************************************************)
(* What a log of Raft may do in addition: after a refusal, a leader goes   *)
(* back by at least one entry, and at most to the last confirmed one.      *)
(***************************************************************************)
EXTENDS Raft

VARIABLE loggedNumbers      \* the numbers in the event, from which a choice is made

IsRefusalFor(i, m) ==
  InFlight(m, "Refused", i) /\ role[i] = "leader" /\ m.term = currentTerm[i]

GoBackTo(i, m, n) ==
  /\ n \in matchIndex[i][m.from] + 1 .. m.prevIndex
  /\ nextIndex' = [nextIndex EXCEPT ![i][m.from] = n]

Strict == INSTANCE Raft

RcvRefusedAnyDistance(i, m) ==
  IF IsRefusalFor(i, m) /\ m.prevIndex = nextIndex[i][m.from] - 1
    THEN \/ Strict!RcvRefused(i, m)
         \/ /\ \E n \in loggedNumbers : GoBackTo(i, m, n)
            /\ UNCHANGED <<diskVars, role, votesGranted, commitIndex, matchIndex, msgs>>
    ELSE Strict!RcvRefused(i, m)

\* Without nextIndex in the log, a later prevIndex shows how far i went back.
ReviseNextIndex ==
  \E m \in msgs, k \in loggedNumbers :
    /\ IsRefusalFor(m.to, m)
    /\ nextIndex[m.to][m.from] <= m.prevIndex
    /\ k <= m.prevIndex
    /\ \E n \in {k, k + 1} : GoBackTo(m.to, m, n)
=============================================================================

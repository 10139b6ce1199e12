-------------------- MODULE HybridLogicalClockInvariants --------------------
(***************************************************************************)
(* What the invariants of the proof say about the present state and a      *)
(* single step.  These need no history of events, so every model can check *)
(* them.                                                                   *)
(***************************************************************************)
EXTENDS HybridLogicalClock

\* The place of a stamp among all stamps.  It does not use Less, so that a
\* mistake in that comparison cannot hide itself.
Ordinal(s) == s.l * (MaxCount + 1) + s.c

\* A message has the stamp of an event of its sender, and stamps only grow.
SentIsPast ==
  \A m \in msgs :
    /\ m.stamp.c <= MaxCount
    /\ Ordinal(m.stamp) \in 1 .. Ordinal(stamp[m.from])

\* The floor is all that a crash leaves, so it has to cover every stamp.
FloorCoversStamp ==
  \A p \in Process :
    IF up[p] THEN Ordinal(stamp[p]) <= Ordinal(floor[p])
             ELSE stamp[p] = floor[p]

StampsAreCovered == CountFits /\ SentIsPast /\ FloorCoversStamp

-----------------------------------------------------------------------------

HasEvent(p) == up[p] /\ up'[p] /\ stamp'[p] # stamp[p]

\* An event is after all that its process knows, and before any restart.
EventIsLatest(p) ==
  /\ \A s \in Known(p) : Ordinal(s) < Ordinal(stamp'[p])
  /\ pt[p] <= stamp'[p].l
  /\ Ordinal(stamp'[p]) < Ordinal(floor'[p])

\* A restart begins at the floor, so a floor too far ahead would be drift.
FloorRisesLittle(p) ==
  LET carry == IF stamp'[p].c + Batch > MaxCount THEN 1 ELSE 0
  IN  /\ Ordinal(floor[p]) < Ordinal(floor'[p])
      /\ floor'[p].l <= Max(pt[p] + Ahead, stamp'[p].l + carry)

EventsAreStamped ==
  [][/\ \A p \in Process :
          /\ HasEvent(p) => EventIsLatest(p)
          /\ floor'[p] # floor[p] => HasEvent(p) /\ FloorRisesLittle(p)
     /\ \A m \in msgs' \ msgs :
          HasEvent(m.from) /\ m.stamp = stamp'[m.from]]_vars

=============================================================================

------------------------ MODULE VectorClockInvariants -----------------------
(***************************************************************************)
(* What the invariants of the proof say about the present state and a      *)
(* single step.  These need no history of events, so every model can check *)
(* them.                                                                   *)
(***************************************************************************)
EXTENDS VectorClock

\* The events whose clocks are still to be seen, each with its process.
Visible == {<<p, clock[p]>> : p \in Process} \cup {<<m.from, m.clock>> : m \in msgs}

\* Clocks are merged whole: one that counts an event counts all its causes.
CausesAreCounted ==
  LET visible == Visible
  IN  \A <<p, c>> \in visible : \A e \in visible :
        c[p] <= e[2][p] => \A q \in Process : c[q] <= e[2][q]

\* A message counts its own sending, and nothing after it.
SendingIsStamped ==
  \A m \in msgs' \ msgs : m.clock = clock'[m.from] /\ m.clock # clock[m.from]

\* Counting an event that no message told of would invent a cause.
OthersAreHeardOf ==
  \A p \in Process : \A q \in Process \ {p} :
    clock'[p][q] # clock[p][q] =>
      \E m \in msgs : m.to = p /\ m.clock[q] = clock'[p][q]

MessagesCarryClocks == [][SendingIsStamped /\ OthersAreHeardOf]_vars

=============================================================================

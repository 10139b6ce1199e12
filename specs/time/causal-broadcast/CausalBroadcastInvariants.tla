---------------------- MODULE CausalBroadcastInvariants ---------------------
(***************************************************************************)
(* Why a stamp tells what has to be delivered first.  A wrong stamp breaks *)
(* these invariants when it is sent, before anybody has received it.       *)
(***************************************************************************)
EXTENDS CausalBroadcast

\* A process numbers its messages from 1, with no gap and no number twice.
NumbersAreConsecutive ==
  \A p \in Process :
    LET own == {m \in msgs : m.from = p}
    IN  /\ {m.clock[p] : m \in own} = 1 .. clock[p][p]
        /\ Cardinality(own) = clock[p][p]
        /\ own \subseteq delivered[p]

Covers(c, m) == \A q \in Process : m.clock[q] <= c[q]

\* A message is counted only after all that it counts, and a stamp is a copy
\* of a clock.
CausesAreCounted ==
  \A m \in msgs :
    /\ \A p \in Process : clock[p][m.from] >= Number(m) => Covers(clock[p], m)
    /\ \A n \in msgs : n.clock[m.from] >= Number(m) => Covers(n.clock, m)

\* A message stops waiting in the step in which it is counted.
WaitingIsUncounted ==
  \A p \in Process : \A m \in waiting[p] : Number(m) > clock[p][m.from]

StampsTellCauses ==
  NumbersAreConsecutive /\ CausesAreCounted /\ WaitingIsUncounted

=============================================================================

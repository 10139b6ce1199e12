---- MODULE Till ----
\* No state allows Pay(0) or any Void, and the configuration disables Jam.
EXTENDS Naturals
VARIABLES paid, declined
MayJam == FALSE
Init == paid = 0 /\ declined = FALSE
Pay(n) == n > 0 /\ paid + n <= 2 /\ paid' = paid + n /\ UNCHANGED declined
Decline(n) == (n = 0 \/ paid + n > 2) /\ declined' = TRUE /\ UNCHANGED paid
Void(who) == who = "manager" /\ paid' = 0 /\ UNCHANGED declined
Jam == MayJam /\ paid' = 0 /\ UNCHANGED declined
Next ==
  \/ \E n \in 0..1 : Pay(n) \/ Decline(n)
  \/ \E who \in {"clerk", "guest"} : Void(who)
  \/ Jam
====

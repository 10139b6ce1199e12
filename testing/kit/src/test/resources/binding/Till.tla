---- MODULE Till ----
\* No state allows Pay(0) or any Void or Erase, and the configuration disables Jam, Spill and Rob.
EXTENDS Naturals
VARIABLES paid, declined
MayJam == FALSE
Init == paid = 0 /\ declined = FALSE
Pay(n) == n > 0 /\ paid + n <= 2 /\ paid' = paid + n /\ UNCHANGED declined
Decline(n) == (n = 0 \/ paid + n > 2) /\ declined' = TRUE /\ UNCHANGED paid
Void(who) == who = "manager" /\ paid' = 0 /\ UNCHANGED declined
Erase(who) == who = "manager" /\ paid' = 0 /\ UNCHANGED declined
Jam == MayJam /\ paid' = 0 /\ UNCHANGED declined
Spill(n) == MayJam /\ paid' = n /\ UNCHANGED declined
Rob(n) == paid' = n /\ UNCHANGED declined
Next ==
  \/ \E n \in 0..1 : Pay(n) \/ Decline(n)
  \/ \E who \in {"clerk", "guest"} : Void(who)
  \/ Jam
  \/ \E n \in 0..1 : Spill(n)
  \/ MayJam /\ \E n \in 0..1 : Rob(n)
  \/ Erase("guest")
====

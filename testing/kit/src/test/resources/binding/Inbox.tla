---- MODULE Inbox ----
\* Versions arrive in any order, and the newest one wins.
EXTENDS Naturals
VARIABLES pending, newest
Init == pending = 1..3 /\ newest = 0
Deliver == \E v \in pending : /\ pending' = pending \ {v}
                              /\ newest' = IF v > newest THEN v ELSE newest
Next == Deliver
====

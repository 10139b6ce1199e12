---- MODULE Lamp ----
EXTENDS Naturals
VARIABLE on
Init == on = 0
Toggle == on' = 1 - on
Look(seen) == seen = on /\ UNCHANGED on
Next == Toggle \/ \E seen \in 0..1 : Look(seen)
====

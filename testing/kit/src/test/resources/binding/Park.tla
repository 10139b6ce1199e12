---- MODULE Park ----
EXTENDS Naturals
VARIABLE at
Init == at = 0
Set(k) == at # k /\ at' = k
Park == Set(0) \/ (at = 1 /\ at' = 0)
Next == Park \/ \E k \in 1..2 : Set(k)
Leave == at = 0 /\ at' = 2
NextInside == Park \/ Leave
====

---- MODULE Dial ----
\* Reset and Spin only apply Set, which Next also lists.
EXTENDS Naturals
VARIABLE at
Init == at = 0
Set(k) == at' = k
Reset == Set(0)
Spin == \E k \in 1..2 : Set(k)
Next == Reset \/ Spin \/ \E k \in 1..2 : Set(k)
====

---- MODULE Tank ----
\* The actions stand under an IF, and one of them has two cases of its own.
EXTENDS Naturals
VARIABLE level
Init == level = 0
Fill(litres) == level' = level + litres
Spill == level > 2 /\ level' = 2
Drain == level = 2 /\ level' = 0
Empty == IF level > 2 THEN Spill ELSE Drain
Next == IF level < 2 THEN \E litres \in 1..2 : Fill(litres) ELSE Empty
====

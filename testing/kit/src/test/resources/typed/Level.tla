---- MODULE Level ----
(* A number between 0 and 2. *)
EXTENDS Naturals
VARIABLE level
Init == level = 0
Raise == level < 2 /\ level' = level + 1
Lower == level > 0 /\ level' = level - 1
Next == Raise \/ Lower
====

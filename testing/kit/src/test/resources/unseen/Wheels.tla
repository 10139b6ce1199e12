---- MODULE Wheels ----
\* The model is so large that its symmetry is used.
EXTENDS Naturals, TLC
CONSTANT Wheel
VARIABLE digit
Init == digit = [w \in Wheel |-> 0]
Turn(w) == digit[w] < 6 /\ digit' = [digit EXCEPT ![w] = @ + 1]
Wrap(w) == digit[w] = 6 /\ digit' = [digit EXCEPT ![w] = 0]
Next == \E w \in Wheel : Turn(w) \/ Wrap(w)
Symmetry == Permutations(Wheel)
====

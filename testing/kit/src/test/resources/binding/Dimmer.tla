---- MODULE Dimmer ----
\* Some arguments are ruled out by their type, by their set in Next, or only by the constraint.
EXTENDS Naturals
CONSTANT Off
VARIABLE level
Init == level = 0
Set(n) == n \notin {Off, 7} /\ level' = n
Force(n) == level' = n
Raise(n) == level' = level + n
Next == \/ \E n \in {0, 1, 7, Off} : Set(n)
        \/ \E n \in {0, 1, 3} : Force(n)
        \/ \E n \in {1, 9} : Raise(n)
Low == level <= 3
====

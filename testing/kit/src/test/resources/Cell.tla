---- MODULE Cell ----
\* Look changes nothing, Touch changes the state only sometimes, and Wrap lies beyond the constraint.
EXTENDS Naturals
VARIABLES value, touched
Init == value = 0 /\ touched = FALSE
Add == value' = value + 1 /\ touched' = FALSE
Look(seen) == seen = value /\ UNCHANGED <<value, touched>>
Touch(seen) == seen = value /\ touched' = TRUE /\ UNCHANGED value
Wrap == value = 9 /\ value' = 0 /\ UNCHANGED touched
Next == Add \/ Wrap \/ \E seen \in 0..2 : Look(seen) \/ Touch(seen)
Small == value <= 2
====

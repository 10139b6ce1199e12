---- MODULE Seen ----
\* Mark changes only a variable that the view hides.
EXTENDS Naturals
VARIABLES count, marked
Init == count = 0 /\ marked = FALSE
Add == count < 2 /\ count' = count + 1 /\ UNCHANGED marked
Mark == marked' = TRUE /\ UNCHANGED count
Next == Add \/ Mark
Count == count
====

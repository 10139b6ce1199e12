---- MODULE Dial ----
\* A dial may start anywhere but at 1, and remembers its last turn.
EXTENDS Naturals
VARIABLES position, last
Init == position \in {0, 2, 5} /\ last = "right"
Right == position < 2 /\ position' = position + 1 /\ last' = "right"
Left == position \in 1..2 /\ position' = position - 1 /\ last' = "left"
Next == Left \/ Right
Position == position
====
